//! Refuses callers without the token, before their request is routed or its body is read.
//!
//! Without a token, it refuses requests that a proxy has forwarded, and those from web pages on
//! other machines. A page can reach a loopback port through DNS rebinding, but browsers then name
//! it in `Origin`. A proxy that adds no header can't be detected.
//!
//! The contract has no security scheme, so this is a layer around the generated service. The pages
//! for operators, such as `/readyz`, do not pass through it.

use axum::body::Body;
use counterpart::server::Service;
use counterpart_core::formats::ip_address::is_loopback;
use counterpart_process::Operations;
use http::header::{AUTHORIZATION, CONNECTION, CONTENT_TYPE, ORIGIN, WWW_AUTHENTICATE};
use http::{HeaderMap, HeaderName, HeaderValue, Request, Response, StatusCode, Uri};
use serde_json::json;
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use crate::token::Token;

pub(crate) struct Authenticated {
    pub(crate) service: Service,
    pub(crate) token: Option<Token>,
    /// Whether forwarded requests are admitted even without a token.
    pub(crate) allows_proxies: bool,
}

impl Operations for Authenticated {
    async fn handle(&self, request: Request<Body>) -> Response<Body> {
        let headers = request.headers();
        let checked = match &self.token {
            Some(token) => {
                check(token, headers).map_err(|detail| (StatusCode::UNAUTHORIZED, detail))
            }
            None if !self.allows_proxies && is_forwarded(headers) => Err((
                StatusCode::FORBIDDEN,
                "this provisioner has no token, so it refuses requests through a proxy; set \
                 COUNTERPART_PROVISIONER_TOKEN, or, if the proxy authenticates callers, pass \
                 `--allow-anonymous-callers`",
            )),
            None => check_origin(headers).map_err(|detail| (StatusCode::FORBIDDEN, detail)),
        };
        match checked {
            Ok(()) => Operations::handle(&self.service, request).await,
            Err((status, detail)) => refusal(status, request.uri().path(), detail),
        }
    }

    fn service(&self) -> &Service {
        &self.service
    }
}

fn check(token: &Token, headers: &HeaderMap) -> Result<(), &'static str> {
    let sent = bearer_token(headers)
        .ok_or("this provisioner needs the header `Authorization: Bearer TOKEN`")?;
    // Digests have one length, so the time does not tell that of the token either.
    let sent = Sha256::digest(sent);
    let expected = Sha256::digest(token.expose());
    if bool::from(sent[..].ct_eq(&expected[..])) {
        Ok(())
    } else {
        Err("the bearer token doesn't match this provisioner's token")
    }
}

fn is_forwarded(headers: &HeaderMap) -> bool {
    headers.keys().map(HeaderName::as_str).any(|name| {
        name.starts_with("x-forwarded-") || ["forwarded", "via", "x-real-ip"].contains(&name)
    })
}

fn check_origin(headers: &HeaderMap) -> Result<(), &'static str> {
    let is_local = |origin: &HeaderValue| {
        Uri::try_from(origin.as_bytes()).is_ok_and(|origin| origin.host().is_some_and(is_loopback))
    };
    if headers.get_all(ORIGIN).iter().all(is_local) {
        Ok(())
    } else {
        Err("this provisioner has no token, so it only accepts a loopback `Origin`")
    }
}

fn bearer_token(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then_some(token.trim())
}

fn refusal(status: StatusCode, path: &str, detail: &str) -> Response<Body> {
    let problem = json!({
        "type": "about:blank",
        "title": status.canonical_reason(),
        "status": status.as_u16(),
        "detail": detail,
        "instance": path,
    });
    let mut response = Response::new(Body::from(problem.to_string()));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
    if status == StatusCode::UNAUTHORIZED {
        headers.insert(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    // After a body that was not read, the next request on the connection cannot be found.
    headers.insert(CONNECTION, HeaderValue::from_static("close"));
    response
}
