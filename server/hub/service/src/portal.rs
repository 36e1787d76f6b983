//! Serves the portal: the page on which tenants enable providers and open their user interfaces.
//!
//! The files are in the folder `portal` of this crate. They need no build step, and only use the public operations.

use axum::body::Body;
use axum::response::IntoResponse;
use http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, REFERRER_POLICY};
use http::{Method, Request, Response};

const POLICY: &str = "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// Returns `None` if the request is not for a file of the portal.
pub(crate) fn response(request: &Request<Body>) -> Option<Response<Body>> {
    if !matches!(*request.method(), Method::GET | Method::HEAD) {
        return None;
    }
    let (media_type, text) = match request.uri().path() {
        "/" => ("text/html; charset=utf-8", include_str!("../portal/index.html")),
        "/portal.css" => ("text/css; charset=utf-8", include_str!("../portal/portal.css")),
        "/portal.js" => ("text/javascript; charset=utf-8", include_str!("../portal/portal.js")),
        _ => return None,
    };
    let headers = [
        (CONTENT_TYPE, media_type),
        (CONTENT_SECURITY_POLICY, POLICY),
        (CACHE_CONTROL, "no-cache"),
        (REFERRER_POLICY, "no-referrer"),
    ];
    Some((headers, text).into_response())
}
