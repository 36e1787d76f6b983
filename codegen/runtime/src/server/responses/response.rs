//! The response of a handler, on its way to HTTP.

use crate::message::Write;
use crate::message::body::PassedResponse;
use crate::message::draft::{Draft, Payload};
use crate::server::context::Context;
use crate::server::refusals::rejection::Rejection;
use axum::body::Body;
use http::request::Parts;
use http::{HeaderValue, StatusCode};
use std::fmt;
use std::pin::Pin;

/// A response that is written but not sent yet.
pub struct HandlerResponse {
    /// Boxed, because the response is moved through several futures, at 64 instructions for each
    /// move of a draft.
    pub(crate) draft: Box<Draft>,
    pub(crate) is_success: bool,
    /// The response of a pass-through operation, which is sent instead of the draft.
    pub(crate) passed: Option<Box<PassedResponse>>,
}

impl fmt::Debug for HandlerResponse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("HandlerResponse").field("status", &self.status()).finish_non_exhaustive()
    }
}

/// The future of a handler's response.
pub type HandlerFuture<'a> =
    Pin<Box<dyn Future<Output = Result<HandlerResponse, Rejection>> + Send + 'a>>;

/// Writes a message as the response to a request.
pub(crate) fn write_response(
    context: &Context,
    message: &dyn Write,
    is_success: bool,
) -> HandlerResponse {
    // only problems contain the path of the request
    let mut draft =
        if is_success { Box::default() } else { Box::new(Draft::response_to(context.instance())) };
    message.write(&mut draft);
    HandlerResponse { draft, is_success, passed: None }
}

impl HandlerResponse {
    pub(crate) fn passed(response: PassedResponse) -> Self {
        Self { draft: Box::default(), is_success: true, passed: Some(Box::new(response)) }
    }

    pub(crate) fn status(&self) -> u16 {
        self.draft.status
    }

    pub(crate) fn into_http(self) -> http::Response<Body> {
        self.into_http_with(None)
    }

    /// Reuses the memory of the header fields and extensions of a finished request, which saves
    /// four allocations.
    pub(crate) fn into_http_with(mut self, request: Option<&mut Parts>) -> http::Response<Body> {
        let status =
            StatusCode::from_u16(self.draft.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let bodiless = status.is_informational() || matches!(status.as_u16(), 204 | 304);
        let body = match std::mem::take(&mut self.draft.payload) {
            Payload::Whole(bytes) if !bodiless => Body::from(bytes),
            Payload::Stream(body) if !bodiless => Body::new(body),
            _ => Body::empty(),
        };
        let mut response = http::Response::new(body);
        *response.status_mut() = status;
        if let Some(request) = request {
            request.extensions.clear();
            std::mem::swap(response.extensions_mut(), &mut request.extensions);
            if self.draft.headers.is_empty() {
                request.headers.clear();
                std::mem::swap(&mut self.draft.headers, &mut request.headers);
            }
        }
        *response.headers_mut() = self.draft.take_headers();
        set_problem_code(&mut response, self.draft.code);
        if bodiless {
            response.headers_mut().remove(http::header::CONTENT_TYPE);
        }
        if bodiless && status != StatusCode::NOT_MODIFIED {
            response.headers_mut().remove(http::header::CONTENT_LENGTH);
        }
        response
    }
}

/// A response extension that holds the problem's error code, so layers can count problems without
/// parsing bodies.
///
/// It's present on every problem response that has a code, including those produced outside of any
/// operation, and absent otherwise.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ProblemCode(pub &'static str);

/// Stores the code in the response's extensions.
pub(crate) fn set_problem_code(response: &mut http::Response<Body>, code: Option<&'static str>) {
    if let Some(code) = code {
        response.extensions_mut().insert(ProblemCode(code));
    }
}

/// Converts a value that is a constant or has already been checked.
pub(crate) fn header(value: &str) -> HeaderValue {
    HeaderValue::from_str(value).unwrap_or(HeaderValue::from_static(""))
}
