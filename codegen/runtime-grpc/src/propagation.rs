//! Carries distributed traces across gRPC.
//!
//! Servers and clients report each call as a span of `tracing` with the name `rpc`, the level
//! `INFO`, and the fields of OpenTelemetry's semantic conventions. A [`Propagator`] joins these
//! spans with those of other processes, through metadata such as `traceparent`. With its feature
//! `grpc`, the crate `counterpart-traces` installs one for OpenTelemetry.

use std::sync::OnceLock;

use tonic::codegen::http::HeaderMap;
use tracing::Span;

static INSTALLED: OnceLock<Box<dyn Propagator>> = OnceLock::new();

/// Reads and writes the metadata that identifies a trace. It is not called for a span that is
/// disabled.
pub trait Propagator: Send + Sync + 'static {
    /// Continues the trace of a request. The span has not been entered yet, and its field
    /// `trace_id` is empty.
    fn take_up(&self, span: &Span, metadata: &HeaderMap);

    /// The metadata that makes the server of a call continue the trace of this span. It is not sent
    /// if the caller has set one of its keys.
    fn pass_on(&self, span: &Span) -> HeaderMap;
}

/// Makes all gRPC servers and clients of this process use a propagator. Returns `false` if another
/// one was installed before.
pub fn install(propagator: impl Propagator) -> bool {
    INSTALLED.set(Box::new(propagator)).is_ok()
}

pub(crate) fn installed() -> Option<&'static dyn Propagator> {
    INSTALLED.get().map(Box::as_ref)
}
