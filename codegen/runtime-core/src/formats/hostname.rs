//! `hostname`: RFC 1123.

use crate::byte_set::ByteSet;

static LABEL: ByteSet = ByteSet::ALPHANUMERIC.with(b"-");

/// Whether a string is a host name of ASCII labels. Labels such as `xn--4ca` are accepted without
/// decoding them.
pub fn is_hostname(text: &str) -> bool {
    let mut rest = after_label(text.as_bytes());
    while let Some([b'.', next @ ..]) = rest {
        rest = after_label(next);
    }
    text.len() <= 253 && matches!(rest, Some([]))
}

pub(crate) fn is_label(label: &str) -> bool {
    matches!(after_label(label.as_bytes()), Some([]))
}

/// The bytes after the label at the start; `None` if there is no valid one.
#[inline]
fn after_label(bytes: &[u8]) -> Option<&[u8]> {
    let (label, rest) = LABEL.split(bytes);
    (label.len() <= 63 && *label.first()? != b'-' && *label.last()? != b'-').then_some(rest)
}

#[cfg(test)]
mod tests {
    #[test]
    fn one_pass_checks_each_label() {
        let is_label = |label: &str| {
            let has_known_characters =
                label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
            has_known_characters
                && !label.starts_with('-')
                && !label.ends_with('-')
                && (1..=63).contains(&label.len())
        };
        for text in crate::formats::texts(&["a", &"1".repeat(62), ".", "-", "é"], 6) {
            assert_eq!(
                super::is_hostname(&text),
                text.len() <= 253 && text.split('.').all(is_label),
                "{text}"
            );
        }
    }

    #[test]
    fn hostname() {
        let long = "a".repeat(64);
        let valid = ["localhost", "a-b.example", "xn--4ca", "1"];
        let invalid = ["", "-a", "a-", "a_b", "a.", "a..b", "ö.example", &long];
        crate::formats::check(super::is_hostname, &valid, &invalid);
    }
}
