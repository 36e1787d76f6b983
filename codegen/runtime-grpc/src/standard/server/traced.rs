//! Keeps the span of a call open until its status is sent.

use std::sync::Arc;

use bytes::Bytes;
use http_body::Frame;
use http_body_util::BodyExt;
use tonic::Code;
use tonic::body::Body;
use tracing::Instrument;

use crate::call_labels::{CallLabels, status_code};
use crate::receiving::ResponseFuture;
use crate::span::RpcSpan;

/// Reads the status from the response, because tonic creates some itself, such as that for a
/// message that is too large.
pub(super) fn traced(
    mut span: RpcSpan,
    labels: Option<Arc<CallLabels>>,
    responding: ResponseFuture,
) -> ResponseFuture {
    if !span.is_open() {
        return responding;
    }
    Box::pin(async move {
        let Ok(response) = responding.instrument(span.or_current()).await;
        if let Some(code) = status_code(response.headers()) {
            end_span(&mut span, labels.as_deref(), code);
            return Ok(response);
        }
        let watch = move |frame: Frame<Bytes>| {
            if let Some(code) = frame.trailers_ref().and_then(status_code) {
                end_span(&mut span, labels.as_deref(), code);
            }
            frame
        };
        Ok(response.map(|body| Body::new(body.map_frame(watch))))
    })
}

fn end_span(span: &mut RpcSpan, labels: Option<&CallLabels>, code: Code) {
    if let Some(name) = labels.and_then(|labels| labels.declared_error(code)) {
        span.record_declared_error(name);
    }
    span.end(code);
}
