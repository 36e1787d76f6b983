//! The body of a response while it is being sent.

use super::Boxed;
use super::acceptor::{Phase, Shutdown};
use super::connection::OpenRequest;
use crate::message::media::essence;
use axum::body::Body;
use bytes::Bytes;
use http::Response;
use http::header::CONTENT_TYPE;
use http_body::{Body as _, Frame, SizeHint};
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// hyper drops a body as soon as it has buffered the last frame. With small frames, that is close to the end of sending.
const MAX_FRAME: usize = 64 << 10;

pub(super) struct ResponseBody {
    body: Body,
    /// The rest of a large frame.
    rest: Bytes,
    /// Ends an event stream at shutdown. Its clients reconnect, while the end of another body would pass for all of it.
    closing: Option<Boxed<()>>,
    _request: OpenRequest,
}

impl ResponseBody {
    pub(super) fn wrap(response: Response<Body>, request: OpenRequest, shutdown: &Shutdown) -> Response<Self> {
        let media_type = response.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        let is_events =
            media_type.is_some_and(|media_type| essence(media_type).eq_ignore_ascii_case("text/event-stream"));
        let is_endless = is_events && response.body().size_hint().exact().is_none();
        let closing = is_endless.then(|| Box::pin(shutdown.reached(Phase::Closing)) as Boxed<()>);
        response.map(|body| Self { body, rest: Bytes::new(), closing, _request: request })
    }
}

impl http_body::Body for ResponseBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        if self.rest.is_empty() {
            if self.closing.as_mut().is_some_and(|closing| closing.as_mut().poll(context).is_ready()) {
                (self.closing, self.body) = (None, Body::empty());
            }
            let Some(frame) = ready!(Pin::new(&mut self.body).poll_frame(context)) else { return Poll::Ready(None) };
            match frame?.into_data() {
                Ok(data) => self.rest = data,
                Err(trailers) => return Poll::Ready(Some(Ok(trailers))),
            }
        }
        let length = self.rest.len().min(MAX_FRAME);
        Poll::Ready(Some(Ok(Frame::data(self.rest.split_to(length)))))
    }
    fn is_end_stream(&self) -> bool {
        self.rest.is_empty() && self.body.is_end_stream()
    }
    fn size_hint(&self) -> SizeHint {
        let exact = self.body.size_hint().exact();
        exact.map_or_else(SizeHint::default, |length| SizeHint::with_exact(length + self.rest.len() as u64))
    }
}
