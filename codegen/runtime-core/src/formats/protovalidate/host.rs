//! Host names, IP addresses, and strings that contain them.

use std::net::IpAddr;

use crate::formats::hostname::is_label;
use crate::formats::ip_address::{self, is_ipv4};

/// Whether a string is a host name. It can end with a dot, and its last label is not a number.
pub fn is_hostname(text: &str) -> bool {
    let name = text.trim_suffix('.');
    let last = name.rsplit('.').next().unwrap_or(name);
    name.len() <= 253
        && name.split('.').all(is_label)
        && !last.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a string is an e-mail address as HTML defines it: no quotes, and dots anywhere before
/// the `@`.
pub fn is_email(text: &str) -> bool {
    let is_allowed =
        |byte: u8| byte.is_ascii_alphanumeric() || b".!#$%&'*+/=?^_`{|}~-".contains(&byte);
    text.split_once('@').is_some_and(|(local, domain)| {
        !local.is_empty() && local.bytes().all(is_allowed) && domain.split('.').all(is_label)
    })
}

/// Whether a string is an IPv6 address, with or without a zone such as `%en1`.
pub fn is_ipv6(text: &str) -> bool {
    match text.split_once('%') {
        Some((address, zone)) => !zone.is_empty() && ip_address::is_ipv6(address),
        None => ip_address::is_ipv6(text),
    }
}

/// Whether a string is an IP address of either version.
pub fn is_ip(text: &str) -> bool {
    is_ipv4(text) || is_ipv6(text)
}

/// Whether a string is a host with a port, such as `example.com:80` or `[::1]:80`.
pub fn is_host_and_port(text: &str) -> bool {
    let Some((host, port)) = text.rsplit_once(':') else { return false };
    decimal(port).is_some() && is_host(host)
}

/// Whether a string is a host name, an IPv4 address, or an IPv6 address in brackets.
pub fn is_host(text: &str) -> bool {
    let in_brackets = text.strip_circumfix('[', ']');
    in_brackets.map_or_else(|| is_hostname(text) || is_ipv4(text), is_ipv6)
}

/// An IP address with the length of its prefix, such as `10.1.2.3/8`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct IpNetwork {
    address: IpAddr,
    length: u32,
}

impl IpNetwork {
    /// Returns `None` for any other string.
    pub fn parse(text: &str) -> Option<Self> {
        let (address, length) = text.split_once('/')?;
        let network = Self { address: address.parse().ok()?, length: decimal(length)?.into() };
        (network.length <= if network.is_ipv4() { 32 } else { 128 }).then_some(network)
    }

    /// Whether the version is 4, and not 6.
    pub fn is_ipv4(self) -> bool {
        self.address.is_ipv4()
    }

    /// Whether all bits after the prefix are zero, as in `10.0.0.0/8`.
    pub fn is_prefix(self) -> bool {
        match self.address {
            IpAddr::V4(address) => address.to_bits().unbounded_shl(self.length) == 0,
            IpAddr::V6(address) => address.to_bits().unbounded_shl(self.length) == 0,
        }
    }
}

/// A number without a sign or leading zeros.
fn decimal(text: &str) -> Option<u16> {
    text.parse().ok().filter(|_| text == "0" || !text.starts_with(['0', '+']))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formats::check;

    #[test]
    fn hosts() {
        check(is_hostname, &["a", "a.example.", "1.a"], &["", ".", "a..", "1", "a.1", "a_b", "-a"]);
        check(is_ip, &["1.2.3.4", "::1", "fe80::1%en 1"], &["", "1.2.3.4%a", "::1%", "[::1]"]);
        check(
            is_host_and_port,
            &["a:0", "1.2.3.4:65535", "[::1%a]:80"],
            &["a", "a:", "a:+1", "a:01", "a:65536", "::1:8"],
        );
    }

    #[test]
    fn email() {
        check(
            is_email,
            &["a@b", ".a..b@1"],
            &["", "@b", "a@", "a@b.", "a@b@c", "\"a\"@b", "a@[1.2.3.4]", "ä@b"],
        );
    }

    #[test]
    fn networks() {
        let is_network = |text: &str| IpNetwork::parse(text).is_some();
        check(
            is_network,
            &["1.2.3.4/32", "::1/0"],
            &["1.2.3.4", "1.2.3.4/33", "::/129", "::/08", "::%a/8"],
        );
        let is_prefix = |text: &str| IpNetwork::parse(text).is_some_and(IpNetwork::is_prefix);
        check(
            is_prefix,
            &["10.0.0.0/7", "1.2.3.4/32", "::/0", "::1/128"],
            &["10.0.0.0/6", "::1/127"],
        );
    }
}
