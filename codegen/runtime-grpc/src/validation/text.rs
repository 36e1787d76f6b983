//! Rules for strings.

use counterpart_core::formats::ip_address::is_ipv4;
use counterpart_core::formats::protovalidate::{self as formats, IpNetwork};
use counterpart_core::formats::uuid::is_uuid;
use prost_types::field_descriptor_proto::Type;

use super::checker::Checker;
use super::pattern::Pattern;
use super::rule::{Group, list};
use super::violations::Violation;

/// A rule of `buf.validate.StringRules`.
#[derive(Debug, Clone, Copy)]
pub enum Text<'r> {
    Const(&'r str),
    Len(u64),
    MinLen(u64),
    MaxLen(u64),
    LenBytes(u64),
    MinBytes(u64),
    MaxBytes(u64),
    Pattern(&'r Pattern),
    Prefix(&'r str),
    Suffix(&'r str),
    Contains(&'r str),
    NotContains(&'r str),
    In(&'r [&'r str]),
    NotIn(&'r [&'r str]),
    Email,
    Hostname,
    Ip,
    Ipv4,
    Ipv6,
    Uri,
    UriRef,
    Address,
    Uuid,
    Tuuid,
    IpWithPrefixlen,
    Ipv4WithPrefixlen,
    Ipv6WithPrefixlen,
    IpPrefix,
    Ipv4Prefix,
    Ipv6Prefix,
    HostAndPort,
    Ulid,
    ProtobufFqn,
    ProtobufDotFqn,
    HeaderName,
    HeaderValue,
    /// With `strict: false`.
    LooseHeaderName,
    LooseHeaderValue,
}

impl Checker {
    #[inline]
    pub fn string(&mut self, value: &str, rule: Text<'_>) {
        if !rule.holds(value) {
            self.report(|| rule.violation(value));
        }
    }
}

impl Text<'_> {
    #[inline]
    fn holds(self, value: &str) -> bool {
        let bytes = value.len() as u64;
        let characters = || value.chars().count() as u64;
        let network =
            |is_wanted: fn(IpNetwork) -> bool| IpNetwork::parse(value).is_some_and(is_wanted);
        match self {
            Self::Const(text) => value == text,
            Self::Len(length) => characters() == length,
            // A character has one to four bytes, which usually decides without counting.
            Self::MinLen(least) => bytes.div_ceil(4) >= least || characters() >= least,
            Self::MaxLen(most) => bytes <= most || characters() <= most,
            Self::LenBytes(length) => bytes == length,
            Self::MinBytes(least) => bytes >= least,
            Self::MaxBytes(most) => bytes <= most,
            Self::Pattern(pattern) => pattern.is_match(value),
            Self::Prefix(text) => value.starts_with(text),
            Self::Suffix(text) => value.ends_with(text),
            Self::Contains(text) => value.contains(text),
            Self::NotContains(text) => !value.contains(text),
            Self::In(texts) => texts.contains(&value),
            Self::NotIn(texts) => !texts.contains(&value),
            Self::Email => formats::is_email(value),
            Self::Hostname => formats::is_hostname(value),
            Self::Ip => formats::is_ip(value),
            Self::Ipv4 => is_ipv4(value),
            Self::Ipv6 => formats::is_ipv6(value),
            Self::Uri => formats::is_uri(value),
            Self::UriRef => formats::is_uri_reference(value),
            Self::Address => formats::is_hostname(value) || formats::is_ip(value),
            Self::Uuid => is_uuid(value),
            Self::Tuuid => formats::is_trimmed_uuid(value),
            Self::IpWithPrefixlen => network(|_| true),
            Self::Ipv4WithPrefixlen => network(IpNetwork::is_ipv4),
            Self::Ipv6WithPrefixlen => network(|network| !network.is_ipv4()),
            Self::IpPrefix => network(IpNetwork::is_prefix),
            Self::Ipv4Prefix => network(|network| network.is_ipv4() && network.is_prefix()),
            Self::Ipv6Prefix => network(|network| !network.is_ipv4() && network.is_prefix()),
            Self::HostAndPort => formats::is_host_and_port(value),
            Self::Ulid => formats::is_ulid(value),
            Self::ProtobufFqn => formats::is_protobuf_name(value),
            Self::ProtobufDotFqn => value.strip_prefix('.').is_some_and(formats::is_protobuf_name),
            Self::HeaderName => formats::is_header_name(value),
            Self::HeaderValue => formats::is_header_value(value),
            Self::LooseHeaderName => !value.is_empty() && !value.contains(['\0', '\n', '\r']),
            Self::LooseHeaderValue => !value.contains(['\0', '\n', '\r']),
        }
    }

    fn violation(self, value: &str) -> Violation {
        let size = |number, name, message| Group::String.size(number, name, message);
        let text =
            |number, name, message: String| Group::String.rule(number, name).violation(message);
        let format =
            |number, name, noun| Group::String.format(number, name, noun, value.as_bytes());
        match self {
            Self::Const(other) => text(1, "const", format!("must equal `{other}`")),
            Self::Len(length) => size(19, "len", format!("must be {length} characters")),
            Self::MinLen(least) => {
                size(2, "min_len", format!("must be at least {least} characters"))
            }
            Self::MaxLen(most) => size(3, "max_len", format!("must be at most {most} characters")),
            Self::LenBytes(length) => size(20, "len_bytes", format!("must be {length} bytes")),
            Self::MinBytes(least) => {
                size(4, "min_bytes", format!("must be at least {least} bytes"))
            }
            Self::MaxBytes(most) => size(5, "max_bytes", format!("must be at most {most} bytes")),
            Self::Pattern(regex) => {
                text(6, "pattern", format!("does not match regex pattern `{}`", regex.original))
            }
            Self::Prefix(part) => text(7, "prefix", format!("does not have prefix `{part}`")),
            Self::Suffix(part) => text(8, "suffix", format!("does not have suffix `{part}`")),
            Self::Contains(part) => {
                text(9, "contains", format!("does not contain substring `{part}`"))
            }
            Self::NotContains(part) => {
                text(23, "not_contains", format!("contains substring `{part}`"))
            }
            Self::In(texts) => text(10, "in", format!("must be in list {}", list(texts))),
            Self::NotIn(texts) => {
                text(11, "not_in", format!("must not be in list {}", list(texts)))
            }
            Self::Email => format(12, "email", "email address"),
            Self::Hostname => format(13, "hostname", "hostname"),
            Self::Ip => format(14, "ip", "IP address"),
            Self::Ipv4 => format(15, "ipv4", "IPv4 address"),
            Self::Ipv6 => format(16, "ipv6", "IPv6 address"),
            Self::Uri => format(17, "uri", "URI"),
            Self::UriRef => format(18, "uri_ref", "URI Reference"),
            Self::Address => format(21, "address", "hostname, or ip address"),
            Self::Uuid => format(22, "uuid", "UUID"),
            Self::Tuuid => format(33, "tuuid", "trimmed UUID"),
            Self::IpWithPrefixlen => format(26, "ip_with_prefixlen", "IP prefix"),
            Self::Ipv4WithPrefixlen => {
                format(27, "ipv4_with_prefixlen", "IPv4 address with prefix length")
            }
            Self::Ipv6WithPrefixlen => {
                format(28, "ipv6_with_prefixlen", "IPv6 address with prefix length")
            }
            Self::IpPrefix => format(29, "ip_prefix", "IP prefix"),
            Self::Ipv4Prefix => format(30, "ipv4_prefix", "IPv4 prefix"),
            Self::Ipv6Prefix => format(31, "ipv6_prefix", "IPv6 prefix"),
            Self::HostAndPort if value.is_empty() => {
                format(32, "host_and_port", "host and port pair")
            }
            Self::HostAndPort => {
                format(32, "host_and_port", "host (hostname or IP address) and port pair")
            }
            Self::Ulid => format(35, "ulid", "ULID"),
            Self::ProtobufFqn => format(37, "protobuf_fqn", "fully-qualified Protobuf name"),
            Self::ProtobufDotFqn => {
                format(38, "protobuf_dot_fqn", "fully-qualified Protobuf name with a leading dot")
            }
            Self::HeaderName | Self::LooseHeaderName if value.is_empty() => {
                header("header_name_empty", "value is empty, which is not a valid HTTP header name")
            }
            Self::HeaderName | Self::LooseHeaderName => {
                header("header_name", "must be a valid HTTP header name")
            }
            Self::HeaderValue | Self::LooseHeaderValue => {
                header("header_value", "must be a valid HTTP header value")
            }
        }
    }
}

fn header(id: &str, message: &str) -> Violation {
    let rule = Group::String.typed(24, "well_known_regex", Type::Enum);
    rule.violation_with_id(&format!("well_known_regex.{id}"), message)
}
