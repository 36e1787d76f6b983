//! `uuid`: RFC 9562.

/// Whether a string is a UUID in its usual form of 36 characters, in either case.
pub fn is_uuid(text: &str) -> bool {
    let is_valid = |(at, byte): (usize, u8)| match at {
        8 | 13 | 18 | 23 => byte == b'-',
        _ => byte.is_ascii_hexdigit(),
    };
    text.len() == 36 && text.bytes().enumerate().all(is_valid)
}

#[cfg(test)]
mod tests {
    #[test]
    fn uuid() {
        let valid =
            ["0190c6f0-a2b3-7c4d-8e5f-0123456789ab", "0190C6F0-A2B3-7C4D-8E5F-0123456789AB"];
        let invalid = [
            "",
            "0190c6f0a2b37c4d8e5f0123456789ab",
            "0190c6f0-a2b3-7c4d-8e5f-0123456789ag",
            "{0190c6f0-a2b3-7c4d-8e5f-0123456789ab}",
        ];
        crate::formats::check(super::is_uuid, &valid, &invalid);
    }
}
