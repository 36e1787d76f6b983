//! Bodies of requests and responses, complete or as streams.

pub(crate) mod length;
pub(crate) mod watch;

use crate::json::DecodeError;
use crate::json::decoding::meter::Room;
use crate::message::body::length::ExactLength;
use crate::message::body::watch::Watch;
use bytes::Bytes;
use futures_core::Stream;
use http_body::{Frame, SizeHint};
use pin_project_lite::pin_project;
use std::error::Error;
use std::fmt;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll, ready};

pub(crate) type ByteStream = Pin<Box<dyn Stream<Item = Result<Bytes, BodyError>> + Send>>;

/// Sending more bytes than this can take long, so a client watches their progress.
#[cfg(feature = "client")]
pub(crate) const LARGE: usize = 1 << 20;
/// A watched body yields complete content in pieces of this size.
const PIECE: usize = 64 << 10;
/// The number of announced bytes for which memory is reserved, for each byte that has arrived.
const ADVANCE: usize = 15;

/// The error returned when a body can't be read in full.
#[derive(Debug)]
pub enum BodyError {
    /// The body exceeds the given limit, in bytes.
    TooLarge(u64),
    /// Timed out waiting for data.
    TimedOut,
    /// The body is a stream that has already been sent.
    Sent,
    /// Part of the body violates the contract.
    Decode(DecodeError),
    /// The body doesn't match its media type.
    Malformed(&'static str),
    /// The connection or the underlying stream failed.
    Failed(Box<dyn Error + Send + Sync>),
}

impl fmt::Display for BodyError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLarge(limit) => write!(f, "the body exceeds {limit} bytes"),
            Self::TimedOut => f.write_str("the body did not arrive in time"),
            Self::Sent => f.write_str("the body has already been sent"),
            Self::Decode(DecodeError::Invalid(invalid)) if invalid.is_tolerable => {
                write!(f, "the body violates the contract; {}", crate::json::error_text::TOLERABLE)
            }
            Self::Decode(_) => f.write_str("the body violates the contract"),
            Self::Malformed(sentence) => f.write_str(sentence),
            Self::Failed(error) if error.is::<NoRoom>() => write!(f, "{error}"),
            Self::Failed(_) => f.write_str("the body is incomplete"),
        }
    }
}

impl Error for BodyError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Decode(error) => Some(error),
            Self::Failed(error) if !error.is::<NoRoom>() => Some(&**error),
            _ => None,
        }
    }
}

/// The cause of [`BodyError::Failed`] if there is no memory for an item of a stream.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NoRoom {
    /// Set if the item exceeds the limit for one message.
    pub(crate) exceeded_limit: Option<usize>,
}

impl NoRoom {
    pub(crate) fn into_error(self) -> BodyError {
        BodyError::Failed(Box::new(self))
    }
}

impl fmt::Display for NoRoom {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.exceeded_limit {
            Some(limit) => write!(f, "a decoded item exceeds {limit} bytes, the `decoded_limit`"),
            None => f.write_str("other requests hold the memory of the server"),
        }
    }
}

impl Error for NoRoom {}

enum Source {
    Whole(Bytes),
    Stream {
        chunks: ByteStream,
        /// The number of bytes that are still to come, if it's known.
        unread: Option<u64>,
        /// True if [`Body::with_length`] has set the length, so that `chunks` checks it.
        #[cfg_attr(not(feature = "server"), allow(dead_code, reason = "only a server reads it"))]
        is_stated: bool,
    },
    /// Kept as it is, so that converting it back loses neither its trailers nor its length.
    #[cfg(feature = "server")]
    Axum(axum::body::Body),
    Sent,
}

/// The raw body of a request, a response or a multipart field.
///
/// ```
/// use counterpart::Body;
/// let body = Body::from("GIF89a").with_media_type("image/gif");
/// assert_eq!(body.media_type(), Some("image/gif"));
/// ```
pub struct Body {
    source: Mutex<Source>,
    media_type: Option<Box<str>>,
    file_name: Option<Box<FileName>>,
    watch: Option<Arc<Watch>>,
}

#[derive(Clone)]
struct FileName {
    checked: Option<Box<str>>,
    unchecked: Box<str>,
}

/// A pass-through operation's response, which can have any status, headers and body.
pub type PassedResponse<B = Body> = http::Response<B>;

impl Body {
    fn new(source: Source) -> Self {
        Self { source: Mutex::new(source), media_type: None, file_name: None, watch: None }
    }

    /// Creates an empty body.
    pub fn empty() -> Self {
        Self::from(Bytes::new())
    }

    /// Creates a body from a byte stream. It can only be sent once.
    ///
    /// If you know the stream's length, state it with [`with_length`](Self::with_length). Some
    /// servers reject a request without `Content-Length`, and others treat it as empty.
    pub fn from_stream<E: Into<Box<dyn Error + Send + Sync>> + 'static>(
        stream: impl Stream<Item = Result<Bytes, E>> + Send + 'static,
    ) -> Self {
        Self::of(Box::pin(Failing { stream }))
    }

    pub(crate) fn of(stream: ByteStream) -> Self {
        Self::new(Source::Stream { chunks: stream, unread: None, is_stated: false })
    }

    /// Wraps a body from another HTTP library, keeping its length if its size hint is exact.
    pub fn from_http<B>(body: B) -> Self
    where
        B: http_body::Body<Data = Bytes> + Send + 'static,
        B::Error: Into<Box<dyn Error + Send + Sync>>,
    {
        let length = body.size_hint().exact();
        Self::of(Box::pin(Frames { body })).with_known_length(length)
    }

    /// States how many bytes are left in the stream, so that a client or a server sends it with
    /// `Content-Length`. A multipart request has a length if all of its parts do.
    ///
    /// ```
    /// # use counterpart::Body;
    /// # let chunks = Body::from("GIF89a");
    /// let body = Body::from_stream(chunks).with_length(6);
    /// ```
    ///
    /// If the stream turns out to be shorter or longer, the transfer fails, and the recipient never
    /// gets a complete body. To ensure that, the last chunk is only sent once the stream has ended.
    ///
    /// You don't need this for a body that was created from bytes. A client also knows the length
    /// of a file that you received in a multipart request. If you pass it another upload or
    /// download, it sends the length that this arrived with, unless it was decompressed. A server
    /// only sends a stream's length if you state it.
    #[doc(alias = "content_length", alias = "with_size")]
    #[must_use]
    pub fn with_length(mut self, length: u64) -> Self {
        if self.whole().is_none_or(|bytes| bytes.len() as u64 != length) {
            let source = self.source_mut();
            let unchecked = Self::new(std::mem::replace(source, Source::Sent));
            let chunks = Box::pin(ExactLength::new(unchecked, length));
            *source = Source::Stream { chunks, unread: Some(length), is_stated: true };
        }
        self
    }

    /// Like [`with_length`](Self::with_length), for a stream whose source ensures the length.
    pub(crate) fn with_known_length(mut self, length: Option<u64>) -> Self {
        if let Source::Stream { unread, .. } = self.source_mut() {
            *unread = length;
        }
        self
    }

    /// The number of bytes that haven't been read yet, if it's known.
    pub(crate) fn length(&self) -> Option<u64> {
        match &*self.source.lock().unwrap_or_else(PoisonError::into_inner) {
            Source::Whole(bytes) => Some(bytes.len() as u64),
            Source::Stream { unread, .. } => *unread,
            #[cfg(feature = "server")]
            Source::Axum(body) => http_body::Body::size_hint(body).exact(),
            Source::Sent => None,
        }
    }

    /// Like [`length`](Self::length), but only if [`with_length`](Self::with_length) has set it.
    #[cfg(feature = "server")]
    pub(crate) fn stated_length(&mut self) -> Option<u64> {
        match self.source_mut() {
            Source::Stream { unread, is_stated: true, .. } => *unread,
            _ => None,
        }
    }

    /// Waits for the end of a stream whose [stated length](Self::with_length) is 0. Such a request
    /// has no last chunk to withhold, since its headers complete it.
    #[cfg(feature = "client")]
    pub(crate) fn poll_empty(&mut self, context: &mut Context<'_>) -> Poll<Result<(), BodyError>> {
        let source = self.source_mut();
        if let Source::Stream { chunks, unread: Some(0), .. } = source {
            ready!(chunks.as_mut().poll_next(context)).transpose()?;
            *source = Source::Whole(Bytes::new());
        }
        Poll::Ready(Ok(()))
    }

    /// Sets the media type.
    #[doc(alias = "with_content_type")]
    #[must_use]
    pub fn with_media_type(self, media_type: impl Into<Box<str>>) -> Self {
        Self { media_type: Some(media_type.into()), ..self }
    }

    /// Sets the file name to use when this is part of a multipart body.
    ///
    /// By default, a file part uses its property name as the file name.
    #[must_use]
    pub fn with_file_name(self, file_name: impl Into<Box<str>>) -> Self {
        let file_name: Box<str> = file_name.into();
        self.with_file_names(Some(file_name.clone()), file_name)
    }

    pub(crate) fn with_file_names(self, checked: Option<Box<str>>, unchecked: Box<str>) -> Self {
        Self { file_name: Some(Box::new(FileName { checked, unchecked })), ..self }
    }

    /// Returns the media type, if known.
    #[doc(alias = "content_type")]
    pub fn media_type(&self) -> Option<&str> {
        self.media_type.as_deref()
    }

    /// Returns the file name, if this is part of a multipart body.
    ///
    /// Incoming names are sanitized: directories are stripped, control characters are replaced with
    /// `_`, and the result is never empty, `.` or `..`. The sender still chooses the name, so it
    /// may collide with an existing file.
    pub fn file_name(&self) -> Option<&str> {
        self.file_name.as_ref()?.checked.as_deref()
    }

    /// Returns the file name exactly as it was sent, which may include a path within an uploaded
    /// directory. It can contain `../` and line breaks.
    pub fn unchecked_file_name(&self) -> Option<&str> {
        self.file_name.as_ref().map(|name| &*name.unchecked)
    }

    /// Reads the whole body into memory. Fails if it's larger than `limit` bytes.
    pub fn bytes(self, limit: u64) -> impl Future<Output = Result<Bytes, BodyError>> + Send {
        self.collect(limit)
    }

    /// Like [`bytes`](Self::bytes), with a named future type.
    pub(crate) fn collect(self, limit: u64) -> Collect {
        Collect { body: self, gathered: Gathered::up_to(limit) }
    }

    fn source_mut(&mut self) -> &mut Source {
        self.source.get_mut().unwrap_or_else(PoisonError::into_inner)
    }

    /// Takes the body for sending. Bytes are shared; a stream is moved out.
    pub(crate) fn take(&self) -> Self {
        let mut source = self.source.lock().unwrap_or_else(PoisonError::into_inner);
        let taken = match &mut *source {
            Source::Whole(bytes) => Source::Whole(bytes.clone()),
            other => std::mem::replace(other, Source::Sent),
        };
        Self {
            source: Mutex::new(taken),
            media_type: self.media_type.clone(),
            file_name: self.file_name.clone(),
            watch: None,
        }
    }

    pub(crate) fn watched(self, watch: Arc<Watch>) -> Self {
        Self { watch: Some(watch), ..self }
    }

    /// The source of memory for the items of a stream, if they are counted.
    pub(crate) fn take_room(&self) -> Option<Arc<dyn Room>> {
        self.watch.as_ref()?.take_room()
    }

    /// Records in the watch an error that a reader has found in the content.
    pub(crate) fn blame(&self, error: BodyError) -> BodyError {
        if let Some(watch) = &self.watch {
            watch.note_error(&error);
        }
        error
    }

    /// The body that remains after a stream was sent.
    pub(crate) fn sent() -> Self {
        Self::new(Source::Sent)
    }

    /// The bytes, if they are already complete.
    pub(crate) fn whole(&self) -> Option<Bytes> {
        let source = self.source.lock().unwrap_or_else(PoisonError::into_inner);
        if let Source::Whole(bytes) = &*source { Some(bytes.clone()) } else { None }
    }
}

impl Default for Body {
    fn default() -> Self {
        Self::empty()
    }
}

impl From<Bytes> for Body {
    fn from(bytes: Bytes) -> Self {
        Self::new(Source::Whole(bytes))
    }
}

impl From<Vec<u8>> for Body {
    fn from(bytes: Vec<u8>) -> Self {
        Self::from(Bytes::from(bytes))
    }
}

impl From<String> for Body {
    fn from(text: String) -> Self {
        Self::from(Bytes::from(text))
    }
}

impl From<&'static str> for Body {
    fn from(text: &'static str) -> Self {
        Self::from(Bytes::from_static(text.as_bytes()))
    }
}

/// Converting back returns the original body, including its length and trailers.
#[cfg(feature = "server")]
impl From<axum::body::Body> for Body {
    fn from(body: axum::body::Body) -> Self {
        Self::new(Source::Axum(body))
    }
}

#[cfg(feature = "server")]
impl From<Body> for axum::body::Body {
    fn from(mut body: Body) -> Self {
        if let Source::Axum(original) = body.source_mut() {
            std::mem::take(original)
        } else {
            Self::new(body)
        }
    }
}

impl fmt::Debug for Body {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.whole() {
            Some(bytes) => write!(f, "Body({} bytes)", bytes.len()),
            None => f.write_str("Body(stream)"),
        }
    }
}

impl Stream for Body {
    type Item = Result<Bytes, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let is_watched = self.watch.is_some();
        let polled = match self.source_mut() {
            Source::Whole(bytes) if bytes.is_empty() => Poll::Ready(None),
            Source::Whole(bytes) if is_watched && bytes.len() > PIECE => {
                Poll::Ready(Some(Ok(bytes.split_to(PIECE))))
            }
            Source::Whole(bytes) => Poll::Ready(Some(Ok(std::mem::take(bytes)))),
            Source::Stream { chunks, unread, .. } => {
                chunks.as_mut().poll_next(context).map_ok(|chunk| {
                    *unread = unread.and_then(|unread| unread.checked_sub(chunk.len() as u64));
                    chunk
                })
            }
            #[cfg(feature = "server")]
            Source::Axum(body) => Pin::new(&mut Frames { body }).poll_next(context),
            source @ Source::Sent => {
                *source = Source::Whole(Bytes::new());
                Poll::Ready(Some(Err(BodyError::Sent)))
            }
        };
        // A watch that only provides memory has no other owner, and needs no look at the clock.
        if let Some(watch) = &self.watch
            && polled.is_ready()
            && Arc::strong_count(watch) > 1
        {
            watch.note_chunk();
        }
        polled
    }
}

impl http_body::Body for Body {
    type Data = Bytes;
    type Error = BodyError;

    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, BodyError>>> {
        self.poll_next(context).map(|item| item.map(|item| item.map(Frame::data)))
    }

    fn is_end_stream(&self) -> bool {
        self.whole().is_some_and(|bytes| bytes.is_empty())
    }

    fn size_hint(&self) -> SizeHint {
        // hyper never polls a stream whose length is 0, so it would miss the stream's error.
        let length = self.length().filter(|length| *length > 0 || self.is_end_stream());
        length.map_or_else(SizeHint::default, SizeHint::with_exact)
    }
}

/// The received part of a body. Most bodies arrive in a single chunk, which is not copied.
pub(crate) struct Gathered {
    limit: u64,
    first: Bytes,
    more: Vec<u8>,
}

impl Gathered {
    pub(crate) fn up_to(limit: u64) -> Self {
        Self { limit, first: Bytes::new(), more: Vec::new() }
    }

    /// Adds a chunk. The error is the limit that it exceeds.
    pub(crate) fn add(&mut self, bytes: Bytes) -> Result<(), u64> {
        self.add_before(bytes, || 0)
    }

    /// Like [`add`](Self::add). `announced` returns the number of bytes that will follow the chunk.
    pub(crate) fn add_before(
        &mut self,
        bytes: Bytes,
        announced: impl FnOnce() -> u64,
    ) -> Result<(), u64> {
        let received = self.first.len() + self.more.len() + bytes.len();
        if received as u64 > self.limit {
            return Err(self.limit);
        }
        if received == bytes.len() {
            self.first = bytes;
            return Ok(());
        }
        if received > self.more.capacity() {
            // Announcing a length is free, so the peer gets memory only in proportion to the bytes
            // that it has sent.
            let expected = usize::try_from(announced())
                .unwrap_or(usize::MAX)
                .min(received.saturating_mul(ADVANCE));
            self.more.reserve(received.saturating_add(expected) - self.more.len());
        }
        self.more.extend_from_slice(&std::mem::take(&mut self.first));
        self.more.extend_from_slice(&bytes);
        Ok(())
    }

    #[cfg(feature = "server")]
    pub(crate) fn memory(&self) -> usize {
        self.first.len() + self.more.capacity()
    }

    pub(crate) fn take(&mut self) -> Bytes {
        let first = std::mem::take(&mut self.first);
        let more = std::mem::take(&mut self.more);
        if more.is_empty() { first } else { more.into() }
    }
}

/// The future of all bytes of a body.
pub(crate) struct Collect {
    body: Body,
    gathered: Gathered,
}

impl Future for Collect {
    type Output = Result<Bytes, BodyError>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let this = &mut *self;
        loop {
            match ready!(Pin::new(&mut this.body).poll_next(context)).transpose()? {
                Some(bytes) => this
                    .gathered
                    .add(bytes)
                    .map_err(|limit| this.body.blame(BodyError::TooLarge(limit)))?,
                None => return Poll::Ready(Ok(this.gathered.take())),
            }
        }
    }
}

pin_project! {
    /// Converts the errors of a stream.
    struct Failing<S> {
        #[pin]
        stream: S,
    }
}

impl<E, S> Stream for Failing<S>
where
    E: Into<Box<dyn Error + Send + Sync>>,
    S: Stream<Item = Result<Bytes, E>>,
{
    type Item = Result<Bytes, BodyError>;

    fn poll_next(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let item = ready!(self.project().stream.poll_next(context));
        Poll::Ready(item.map(|item| item.map_err(failed)))
    }
}

/// Keeps the kind of errors that are already a `BodyError`.
fn failed(error: impl Into<Box<dyn Error + Send + Sync>>) -> BodyError {
    match error.into().downcast::<BodyError>() {
        Ok(error) => *error,
        Err(error) => BodyError::Failed(error),
    }
}

pin_project! {
    /// The data frames of a body from another HTTP library.
    struct Frames<B> {
        #[pin]
        body: B,
    }
}

impl<B> Stream for Frames<B>
where
    B: http_body::Body<Data = Bytes>,
    B::Error: Into<Box<dyn Error + Send + Sync>>,
{
    type Item = Result<Bytes, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            match ready!(self.as_mut().project().body.poll_frame(context)) {
                None => return Poll::Ready(None),
                Some(Err(error)) => return Poll::Ready(Some(Err(failed(error)))),
                Some(Ok(frame)) => match frame.into_data() {
                    Ok(data) if !data.is_empty() => return Poll::Ready(Some(Ok(data))),
                    _ => {}
                },
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHUNK: Bytes = Bytes::from_static(&[b'x'; 1000]);

    #[test]
    fn chunks_of_an_announced_length_are_copied_once() {
        let mut gathered = Gathered::up_to(u64::MAX);
        for left in (0..30).rev() {
            gathered.add_before(CHUNK, || left * 1000).unwrap();
            assert_eq!(gathered.more.capacity(), if left == 29 { 0 } else { 30_000 });
        }
        assert_eq!(gathered.take(), CHUNK.repeat(30));
    }

    #[test]
    fn an_announcement_reserves_memory_in_proportion_to_the_received_bytes() {
        let mut gathered = Gathered::up_to(u64::MAX);
        for _ in 0..2 {
            gathered.add_before(CHUNK, || u64::MAX).unwrap();
        }
        assert_eq!(gathered.more.capacity(), 32_000);
    }
}
