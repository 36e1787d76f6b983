//! Reads and writes trace context headers for both runtimes.

use std::io::{self, Write};
use std::sync::Once;

use counterpart::propagation::{CallEnd, IncomingRequest, OutgoingCall, Propagator};
use http::{HeaderMap, StatusCode};
use opentelemetry::baggage::BaggageExt;
use opentelemetry::propagation::TextMapPropagator;
use opentelemetry::trace::TraceContextExt;
use opentelemetry::{Context, global};
use opentelemetry_http::{HeaderExtractor, HeaderInjector};
use opentelemetry_sdk::propagation::TraceContextPropagator;
use tracing::level_filters::LevelFilter;
use tracing::{Level, Span};
use tracing_opentelemetry::{OpenTelemetrySpanExt, SetParentError};

use crate::conventions;

/// The propagator, which differs only in the headers that carry the trace.
#[derive(Clone, Copy)]
pub(crate) enum HeaderFormat {
    /// W3C Trace Context.
    TraceContext,
    /// The global propagator's headers, or W3C Trace Context if it has none.
    Global,
}

impl Propagator for HeaderFormat {
    fn take_up(&self, span: &Span, request: &IncomingRequest<'_>) {
        if span.is_disabled() {
            self.warn_about_disabled_span(request.headers);
            return;
        }
        // A sampler sees only what is set before the span starts. The kind cannot be set later at
        // all.
        span.record("otel.kind", "server");
        conventions::describe_request(span, request);
        let context = self.start(span, request.headers);
        context.span().update_name(format!("{} {}", request.method, request.path));
    }

    fn pass_on(&self, span: &Span) -> HeaderMap {
        self.trace_headers(span)
    }

    fn begin_call(&self, span: &Span, call: &OutgoingCall) {
        conventions::describe_call(span, call);
    }

    fn end_call(&self, span: &Span, end: &CallEnd) {
        conventions::describe_call_end(span, end);
    }

    fn end_operation(&self, span: &Span, status: StatusCode) {
        conventions::describe_response(span, status);
    }
}

#[cfg(feature = "grpc")]
impl counterpart_grpc::propagation::Propagator for HeaderFormat {
    fn take_up(&self, span: &Span, metadata: &HeaderMap) {
        self.start(span, metadata);
    }

    fn skip(&self, metadata: &HeaderMap) {
        self.warn_about_disabled_span(metadata);
    }

    fn pass_on(&self, span: &Span) -> HeaderMap {
        self.trace_headers(span)
    }
}

/// Returns the `traceparent` value for the current span, or `None` outside a trace. Use this for
/// calls that don't go through a generated client.
pub fn traceparent() -> Option<String> {
    let headers = HeaderFormat::TraceContext.trace_headers(&Span::current());
    Some(headers.get("traceparent")?.to_str().ok()?.to_owned())
}

impl HeaderFormat {
    /// Starts the span of a server in the trace of its caller.
    fn start(self, span: &Span, headers: &HeaderMap) -> Context {
        let caller = self.callers_context(headers);
        if caller.span().span_context().is_valid() || !caller.baggage().is_empty() {
            let outcome = span.set_parent(caller);
            if let (Self::Global, Err(SetParentError::LayerNotFound)) = (self, outcome) {
                warn_about_missing_layer();
            }
        }

        let context = span.context();
        if context.span().span_context().is_valid() {
            span.record("trace_id", context.span().span_context().trace_id().to_string());
        }
        context
    }

    fn callers_context(self, headers: &HeaderMap) -> Context {
        self.with_propagator(|propagator| {
            propagator.extract_with_context(&Context::new(), &HeaderExtractor(headers))
        })
    }

    /// Warns about the first request whose trace ends here, because it has no span to continue in.
    fn warn_about_disabled_span(self, headers: &HeaderMap) {
        static WARNING: Once = Once::new();
        if WARNING.is_completed() || !self.callers_context(headers).span().span_context().is_valid()
        {
            return;
        }
        WARNING.call_once(|| {
            let warning = "traces aren't propagated, because the log filter disables request \
                           spans; add `counterpart=info` to the filter";
            // A filter such as `my_app=info` would hide this warning too, unintentionally.
            let shows_warnings = LevelFilter::current() >= LevelFilter::WARN;
            if shows_warnings && !tracing::event_enabled!(target: "counterpart", Level::WARN) {
                let _ = writeln!(io::stderr(), "warning: {warning}");
            } else {
                tracing::warn!("{warning}");
            }
        });
    }

    fn trace_headers(self, span: &Span) -> HeaderMap {
        let context = span.context();
        let mut headers = HeaderMap::new();
        self.with_propagator(|propagator| {
            propagator.inject_context(&context, &mut HeaderInjector(&mut headers));
        });
        if headers.get("tracestate").is_some_and(http::HeaderValue::is_empty) {
            headers.remove("tracestate");
        }
        headers
    }

    /// The global propagator is looked up each time, because it may be set after `install`.
    fn with_propagator<T>(self, mut action: impl FnMut(&dyn TextMapPropagator) -> T) -> T {
        let with_global = match self {
            Self::TraceContext => None,
            Self::Global => global::get_text_map_propagator(|propagator| {
                propagator.fields().next().map(|_| action(propagator))
            }),
        };
        with_global.unwrap_or_else(|| action(&TraceContextPropagator::new()))
    }
}

fn warn_about_missing_layer() {
    static WARNING: Once = Once::new();
    WARNING.call_once(|| {
        tracing::warn!(
            "traces aren't propagated, because the subscriber has no layer from \
             `tracing-opentelemetry` 0.34"
        );
    });
}
