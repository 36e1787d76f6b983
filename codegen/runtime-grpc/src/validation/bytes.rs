//! Rules for bytes.

use prost_types::field_descriptor_proto::Type;

use super::checker::Checker;
use super::pattern::Pattern;
use super::rule::{Group, list};
use super::violations::Violation;

/// A rule of `buf.validate.BytesRules`.
#[derive(Debug, Clone, Copy)]
pub enum Bytes<'r> {
    Const(&'r [u8]),
    Len(u64),
    MinLen(u64),
    MaxLen(u64),
    /// Bytes that are not UTF-8 never match.
    Pattern(&'r Pattern),
    Prefix(&'r [u8]),
    Suffix(&'r [u8]),
    Contains(&'r [u8]),
    In(&'r [&'r [u8]]),
    NotIn(&'r [&'r [u8]]),
    Ip,
    Ipv4,
    Ipv6,
    Uuid,
}

impl Checker {
    #[inline]
    pub fn bytes(&mut self, value: &[u8], rule: Bytes<'_>) {
        if !rule.holds(value) {
            self.report(|| rule.violation(value));
        }
    }
}

impl Bytes<'_> {
    #[inline]
    fn holds(self, value: &[u8]) -> bool {
        let length = value.len() as u64;
        match self {
            Self::Const(bytes) => value == bytes,
            Self::Len(exactly) => length == exactly,
            Self::MinLen(least) => length >= least,
            Self::MaxLen(most) => length <= most,
            Self::Pattern(pattern) => {
                str::from_utf8(value).is_ok_and(|text| pattern.is_match(text))
            }
            Self::Prefix(bytes) => value.starts_with(bytes),
            Self::Suffix(bytes) => value.ends_with(bytes),
            Self::Contains(bytes) => {
                bytes.is_empty() || value.windows(bytes.len()).any(|window| window == bytes)
            }
            Self::In(all) => all.contains(&value),
            Self::NotIn(all) => !all.contains(&value),
            Self::Ip => length == 4 || length == 16,
            Self::Ipv4 => length == 4,
            Self::Ipv6 | Self::Uuid => length == 16,
        }
    }

    fn violation(self, value: &[u8]) -> Violation {
        let size = |number, name, message| Group::Bytes.size(number, name, message);
        let bytes =
            |number, name, message: String| Group::Bytes.rule(number, name).violation(message);
        let format = |number, name, noun| Group::Bytes.format(number, name, noun, value);
        let texts = |all: &[&[u8]]| list(all.iter().map(|bytes| bytes.escape_ascii()));
        match self {
            Self::Const(other) => bytes(1, "const", format!("must be {}", hex(other))),
            Self::Len(length) => size(13, "len", format!("must be {length} bytes")),
            Self::MinLen(least) => size(2, "min_len", format!("must be at least {least} bytes")),
            Self::MaxLen(most) => size(3, "max_len", format!("must be at most {most} bytes")),
            Self::Pattern(pattern) => {
                let rule = Group::Bytes.typed(4, "pattern", Type::String);
                rule.violation(format!("must match regex pattern `{}`", pattern.original))
            }
            Self::Prefix(part) => bytes(5, "prefix", format!("does not have prefix {}", hex(part))),
            Self::Suffix(part) => bytes(6, "suffix", format!("does not have suffix {}", hex(part))),
            Self::Contains(part) => bytes(7, "contains", format!("does not contain {}", hex(part))),
            Self::In(all) => bytes(8, "in", format!("must be in list {}", texts(all))),
            Self::NotIn(all) => bytes(9, "not_in", format!("must not be in list {}", texts(all))),
            Self::Ip => format(10, "ip", "IP address"),
            Self::Ipv4 => format(11, "ipv4", "IPv4 address"),
            Self::Ipv6 => format(12, "ipv6", "IPv6 address"),
            Self::Uuid => format(15, "uuid", "UUID"),
        }
    }
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |text, byte| text + &format!("{byte:02x}"))
}
