//! Responses to requests that do not reach the application.

use super::acceptor::Overloaded;
use crate::json::Writer;
use crate::server::refusals::rejection::Rejection;
use crate::server::request_id::RequestId;
use crate::server::{Service, ServiceError, refusals::response_text, request_id};
use axum::body::Body;
use axum::response::IntoResponse;
use http::header::{CONNECTION, CONTENT_TYPE, RETRY_AFTER};
use http::{HeaderValue, Request, Response, StatusCode};

/// The extension of a request that exceeds a limit of the server.
#[derive(Clone, Copy)]
pub(super) struct Refused(pub(super) ServiceError);

pub(super) fn mark_overloaded(request: &mut Request<Body>) {
    request.extensions_mut().insert(Overloaded);
    request.extensions_mut().insert(Refused(ServiceError::Overloaded));
}

/// The response to a request with the extension [`Refused`].
pub(super) fn refuse(
    request: &Request<Body>,
    contract: Option<&Service>,
) -> Option<Response<Body>> {
    let Refused(error) = *request.extensions().get::<Refused>()?;
    let is_overload = error == ServiceError::Overloaded;
    let (status, detail) = if is_overload {
        (StatusCode::SERVICE_UNAVAILABLE, response_text::OVERLOADED)
    } else {
        (StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE, "the header section is too large")
    };
    let mut response = match contract {
        Some(service) => service.refuse(error, request, detail),
        None => plain_problem(status, detail),
    };
    if let Some(id) = request.extensions().get::<RequestId>() {
        response.headers_mut().insert(request_id::NAME, id.to_header());
    }
    response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
    if is_overload {
        response.headers_mut().entry(RETRY_AFTER).or_insert(HeaderValue::from_static("1"));
    }
    Some(response)
}

/// A problem as defined by RFC 9457, without a type. It closes the connection.
pub(super) fn plain_problem(status: StatusCode, detail: &str) -> Response<Body> {
    let mut w = Writer::default();
    w.begin();
    w.required("type", "about:blank");
    w.required("title", status.canonical_reason().unwrap_or("Error"));
    w.required("status", &u32::from(status.as_u16()));
    w.required("detail", detail);
    w.end();
    let headers = [(CONTENT_TYPE, "application/problem+json"), (CONNECTION, "close")];
    (status, headers, Body::from(w.into_text())).into_response()
}

impl Service {
    /// Like [`error_response`](Self::error_response), with the id of the request.
    fn refuse(&self, error: ServiceError, request: &Request<Body>, detail: &str) -> Response<Body> {
        let known = request.extensions().get::<RequestId>().cloned();
        let id = known.unwrap_or_else(|| {
            request_id::of(request.headers(), self.options().accepts_request_ids)
        });
        let context = self.inner.error_context(None, request.uri().path(), id.as_str());
        let mut response = context.response(Rejection::service(error, detail));
        response.headers_mut().entry(request_id::NAME).or_insert_with(|| id.to_header());
        response
    }
}
