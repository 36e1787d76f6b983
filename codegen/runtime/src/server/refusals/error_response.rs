//! The HTTP response for a rejected request, in the form that the contract defines.

use super::error_value::ErrorValue;
use super::refusal::{Refusal, RefusalHook};
use super::rejection::{Rejection, RejectionKind};
use crate::json::Writer;
use crate::server::access::challenge::add_challenges;
use crate::server::responses::response::{header, set_problem_code};
use crate::server::surface::{Fault, Operation, PreparedResponse, ServiceError, Surface};
use axum::body::Body;
use http::{Response, StatusCode};

/// The parts of a request that error responses refer to.
#[derive(Clone, Copy)]
pub(crate) struct ErrorContext<'a> {
    pub(crate) surface: &'static Surface,
    pub(crate) on_refusal: Option<&'a RefusalHook>,
    pub(crate) operation: Option<&'static Operation>,
    /// The path of the request.
    pub(crate) instance: &'a str,
    pub(crate) request_id: &'a str,
}

impl ErrorContext<'_> {
    pub(crate) fn response(&self, rejection: Rejection) -> Response<Body> {
        let (prepared, status) = rejection.response(self.surface, self.operation);
        let rejection = match rejection.into_denial() {
            Ok(response) => {
                let mut response = response.into_http();
                add_challenges(&mut response, self.surface, self.operation, None);
                return response;
            }
            Err(other) => other,
        };
        let status = to_status(status);
        let refusal = Refusal { context: self, rejection: &rejection, status };
        let own = self.on_refusal.and_then(|write| write(&refusal));
        let mut response = own.unwrap_or_else(|| match prepared {
            Some(prepared) => self.prepared(prepared, &rejection),
            None => self.undocumented(status, &rejection),
        });
        // `Accept-Patch` and `Accept-Encoding` only have a meaning with 415, and a contract can
        // choose another status.
        let is_other_status = matches!(rejection.kind, RejectionKind::Fault(Fault::MediaType))
            && status != StatusCode::UNSUPPORTED_MEDIA_TYPE;
        if let Some(advice) = rejection.advice.as_ref().filter(|_| !is_other_status) {
            response.headers_mut().insert(&advice.name, header(&advice.value));
        }
        add_challenges(&mut response, self.surface, self.operation, rejection.bearer_error);
        if let Some(cause) = &rejection.cause {
            response.extensions_mut().insert(cause.clone());
        }
        response
    }

    /// The response that the contract documents.
    fn prepared(&self, prepared: &PreparedResponse, rejection: &Rejection) -> Response<Body> {
        let mut response = response(to_status(prepared.status), Body::empty());
        if let Some(media_type) = prepared.media_type {
            let value = ErrorValue { context: self, rejection, violation: None };
            *response.body_mut() = Body::from(value.body(media_type, prepared.members));
            response.headers_mut().insert(http::header::CONTENT_TYPE, header(media_type));
        }
        set_problem_code(&mut response, prepared.code);
        for (name, value) in prepared.headers {
            if let Ok(name) = http::HeaderName::from_bytes(name.as_bytes()) {
                response.headers_mut().insert(name, header(value));
            }
        }
        response
    }

    /// A response that the contract does not document: a problem as defined by RFC 9457, without a
    /// type.
    fn undocumented(&self, status: StatusCode, rejection: &Rejection) -> Response<Body> {
        let mut w = Writer::default();
        w.begin();
        w.required("type", "about:blank");
        w.required("title", status.canonical_reason().unwrap_or("Error"));
        w.required("status", &u32::from(status.as_u16()));
        w.required("detail", &rejection.detail());
        w.required("instance", self.instance);
        w.end();
        let mut response = response(status, Body::from(w.into_text()));
        response
            .headers_mut()
            .insert(http::header::CONTENT_TYPE, header("application/problem+json"));
        if matches!(rejection.kind, RejectionKind::Service(ServiceError::Overloaded)) {
            response.headers_mut().insert(http::header::RETRY_AFTER, header("1"));
        }
        response
    }
}

fn response(status: StatusCode, body: Body) -> Response<Body> {
    let mut response = Response::new(body);
    *response.status_mut() = status;
    response
}

fn to_status(status: u16) -> StatusCode {
    StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}
