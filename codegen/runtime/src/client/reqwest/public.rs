//! A transport that only connects to public addresses, for URLs that strangers supply.
//!
//! A name can resolve differently each time, so the check is made on the very addresses that the
//! connection uses.

use super::ReqwestTransport;
use crate::client::misconfiguration::{InvalidBase, invalid_base};
use crate::client::{Transport, TransportFuture};
use crate::message::body::Body;
use ::reqwest::ClientBuilder;
use ::reqwest::dns::{Addrs, Name, Resolve, Resolving};
use std::net::{IpAddr, Ipv4Addr, ToSocketAddrs};

const NOT_PUBLIC: &str = "the subscriber's host has no public address; if you trust its URL, use \
                          `Subscriber::trusted` or `SubscriberPool::trusted`";

tokio::task_local! {
    /// The host of the request that's being sent. Any other name that it resolves is its proxy's.
    static HOST: String;
}

/// Wraps a transport whose client comes from [`resolving_publicly`].
pub(crate) struct PublicTransport(pub(crate) ReqwestTransport);

impl PublicTransport {
    pub(crate) fn new(origin: &str) -> Self {
        Self(ReqwestTransport::with_defaults(origin, resolving_publicly))
    }
}

impl Transport for PublicTransport {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        let host = self.0.server.as_ref().ok().and_then(|server| server.blank.host_str());
        let host = host.unwrap_or_default();
        // An address isn't resolved. The URL's parser has normalized spellings such as `0x7f.1`.
        if host.trim_matches(['[', ']']).parse().is_ok_and(|address| !is_public(address)) {
            return invalid_base(NOT_PUBLIC);
        }
        Box::pin(HOST.scope(host.to_owned(), self.0.send(request)))
    }
}

pub(crate) fn resolving_publicly(builder: ClientBuilder) -> ClientBuilder {
    builder.dns_resolver(PublicResolver)
}

struct PublicResolver;

impl Resolve for PublicResolver {
    fn resolve(&self, name: Name) -> Resolving {
        let is_proxy = HOST.try_with(|host| host != name.as_str()).unwrap_or(false);
        Box::pin(async move {
            let lookup = tokio::task::spawn_blocking(move || (name.as_str(), 0).to_socket_addrs());
            let found = lookup.await??.filter(|address| is_proxy || is_public(address.ip()));
            let found: Vec<_> = found.collect();
            if found.is_empty() {
                return Err(InvalidBase(NOT_PUBLIC.to_owned()).into());
            }
            Ok(Box::new(found.into_iter()) as Addrs)
        })
    }
}

/// Returns false for the special-purpose ranges in IANA's registries, and for Azure's host agent.
fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(address) => !matches!(
            address.octets(),
            [0 | 10 | 127 | 224.., ..]
                | [100, 64..=127, ..]
                | [168, 63, 129, 16]
                | [169, 254, ..]
                | [172, 16..=31, ..]
                | [192, 0, 0 | 2, _]
                | [192, 168, ..]
                | [198, 18 | 19, ..]
                | [198, 51, 100, _]
                | [203, 0, 113, _]
        ),
        IpAddr::V6(address) => match address.segments() {
            // NAT64 connects to the IPv4 address at the end.
            [0x64, 0xff9b, 0, 0, 0, 0, high, low] => {
                is_public(Ipv4Addr::from_bits(u32::from(high) << 16 | u32::from(low)).into())
            }
            [0x2001, ..=0x1ff | 0xdb8, ..] | [0x2002 | 0x3fff, ..] => false,
            [first, ..] => matches!(first, 0x2000..=0x3fff),
        },
    }
}

#[cfg(test)]
mod tests {
    use super::is_public;

    #[test]
    fn only_globally_reachable_addresses_are_public() {
        let public = "1.1.1.1 100.128.0.1 172.32.0.1 223.1.1.1 2606:4700::1 ::ffff:1.1.1.1 \
                      64:ff9b::101:101";
        let others = "0.0.0.0 10.1.2.3 100.64.0.1 127.0.0.2 169.254.0.7 172.31.0.1 192.168.0.1 \
                      198.19.0.1 224.0.0.1 255.255.255.255 :: ::1 ::10.0.0.1 ::ffff:127.0.0.1 \
                      64:ff9b::a00:1 2001::1 2001:db8::1 2002:a00:1:: fd00::1 fe80::1 ff02::1";
        for (addresses, expected) in [(public, true), (others, false)] {
            for address in addresses.split_whitespace() {
                assert_eq!(is_public(address.parse().unwrap()), expected, "{address}");
            }
        }
    }
}
