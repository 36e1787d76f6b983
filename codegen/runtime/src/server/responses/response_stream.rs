//! A response body that is still being produced: its heartbeats, and the log of its failure.

use super::response::HandlerResponse;
use crate::message::body::watch::Watch;
use crate::message::body::{Body, BodyError};
use crate::message::draft::Payload;
use crate::server::context::Context;
use bytes::Bytes;
use futures_core::Stream;
use http::HeaderValue;
use http::header::CACHE_CONTROL;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Poll, ready};
use std::time::Duration;
use tokio::time::{Sleep, sleep};

/// Users' filters of logs name this target, so it does not follow the path of the module.
const LOG_TARGET: &str = "counterpart::server::response_stream";

/// A comment, which clients ignore.
const HEARTBEAT: &[u8] = b":\n\n";

/// Prepares a streamed response for sending. It must be called within the span of the request.
pub(crate) fn prepare_stream(
    response: &mut HandlerResponse,
    context: &Context,
    heartbeat: Option<Duration>,
) {
    let draft = &mut response.draft;
    let Payload::Stream(body) = &mut draft.payload else { return };
    if draft.has_events {
        draft.headers.entry(CACHE_CONTROL).or_insert(HeaderValue::from_static("no-cache"));
    }
    if draft.has_events || draft.has_lines {
        // nginx would hold items back until its buffer is full.
        draft.headers.entry("x-accel-buffering").or_insert(HeaderValue::from_static("no"));
    }
    // hyper stops reading at the length, so an unchecked one would hide a later error, such as a
    // wrong checksum.
    let length = body.stated_length();
    *body = Body::of(Box::pin(ResponseStream {
        body: std::mem::take(body),
        span: tracing::Span::current(),
        request_id: context.request_id.as_str().to_owned(),
        request_body: context.body_watch.get().cloned(),
        heartbeat: heartbeat.filter(|interval| draft.has_events && !interval.is_zero()),
        next_heartbeat: None,
    }))
    .with_known_length(length);
}

struct ResponseStream {
    body: Body,
    span: tracing::Span,
    /// The span is disabled if only errors are logged.
    request_id: String,
    /// A handler can send the body of the request back.
    request_body: Option<Arc<Watch>>,
    heartbeat: Option<Duration>,
    /// Set while the body is pending.
    next_heartbeat: Option<Pin<Box<Sleep>>>,
}

impl Stream for ResponseStream {
    type Item = Result<Bytes, BodyError>;

    fn poll_next(
        self: Pin<&mut Self>,
        context: &mut std::task::Context<'_>,
    ) -> Poll<Option<Self::Item>> {
        let this = self.get_mut();
        let _entered = this.span.enter();
        let polled = Pin::new(&mut this.body).poll_next(context);
        let item = match (polled, this.heartbeat) {
            (Poll::Pending, Some(interval)) => {
                let timer = this.next_heartbeat.get_or_insert_with(|| Box::pin(sleep(interval)));
                ready!(timer.as_mut().poll(context));
                Some(Ok(Bytes::from_static(HEARTBEAT)))
            }
            (polled, _) => ready!(polled),
        };
        this.next_heartbeat = None;

        if matches!(item, Some(Ok(_))) {
            return Poll::Ready(item);
        }

        // The response must not look complete, even if its stream has ignored that error.
        let request_id = &this.request_id;
        if let Some(error) = this.request_body.as_ref().and_then(|watch| watch.take_error()) {
            tracing::info!(target: LOG_TARGET,
                cause = &error as &dyn std::error::Error,
                request_id,
                "the response ends early, because the request body has failed"
            );
            return Poll::Ready(item.or(Some(Err(error))));
        }
        if let Some(Err(error)) = &item {
            let cause = error as &dyn std::error::Error;
            tracing::error!(target: LOG_TARGET, cause, request_id, "the response stream failed");
        }
        Poll::Ready(item)
    }
}
