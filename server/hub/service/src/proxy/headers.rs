//! Header fields of requests to providers, and of their responses.

use http::header::{
    AUTHORIZATION, CONNECTION, CONTENT_SECURITY_POLICY, COOKIE, HOST, PROXY_AUTHENTICATE, PROXY_AUTHORIZATION, TE,
    TRAILER, TRANSFER_ENCODING, UPGRADE,
};
use http::{HeaderMap, HeaderName, HeaderValue};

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

/// Pages of a provider get an origin of their own, so that their scripts cannot act as the portal's user.
const SANDBOX: HeaderValue =
    HeaderValue::from_static("sandbox allow-scripts allow-forms allow-popups allow-modals allow-downloads");

/// Removes everything that the provider must not receive, and adds the identity.
pub(super) fn prepare_request(headers: &mut HeaderMap, identity: HeaderMap) {
    remove_hop_by_hop(headers);
    // Some frameworks do not tell `_` from `-` in names.
    let claims_identity = |name: &HeaderName| name.as_str().replace('_', "-").starts_with("x-kedge-");
    let claims: Vec<_> = headers.keys().filter(|name| claims_identity(name)).cloned().collect();
    for name in claims.iter().chain(&[AUTHORIZATION, COOKIE, HOST]) {
        headers.remove(name);
    }
    headers.extend(identity);
}

/// Isolates a response from the portal, which has the same origin. This concerns backends too, since they can send HTML.
pub(super) fn clean_response(headers: &mut HeaderMap) {
    remove_hop_by_hop(headers);
    for name in ORIGIN_WIDE {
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
        ] {
            headers.append(name, HeaderValue::from_static(value));
        }
        let identity = [(HeaderName::from_static("x-kedge-user"), HeaderValue::from_static("ada"))];
        prepare_request(&mut headers, identity.into_iter().collect());
        let mut left: Vec<_> = headers.iter().map(|(name, value)| (name.as_str(), value.to_str().unwrap())).collect();
        left.sort_unstable();
        assert_eq!(left, [("accept", "text/html"), ("x-kedge-user", "ada")]);
    }
}
