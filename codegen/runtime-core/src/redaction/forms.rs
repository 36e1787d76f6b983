//! The forms in which a program might print a secret.

use std::collections::BTreeSet;

use super::json_values::json_values;
use crate::formats::uri::percent_encoded;

/// Returns the strings to pass to [`redact`](super::redact) in order to hide a secret.
///
/// Programs often print only part of a secret: one line or tab-separated field, or a string or
/// number from a secret that contains JSON. Parts shorter than `min_part_len` bytes are skipped,
/// since hiding a line such as `}` would garble unrelated text. The whole secret is included
/// whatever its length, unless it's empty.
///
/// The secret and each part are returned verbatim, backslash-escaped (as in JSON and Rust strings)
/// and percent-encoded. Other encodings, such as Base64, aren't covered.
///
/// ```
/// use counterpart_core::redaction::{redact, secret_forms};
///
/// let forms = secret_forms(r#"{"key":"blue otter"}"#, 4);
/// assert_eq!(redact("GET /?key=blue%20otter", &forms, "***"), "GET /?key=***");
/// ```
pub fn secret_forms(secret: &str, min_part_len: usize) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut pending = vec![secret.to_owned()];
    while let Some(text) = pending.pop() {
        if !text.is_empty() && !found.contains(&text) {
            pending.extend(parts(&text).filter(|part| part.len() >= min_part_len));
            found.insert(text);
        }
    }

    found.into_iter().flat_map(encodings).collect()
}

fn parts(text: &str) -> impl Iterator<Item = String> {
    let pieces = text.lines().chain(text.split(char::is_control)).chain([text]);
    pieces.map(|piece| piece.trim().to_owned()).chain(json_values(text).unwrap_or_default())
}

fn encodings(text: String) -> [String; 6] {
    let json = escape_json(&text);
    [
        // A JSON log escapes a message that already quotes the secret a second time.
        escape_json(&json),
        json,
        escape_quotes(&text),
        text.escape_debug().to_string(),
        percent_encoded(&text),
        text,
    ]
}

fn escape_quotes(text: &str) -> String {
    text.replace('\\', r"\\").replace('"', "\\\"")
}

fn escape_json(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in escape_quotes(text).chars() {
        match character {
            '\u{8}' => escaped.push_str(r"\b"),
            '\u{c}' => escaped.push_str(r"\f"),
            '\n' | '\r' | '\t' => escaped.extend(character.escape_default()),
            ..' ' => escaped.push_str(&format!(r"\u{:04x}", u32::from(character))),
            _ => escaped.push(character),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::secret_forms;

    #[test]
    fn parts_and_escapes_are_covered() {
        for (secret, form) in [
            ("x", "x"),
            ("first\r\n  second \n", "second"),
            ("user\tpassword", "password"),
            (" a\nb\nc\n", r"a\nb\nc"),
            ("a\"\t\\\u{1b}\u{8}\u{c}", r#"a\"\t\\\u001b\b\f"#),
            ("a\"\tb", "a\\\"\tb"),
            ("a\"b", r#"a\\\"b"#),
            ("it's\u{1b}", r"it\'s\u{1b}"),
            ("ä /-._~", "%C3%A4%20%2F-._~"),
            (r#"{"key":"blue-otter-42"}"#, "blue-otter-42"),
            (r#"{"pem":"first\nse/cond"}"#, "se%2Fcond"),
            (r#"["{\"pin\": 4711}"]"#, "4711"),
        ] {
            assert!(secret_forms(secret, 4).contains(form), "{secret:?} as {form:?}");
        }
    }

    #[test]
    fn short_parts_and_property_names_are_skipped() {
        let forms = secret_forms("{\n\"user\": \"bob\", \"admin\": true\n}", 4);
        for text in ["{", "}", "user", "bob", "true"] {
            assert!(!forms.contains(text), "{text}");
        }
        assert!(secret_forms("", 0).is_empty());
    }
}
