//! `ipv4` and `ipv6`, as the standard library parses them.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

/// Whether a string is an IPv4 address of four decimal numbers without leading zeros.
pub fn is_ipv4(text: &str) -> bool {
    text.parse::<Ipv4Addr>().is_ok()
}

/// Whether a string is an IPv6 address without a zone.
pub fn is_ipv6(text: &str) -> bool {
    text.parse::<Ipv6Addr>().is_ok()
}

/// Whether the host of a URL is `localhost` or a loopback address. An IPv6 address may have its
/// brackets.
///
/// Names below `localhost` do not count, since a resolver may look them up on the network.
pub fn is_loopback(host: &str) -> bool {
    let address = host.strip_circumfix('[', ']').unwrap_or(host);
    host == "localhost" || address.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

#[cfg(test)]
mod tests {
    use crate::formats::check;

    #[test]
    fn ipv4() {
        check(super::is_ipv4, &["127.0.0.1"], &["", "127.1", "127.0.0.01", "256.0.0.1"]);
    }

    #[test]
    fn ipv6() {
        check(super::is_ipv6, &["::1", "::ffff:1.2.3.4"], &["", ":::", "1::2::3", "fe80::1%a"]);
    }

    #[test]
    fn loopback() {
        check(
            super::is_loopback,
            &["localhost", "127.0.0.1", "127.0.0.2", "::1", "[::1]"],
            &[
                "",
                "0.0.0.0",
                "[::]",
                "[::1",
                "a.localhost",
                "localhost.example.com",
                "127.0.0.1.example.com",
            ],
        );
    }
}
