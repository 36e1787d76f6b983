//! Header fields of requests to providers, and of their responses.

use super::Mount;
use crate::catalogue::Address;
use http::header::{
    AUTHORIZATION, CONNECTION, CONTENT_LOCATION, CONTENT_SECURITY_POLICY, COOKIE, FORWARDED, HOST,
    LOCATION, PROXY_AUTHENTICATE, PROXY_AUTHORIZATION, TE, TRAILER, TRANSFER_ENCODING, UPGRADE,
};
use http::{HeaderMap, HeaderName, HeaderValue};
use itertools::Itertools;
use std::net::IpAddr;

/// Fields that only concern a single connection.
const HOP_BY_HOP: [HeaderName; 8] = [
    CONNECTION,
    HeaderName::from_static("keep-alive"),
    PROXY_AUTHENTICATE,
    PROXY_AUTHORIZATION,
    TE,
    TRAILER,
    TRANSFER_ENCODING,
    UPGRADE,
];

/// Fields of a response that browsers apply to the whole origin.
const ORIGIN_WIDE: [&str; 7] = [
    "alt-svc",
    "clear-site-data",
    "nel",
    "report-to",
    "service-worker-allowed",
    "set-cookie",
    "strict-transport-security",
];

/// Pages of a provider get an origin of their own, so that their scripts cannot act as the portal's
/// user.
const SANDBOX: HeaderValue = HeaderValue::from_static(
    "sandbox allow-scripts allow-forms allow-popups allow-modals allow-downloads",
);

/// How a request has reached the hub.
pub(super) struct Forwarding<'a> {
    /// Scheme and authority of the hub.
    pub(super) origin: &'a str,
    /// The path of the provider at the hub.
    pub(super) prefix: &'a str,
    pub(super) peer: Option<IpAddr>,
}

/// Removes everything that the provider must not receive, and adds the public address and the
/// identity.
pub(super) fn prepare_request(
    headers: &mut HeaderMap,
    forwarding: &Forwarding<'_>,
    identity: HeaderMap,
) {
    remove_hop_by_hop(headers);
    let earlier_hops =
        headers.get_all("x-forwarded-for").iter().filter_map(|value| value.to_str().ok());
    let hops = earlier_hops
        .map(str::to_owned)
        .chain(forwarding.peer.map(|peer| peer.to_string()))
        .join(", ");

    // Some frameworks do not tell `_` from `-` in names.
    let is_set_by_hub = |name: &HeaderName| {
        let name = name.as_str().replace('_', "-");
        name.starts_with("x-kedge-") || name.starts_with("x-forwarded-")
    };
    let claims: Vec<_> = headers.keys().filter(|name| is_set_by_hub(name)).cloned().collect();
    for name in claims.iter().chain(&[AUTHORIZATION, COOKIE, FORWARDED, HOST]) {
        headers.remove(name);
    }

    let (scheme, host) = forwarding.origin.split_once("://").unwrap_or_default();
    for (name, value) in [
        ("x-forwarded-for", hops.as_str()),
        ("x-forwarded-host", host),
        ("x-forwarded-prefix", forwarding.prefix),
        ("x-forwarded-proto", scheme),
    ] {
        if let Some(value) = HeaderValue::from_str(value).ok().filter(|value| !value.is_empty()) {
            headers.insert(name, value);
        }
    }
    headers.extend(identity);
}

/// Turns references to the provider's own address into paths at the hub, where callers can follow
/// them.
pub(super) fn rewrite_locations(headers: &mut HeaderMap, address: &Address, prefix: &str) {
    for name in [LOCATION, CONTENT_LOCATION] {
        let location =
            headers.get(&name).and_then(|value| std::str::from_utf8(value.as_bytes()).ok());
        let Some(rest) = location.and_then(|location| address.strip_from(location)) else {
            continue;
        };
        // A provider that knows its place at the hub has put it in front already.
        let prefix = if Mount::containing(rest).is_some() { "" } else { prefix };
        if let Ok(value) = HeaderValue::try_from(format!("{prefix}{rest}")) {
            headers.insert(name, value);
        }
    }
}

/// Isolates a response from the portal, which has the same origin. This concerns backends too,
/// since they can send HTML.
pub(super) fn clean_response(headers: &mut HeaderMap) {
    remove_hop_by_hop(headers);
    for name in ORIGIN_WIDE {
        headers.remove(name);
    }
    // nginx in front of the hub obeys these. After `X-Accel-Redirect`, it sends the user's token to
    // any of its locations.
    let is_command = |name: &HeaderName| {
        name.as_str().starts_with("x-accel-") && name.as_str() != "x-accel-buffering"
    };
    let commands: Vec<_> = headers.keys().filter(|name| is_command(name)).cloned().collect();
    for name in commands {
        headers.remove(name);
    }
    headers.append(CONTENT_SECURITY_POLICY, SANDBOX);
}

fn remove_hop_by_hop(headers: &mut HeaderMap) {
    let named: Vec<HeaderName> = headers
        .get_all(CONNECTION)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .filter_map(|name| name.trim().parse().ok())
        .collect();
    for name in named.iter().chain(&HOP_BY_HOP) {
        headers.remove(name);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn callers_cannot_claim_an_identity() {
        let mut headers = HeaderMap::new();
        for (name, value) in [
            ("x-kedge-user", "root"),
            ("x-kedge-anything", "x"),
            ("x_kedge_user", "root"),
            ("authorization", "Bearer secret"),
            ("cookie", "a=b"),
            ("connection", "close, x-private"),
            ("x-private", "x"),
            ("accept", "text/html"),
            ("forwarded", "host=elsewhere"),
            ("x_forwarded_prefix", "/elsewhere"),
            ("x-forwarded-for", "192.0.2.1"),
        ] {
            headers.append(name, HeaderValue::from_static(value));
        }
        let identity = [(HeaderName::from_static("x-kedge-user"), HeaderValue::from_static("ada"))];
        let forwarding =
            Forwarding { origin: "https://hub", prefix: "/own", peer: Some([192, 0, 2, 2].into()) };
        prepare_request(&mut headers, &forwarding, identity.into_iter().collect());
        let mut left: Vec<_> =
            headers.iter().map(|(name, value)| (name.as_str(), value.to_str().unwrap())).collect();
        left.sort_unstable();
        let expected = [
            ("accept", "text/html"),
            ("x-forwarded-for", "192.0.2.1, 192.0.2.2"),
            ("x-forwarded-host", "hub"),
            ("x-forwarded-prefix", "/own"),
            ("x-forwarded-proto", "https"),
            ("x-kedge-user", "ada"),
        ];
        assert_eq!(left, expected);
    }

    #[test]
    fn providers_only_control_the_buffering_of_nginx() {
        let mut headers = HeaderMap::new();
        for name in ["x-accel-redirect", "x-accel-expires", "x-accel-buffering"] {
            headers.append(name, HeaderValue::from_static("no"));
        }
        clean_response(&mut headers);
        let mut left: Vec<_> = headers.keys().map(HeaderName::as_str).collect();
        left.sort_unstable();
        assert_eq!(left, ["content-security-policy", "x-accel-buffering"]);
    }
}
