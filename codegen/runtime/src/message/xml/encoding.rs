//! Finding the character encoding of an XML document (RFC 7303, 3).

use super::super::charset::{decode_body, of_media_type};
use encoding_rs::{Encoding, UTF_8};
use quick_xml::Reader;
use quick_xml::events::Event;
use std::borrow::Cow;

/// The text of a document. A byte order mark takes precedence over `charset`, and that over the XML
/// declaration.
pub(crate) fn decode<'b>(bytes: &'b [u8], media_type: &str) -> Result<Cow<'b, str>, String> {
    // .NET declares `utf-16` above UTF-8. Real UTF-16 wouldn't have a declaration in ASCII.
    let declared = || declared(bytes).map(Encoding::output_encoding);
    decode_body(bytes, of_media_type(media_type).or_else(declared).unwrap_or(UTF_8))
}

/// The encoding in the XML declaration, if it's a known one.
fn declared(bytes: &[u8]) -> Option<&'static Encoding> {
    let first_tag = bytes.split_inclusive(|byte| *byte == b'>').next().unwrap_or_default();
    let mut reader = Reader::from_str(std::str::from_utf8(first_tag).unwrap_or_default());
    let Ok(Event::Decl(declaration)) = reader.read_event() else { return None };
    Encoding::for_label(declaration.encoding()?.ok()?.as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_source_of_the_encoding_is_used() {
        for (parameter, bytes) in [
            ("", &b"<?xml version='1.0' encoding='ISO-8859-1'?><a>\xf6"[..]),
            ("", b"<?xml version='1.0' encoding='utf-16'?><a>\xc3\xb6"),
            ("", b"\xff\xfe<\0a\0>\0\xf6\0"),
            ("; charset=utf-16be", b"\0<\0a\0>\0\xf6"),
            ("; charset=latin1", b"<a>\xf6"),
            ("; charset=latin1", b"\xfe\xff\0<\0a\0>\0\xf6"),
            ("; charset=utf-8", b"<?xml version='1.0' encoding='latin1'?><a>\xc3\xb6"),
        ] {
            let text = decode(bytes, &format!("application/xml{parameter}")).unwrap();
            assert!(text.ends_with("<a>ö"), "{parameter} {text}");
        }
    }

    #[test]
    fn nothing_is_guessed() {
        let unknown = b"<?xml version='1.0' encoding='cp437'?><a>\x94";
        for bytes in [&b"<a>\xf6"[..], b"\0<\0a\0>\0\xf6", unknown] {
            assert_eq!(decode(bytes, "text/xml").unwrap_err(), "is not valid UTF-8");
        }
        assert_eq!(decode("<a>ö".as_bytes(), "text/xml; charset=latin1").unwrap(), "<a>Ã¶");
    }
}
