//! Receiving the body of a request: media type, size and bytes.

use crate::clock::PeerTimeout;
use crate::json::decoding::meter::Meter;
use crate::json::{DecodeError, ViolationKind};
use crate::message::body::watch::{Paced, Watch};
use crate::message::body::{Body, BodyError, Gathered, NoRoom};
use crate::message::media::{choose, essence, field_text};
use crate::message::received::Received;
use crate::message::{Format, Media};
use crate::server::context::Context;
use crate::server::options::Options;
use crate::server::refusals::rejection::{Rejection, RejectionKind, RequestViolation};
use crate::server::refusals::response_text;
use crate::server::surface::{Fault, ServiceError};
use bytes::Bytes;
use counterpart_core::guards::budget::{ALLOWANCE, Budget, Reservation, SPENT};
use futures_core::Stream;
use http::header::{ACCEPT_ENCODING, CONTENT_ENCODING, CONTENT_TYPE, EXPECT};
use http::{Extensions, HeaderMap, HeaderName, Method};
use http_body::Frame;
use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context as TaskContext, Poll, ready};
use std::time::Duration;

/// Users' filters of logs name this target, so it does not follow the path of the module.
const LOG_TARGET: &str = "counterpart::server::receive";

/// The media type of bodies without a `Content-Type`.
const UNKNOWN: &str = "application/octet-stream";

/// The media type that was sent.
pub(crate) fn media_type(context: &Context) -> &str {
    let sent = context.parts.headers.get(CONTENT_TYPE).and_then(field_text);
    sent.unwrap_or(UNKNOWN)
}

/// Whether the request has no body.
pub(crate) fn is_absent(context: &Context, body: &axum::body::Body) -> bool {
    http_body::Body::is_end_stream(body) && !context.parts.headers.contains_key(CONTENT_TYPE)
}

/// Returns true if a body ends without a byte.
pub(crate) async fn ends_empty(body: &mut axum::body::Body, timeout: Duration) -> bool {
    if let Some(length) = http_body::Body::size_hint(&*body).exact() {
        return length == 0;
    }
    let mut timer = PeerTimeout::new(timeout);
    let ends = poll_fn(|task| {
        loop {
            let Poll::Ready(frame) = http_body::Body::poll_frame(Pin::new(&mut *body), task) else {
                return Pin::new(&mut timer).poll(task).map(|()| false);
            };
            match frame {
                None => return Poll::Ready(true),
                Some(Ok(frame)) if frame.data_ref().is_none_or(Bytes::is_empty) => {}
                first => {
                    *body = axum::body::Body::new(Resumed { first, rest: std::mem::take(body) });
                    return Poll::Ready(false);
                }
            }
        }
    });
    ends.await
}

/// A body whose first frame has been read already.
struct Resumed {
    first: Option<Result<Frame<Bytes>, axum::Error>>,
    rest: axum::body::Body,
}

impl http_body::Body for Resumed {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        task: &mut TaskContext<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        match self.first.take() {
            None => Pin::new(&mut self.rest).poll_frame(task),
            first => Poll::Ready(first),
        }
    }
}

/// Whether the body has a known length, and reading it does not ask the client to send it with
/// `100 Continue`.
pub(crate) fn arrives_unasked(context: &Context, body: &axum::body::Body) -> bool {
    let length = http_body::Body::size_hint(body).exact();
    length.is_some_and(|length| length == 0 || !context.parts.headers.contains_key(EXPECT))
}

/// The media type of a request, among those of its operation.
#[derive(Clone, Copy)]
pub(crate) struct ChosenMedia<'c> {
    pub(crate) index: usize,
    pub(crate) sent: &'c str,
}

pub(crate) fn choose_media<'c>(
    context: &'c Context,
    media: &[Media],
) -> Result<ChosenMedia<'c>, Rejection> {
    let reject = || wrong_media_type(context, media.iter());
    let headers = &context.parts.headers;
    if headers.contains_key(CONTENT_ENCODING) && is_encoded(headers) {
        let rejection = Rejection::fault(Fault::MediaType, response_text::CONTENT_ENCODING);
        return Err(rejection.advising(ACCEPT_ENCODING, "identity"));
    }
    let mut types = headers.get_all(CONTENT_TYPE).iter();
    let media_type = match (types.next(), types.next()) {
        (Some(media_type), None) => field_text(media_type).ok_or_else(reject)?,
        // bytes may be sent without a media type
        (None, None) if media.iter().any(|media| media.media_type.starts_with("*/*")) => UNKNOWN,
        _ => return Err(reject()),
    };
    choose(media_type, media)
        .map(|index| ChosenMedia { index, sent: media_type })
        .ok_or_else(reject)
}

/// The 415 response for a body that has none of the `expected` media types.
pub(super) fn wrong_media_type<'m>(
    context: &Context,
    expected: impl Iterator<Item = &'m Media>,
) -> Rejection {
    let expected: Vec<_> = expected.map(|media| media.media_type).collect();
    let rejection = Rejection::fault(Fault::MediaType, response_text::media_type(&expected));
    if context.parts.method != Method::PATCH {
        return rejection;
    }
    rejection.advising(HeaderName::from_static("accept-patch"), expected.join(", "))
}

/// The media type that a tolerant server assumes for a body without `Content-Type`. If the
/// operation also takes JSON or a form, the body could be that, so none is assumed.
pub(crate) fn assume_media(context: &Context, media: &[Media]) -> Option<ChosenMedia<'static>> {
    let headers = &context.parts.headers;
    let takes_only_bytes = media.iter().all(|media| matches!(media.format, Format::Bytes));
    let is_described = headers.contains_key(CONTENT_TYPE) || is_encoded(headers);
    if !context.mode.is_lenient() || !takes_only_bytes || is_described {
        return None;
    }
    match media {
        [only] if !only.media_type.contains('*') => {
            Some(ChosenMedia { index: 0, sent: only.written() })
        }
        _ => choose(UNKNOWN, media).map(|index| ChosenMedia { index, sent: UNKNOWN }),
    }
}

/// Returns true if `null` in the request means "erase".
#[cold]
pub(crate) fn is_patch(parts: &http::request::Parts) -> bool {
    let media_type = parts.headers.get(CONTENT_TYPE).and_then(field_text).map(essence);
    parts.method == Method::PATCH
        || media_type.is_some_and(|own| own.eq_ignore_ascii_case("application/merge-patch+json"))
}

fn is_encoded(headers: &HeaderMap) -> bool {
    let lines = headers.get_all(CONTENT_ENCODING).iter();
    let mut codings =
        lines.flat_map(|line| line.as_bytes().split(|byte| *byte == b',')).map(<[u8]>::trim_ascii);
    codings.any(|coding| !coding.is_empty() && !coding.eq_ignore_ascii_case(b"identity"))
}

fn too_large(limit: u64) -> Rejection {
    Rejection::fault(Fault::TooLarge, response_text::body_too_large(limit))
}

/// Rejects a body whose announced length exceeds the limit.
pub(crate) fn check_length(body: &axum::body::Body, limit: u64) -> Result<(), Rejection> {
    if http_body::Body::size_hint(body).lower() > limit { Err(too_large(limit)) } else { Ok(()) }
}

/// The maximum size of the body in bytes.
pub(crate) fn limit(context: &Context, options: &Options) -> u64 {
    context.operation().body_limit.unwrap_or(options.body_limit)
}

/// A body that is passed on while it is still arriving, and fails unless it has from `min` to
/// `limit` bytes.
pub(crate) fn streamed(
    body: axum::body::Body,
    (min, limit): (u64, u64),
    context: &Context,
    options: &Options,
) -> Result<Body, Rejection> {
    // The length is the body's own, since `Content-Length` is wrong after a layer decompresses it.
    let body = Body::from_http(body);
    let length = body.length();
    if length.is_some_and(|length| length < min) {
        return Err(rejection(BodyError::Malformed(response_text::FILE_TOO_SHORT)));
    }

    let stream = Paced::new(Box::pin(body), options.body_timeout);
    let watch = context.watch_body();
    let limited = Limited { stream, left: limit, min, limit, watch: watch.clone() };
    Ok(Body::of(Box::pin(limited)).with_known_length(length).watched(watch))
}

/// The response to a streamed body that has failed.
pub(crate) fn rejection(error: BodyError) -> Rejection {
    match error {
        BodyError::TooLarge(limit) => too_large(limit),
        BodyError::TimedOut => {
            Rejection::service(ServiceError::RequestTimeout, response_text::BODY_TIMEOUT)
        }
        BodyError::Decode(DecodeError::Invalid(invalid)) => {
            let fault = if invalid.of(ViolationKind::Shape).is_some() {
                Fault::Shape
            } else {
                Fault::Constraint
            };
            Rejection::invalid(RejectionKind::Fault(fault), RequestViolation::all(&invalid, None))
        }
        BodyError::Decode(error) => Rejection::unreadable(&error.to_string()),
        BodyError::Malformed(sentence) => Rejection::fault(Fault::Unreadable, sentence),
        BodyError::Failed(ref cause) => match cause.downcast_ref::<NoRoom>() {
            Some(refusal) => no_room(refusal.exceeded_limit),
            None => incomplete(&error),
        },
        BodyError::Sent => incomplete(&error),
    }
}

/// Returns true if a body is known to fit into the allowance of the memory budget.
#[inline]
pub(crate) fn is_small(body: &axum::body::Body) -> bool {
    http_body::Body::size_hint(body).upper().is_some_and(|length| length <= ALLOWANCE as u64)
}

/// Gives a body a [`reservation`] if it needs one and its server hasn't. Under `serve`, that's the
/// case if a layer has decompressed it.
#[inline]
pub(crate) fn reserve(extensions: &mut Extensions, body: &axum::body::Body, budget: &Arc<Budget>) {
    if is_small(body) || reservation(extensions).is_some() {
        return;
    }
    #[cfg(feature = "serve")]
    if let Some(peer) = extensions.get::<crate::server::serving::Peer>() {
        extensions.insert(Arc::new(Reservation::for_connection(peer.usage.clone())));
        return;
    }
    extensions.insert(Arc::new(Reservation::for_request(budget.clone())));
}

/// The reservation of a body in the memory budget. Small bodies may have none.
pub(crate) fn reservation(extensions: &Extensions) -> Option<&Arc<Reservation>> {
    extensions.get()
}

/// Accounts for the memory that a body occupies now.
pub(crate) fn hold(reservation: Option<&Arc<Reservation>>, bytes: usize) -> Result<(), Rejection> {
    if reservation.is_none_or(|reservation| reservation.resize(bytes)) {
        return Ok(());
    }
    Err(overloaded())
}

/// The rejection of a request for which other requests leave no memory.
pub(crate) fn overloaded() -> Rejection {
    tracing::warn!(target: LOG_TARGET, limit = "buffered_bytes", "{SPENT}");
    Rejection::service(ServiceError::Overloaded, response_text::OVERLOADED)
}

/// The rejection of a request whose decoded values a meter has refused.
pub(crate) fn no_room(exceeded_limit: Option<usize>) -> Rejection {
    let Some(limit) = exceeded_limit else { return overloaded() };
    tracing::warn!(target: LOG_TARGET, limit, "a decoded request exceeds `decoded_limit` of the service's options");
    Rejection::fault(Fault::TooLarge, response_text::decoded_too_large(limit))
}

/// Converts a whole body to JSON.
#[inline]
pub(crate) fn convert(
    context: &Context,
    bytes: Bytes,
    media: &Media,
    sent: &str,
) -> Result<Received, Rejection> {
    if matches!(media.format, Format::Json) {
        return Received::whole(bytes, media, sent).map_err(|why| Rejection::unreadable(&why));
    }

    let length = bytes.len();
    let meter = Meter::new(context);
    let received = Received::whole_metered(bytes, media, sent, Some(&meter));
    if meter.is_refused() {
        return Err(no_room(meter.exceeded_limit()));
    }
    meter.clear();

    let mut received = received.map_err(|why| Rejection::unreadable(&why))?;
    if context.mode.is_lenient() {
        received.unpad(media);
    }
    hold_converted(context, received, length)
}

/// Accounts for JSON that is longer than the `counted` bytes from which it was converted.
pub(crate) fn hold_converted(
    context: &Context,
    received: Received,
    counted: usize,
) -> Result<Received, Rejection> {
    let meter = Meter::new(context);
    if !meter.add(received.json().map_or(0, <[u8]>::len).saturating_sub(counted)) {
        return Err(no_room(meter.exceeded_limit()));
    }
    meter.keep();
    Ok(received)
}

/// Receives the whole body.
pub(crate) fn whole(
    body: axum::body::Body,
    extensions: &Extensions,
    limit: u64,
    options: &Options,
) -> Whole {
    let reservation = reservation(extensions).cloned();
    let timeout = options.body_timeout;
    Whole {
        body,
        gathered: Gathered::up_to(limit),
        reservation,
        timeout,
        is_late: false,
        timer: None,
    }
}

/// The future of a whole body.
pub(crate) struct Whole {
    body: axum::body::Body,
    gathered: Gathered,
    reservation: Option<Arc<Reservation>>,
    timeout: Duration,
    /// Whether the body had not arrived when it was polled first.
    is_late: bool,
    timer: Option<Box<PeerTimeout>>,
}

impl Whole {
    /// Polls the body. If it is late or fails, `precede` is called first, and its rejection takes
    /// precedence.
    pub(crate) fn poll_with(
        &mut self,
        context: &mut TaskContext<'_>,
        precede: &mut dyn FnMut() -> Result<(), Rejection>,
    ) -> Poll<Result<Bytes, Rejection>> {
        loop {
            match http_body::Body::poll_frame(Pin::new(&mut self.body), context) {
                Poll::Pending => {
                    precede()?;
                    return self
                        .poll_timeout(context)
                        .map(|()| Err(rejection(BodyError::TimedOut)));
                }
                Poll::Ready(None) => return Poll::Ready(Ok(self.gathered.take())),
                Poll::Ready(Some(Err(error))) => {
                    precede()?;
                    return Poll::Ready(Err(incomplete(&error)));
                }
                Poll::Ready(Some(Ok(frame))) => {
                    if let Ok(bytes) = frame.into_data() {
                        let announced = || http_body::Body::size_hint(&self.body).lower();
                        self.gathered.add_before(bytes, announced).map_err(too_large)?;
                        hold(self.reservation.as_ref(), self.gathered.memory())?;
                    }
                    // Polling hyper's channel once more for its end takes 200 instructions.
                    if http_body::Body::is_end_stream(&self.body) {
                        return Poll::Ready(Ok(self.gathered.take()));
                    }
                }
            }
        }
    }

    fn poll_timeout(&mut self, context: &mut TaskContext<'_>) -> Poll<()> {
        // Small bodies usually arrive right after the headers, so yield once before creating a
        // timer.
        if !std::mem::replace(&mut self.is_late, true) {
            context.waker().wake_by_ref();
            return Poll::Pending;
        }
        Pin::new(self.timer.get_or_insert_with(|| Box::new(PeerTimeout::new(self.timeout))))
            .poll(context)
    }
}

impl Future for Whole {
    type Output = Result<Bytes, Rejection>;

    fn poll(mut self: Pin<&mut Self>, context: &mut TaskContext<'_>) -> Poll<Self::Output> {
        self.poll_with(context, &mut || Ok(()))
    }
}

/// The rejection of a body that ends early. The connection may be gone, but a client that is still
/// there gets a response.
fn incomplete(error: &dyn std::error::Error) -> Rejection {
    tracing::debug!(target: LOG_TARGET, %error, "the request body is incomplete");
    Rejection::unreadable(response_text::BODY_INCOMPLETE)
}

/// A stream that enforces the size limit, and tells the watch of all errors.
struct Limited {
    stream: Paced,
    left: u64,
    min: u64,
    limit: u64,
    watch: Arc<Watch>,
}

impl Stream for Limited {
    type Item = Result<Bytes, BodyError>;

    fn poll_next(
        mut self: Pin<&mut Self>,
        context: &mut TaskContext<'_>,
    ) -> Poll<Option<Self::Item>> {
        let item = match ready!(Pin::new(&mut self.stream).poll_next(context)) {
            Some(item) => item,
            None if self.limit - self.left < std::mem::take(&mut self.min) => {
                Err(BodyError::Malformed(response_text::FILE_TOO_SHORT))
            }
            None => return Poll::Ready(None),
        };
        let item = item.and_then(|bytes| {
            self.left =
                self.left.checked_sub(bytes.len() as u64).ok_or(BodyError::TooLarge(self.limit))?;
            Ok(bytes)
        });
        Poll::Ready(Some(item.inspect_err(|error| self.watch.note_error(error))))
    }
}
