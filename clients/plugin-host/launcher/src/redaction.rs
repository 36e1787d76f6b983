//! Removal of text that looks like a secret.
//!
//! This is a second line of defence: providers must not log secrets.

use std::sync::LazyLock;

use counterpart_secret_names::SECRET_WORDS;
use regex::{Captures, Regex};

/// The text before a secret is in the group `before`.
static SECRETS: LazyLock<Regex> = LazyLock::new(|| {
    let names = SECRET_WORDS.join("|").replace('_', "[_.-]?");
    let value = r#"(?:(?:bearer|basic)\s+)?(?:"[^"]*"?|'[^']*'?|[^\s,;&"']+)"#;
    let patterns = [
        format!(r#"(?P<named>[\w.-]*(?:{names})[\w.-]*["']?\s*[:=]\s*){value}"#),
        r"(?P<login>://[^/\s:@]*:)[^/\s@]+(?:@)".to_owned(),
        r"(?P<bearer>\bbearer\s+)[\w.~+/=-]{8,}".to_owned(),
        r"\beyJ[\w-]+\.[\w-]+\.[\w-]*".to_owned(),
        r"\b(?:AKIA|ASIA)[A-Z0-9]{16}\b".to_owned(),
    ];
    Regex::new(&format!("(?i){}", patterns.join("|"))).expect("a test uses the expression")
});

/// Replaces values that belong to names such as `password`, passwords in URLs, and well-known kinds of tokens.
pub fn redact(text: &str) -> String {
    let replacement = |found: &Captures<'_>| {
        let before = ["named", "login", "bearer"].into_iter().find_map(|name| found.name(name));
        let after = if found.name("login").is_some() { "@" } else { "" };
        format!("{}[redacted]{after}", before.map_or("", |before| before.as_str()))
    };
    SECRETS.replace_all(text, replacement).into_owned()
}

#[cfg(test)]
mod tests {
    use super::redact;

    #[test]
    fn secrets_are_replaced() {
        for (text, expected) in [
            ("connected to db", "connected to db"),
            ("the secret was not found", "the secret was not found"),
            ("DB_PASSWORD=hunter2 port=5", "DB_PASSWORD=[redacted] port=5"),
            (r#"{"apiKey": "two words", "a": 1}"#, r#"{"apiKey": [redacted], "a": 1}"#),
            ("Authorization: Bearer abc.def", "Authorization: [redacted]"),
            ("sent bearer abcdefgh12", "sent bearer [redacted]"),
            ("postgres://app:hunter2@db/shop", "postgres://app:[redacted]@db/shop"),
            ("key AKIAIOSFODNN7EXAMPLE", "key [redacted]"),
            ("got eyJhbGci.eyJzdWIi.c2ln", "got [redacted]"),
            ("passphrase=a access-key=b key=c", "passphrase=[redacted] access-key=[redacted] key=c"),
            ("token='cut off", "token=[redacted]"),
        ] {
            assert_eq!(redact(text), expected);
        }
    }
}
