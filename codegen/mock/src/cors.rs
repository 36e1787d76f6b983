//! Cross-origin requests. Pages on this machine may call the mock; a site that the developer visits
//! may not.

use std::str::FromStr;

use axum::body::Body;
use counterpart_core::formats::ip_address::is_loopback;
use http::header::{
    ACCESS_CONTROL_ALLOW_CREDENTIALS, ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS,
    ACCESS_CONTROL_ALLOW_ORIGIN, ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_REQUEST_HEADERS,
    ACCESS_CONTROL_REQUEST_METHOD, ORIGIN, VARY,
};
use http::{HeaderMap, HeaderName, HeaderValue, Method, Request, Response, StatusCode, Uri};

/// An origin whose pages may call the mock: `https://app.example.com`, `null` for local files, or
/// `*` for all.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AllowedOrigin(String);

impl FromStr for AllowedOrigin {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let origin = text.trim_end_matches('/').to_ascii_lowercase();
        let has_host = origin
            .split_once("://")
            .is_some_and(|(_, host)| !host.is_empty() && !host.contains(['/', '*']));
        if has_host || origin == "*" || origin == "null" {
            return Ok(Self(origin));
        }
        Err("expected an origin such as `https://app.example.com`, `null` or `*`")
    }
}

/// Whether the origin of a request may read the response.
pub(crate) enum Access {
    /// The request has no `Origin`, or is not a cross-origin request.
    Direct,
    Allowed(HeaderValue),
    Denied(HeaderValue),
}

impl Access {
    pub(crate) fn of(headers: &HeaderMap, allowed: &[AllowedOrigin]) -> Self {
        let Some(origin) = headers.get(ORIGIN) else { return Self::Direct };
        let text = origin.to_str().unwrap_or_default();
        let is_listed = allowed.iter().any(|AllowedOrigin(own)| own == "*" || own == text);
        if is_listed || is_local(text) {
            return Self::Allowed(origin.clone());
        }
        // The page `/docs` needs no permission to call its own origin. None is given, since any
        // site can point its name at this machine.
        let is_same_origin = headers
            .get(http::header::HOST)
            .is_some_and(|host| text.strip_prefix("http://").is_some_and(|own| host == own));
        if is_same_origin { Self::Direct } else { Self::Denied(origin.clone()) }
    }

    /// The response if the request is a preflight.
    pub(crate) fn preflight(&self, request: &Request<Body>) -> Option<Response<Body>> {
        let method = request
            .headers()
            .get(ACCESS_CONTROL_REQUEST_METHOD)
            .filter(|_| request.method() == Method::OPTIONS)?;
        let mut response = Response::new(Body::empty());
        match self {
            Self::Direct => return None,
            Self::Denied(_) => *response.status_mut() = StatusCode::FORBIDDEN,
            Self::Allowed(_) => {
                *response.status_mut() = StatusCode::NO_CONTENT;
                response.headers_mut().insert(ACCESS_CONTROL_ALLOW_METHODS, method.clone());
                for names in request.headers().get_all(ACCESS_CONTROL_REQUEST_HEADERS) {
                    response.headers_mut().append(ACCESS_CONTROL_ALLOW_HEADERS, names.clone());
                }
            }
        }
        Some(response)
    }

    /// Keeps the service from refusing an allowed origin's forms as cross-site requests. Its list
    /// of trusted origins couldn't express `*` or every loopback address.
    pub(crate) fn vouch_for(&self, request: &mut Request<Body>) {
        if let Self::Allowed(_) = self {
            request.headers_mut().insert("sec-fetch-site", HeaderValue::from_static("same-site"));
        }
    }

    pub(crate) fn add_headers(&self, headers: &mut HeaderMap) {
        headers.append(VARY, HeaderValue::from_static("Origin"));
        let Self::Allowed(origin) = self else { return };
        // With credentials, `*` would not be a wildcard.
        let names: Vec<&str> = headers.keys().map(HeaderName::as_str).collect();
        if let Ok(names) = HeaderValue::from_str(&names.join(", ")) {
            headers.insert(ACCESS_CONTROL_EXPOSE_HEADERS, names);
        }
        headers.insert(ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone());
        headers.insert(ACCESS_CONTROL_ALLOW_CREDENTIALS, HeaderValue::from_static("true"));
    }

    /// The sentence for the log if the origin is denied.
    pub(crate) fn note(&self) -> Option<String> {
        let Self::Denied(origin) = self else { return None };
        let origin = String::from_utf8_lossy(origin.as_bytes());
        Some(format!("origin `{origin}` is blocked by CORS; allow it with `--allow-origin`"))
    }
}

/// Whether a host is this machine, or that of an allowed origin. Any site can point its name at
/// this machine, and its pages then need no permission to read responses.
pub(crate) fn is_trusted_host(host: &str, allowed: &[AllowedOrigin]) -> bool {
    let host = host.to_ascii_lowercase();
    let is_listed = |AllowedOrigin(own): &AllowedOrigin| {
        own == "*" || host_of(own).is_some_and(|own| own == host)
    };
    is_local_host(&host) || allowed.iter().any(is_listed)
}

fn is_local(origin: &str) -> bool {
    host_of(origin).is_some_and(|host| is_local_host(&host))
}

fn host_of(origin: &str) -> Option<String> {
    let uri = origin.parse::<Uri>().ok()?;
    uri.host().filter(|_| uri.scheme().is_some()).map(str::to_owned)
}

fn is_local_host(host: &str) -> bool {
    // Browsers resolve names below `localhost` themselves.
    is_loopback(host) || host.ends_with(".localhost")
}
