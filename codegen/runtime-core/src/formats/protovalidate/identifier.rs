//! Identifiers, and the names and values of HTTP headers.

/// Whether a string is a UUID without hyphens.
pub fn is_trimmed_uuid(text: &str) -> bool {
    text.len() == 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Whether a string is a ULID: 128 bits in Crockford's base 32.
pub fn is_ulid(text: &str) -> bool {
    let is_digit =
        |byte: u8| byte.is_ascii_alphanumeric() && !b"ILOU".contains(&byte.to_ascii_uppercase());
    text.len() == 26 && text.starts_with(|c| matches!(c, '0'..='7')) && text.bytes().all(is_digit)
}

/// Whether a string is a full name of Protocol Buffers without a leading dot, such as
/// `google.protobuf.Any`.
pub fn is_protobuf_name(text: &str) -> bool {
    text.split('.').all(|part| {
        part.starts_with(|c: char| !c.is_ascii_digit())
            && part.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    })
}

/// Whether a string is the name of a header or pseudo-header. Unlike HTTP, protovalidate allows
/// commas.
pub fn is_header_name(text: &str) -> bool {
    let name = text.trim_prefix(':');
    !name.is_empty()
        && name
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"!#$%&'*+,-.^_|~`".contains(&byte))
}

/// Whether a string has no ASCII control characters except for tabs.
pub fn is_header_value(text: &str) -> bool {
    text.bytes().all(|byte| byte == b'\t' || !byte.is_ascii_control())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formats::check;

    #[test]
    fn identifiers() {
        check(is_trimmed_uuid, &[&"aF09".repeat(8)], &[&"a".repeat(31), &"g".repeat(32)]);
        check(is_ulid, &[&"7z".repeat(13)], &[&"8z".repeat(13), &"0u".repeat(13), "0"]);
        check(is_protobuf_name, &["a", "_a.B1"], &["", ".a", "a.", "a.1", "a-b"]);
    }

    #[test]
    fn headers() {
        check(is_header_name, &["X-Trace", ":path"], &["", ":", "a:", "a b", "ä"]);
        check(is_header_value, &["", "a\tä"], &["a\n", "\u{7f}"]);
    }
}
