//! The log line of a request. It has names and ids, and no text that a caller chooses freely.

use crate::message::method::is_query;
use crate::server::{Operation, ProblemCode, REQUEST_ID};
use http::{Method, Response};
use std::time::Duration;

/// The details of a response that are recorded in metrics.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct LoggedResponse {
    /// The operation ID, or `none`.
    pub operation: &'static str,
    /// The status code.
    pub status: u16,
    /// The problem's error code, or `none`.
    pub code: &'static str,
}

impl LoggedResponse {
    pub(super) fn of<B>(response: &Response<B>, known: Option<&'static Operation>) -> Self {
        Self {
            operation: operation(response, known),
            status: response.status().as_u16(),
            code: code(response),
        }
    }
}

/// Logs a request the same way [`serve`](super::serve) does. `duration` is how long it took to
/// start responding.
pub fn log_response<B>(
    method: &Method,
    response: &Response<B>,
    duration: Duration,
) -> LoggedResponse {
    log_lazily(method, response, None, || duration);
    LoggedResponse::of(response, None)
}

/// Evaluates nothing, and so reads no clock, unless the line is written.
pub(super) fn log_lazily<B>(
    method: &Method,
    response: &Response<B>,
    known: Option<&'static Operation>,
    duration: impl Fn() -> Duration,
) {
    tracing::info!(
        request_id = response.headers().get(REQUEST_ID).and_then(|id| id.to_str().ok()),
        operation = operation(response, known),
        status = response.status().as_u16(),
        code = code(response),
        method = loggable_method(method),
        micros = u64::try_from(duration().as_micros()).unwrap_or(u64::MAX),
        "request completed"
    );
}

/// The id of the operation that is known, or else of that in the extensions.
fn operation<B>(response: &Response<B>, known: Option<&'static Operation>) -> &'static str {
    known.or_else(|| response.extensions().get().copied()).map_or("none", |operation| operation.id)
}

fn code<B>(response: &Response<B>) -> &'static str {
    response.extensions().get::<ProblemCode>().map_or("none", |code| code.0)
}

/// Replaces methods that the caller invented.
pub(super) fn loggable_method(method: &Method) -> &str {
    let known = [
        Method::GET,
        Method::HEAD,
        Method::POST,
        Method::PATCH,
        Method::PUT,
        Method::DELETE,
        Method::OPTIONS,
    ];
    if known.contains(method) || is_query(method) { method.as_str() } else { "other" }
}
