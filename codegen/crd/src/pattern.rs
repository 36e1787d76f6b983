//! Regular expressions, which have the syntax of Go (RE2) in Kubernetes.

/// Returns a pattern in the syntax of the crate `regex`, or the reason why it is invalid.
pub(crate) fn translate(go: &str) -> Result<String, String> {
    let rust = counterpart_core::formats::re2::translate(go)?;
    match regex_syntax::parse(&rust) {
        Ok(_) => Ok(rust),
        Err(regex_syntax::Error::Parse(error)) => Err(error.kind().to_string()),
        Err(regex_syntax::Error::Translate(error)) => Err(error.kind().to_string()),
        Err(other) => Err(other.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use super::translate;

    #[test]
    fn patterns_have_the_meaning_of_go() {
        for (go, matching, other) in [
            ("^[[:alpha:]]+$", "abc", "ab1"),
            ("^(?i)(abort|warn)?$", "WARN", "stop"),
            (r"^\pL+$", "größe", "a1"),
            (r"^\d\w\s$", "1_ ", "١_ "),
            (r"^[^\W\d]$", "a", "ä"),
            (r"^[\w-.]+$", "a-.", ","),
            ("^a$", "a", "a\n"),
        ] {
            let regex = regex::Regex::new(&translate(go).unwrap()).unwrap();
            assert!(regex.is_match(matching) && !regex.is_match(other), "{go} became {regex}");
        }
    }

    #[test]
    fn invalid_patterns_have_a_reason() {
        for go in [
            "(?!a)",
            "(?<=a)b",
            r"(a)\1",
            "[a",
            "a\\",
            r"\e",
            "[[:letter:]]",
            "[b-a]",
            "(a",
            r"\p{Nothing}",
        ] {
            assert!(translate(go).is_err_and(|reason| !reason.is_empty()), "{go}");
        }
    }
}
