//! The sentence with which a server explains an error.
//!
//! Many documents describe their error responses wrongly or not at all, so the sentence is looked
//! up in the body as it arrived, under the names that servers commonly use.

use crate::json::{Kind, Mode, Value};
use crate::message::media::essence;
use crate::message::plain_text;
use http::HeaderMap;
use http::header::CONTENT_TYPE;

/// The properties that hold a message, or an object or array with one. The more specific ones come
/// first.
const NAMES: [&str; 10] = [
    "message",
    "Message",
    "detail",
    "error_description",
    "error_message",
    "errorMessage",
    "msg",
    "error",
    "errors",
    "title",
];

/// The ends of further names, such as `exception_message` and `statusMessage`.
const SUFFIXES: [&str; 2] = ["_message", "Message"];

/// The maximum number of characters that are taken from a message.
const LONGEST: usize = 200;

/// The message in the body of an error response. It never comes from one of the
/// `secret_properties`.
pub(super) fn server_message(
    headers: &HeaderMap,
    body: &[u8],
    secret_properties: &[&str],
) -> Option<String> {
    let message = match Mode::Tolerant.tape(body) {
        Ok(tape) => {
            let root = Value::root(&tape);
            in_json(root, secret_properties).or_else(|| by_suffix(root, secret_properties))
        }
        Err(_) => in_plain_text(headers, body),
    };
    message.map(|message| one_line(&message, LONGEST))
}

/// Makes a text of a server fit for logs and terminals. It is cut after `longest` characters.
pub(super) fn one_line(text: &str, longest: usize) -> String {
    let mut characters =
        text.split_whitespace().flat_map(|word| " ".chars().chain(word.chars())).skip(1);
    let mut line = String::new();
    for character in characters.by_ref().take(longest) {
        let changes_direction =
            matches!(character, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if character.is_control() || changes_direction {
            line.extend(character.escape_unicode());
        } else {
            line.push(character);
        }
    }
    line.extend(characters.next().map(|_| '…'));
    line
}

/// The tape limits the depth of the recursion.
fn in_json(value: Value<'_>, secret_properties: &[&str]) -> Option<String> {
    match value.kind() {
        Kind::Object => {
            let mut names = NAMES.into_iter().filter(|name| !secret_properties.contains(name));
            names.find_map(|name| in_json(value.get(name)?, secret_properties))
        }
        Kind::Array => value
            .tape
            .elements(value.node)
            .find_map(|item| in_json(value.at(item), secret_properties)),
        _ => plain_text(value).filter(|text| !text.trim().is_empty()),
    }
}

/// The first text in the outermost object whose name has one of the [`SUFFIXES`].
fn by_suffix(root: Value<'_>, secret_properties: &[&str]) -> Option<String> {
    let keys = (root.kind() == Kind::Object).then(|| root.tape.keys(root.node));
    keys.into_iter().flatten().find_map(|key| {
        let name = root.tape.str(key);
        let is_message = SUFFIXES.iter().any(|suffix| name.ends_with(suffix));
        if !is_message || secret_properties.contains(&name.as_ref()) {
            return None;
        }
        plain_text(root.at(key + 1)).filter(|text| !text.trim().is_empty())
    })
}

/// The first line, unless it is markup or broken JSON under a wrong media type.
fn in_plain_text(headers: &HeaderMap, body: &[u8]) -> Option<String> {
    let media_type = headers.get(CONTENT_TYPE)?.to_str().ok()?;
    if !essence(media_type).eq_ignore_ascii_case("text/plain") {
        return None;
    }
    let text = String::from_utf8_lossy(body);
    let line = text.trim_start().lines().next()?;
    (!line.starts_with(['{', '[', '<'])).then(|| line.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(media_type: &'static str, body: &str, expected: Option<&str>) {
        let headers =
            HeaderMap::from_iter([(CONTENT_TYPE, http::HeaderValue::from_static(media_type))]);
        assert_eq!(
            server_message(&headers, body.as_bytes(), &["errorMessage"]).as_deref(),
            expected
        );
    }

    #[test]
    fn messages_are_found_where_servers_put_them() {
        for body in [
            r#"{"message": "It's taken.", "url": "https://a.example"}"#,
            r#"{"title": "Conflict", "detail": "It's taken."}"#,
            r#"{"error": "invalid_grant", "error_description": "It's taken."}"#,
            r#"{"error": {"code": 7, "message": "It's taken."}}"#,
            r#"{"detail": [{"input": "s3cret", "msg": "It's taken."}]}"#,
            r#"{"message": " ", "errors": [null, "It's taken."]}"#,
            r#"{"errorMessage": "s3cret", "title": "It's taken."}"#,
            r#"{"errorMessage": "s3cret", "exception_message": "It's taken."}"#,
        ] {
            check("application/json", body, Some("It's taken."));
        }
        check("text/plain; charset=utf-8", "\nIt's taken.\n  at line 7", Some("It's taken."));
    }

    #[test]
    fn other_content_is_no_message() {
        check("application/json", r#"{"token": "s3cret", "message": 7}"#, None);
        check("application/json", r#"{"error": {"errorMessage": "s3cret"}}"#, None);
        check("text/plain", r#"{"token": "s3cret", "#, None);
        check("text/html", "Bad gateway", None);
        check("text/plain", "", None);
    }

    #[test]
    fn messages_are_printable_and_short() {
        let hostile = r#"{"message": "a\r\n\tb\u001b[2J\u202eü"}"#;
        check("application/json", hostile, Some(r"a b\u{1b}[2J\u{202e}ü"));
        let longest = "ü".repeat(LONGEST);
        check("text/plain", &longest, Some(&longest));
        check("text/plain", &format!("{longest}x"), Some(&format!("{longest}…")));
    }
}
