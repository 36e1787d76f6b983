//! Carries distributed traces across HTTP.
//!
//! Servers and clients report their work as spans of `tracing`. A [`Propagator`] joins these spans with those of other
//! processes, through header fields such as `traceparent`. The crate `counterpart-traces` installs one for OpenTelemetry.

use crate::message::show::HeaderNames;
use http::HeaderMap;
use std::fmt;
use std::sync::OnceLock;
use tracing::Span;

static INSTALLED: OnceLock<Box<dyn Propagator>> = OnceLock::new();

/// Reads and writes the header fields that identify a trace.
pub trait Propagator: Send + Sync + 'static {
    /// Continues the trace of a request. The span has not been entered yet, and its fields `otel.kind` and `trace_id` are
    /// empty.
    fn take_up(&self, span: &Span, request: &IncomingRequest<'_>);

    /// The header fields that make the server of a call continue the trace of this span.
    fn pass_on(&self, span: &Span) -> HeaderMap;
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
}

impl fmt::Debug for IncomingRequest<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("IncomingRequest")
            .field("method", &self.method)
            .field("path", &self.path)
            .field("headers", &HeaderNames(self.headers))
            .finish()
    }
}

/// Makes all servers and clients of this process use a propagator. Returns `false` if another one was installed before.
pub fn install(propagator: impl Propagator) -> bool {
    INSTALLED.set(Box::new(propagator)).is_ok()
}

pub(crate) fn installed() -> Option<&'static dyn Propagator> {
    INSTALLED.get().map(Box::as_ref)
}
