//! Propagates trace context through generated servers and clients, for applications that have their
//! own OpenTelemetry setup. If you don't have one, use `counterpart-traces`, which adds an
//! exporter.
//!
//! Call [`install`] once at startup. gRPC servers and clients require the `grpc` feature.
//!
//! ```
//! use opentelemetry::trace::TracerProvider;
//! use opentelemetry_sdk::trace::SdkTracerProvider;
//! use tracing_subscriber::prelude::*;
//!
//! let provider = SdkTracerProvider::builder().build(); // Add your exporter here.
//! let layer = tracing_opentelemetry::layer().with_tracer(provider.tracer("shop"));
//! tracing_subscriber::registry().with(layer).init();
//!
//! counterpart_opentelemetry::install();
//! ```
//!
//! Your layer must come from **`tracing-opentelemetry` 0.34**, which uses `opentelemetry` 0.33.
//! Other versions compile, but this crate can't see their spans, and logs a warning when the first
//! traced request arrives. The layer must also receive the runtimes' `INFO` spans, so add
//! `counterpart=info` to a stricter log filter.

#![warn(missing_docs)]

mod conventions;
mod propagator;

pub use self::propagator::traceparent;

use self::propagator::HeaderFormat;

/// Makes all servers in this process continue their callers' traces, and all clients propagate the
/// current one.
///
/// The headers are those of OpenTelemetry's global propagator, or W3C Trace Context if you haven't
/// set one. Returns `false` if a runtime already has a propagator, which it then keeps.
pub fn install() -> bool {
    install_with(HeaderFormat::Global)
}

/// Like [`install`], but ignores the global propagator. For `counterpart-traces`.
#[doc(hidden)]
pub fn install_trace_context() {
    install_with(HeaderFormat::TraceContext);
}

fn install_with(format: HeaderFormat) -> bool {
    let is_installed = counterpart::propagation::install(format);
    #[cfg(feature = "grpc")]
    let is_installed = counterpart_grpc::propagation::install(format) && is_installed;
    is_installed
}
