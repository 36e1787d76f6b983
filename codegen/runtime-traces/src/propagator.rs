//! The header fields of W3C Trace Context.

use counterpart::propagation::{CallEnd, IncomingRequest, OutgoingCall, Propagator};
use http::{HeaderMap, StatusCode};
use opentelemetry::Context;
use opentelemetry::propagation::TextMapPropagator;
use opentelemetry::trace::TraceContextExt;
use opentelemetry_http::{HeaderExtractor, HeaderInjector};
use opentelemetry_sdk::propagation::TraceContextPropagator;
use tracing::Span;
use tracing_opentelemetry::OpenTelemetrySpanExt;

use crate::conventions;

pub(crate) struct TraceContext;

impl Propagator for TraceContext {
    fn take_up(&self, span: &Span, request: &IncomingRequest<'_>) {
        if span.is_disabled() {
            return;
        }
        // A sampler sees only what is set before the span starts. The kind cannot be set later at
        // all.
        span.record("otel.kind", "server");
        conventions::describe_request(span, request);
        let context = start(span, request.headers);
        context.span().update_name(format!("{} {}", request.method, request.path));
    }

    fn pass_on(&self, span: &Span) -> HeaderMap {
        trace_headers(span)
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
impl counterpart_grpc::propagation::Propagator for TraceContext {
    fn take_up(&self, span: &Span, metadata: &HeaderMap) {
        start(span, metadata);
    }

    fn pass_on(&self, span: &Span) -> HeaderMap {
        trace_headers(span)
    }
}

/// Returns the `traceparent` value for the current span, or `None` outside a trace. Use this for
/// calls that don't go through a generated client.
pub fn traceparent() -> Option<String> {
    let headers = trace_headers(&Span::current());
    Some(headers.get("traceparent")?.to_str().ok()?.to_owned())
}

/// Starts the span of a server in the trace of its caller.
fn start(span: &Span, headers: &HeaderMap) -> Context {
    let caller = TraceContextPropagator::new()
        .extract_with_context(&Context::new(), &HeaderExtractor(headers));
    if caller.span().span_context().is_valid() {
        // Fails only if the span is not exported.
        let _ = span.set_parent(caller);
    }
    let context = span.context();
    if context.span().span_context().is_valid() {
        span.record("trace_id", context.span().span_context().trace_id().to_string());
    }
    context
}

fn trace_headers(span: &Span) -> HeaderMap {
    let mut headers = HeaderMap::new();
    TraceContextPropagator::new()
        .inject_context(&span.context(), &mut HeaderInjector(&mut headers));
    if headers.get("tracestate").is_some_and(http::HeaderValue::is_empty) {
        headers.remove("tracestate");
    }
    headers
}
