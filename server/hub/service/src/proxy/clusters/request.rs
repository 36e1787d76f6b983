//! The parts of a request that may reach the control plane.
//!
//! | path | receiver |
//! |---|---|
//! | `/clusters/…`, `/services/apiexport/…` | the server in the kubeconfig of the hub |
//! | `/shards/<host>:<port>/services/apiexport/…` | the shard that an endpoint slice names with this host and port |
//!
//! kcp serves pages about its whole process below each workspace, such as `/debug/pprof`, and the
//! role `cluster-admin` of any tenant covers them. So only the roots of the Kubernetes API pass.

use super::Refusal;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::header::{AUTHORIZATION, SEC_WEBSOCKET_PROTOCOL};
use http::{HeaderMap, HeaderValue, StatusCode, Uri};
use percent_encoding::percent_decode_str;

pub(super) const EXPORTS: &str = "/services/apiexport/";
const CLUSTERS: &str = "/clusters/";
const SHARDS: &str = "/shards/";
/// What clients of Kubernetes request below the address of a workspace.
const API_ROOTS: [&str; 4] = ["api", "apis", "openapi", "version"];
/// The beginning of a WebSocket subprotocol from which Kubernetes reads a token.
const TOKEN_PROTOCOL: &str = "base64url.bearer.authorization.k8s.io.";

/// All others are dropped, because the fields in which a front proxy names a user can be configured
/// to have any name.
const KNOWN_FIELDS: [&str; 14] = [
    "accept",
    "accept-encoding",
    "content-encoding",
    "content-length",
    "content-type",
    "if-none-match",
    "kubectl-command",
    "kubectl-session",
    "origin",
    "sec-websocket-extensions",
    "sec-websocket-key",
    "sec-websocket-protocol",
    "sec-websocket-version",
    "user-agent",
];

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Route {
    /// Host and port.
    pub(super) shard: Option<String>,
    /// Path and query at the receiver, as they were sent.
    pub(super) target: String,
}

pub(super) struct Credentials {
    pub(super) token: String,
    /// The value of `Authorization` for the control plane.
    pub(super) authorization: HeaderValue,
}

pub(in crate::proxy) fn is_for_control_plane(path: &str) -> bool {
    [CLUSTERS, EXPORTS, SHARDS].iter().any(|prefix| path.starts_with(prefix))
}

impl Route {
    /// Takes an address for which [`is_for_control_plane`] is true.
    pub(super) fn parse(uri: &Uri) -> Result<Self, Refusal> {
        let path = uri.path();
        if !path.trim_suffix('/').split('/').skip(1).all(is_plain_segment) {
            let message = "a segment of the path is empty, `.` or `..`, or contains `/`, `\\`, \
                           `%` or a control character";
            return Err(Refusal::new(StatusCode::BAD_REQUEST, message));
        }
        let (shard, rest) = match path.strip_prefix(SHARDS) {
            Some(below) => {
                let (shard, rest) = below.split_at(below.find('/').unwrap_or(below.len()));
                if !rest.starts_with(EXPORTS) {
                    return Err(Refusal::new(
                        StatusCode::NOT_FOUND,
                        "a shard only serves `/services/apiexport/`",
                    ));
                }
                (Some(percent_decode_str(shard).decode_utf8_lossy().into_owned()), rest)
            }
            None => (None, path),
        };
        if !is_for_api(rest) {
            let message = "the hub only passes on `api`, `apis`, `openapi`, `version`, \
                           `.well-known/openid-configuration` and `openid/v1/jwks` below the \
                           address of a workspace";
            return Err(Refusal::new(StatusCode::NOT_FOUND, message));
        }
        Ok(Self {
            shard,
            target: uri.query().map_or_else(|| rest.to_owned(), |query| format!("{rest}?{query}")),
        })
    }
}

pub(super) fn credentials(headers: &HeaderMap) -> Result<Credentials, Refusal> {
    const MISSING: Refusal = Refusal::new(
        StatusCode::UNAUTHORIZED,
        "the request has no bearer token; kubectl only sends one to an `https://` address, or as \
         the password in an `http://` address, for local development",
    );
    let forbidden = |message| Refusal::new(StatusCode::FORBIDDEN, message);

    // If these were only dropped, `kubectl --as` would act with all rights of the caller.
    if headers.keys().any(|name| name.as_str().starts_with("impersonate-")) {
        return Err(forbidden("the hub does not pass on impersonation"));
    }

    let token = token(headers).ok_or(MISSING)?;

    // kcp would try this second token after it has rejected the one that was checked.
    let mut protocols = headers.get_all(SEC_WEBSOCKET_PROTOCOL).iter();
    if protocols.any(|value| String::from_utf8_lossy(value.as_bytes()).contains(TOKEN_PROTOCOL)) {
        return Err(forbidden("the hub does not pass on a token in `Sec-WebSocket-Protocol`"));
    }

    let mut value = HeaderValue::try_from(format!("Bearer {token}")).map_err(|_| MISSING)?;
    value.set_sensitive(true);
    Ok(Credentials { token, authorization: value })
}

pub(super) fn keep_known_fields(headers: &mut HeaderMap) {
    let known = headers.iter().filter(|(name, _)| KNOWN_FIELDS.contains(&name.as_str()));
    let known: HeaderMap = known.map(|(name, value)| (name.clone(), value.clone())).collect();
    *headers = known;
}

/// Without TLS, `kubectl` only sends the password in the address of its server, so that counts as a
/// token too.
fn token(headers: &HeaderMap) -> Option<String> {
    let (scheme, value) = headers.get(AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    let token = match scheme.to_ascii_lowercase().as_str() {
        "bearer" => value.trim().to_owned(),
        "basic" => String::from_utf8(STANDARD.decode(value.trim()).ok()?)
            .ok()?
            .split_once(':')?
            .1
            .to_owned(),
        _ => return None,
    };
    // kcp ignores what follows a space, so one token could pass for many.
    Some(token).filter(|token| !token.is_empty() && !token.contains(char::is_whitespace))
}

/// Takes a path of plain segments, so the receiver splits it in the same places.
fn is_for_api(path: &str) -> bool {
    let segments: Vec<_> = path.split('/').skip(1).collect();
    match segments.as_slice() {
        // These have the public keys with which others verify the tokens of service accounts.
        ["clusters", _, ".well-known", "openid-configuration"]
        | ["clusters", _, "openid", "v1", "jwks"] => true,
        ["clusters", _, root, ..] | ["services", "apiexport", _, _, "clusters", _, root, ..] => {
            API_ROOTS.contains(root)
        }
        _ => false,
    }
}

/// Whether no server on the way can resolve a segment to another path. Kubernetes allows neither
/// `/` nor `%` in names.
fn is_plain_segment(segment: &str) -> bool {
    let segment = percent_decode_str(segment).decode_utf8_lossy();
    let without_parameters = segment.split(';').next().unwrap_or_default();
    !matches!(without_parameters, "" | "." | "..")
        && !segment.contains(|character: char| {
            matches!(character, '/' | '\\' | '%') || character.is_control()
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn route(address: &str) -> Result<Route, u16> {
        Route::parse(&address.parse().unwrap()).map_err(|refusal| refusal.status.as_u16())
    }

    #[test]
    fn a_shard_is_named_in_front_of_the_path() {
        let expected = Route {
            shard: Some("[::1]:6443".to_owned()),
            target: "/services/apiexport/c/e/clusters/*/api/?a=../%2F".to_owned(),
        };
        assert_eq!(
            route("/shards/%5B::1%5D:6443/services/apiexport/c/e/clusters/*/api/?a=../%2F"),
            Ok(expected)
        );
        for address in ["/shards/one", "/shards/one/clusters/root", "/shards/one/services/other/x"]
        {
            assert_eq!(route(address), Err(404), "{address}");
        }
    }

    #[test]
    fn no_path_leaves_its_prefix() {
        for segment in ["..", ".", "", "%2e%2E", "..;a", "..%2F", "%5C..", "%252e%252e", ".%09."] {
            assert_eq!(route(&format!("/clusters/{segment}/metrics")), Err(400), "{segment}");
        }
        let path = "/clusters/root:a/apis/g/v1/clusterroles/system%3Aa..b";
        assert_eq!(route(path).unwrap().target, path);
    }
}
