//! Text such as `${DB_PASSWORD}`, which its author expects to be replaced, but which is used as is.

use crate::find_url_passwords;

/// The error for a secret that looks like a reference. It omits the text, which can be a password.
pub const UNEXPANDED_SECRET: &str = "this secret looks like a reference, but would be used \
     literally; write `!env NAME` or `!file PATH` without quotes, in place of the whole value";

/// Whether other programs would replace a part of the text by a variable.
///
/// `$NAME` counts only as a whole value, since shell commands contain it on purpose.
pub fn looks_like_reference(text: &str) -> bool {
    let encloses = |open, close| {
        text.split_once(open).is_some_and(|(_, rest): (_, &str)| rest.contains(close))
    };
    let is_whole = |(open, close)| {
        let name = text.strip_prefix(open).and_then(|rest: &str| rest.strip_suffix(close));
        name.is_some_and(is_variable_name)
    };
    encloses("${", "}")
        || [("{{", "}}"), ("$(", ")")]
            .iter()
            .any(|(open, close)| text.starts_with(open) && text.ends_with(close))
        || ["!env ", "!file "].iter().any(|tag| text.starts_with(tag))
        || [("$", ""), ("%", "%"), ("env:", "")].into_iter().any(is_whole)
}

/// Whether a value is a URL whose password [looks like a reference](looks_like_reference). A shell
/// command that contains such a URL doesn't count.
pub fn has_reference_as_password(text: &str) -> bool {
    text.split_whitespace().next().is_some_and(|first| first.contains("://"))
        && find_url_passwords(text).into_iter().any(|range| looks_like_reference(&text[range]))
}

/// Whether a text can name an environment variable in YAML.
pub fn is_variable_name(text: &str) -> bool {
    text.starts_with(|first: char| !first.is_ascii_digit())
        && !["null", "Null", "NULL"].contains(&text)
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_url_has_a_reference_as_its_password() {
        assert!(has_reference_as_password("db://a:${B}@d"));
        for text in ["db://a:b@${D}", "psql db://a:${B}@d", "${B}"] {
            assert!(!has_reference_as_password(text), "{text}");
        }
    }

    #[test]
    fn the_references_of_other_programs_are_recognized() {
        for text in [
            "${A}",
            "db://a:${B:-c}@d",
            "${{ secrets.A }}",
            "$A",
            "$(A)",
            "$(cat password.txt)",
            "%A%",
            "{{ a }}",
            "env:A",
            "!env A",
        ] {
            assert!(looks_like_reference(text), "{text}");
        }
        for text in ["", "$", "$5", "100%", "%%", "{port}", "exec app --port $PORT", "$2b$12$hash"]
        {
            assert!(!looks_like_reference(text), "{text}");
        }
    }
}
