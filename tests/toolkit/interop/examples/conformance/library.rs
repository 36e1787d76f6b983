//! The suite tests formats mostly through CEL functions such as `isUri()`. Rules such as
//! `string.uri` are defined by these functions, so the same inputs test the code behind the rules.

use counterpart_formats::ip_address::is_ipv4;
use counterpart_formats::protovalidate::{self as formats, IpNetwork};
use prost::Message;

/// Fits all messages of `library.proto`.
#[derive(Message)]
struct Input {
    #[prost(string, tag = "1")]
    text: String,
    /// The version of an IP address, or whether a port is required.
    #[prost(int32, tag = "2")]
    variant: i32,
    #[prost(bool, tag = "3")]
    is_strict: bool,
}

/// Returns `None` for other cases, and for arguments that no standard rule uses.
pub(crate) fn is_valid(case: &prost_types::Any) -> Option<bool> {
    let function = case.type_url.rsplit_once(".cases.Is")?.1;
    let Input { text, variant, is_strict } = Input::decode(case.value.as_slice()).ok()?;
    Some(match (function, variant) {
        ("Email", _) => formats::is_email(&text),
        ("Hostname", _) => formats::is_hostname(&text),
        ("Uri", _) => formats::is_uri(&text),
        ("UriRef", _) => formats::is_uri_reference(&text),
        ("HostAndPort", 1) => formats::is_host_and_port(&text),
        ("Ip", 0) => formats::is_ip(&text),
        ("Ip", 4) => is_ipv4(&text),
        ("Ip", 6) => formats::is_ipv6(&text),
        ("IpPrefix", 0 | 4 | 6) => IpNetwork::parse(&text).is_some_and(|network| {
            (variant == 0 || network.is_ipv4() == (variant == 4))
                && (!is_strict || network.is_prefix())
        }),
        _ => return None,
    })
}
