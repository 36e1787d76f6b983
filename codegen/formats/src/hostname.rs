//! `hostname`: RFC 1123.

/// Whether a string is a host name of ASCII labels. Labels such as `xn--4ca` are accepted without decoding them.
pub fn is_hostname(text: &str) -> bool {
    text.len() <= 253 && text.split('.').all(is_label)
}

pub(crate) fn is_label(label: &str) -> bool {
    let has_known_characters = label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    has_known_characters && !label.starts_with('-') && !label.ends_with('-') && (1..=63).contains(&label.len())
}

#[cfg(test)]
mod tests {
    #[test]
    fn hostname() {
        let long = "a".repeat(64);
        let valid = ["localhost", "a-b.example", "xn--4ca", "1"];
        let invalid = ["", "-a", "a-", "a_b", "a.", "a..b", "ö.example", &long];
        crate::check(super::is_hostname, &valid, &invalid);
    }
}
