//! Recognizes the requests that a page on another site can send without a CORS preflight.

use std::borrow::Cow;

use tonic::Status;
use tonic::body::Body;
use tonic::codegen::http::{HeaderMap, HeaderName, Method, Request, Response, StatusCode, header};

use super::connect::ConnectCall;
use super::error;
use super::routes::Route;

static SEC_FETCH_SITE: HeaderName = HeaderName::from_static("sec-fetch-site");

/// Returns true for a `POST` that another site could have sent with the user's credentials.
///
/// Other methods that write need a preflight, and so does JSON. An `HttpBody` has any media type.
pub(super) fn is_form_post(request: &Request<Body>, route: &Route) -> bool {
    let headers = request.headers();
    request.method() == Method::POST
        // Scanning a few headers is cheaper than hashing this name.
        && headers.iter().any(|(name, value)| name == SEC_FETCH_SITE && value == "cross-site")
        && has_automatic_credentials(headers)
        && !is_json(&media_type(headers))
        && !route.body.as_ref().is_some_and(|body| body.is_raw(&route.method.input()))
}

/// Browsers attach cookies and these schemes by themselves. Only a script can add any other token
/// or key, which takes a preflight.
fn has_automatic_credentials(headers: &HeaderMap) -> bool {
    let is_automatic = |value: &[u8]| {
        let scheme = value.split(|byte| *byte == b' ').next().unwrap_or_default();
        ["basic", "digest", "negotiate", "ntlm"]
            .iter()
            .any(|known| scheme.eq_ignore_ascii_case(known.as_bytes()))
    };
    headers.contains_key(header::COOKIE)
        || headers.get_all(header::AUTHORIZATION).iter().any(|value| is_automatic(value.as_bytes()))
}

pub(super) fn refusal(connect: Option<&ConnectCall>) -> Response<Body> {
    let message =
        "expected the media type `application/json` in a cross-site request with credentials";
    let mut response = error::refusal(&Status::invalid_argument(message), connect);
    *response.status_mut() = StatusCode::UNSUPPORTED_MEDIA_TYPE;
    response
}

/// Returns the media type in lowercase and without parameters. It's empty if there is none.
pub(super) fn media_type(headers: &HeaderMap) -> Cow<'static, str> {
    let Some(value) = headers.get(header::CONTENT_TYPE) else { return "".into() };
    // The usual values need no parsing and no copy, which saves over 500 instructions.
    if let Some(usual) = ["application/proto", "application/json"].iter().find(|name| value == name)
    {
        return (*usual).into();
    }

    let essence = value.to_str().ok().and_then(|value| value.split(';').next());
    essence.unwrap_or_default().trim().to_ascii_lowercase().into()
}

/// Returns true for `application/json` and types such as `application/merge-patch+json`.
///
/// A list such as `text/plain,a+json` doesn't count, since a browser might only check its first
/// type before it skips the preflight.
pub(super) fn is_json(media_type: &str) -> bool {
    media_type == "application/json" || (media_type.ends_with("+json") && !media_type.contains(','))
}
