//! The log line of a request. It has names and ids, and no text that a caller chooses freely.

use crate::server::{Operation, ProblemCode, REQUEST_ID};
use http::{Method, Response};
use std::time::Duration;

/// Properties of a response that metrics record.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct LoggedResponse {
    /// The id of the operation, or `none`.
    pub operation: &'static str,
    /// The status code.
    pub status: u16,
    /// The code of the problem, or `none`.
    pub code: &'static str,
}

/// Writes the line that [`serve`](super::serve) logs for a request. `duration` is the time until the response began.
pub fn log_response<B>(method: &Method, response: &Response<B>, duration: Duration) -> LoggedResponse {
    let operation = response.extensions().get::<&'static Operation>().map_or("none", |operation| operation.id);
    let code = response.extensions().get::<ProblemCode>().map_or("none", |code| code.0);
    let status = response.status().as_u16();
    tracing::info!(
        request_id = response.headers().get(REQUEST_ID).and_then(|id| id.to_str().ok()),
        operation,
        status,
        code,
        method = loggable_method(method),
        micros = u64::try_from(duration.as_micros()).unwrap_or(u64::MAX),
        "request completed"
    );
    LoggedResponse { operation, status, code }
}

/// Replaces methods that the caller invented.
pub(super) fn loggable_method(method: &Method) -> &str {
    let known = [Method::GET, Method::HEAD, Method::POST, Method::PATCH, Method::PUT, Method::DELETE, Method::OPTIONS];
    if known.contains(method) { method.as_str() } else { "other" }
}
