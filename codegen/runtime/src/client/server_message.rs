//! The sentence with which a server explains an error.
//!
//! Many documents describe their error responses wrongly or not at all, so the sentence is looked
//! up in the body as it arrived, under the names that servers commonly use.

use crate::json::{Kind, Mode, Value};
use crate::message::media::essence;
use crate::message::plain_text;
use http::header::CONTENT_TYPE;
use http::{HeaderMap, HeaderValue, StatusCode};

/// The properties that hold a message, or an object or array with one, in lower case and without
/// separators. The more specific ones come first.
const NAMES: [&str; 8] =
    ["message", "detail", "errordescription", "errormessage", "msg", "error", "errors", "title"];

/// The maximum number of characters that are taken from a message.
pub(super) const LONGEST: usize = 200;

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

/// Returns true for a text such as `Not found.` or `404: Not Found`, which adds nothing to its
/// status.
pub(super) fn repeats_status(text: &str, status: StatusCode) -> bool {
    let words = text.trim_prefix(status.as_str()).trim_matches([' ', ':', '.']);
    words.is_empty() || status.canonical_reason().is_some_and(|own| own.eq_ignore_ascii_case(words))
}

/// The tape limits the depth of the recursion.
fn in_json(value: Value<'_>, secret_properties: &[&str]) -> Option<String> {
    match value.kind() {
        Kind::Object => {
            let properties = properties(value, secret_properties);
            NAMES.into_iter().find_map(|wanted| {
                let mut named = properties.iter().filter(|(name, _)| name == wanted);
                named.find_map(|(_, value)| in_json(*value, secret_properties))
            })
        }
        Kind::Array => value.elements().find_map(|item| in_json(item, secret_properties)),
        _ => plain_text(value).filter(|text| !text.trim().is_empty()),
    }
}

/// The first text in the outermost object with a name such as `exception_message`.
fn by_suffix(root: Value<'_>, secret_properties: &[&str]) -> Option<String> {
    let properties = properties(root, secret_properties).into_iter();
    let mut named = properties.filter(|(name, _)| name.ends_with("message"));
    named.find_map(|(_, value)| plain_text(value).filter(|text| !text.trim().is_empty()))
}

/// The properties of an object that are not secret, with names that are spelled like [`NAMES`].
fn properties<'t>(value: Value<'t>, secret_properties: &[&str]) -> Vec<(String, Value<'t>)> {
    let public = public_properties(value, secret_properties);
    public.map(|(name, value)| (normalized(&name), value)).collect()
}

/// The properties of an object that are not secret. Other values have none.
pub(super) fn public_properties<'t>(
    value: Value<'t>,
    secret_properties: &[&str],
) -> impl Iterator<Item = (String, Value<'t>)> {
    value.properties().filter_map(move |(name, value)| {
        let is_secret = secret_properties.iter().any(|secret| secret.eq_ignore_ascii_case(&name));
        (!is_secret).then(|| (name.into_owned(), value))
    })
}

/// A property's name in lowercase and without separators.
pub(super) fn normalized(name: &str) -> String {
    name.to_ascii_lowercase().replace(['_', '-'], "")
}

/// The first line of a body that is no JSON, unless it is markup, broken JSON or binary. Servers
/// also send such a line as JSON, or without a media type.
fn in_plain_text(headers: &HeaderMap, body: &[u8]) -> Option<String> {
    let media_type = headers.get(CONTENT_TYPE).map_or(Ok(""), HeaderValue::to_str).ok()?;
    let media_type = essence(media_type).to_ascii_lowercase();
    let text = String::from_utf8_lossy(body);
    let is_text = match media_type.as_str() {
        "text/plain" => true,
        other if other.is_empty() || other.ends_with("json") => !text.contains(['\0', '\u{fffd}']),
        _ => false,
    };

    let line = text.trim_start().lines().next()?;
    (is_text && !line.starts_with(['{', '[', '<'])).then(|| line.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(media_type: &'static str, body: &str, expected: Option<&str>) {
        let headers = HeaderMap::from_iter([(CONTENT_TYPE, HeaderValue::from_static(media_type))]);
        assert_eq!(
            server_message(&headers, body.as_bytes(), &["errorMessage"]).as_deref(),
            expected
        );
    }

    #[test]
    fn messages_are_found_where_servers_put_them() {
        for body in [
            r#"{"message": "It's taken.", "url": "https://a.example"}"#,
            r#"{"Error": "It's taken."}"#,
            r#"{"ERRORS": [{"Code": 7, "ErrorDescription": "It's taken."}]}"#,
            r#"{"ErrorMessage": "s3cret", "StatusMessage": "It's taken."}"#,
            "It's taken.\n",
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

        let without_media_type = server_message(&HeaderMap::new(), b"404 page not found\n", &[]);
        assert_eq!(without_media_type.as_deref(), Some("404 page not found"));
    }

    #[test]
    fn other_content_is_no_message() {
        check("application/json", r#"{"token": "s3cret", "message": 7}"#, None);
        check("application/json", r#"{"error": {"errorMessage": "s3cret"}}"#, None);
        check("text/plain", r#"{"token": "s3cret", "#, None);
        check("text/html", "Bad gateway", None);
        check("text/plain", "", None);
        check("application/json", "<html>Bad gateway", None);
        assert_eq!(server_message(&HeaderMap::new(), b"\x1f\x8b\x08\0", &[]), None);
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
