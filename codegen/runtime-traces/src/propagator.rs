//! The header fields of W3C Trace Context.

use counterpart::propagation::{IncomingRequest, Propagator};
use http::HeaderMap;
use opentelemetry::Context;
use opentelemetry::propagation::TextMapPropagator;
use opentelemetry::trace::TraceContextExt;
use opentelemetry_http::{HeaderExtractor, HeaderInjector};
use opentelemetry_sdk::propagation::TraceContextPropagator;
use tracing::Span;
use tracing_opentelemetry::OpenTelemetrySpanExt;

pub(crate) struct TraceContext;

impl Propagator for TraceContext {
    fn take_up(&self, span: &Span, request: &IncomingRequest<'_>) {
        let IncomingRequest { method, path, headers, .. } = request;
        // The kind and the parent can only be set before the span starts, which `context` makes it do.
        span.record("otel.kind", "server");
        let caller = TraceContextPropagator::new().extract_with_context(&Context::new(), &HeaderExtractor(headers));
        if caller.span().span_context().is_valid() {
            // Fails only if the span is not exported.
            let _ = span.set_parent(caller);
        }
        let context = span.context();
        let exported = context.span();
        if exported.span_context().is_valid() {
            exported.update_name(format!("{method} {path}"));
            span.set_attribute("http.request.method", *method);
            span.set_attribute("http.route", *path);
            span.record("trace_id", exported.span_context().trace_id().to_string());
        }
    }

    fn pass_on(&self, span: &Span) -> HeaderMap {
        let mut headers = HeaderMap::new();
        TraceContextPropagator::new().inject_context(&span.context(), &mut HeaderInjector(&mut headers));
        if headers.get("tracestate").is_some_and(http::HeaderValue::is_empty) {
            headers.remove("tracestate");
        }
        headers
    }
}

/// The value of `traceparent` for the current span, for calls that no generated HTTP client makes. `None` outside a trace.
pub fn traceparent() -> Option<String> {
    let headers = TraceContext.pass_on(&Span::current());
    Some(headers.get("traceparent")?.to_str().ok()?.to_owned())
}
