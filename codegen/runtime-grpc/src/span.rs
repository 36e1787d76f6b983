//! The span of a call, with the fields that OpenTelemetry's semantic conventions specify for gRPC.
//!
//! The fields contain nothing that the other side has chosen, except for the status code and a
//! well-formed request ID.

use std::fmt;

use counterpart_core::forwarding::{REQUEST_ID, is_request_id};
use tonic::Code;
use tonic::codegen::http::{HeaderMap, Uri};
use tracing::field::Empty;
use tracing::level_filters::LevelFilter;
use tracing::{Level, Span};

use crate::propagation;

/// The method of a request that no handler serves. The caller could make up any number of names.
const UNKNOWN_METHOD: &str = "_OTHER";

/// The span of a call, unless it is disabled or has ended. If it is dropped before its end, the
/// call was cancelled.
#[derive(Debug)]
pub(crate) struct RpcSpan {
    span: Option<Span>,
    side: Side,
}

#[derive(Debug, Clone, Copy)]
enum Side {
    Client,
    Server,
}

impl RpcSpan {
    /// Begins the span of a client, and adds its trace to the metadata. `method` is
    /// `package.Service/Method`.
    #[inline]
    pub(crate) fn client(
        method: &dyn fmt::Display,
        origin: Option<&Uri>,
        metadata: &mut HeaderMap,
    ) -> Self {
        Self {
            span: if may_be_enabled() { client_span(method, origin, metadata) } else { None },
            side: Side::Client,
        }
    }

    /// Begins the span of a server, in the trace that the metadata names. `method` is `None` if it
    /// is unknown.
    #[inline]
    pub(crate) fn server(method: Option<&dyn fmt::Display>, metadata: &HeaderMap) -> Self {
        Self {
            span: if may_be_enabled() { server_span(method, metadata) } else { None },
            side: Side::Server,
        }
    }

    pub(crate) fn is_open(&self) -> bool {
        self.span.is_some()
    }

    /// The span in which a handler runs.
    pub(crate) fn or_current(&self) -> Span {
        self.span.clone().unwrap_or_else(Span::current)
    }

    pub(crate) fn record_declared_error(&self, name: &'static str) {
        if let Some(span) = &self.span {
            span.record("declared_error", name);
        }
    }

    /// Records the status of the call. Only the first one counts.
    #[inline]
    pub(crate) fn end(&mut self, code: Code) {
        if let Some(span) = self.span.take() {
            record_status(&span, self.side, code);
        }
    }
}

impl Drop for RpcSpan {
    #[inline]
    fn drop(&mut self) {
        self.end(Code::Cancelled);
    }
}

/// Without a subscriber, this comparison is all that a call pays.
#[inline]
fn may_be_enabled() -> bool {
    Level::INFO <= LevelFilter::current()
}

fn client_span(
    method: &dyn fmt::Display,
    origin: Option<&Uri>,
    metadata: &mut HeaderMap,
) -> Option<Span> {
    let span = tracing::info_span!(
        target: "counterpart_grpc::client",
        "rpc",
        otel.name = %method,
        otel.kind = "client",
        rpc.system.name = "grpc",
        rpc.method = %method,
        server.address = origin.and_then(Uri::host).map(|host| host.trim_matches(['[', ']'])),
        server.port = origin.and_then(Uri::port_u16).map(i64::from),
        rpc.status_code = Empty,
        otel.status_code = Empty,
        "error.type" = Empty
    );
    if span.is_disabled() {
        return None;
    }
    if let Some(trace) = propagation::installed().map(|propagator| propagator.pass_on(&span))
        && !trace.keys().any(|key| metadata.contains_key(key))
    {
        metadata.extend(trace);
    }
    Some(span)
}

fn server_span(method: Option<&dyn fmt::Display>, metadata: &HeaderMap) -> Option<Span> {
    let span = tracing::info_span!(
        target: "counterpart_grpc::server",
        "rpc",
        otel.name = %method.unwrap_or(&"grpc"),
        otel.kind = "server",
        rpc.system.name = "grpc",
        rpc.method = %method.unwrap_or(&UNKNOWN_METHOD),
        request_id = request_id(metadata),
        trace_id = Empty,
        rpc.status_code = Empty,
        declared_error = Empty,
        otel.status_code = Empty,
        "error.type" = Empty
    );
    match propagation::installed() {
        Some(propagator) if span.is_disabled() => propagator.skip(metadata),
        Some(propagator) => propagator.take_up(&span, metadata),
        None => {}
    }
    (!span.is_disabled()).then_some(span)
}

fn request_id(metadata: &HeaderMap) -> Option<&str> {
    metadata.get(REQUEST_ID).filter(|id| is_request_id(id.as_bytes()))?.to_str().ok()
}

fn record_status(span: &Span, side: Side, code: Code) {
    // An exported span ends when it is left for the last time.
    let _entered = span.enter();
    span.record("rpc.status_code", code_name(code));
    let is_error = match side {
        Side::Client => code != Code::Ok,
        Side::Server => is_fault_of_server(code),
    };
    if is_error {
        span.record("error.type", code_name(code));
        span.record("otel.status_code", "error");
    }
}

fn is_fault_of_server(code: Code) -> bool {
    use Code::{DataLoss, DeadlineExceeded, Internal, Unavailable, Unimplemented, Unknown};
    matches!(code, Unknown | DeadlineExceeded | Unimplemented | Internal | Unavailable | DataLoss)
}

/// The name of a code in `google.rpc.Code`.
pub(crate) fn code_name(code: Code) -> &'static str {
    match code {
        Code::Ok => "OK",
        Code::Cancelled => "CANCELLED",
        Code::Unknown => "UNKNOWN",
        Code::InvalidArgument => "INVALID_ARGUMENT",
        Code::DeadlineExceeded => "DEADLINE_EXCEEDED",
        Code::NotFound => "NOT_FOUND",
        Code::AlreadyExists => "ALREADY_EXISTS",
        Code::PermissionDenied => "PERMISSION_DENIED",
        Code::ResourceExhausted => "RESOURCE_EXHAUSTED",
        Code::FailedPrecondition => "FAILED_PRECONDITION",
        Code::Aborted => "ABORTED",
        Code::OutOfRange => "OUT_OF_RANGE",
        Code::Unimplemented => "UNIMPLEMENTED",
        Code::Internal => "INTERNAL",
        Code::Unavailable => "UNAVAILABLE",
        Code::DataLoss => "DATA_LOSS",
        Code::Unauthenticated => "UNAUTHENTICATED",
    }
}
