//! Makes a body agree with the `charset` that its contract declares.
//!
//! Bodies are written in UTF-8. JSON and XML have escapes, which read the same in every
//! charset that extends ASCII. Forms and text have none, so they're transcoded.

use crate::message::media::parameter;
use crate::message::percent::{self, Plus};
use crate::message::{Format, charset};
use encoding_rs::{Encoding, UTF_16BE, UTF_16LE};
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
        Format::Text(_) => plain(text, label),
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

/// Like [`fit`], for a text body.
///
/// Without a `charset`, many recipients assume ISO-8859-1. ASCII is the same in UTF-8, and some
/// servers accept only the media type of their contract, to the letter.
pub(super) fn fit_text(text: String, media_type: &'static str) -> (Vec<u8>, Cow<'static, str>) {
    if !text.is_ascii() && parameter(media_type, "charset").is_none() {
        return (text.into_bytes(), format!("{media_type}; charset=utf-8").into());
    }
    fit(text.into_bytes(), Format::text(), media_type)
}

/// Transcodes a text.
fn plain(text: &str, label: &str) -> Option<Vec<u8>> {
    // A bare `utf-16` counts as little-endian, and needs a byte order mark.
    let units = || {
        label
            .eq_ignore_ascii_case("utf-16")
            .then_some(0xfeff)
            .into_iter()
            .chain(text.encode_utf16())
    };
    match Encoding::for_label(label.as_bytes()) {
        // The library only reads these two.
        Some(encoding) if encoding == UTF_16BE => {
            Some(units().flat_map(u16::to_be_bytes).collect())
        }
        Some(encoding) if encoding == UTF_16LE => {
            Some(units().flat_map(u16::to_le_bytes).collect())
        }
        Some(encoding) => encode(text, encoding, label),
        None => text.is_ascii().then(|| text.into()),
    }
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
            for byte in encode_extending_ascii(&percent::decode(piece, Plus::Space)?, label)? {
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
    encode_extending_ascii(&escaped.replacen("UTF-8", label, 1), label)
}

/// Like [`encode`], for the formats whose syntax is ASCII.
fn encode_extending_ascii(text: &str, label: &str) -> Option<Vec<u8>> {
    let encoding = Encoding::for_label(label.as_bytes());
    encode(text, encoding.filter(|encoding| encoding.is_ascii_compatible())?, label)
}

/// Returns `None` unless the charset that a label names has all of the text's characters.
fn encode(text: &str, encoding: &'static Encoding, label: &str) -> Option<Vec<u8>> {
    let (bytes, used, has_replacements) = encoding.encode(text);
    // The library treats ASCII and some ISO charsets as code pages, which have more characters.
    let is_subset =
        encoding.name().strip_prefix("windows-").is_some_and(|page| !label.contains(page));
    let last_missing = if label.to_ascii_lowercase().contains("ascii") { 0xff } else { 0x9f };
    let is_missing = is_subset && bytes.iter().any(|byte| (0x80..=last_missing).contains(byte));
    (used == encoding && !has_replacements && !is_missing).then(|| bytes.into_owned())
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
    fn text_is_in_the_charset_of_its_label() {
        for (charset, text, expected) in [
            ("ISO-8859-1", "Köln", Some(&b"K\xf6ln"[..])),
            ("windows-1252", "5 €", Some(b"5 \x80")),
            ("Shift_JIS", "あ", Some(b"\x82\xa0")),
            ("UTF-16", "ö", Some(b"\xff\xfe\xf6\0")),
            ("utf-16be", "ö", Some(b"\0\xf6")),
            ("us-ascii", "a", Some(b"a")),
            ("cp850", "a", Some(b"a")),
            ("US-ASCII", "ö", None),
            ("ISO-8859-1", "5 €", None),
            ("ISO-8859-9", "5 €", None),
            ("ISO-8859-1", "Łódź", None),
            ("cp850", "Köln", None),
        ] {
            let (bytes, label) = expected.map_or((text.as_bytes(), "utf-8"), |it| (it, charset));
            let sent = fit_text(text.into(), format!("a/b; charset={charset}").leak());
            assert_eq!(sent, (bytes.into(), format!("a/b; charset={label}").into()), "{charset}");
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
