//! Regular expressions, which have the syntax of Go.

use counterpart_core::formats::re2::translate;

use crate::{of_file, with_properties};

#[test]
fn translated_patterns_match_what_go_matches() {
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
        let output =
            of_file(&with_properties(&format!("word: {{ type: string, pattern: '{go}' }}")));
        let rest = output.diagnostics.split_once("not a valid Go regular expression: ");
        assert!(rest.is_some_and(|(_, reason)| !reason.starts_with('\n')), "{go}");
    }
}
