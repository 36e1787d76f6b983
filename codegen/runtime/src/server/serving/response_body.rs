//! The body of a response while it is being sent.
//!
//! A body that is cut always ends with an error. hyper then omits the last chunk of HTTP/1.1, or
//! resets the stream of HTTP/2, so the caller cannot take a part for the whole.

use super::Boxed;
use super::acceptor::Phase;
use super::connection::OpenRequest;
use super::unsent::{Chunk, Progress, UnsentFrame};
use super::work::Summary;
use crate::message::media::essence;
use crate::message::method::is_safe;
use crate::server::handling::failure::log_panic;
use axum::body::Body;
use bytes::Bytes;
use counterpart_core::guards::budget::{ALLOWANCE, Reservation};
use counterpart_core::guards::panics;
use http::Response;
use http::header::CONTENT_TYPE;
use http_body::{Body as _, Frame, SizeHint};
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;
use tokio::sync::oneshot;

/// A stream of HTTP/2 can only be reset until hyper has its last chunk, so chunks are small.
const MAX_CHUNK: usize = 64 << 10;
/// The default window for a stream of HTTP/2 (RFC 9113, 6.9.2). A shorter response needs no reading
/// to be sent.
const DEFAULT_WINDOW: usize = 65_535;
/// How often a failed stream checks whether hyper has written its earlier items.
const FLUSH_INTERVAL: Duration = Duration::from_millis(10);

pub(super) struct ResponseBody {
    body: Body,
    /// The rest of the current frame.
    rest: Bytes,
    /// The current frame, if it is counted.
    current: Option<Arc<UnsentFrame>>,
    progress: Option<Arc<Progress>>,
    is_multiplexed: bool,
    /// The bytes of all frames so far.
    length: usize,
    /// Completes when the latest frame is written, if the end of the body has to wait for that.
    written: Option<oneshot::Receiver<()>>,
    /// Cuts an event stream when the shutdown begins, if its caller can safely ask for it again.
    closing: Option<Boxed<()>>,
    /// The body's error, while it waits for the earlier items to be written.
    failure: Option<Boxed<io::Error>>,
    request: OpenRequest,
}

impl ResponseBody {
    pub(super) fn has_room(body: &Body, request: &OpenRequest) -> bool {
        let length = body.size_hint().upper().and_then(|length| usize::try_from(length).ok());
        length == Some(0) || request.usage.has_room(length.unwrap_or(usize::MAX))
    }

    pub(super) fn wrap(
        response: Response<Body>,
        request: OpenRequest,
        summary: &Summary,
    ) -> Response<Self> {
        let is_event_stream =
            response.body().size_hint().exact().is_none() && has_events(&response);
        let is_cut = is_event_stream && is_safe(&summary.method);
        let closing =
            is_cut.then(|| Box::pin(request.shutdown.reached(Phase::Closing)) as Boxed<()>);
        response.map(|body| Self {
            body,
            rest: Bytes::new(),
            current: None,
            progress: None,
            is_multiplexed: summary.is_multiplexed(),
            length: 0,
            written: None,
            closing,
            failure: None,
            request,
        })
    }

    fn poll_source(&mut self, context: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        if self.closing.as_mut().is_some_and(|closing| closing.as_mut().poll(context).is_ready()) {
            self.closing = None;
            return Poll::Ready(Some(Err(io::Error::other("the server is shutting down"))));
        }
        if let Some(failure) = &mut self.failure {
            let error = ready!(failure.as_mut().poll(context));
            self.failure = None;
            return Poll::Ready(Some(Err(error)));
        }

        match panics::catch(|| Pin::new(&mut self.body).poll_frame(context)) {
            Ok(Poll::Ready(Some(Err(error)))) if self.length > 0 => {
                self.failure = Some(self.after_flush(io::Error::other(error.to_string())));
                context.waker().wake_by_ref();
                Poll::Pending
            }
            // hyper would copy the code of a reset among the causes, and `NO_ERROR` means that a
            // response is complete.
            Ok(polled) => polled.map_err(|error| io::Error::other(error.to_string())),
            Err(panic) => {
                log_panic(&panic);
                Poll::Ready(Some(Err(io::Error::other("the response body has panicked"))))
            }
        }
    }

    /// Delays an error, since hyper would discard the items that it hasn't written yet. If the
    /// caller stops reading, the watchdog ends the connection.
    fn after_flush(&self, error: io::Error) -> Boxed<io::Error> {
        // With HTTP/2, other streams could keep the socket blocked.
        let socket = (!self.is_multiplexed).then(|| self.request.socket.clone());
        Box::pin(async move {
            loop {
                tokio::time::sleep(FLUSH_INTERVAL).await;
                if socket.as_ref().is_none_or(|socket| socket.blocked_write().is_none()) {
                    return error;
                }
            }
        })
    }

    fn begin_frame(&mut self, data: Bytes) {
        self.length = self.length.saturating_add(data.len());
        // With HTTP/1, hyper's buffer limits the number of small frames, and the socket shows their
        // progress.
        let uncounted = if self.is_multiplexed { 0 } else { ALLOWANCE };
        if data.len() > uncounted {
            let reservation = Reservation::take(self.request.usage.clone(), data.len());
            let progress = self.progress.get_or_insert_with(Progress::of_this_task).clone();
            let (sender, written) = (self.is_multiplexed && self.length > DEFAULT_WINDOW)
                .then(oneshot::channel)
                .unzip();
            self.written = written;
            self.current = Some(self.request.unsent.add(UnsentFrame {
                reservation,
                progress,
                _on_drop: sender,
            }));
        }
        self.rest = data;
    }

    /// Withholds the end of a long response of HTTP/2 until its bytes are written, so that its
    /// stream can still be reset. Otherwise one caller that stops reading would end a connection
    /// that a proxy shares with others.
    fn poll_end(&mut self, context: &mut Context<'_>) -> Poll<()> {
        let Some(written) = &mut self.written else { return Poll::Ready(()) };
        // A body must not be polled after its end.
        (self.body, self.closing) = (Body::empty(), None);
        let _ = ready!(Pin::new(written).poll(context));
        self.written = None;
        Poll::Ready(())
    }

    fn next_chunk(&mut self) -> Chunk {
        if self.rest.len() > MAX_CHUNK {
            Chunk { bytes: self.rest.split_to(MAX_CHUNK), frame: self.current.clone() }
        } else {
            Chunk { bytes: std::mem::take(&mut self.rest), frame: self.current.take() }
        }
    }
}

impl http_body::Body for ResponseBody {
    type Data = Chunk;
    type Error = io::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<io::Result<Frame<Chunk>>>> {
        if self.rest.is_empty() {
            let Some(frame) = ready!(self.poll_source(context)) else {
                return self.poll_end(context).map(|()| None);
            };
            match frame?.into_data() {
                Ok(data) => self.begin_frame(data),
                Err(other) => {
                    return Poll::Ready(
                        other.into_trailers().ok().map(|fields| Ok(Frame::trailers(fields))),
                    );
                }
            }
        }
        Poll::Ready(Some(Ok(Frame::data(self.next_chunk()))))
    }

    fn is_end_stream(&self) -> bool {
        self.rest.is_empty()
            && self.written.is_none()
            && self.failure.is_none()
            && self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        let exact = self.body.size_hint().exact();
        exact.map_or_else(SizeHint::default, |length| {
            SizeHint::with_exact(length + self.rest.len() as u64)
        })
    }
}

fn has_events(response: &Response<Body>) -> bool {
    let media_type = response.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
    media_type
        .is_some_and(|media_type| essence(media_type).eq_ignore_ascii_case("text/event-stream"))
}
