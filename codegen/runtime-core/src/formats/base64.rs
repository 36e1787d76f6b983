//! `byte`: base64 with padding, RFC 4648 section 4.

/// Whether a string is base64 in its canonical form: padded, and with unused bits set to zero.
pub fn is_base64(text: &str) -> bool {
    let digits = text.trim_end_matches('=');
    // The last digit before padding encodes four or two bits of data; its other bits have to be
    // zero.
    let last = match text.len() - digits.len() {
        0 => "",
        1 => "AEIMQUYcgkosw048",
        2 => "AQgw",
        _ => return false,
    };
    let is_digit = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'+' || byte == b'/';
    text.len().is_multiple_of(4)
        && digits.bytes().all(is_digit)
        && (last.is_empty() || digits.ends_with(|c| last.contains(c)))
}

#[cfg(test)]
mod tests {
    #[test]
    fn base64() {
        let valid = ["", "YQ==", "YWI=", "YWJj", "YW+/"];
        let invalid =
            ["YQ", "YQ=", "YR==", "YWJ=", "====", "Y===", "YW-_", "YQ==YQ==", "Y Q=", "é==="];
        crate::formats::check(super::is_base64, &valid, &invalid);
    }
}
