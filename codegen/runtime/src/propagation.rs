//! Carries distributed traces across HTTP.
//!
//! Servers and clients report their work as spans of `tracing`. A [`Propagator`] joins these spans
//! with those of other processes, through header fields such as `traceparent`. The crate
//! `counterpart-traces` installs one for OpenTelemetry.

use crate::message::show::HeaderNames;
use http::{HeaderMap, Method, StatusCode, Uri, Version};
use std::fmt;
use std::net::SocketAddr;
use std::sync::OnceLock;
use tracing::Span;

static INSTALLED: OnceLock<Box<dyn Propagator>> = OnceLock::new();

/// Reads and writes the header fields that identify a trace. It can also add attributes to the
/// spans, which then stay out of the log.
pub trait Propagator: Send + Sync + 'static {
    /// Continues the trace of a request. The span has not been entered yet, and its fields
    /// `otel.kind` and `trace_id` are empty.
    fn take_up(&self, span: &Span, request: &IncomingRequest<'_>);

    /// The header fields that make the server of a call continue the trace of this span.
    fn pass_on(&self, span: &Span) -> HeaderMap;

    /// Describes a call before [`pass_on`](Self::pass_on), unless its span is disabled.
    fn begin_call(&self, _span: &Span, _call: &OutgoingCall) {}

    /// Describes the end of a call, unless its span is disabled. A call that is dropped has no end.
    fn end_call(&self, _span: &Span, _end: &CallEnd) {}

    /// Describes the response of an operation, unless its span is disabled.
    fn end_operation(&self, _span: &Span, _status: StatusCode) {}
}

/// A request that has reached an operation.
#[non_exhaustive]
pub struct IncomingRequest<'r> {
    /// The method of the operation.
    pub method: &'static str,
    /// The path of the operation in the contract, such as `/pets/{id}`.
    pub path: &'static str,
    /// The header fields as they were received.
    pub headers: &'r HeaderMap,
    /// The method that was received. It differs from that of the operation for `HEAD` and for
    /// pass-through operations.
    pub received_method: &'r Method,
    /// The target as it was received. Its path and its query can contain credentials.
    pub uri: &'r Uri,
    /// The version of HTTP.
    pub version: Version,
    /// The other end of the connection, if the server states it as `server::serve` does.
    pub peer: Option<SocketAddr>,
}

/// A call of a client that is about to be sent.
#[non_exhaustive]
pub struct OutgoingCall {
    /// The method of the operation.
    pub method: &'static str,
    /// The path of the operation in the contract, such as `/pets/{id}`.
    pub path: &'static str,
    /// The base URL, if the transport knows it. Its path can contain a key.
    pub base_url: Option<Uri>,
}

/// The end of a call, after all its attempts.
#[derive(Debug)]
#[non_exhaustive]
pub struct CallEnd {
    /// The status of the last response, if one arrived.
    pub status: Option<StatusCode>,
    /// The reason why there is no documented response: `timeout`, `transport`, `incomplete_body`,
    /// `token`, `invalid_request`, `invalid_response`, `too_large` or
    /// `undocumented_response`.
    pub failure: Option<&'static str>,
    /// The number of attempts after the first.
    pub repetitions: u32,
}

impl fmt::Debug for OutgoingCall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("OutgoingCall")
            .field("method", &self.method)
            .field("path", &self.path)
            .finish_non_exhaustive()
    }
}

impl fmt::Debug for IncomingRequest<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("IncomingRequest")
            .field("method", &self.method)
            .field("path", &self.path)
            .field("headers", &HeaderNames(self.headers))
            .finish_non_exhaustive()
    }
}

/// Makes all servers and clients of this process use a propagator. Returns `false` if another one
/// was installed before.
pub fn install(propagator: impl Propagator) -> bool {
    INSTALLED.set(Box::new(propagator)).is_ok()
}

pub(crate) fn installed() -> Option<&'static dyn Propagator> {
    INSTALLED.get().map(Box::as_ref)
}
