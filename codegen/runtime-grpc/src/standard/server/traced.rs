//! Keeps the span of a call open until its status is sent.

use bytes::Bytes;
use http_body::Frame;
use http_body_util::BodyExt;
use tonic::body::Body;
use tonic::codegen::http::HeaderMap;
use tonic::{Code, Status};
use tracing::Instrument;

use super::ResponseFuture;
use crate::span::RpcSpan;

/// Reads the status from the response, because tonic creates some itself, such as that for a
/// message that is too large.
pub(super) fn traced(mut span: RpcSpan, responding: ResponseFuture) -> ResponseFuture {
    if !span.is_open() {
        return responding;
    }
    Box::pin(async move {
        let Ok(response) = responding.instrument(span.or_current()).await;
        if let Some(code) = status_code(response.headers()) {
            span.end(code);
            return Ok(response);
        }
        let watch = move |frame: Frame<Bytes>| {
            if let Some(code) = frame.trailers_ref().and_then(status_code) {
                span.end(code);
            }
            frame
        };
        Ok(response.map(|body| Body::new(body.map_frame(watch))))
    })
}

fn status_code(headers: &HeaderMap) -> Option<Code> {
    headers.get(Status::GRPC_STATUS).map(|code| Code::from_bytes(code.as_bytes()))
}
