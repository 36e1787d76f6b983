//! Makes a body agree with the `charset` that its contract declares.
//!
//! Bodies are written in UTF-8. JSON and XML have escapes, which read the same in every
//! charset that extends ASCII. Forms have none, so they're transcoded.

use crate::message::media::parameter;
use crate::message::percent::{self, Plus};
use crate::message::{Format, charset};
use encoding_rs::{Encoding, WINDOWS_1252};
use std::borrow::Cow;

/// Returns the body to send, and its media type. If the charset can't represent the body, it stays
/// in UTF-8, and the media type says so.
pub(super) fn fit(
    body: Vec<u8>,
    format: Format,
    media_type: &'static str,
) -> (Vec<u8>, Cow<'static, str>) {
    // Few media types have any parameters.
    if memchr::memchr(b';', media_type.as_bytes()).is_none() {
        return (body, media_type.into());
    }
    let (Some(label), Ok(text)) = (charset::other_than_utf8(media_type), str::from_utf8(&body))
    else {
        return (body, media_type.into());
    };

    let fitted = match format {
        Format::Json => Some(charset::escape_json(text).into_bytes()),
        Format::Form(_) => form(text, label, media_type).map(String::into_bytes),
        #[cfg(feature = "xml")]
        Format::Xml(_) => xml(text, label),
        _ => return (body, media_type.into()),
    };
    match fitted {
        Some(fitted) => (fitted, media_type.into()),
        None => (body, media_type.replace(label, "utf-8").into()),
    }
}

/// Returns the media type for a text body.
///
/// Without a `charset`, many recipients assume ISO-8859-1. ASCII is the same in UTF-8, and some
/// servers accept only the media type of their contract, to the letter.
pub(super) fn of_text(text: &str, media_type: &'static str) -> Cow<'static, str> {
    if text.is_ascii() {
        return media_type.into();
    }
    match parameter(media_type, "charset") {
        None => format!("{media_type}; charset=utf-8").into(),
        Some(label) if names_ascii(label) => media_type.replace(label, "utf-8").into(),
        Some(_) => media_type.into(),
    }
}

fn names_ascii(label: &str) -> bool {
    label.to_ascii_lowercase().contains("ascii")
}

/// Transcodes the escapes of a form.
fn form(text: &str, label: &str, media_type: &str) -> Option<String> {
    let mut transcoded = String::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        // Separators are ASCII, so a run of other escapes consists of whole characters.
        let is_high = |escape: &&[u8]| matches!(escape, [b'%', b'8'..=b'F', _]);
        let length = 3 * rest.as_bytes().chunks(3).take_while(is_high).count();
        let (piece, after) = rest.split_at_checked(length.max(first.len_utf8()))?;
        if length == 0 {
            transcoded.push_str(piece);
        } else {
            for byte in encode(&percent::decode(piece, Plus::Space)?, label)? {
                transcoded.push_str(&format!("%{byte:02X}"));
            }
        }
        rest = after;
    }

    // A `_charset_` field takes precedence over the label.
    let read_back = charset::decode_form(transcoded.as_bytes(), media_type).ok()?;
    let is_same = percent::decode(&read_back, Plus::Space) == percent::decode(text, Plus::Space);
    is_same.then_some(transcoded)
}

/// Replaces non-ASCII characters with references, except in names, which can only be transcoded.
#[cfg(feature = "xml")]
fn xml(text: &str, label: &str) -> Option<Vec<u8>> {
    let mut escaped = String::with_capacity(text.len());
    let (mut is_in_tag, mut is_in_attribute) = (false, false);
    for character in text.chars() {
        // The writer has escaped these wherever they aren't markup.
        match character {
            '<' | '>' => is_in_tag = character == '<',
            '"' if is_in_tag => is_in_attribute = !is_in_attribute,
            _ => {}
        }
        if character.is_ascii() || is_in_tag && !is_in_attribute {
            escaped.push(character);
        } else {
            escaped.push_str(&format!("&#{};", u32::from(character)));
        }
    }

    if escaped.is_ascii() {
        let encoding = Encoding::for_label(label.as_bytes());
        return encoding.is_none_or(Encoding::is_ascii_compatible).then(|| escaped.into_bytes());
    }
    encode(&escaped.replacen("UTF-8", label, 1), label)
}

/// Returns `None` unless the charset extends ASCII and has all of the text's characters.
fn encode(text: &str, label: &str) -> Option<Vec<u8>> {
    let encoding =
        Encoding::for_label(label.as_bytes()).filter(|encoding| encoding.is_ascii_compatible())?;
    // The library treats ASCII and ISO-8859-1 as Windows-1252, which has more characters.
    let is_subset = encoding == WINDOWS_1252 && !label.contains("1252");
    let last = if names_ascii(label) { '\u{7f}' } else { '\u{ff}' };
    if is_subset && text.chars().any(|character| character > last) {
        return None;
    }

    let (bytes, _, has_replacements) = encoding.encode(text);
    (!has_replacements).then(|| bytes.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The body, and the charset under which it's sent.
    fn sent(format: Format, charset: &str, body: &str) -> (String, String) {
        let (body, media_type) = fit(body.into(), format, format!("a/b; charset={charset}").leak());
        (String::from_utf8(body).unwrap(), media_type.replace("a/b; charset=", ""))
    }

    #[test]
    fn text_beyond_ascii_is_never_labeled_as_ascii() {
        for (text, documented, expected) in [
            ("a", "a/b; charset=US-ASCII", "a/b; charset=US-ASCII"),
            ("ö", "a/b; charset=US-ASCII", "a/b; charset=utf-8"),
            ("ö", "a/b; charset=latin1", "a/b; charset=latin1"),
        ] {
            assert_eq!(of_text(text, documented), expected);
        }
    }

    #[test]
    fn json_is_escaped_under_any_other_label() {
        for charset in ["ISO-8859-1", "us-ascii", "cp437"] {
            let escaped = r#"{"\u00f6":"\\\ud83d\ude00"}"#;
            assert_eq!(sent(Format::Json, charset, r#"{"ö":"\\😀"}"#).0, escaped);
        }
        for charset in ["UTF-8", "utf8", "\"utf-8\""] {
            assert_eq!(sent(Format::Json, charset, r#""ö""#).0, r#""ö""#);
        }
    }

    #[test]
    fn a_form_is_transcoded_if_that_loses_nothing() {
        for (charset, form, expected) in [
            ("ISO-8859-1", "%C3%A4=K%C3%B6ln%26,a+b&c=%25F6", Some("%E4=K%F6ln%26,a+b&c=%25F6")),
            ("Shift_JIS", "a=%E3%82%BD", Some("a=%83%5C")),
            ("windows-1252", "a=%E2%82%AC", Some("a=%80")),
            ("ISO-8859-1", "a=%C3%B6%E2%82%AC", None),
            ("us-ascii", "a=%C3%B6", None),
            ("UTF-16", "a=%C3%B6", None),
            ("ISO-8859-1", "_charset_=utf-8&a=%C3%B6", None),
        ] {
            let (body, label) = expected.map_or((form, "utf-8"), |body| (body, charset));
            assert_eq!(sent(Format::Form(&[]), charset, form), (body.into(), label.into()));
        }
    }

    #[test]
    #[cfg(feature = "xml")]
    fn xml_has_references_except_in_names() {
        assert_eq!(xml(r#"<a b="ö">"€</a>"#, "latin1").unwrap(), br#"<a b="&#246;">"&#8364;</a>"#);
        assert_eq!(
            xml(r#"<?xml encoding="UTF-8"?><ö>€</ö>"#, "latin1").unwrap(),
            b"<?xml encoding=\"latin1\"?><\xf6>&#8364;</\xf6>"
        );
        assert_eq!(xml("<あ/>", "latin1"), None);
        assert_eq!(xml("<a/>", "utf-16"), None);
    }
}
