//! Distributed trace propagation over gRPC.
//!
//! Servers and clients record each call as an `INFO`-level `tracing` span named `rpc`, with fields
//! that follow OpenTelemetry's semantic conventions. A [`Propagator`] links these spans across
//! processes, using metadata such as `traceparent`. The `counterpart-opentelemetry` and
//! `counterpart-traces` crates install an OpenTelemetry propagator if you enable their `grpc`
//! feature.

use std::sync::OnceLock;

use tonic::codegen::http::HeaderMap;
use tracing::Span;

static INSTALLED: OnceLock<Box<dyn Propagator>> = OnceLock::new();

/// Extracts and injects trace context metadata. Only [`skip`](Self::skip) is called for disabled
/// spans.
pub trait Propagator: Send + Sync + 'static {
    /// Continues an incoming request's trace. At this point the span hasn't been entered, and its
    /// `trace_id` field is empty.
    #[doc(alias = "extract")]
    fn take_up(&self, span: &Span, metadata: &HeaderMap);

    /// Called instead of [`take_up`](Self::take_up) if the log filter disables the request's span.
    fn skip(&self, _metadata: &HeaderMap) {}

    /// Returns the metadata that lets the called server continue this span's trace. It isn't sent
    /// if the caller has already set any of the same keys.
    #[doc(alias = "inject")]
    fn pass_on(&self, span: &Span) -> HeaderMap;
}

/// Sets the propagator for all gRPC servers and clients in this process. Returns `false` if one is
/// already installed.
pub fn install(propagator: impl Propagator) -> bool {
    INSTALLED.set(Box::new(propagator)).is_ok()
}

pub(crate) fn installed() -> Option<&'static dyn Propagator> {
    INSTALLED.get().map(Box::as_ref)
}
