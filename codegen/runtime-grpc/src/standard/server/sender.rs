//! A handler's side of a response stream.

use std::marker::PhantomData;
use std::sync::Arc;

use prost::Message;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tonic::metadata::MetadataMap;

use super::{Call, Interrupted};

/// How many bytes of messages are queued for a slow caller before [`Sender::send`] waits.
const QUEUE_BYTES: u32 = 1 << 20;
/// The least that a message counts for, since it can be far larger in memory than on the wire. So
/// the queue holds at most 16.
const MIN_MESSAGE_BYTES: u32 = QUEUE_BYTES / 16;

/// A response stream that hasn't started. Call [`open`](Self::open) to get its [`Sender`].
///
/// Until then, the handler is like a tonic handler that hasn't returned its stream: the client's
/// method is still waiting, an error fails the call, and the headers can be edited. If the handler
/// returns `Ok` without opening the stream, the response has no messages.
///
/// Choose where to open:
///
/// - A **write** opens last. Its caller may drop the response, which cancels an open stream.
/// - A **watch** opens after it has subscribed, and before it waits for events.
/// - A **conversation** opens before its first read, since its caller may wait for the headers
///   before it sends anything.
///
/// Like its `Sender`, it can't move into a task:
///
/// ```compile_fail,E0521
/// use counterpart_grpc::standard::Responses;
///
/// async fn count(responses: Responses<'_, u32>) {
///     tokio::spawn(async move { responses.open().send(1).await });
/// }
/// ```
#[derive(Debug)]
pub struct Responses<'handler, R> {
    call: Call,
    headers: oneshot::Sender<MetadataMap>,
    sender: Sender<'handler, R>,
}

/// The sending half of an open response stream, which ends when the handler returns.
///
/// The lifetime keeps it out of `tokio::spawn`, since the stream would end with `OK` while the task
/// was still sending:
///
/// ```compile_fail,E0521
/// use counterpart_grpc::standard::Sender;
///
/// async fn count(responses: Sender<'_, u32>) {
///     tokio::spawn(async move { responses.send(1).await });
/// }
/// ```
///
/// Have the task send to a channel instead, and forward from the handler:
///
/// ```
/// use counterpart_grpc::standard::{Failure, Responses, Status, StatusError};
///
/// async fn count(responses: Responses<'_, u32>) -> Result<(), Failure<StatusError>> {
///     let (sender, mut receiver) = tokio::sync::mpsc::channel(16);
///     let task = tokio::spawn(async move {
///         for number in 0..5 {
///             sender.send(number).await.map_err(|_| Status::cancelled("the caller has left"))?;
///         }
///         Ok::<(), Status>(())
///     });
///
///     let responses = responses.open();
///     while let Some(number) = receiver.recv().await {
///         responses.send(number).await?;
///     }
///     // The task's panic or error fails the stream.
///     Ok(task.await??)
/// }
/// ```
///
/// If the caller goes away, the handler is dropped at its current `.await`. So clean up in a `Drop`
/// guard or in such a task, and not after a failed `send`.
///
/// The server sends queued messages as soon as it can, so there is nothing to flush.
#[derive(Debug)]
pub struct Sender<'handler, R> {
    queue: mpsc::UnboundedSender<Queued<R>>,
    free_bytes: Arc<Semaphore>,
    /// The runtime passes `'static`, but a handler has to accept any lifetime.
    handler: PhantomData<&'handler ()>,
}

/// A message, and its share of the queue.
pub(super) type Queued<R> = (R, OwnedSemaphorePermit);

/// The server's side of [`Responses`].
pub(super) struct Outbox<R> {
    /// Receives the headers when the handler opens the stream.
    pub(super) headers: oneshot::Receiver<MetadataMap>,
    pub(super) messages: mpsc::UnboundedReceiver<Queued<R>>,
}

impl<'handler, R> Responses<'handler, R> {
    pub(super) fn new(call: Call) -> (Self, Outbox<R>) {
        let (headers, received_headers) = oneshot::channel();
        let (queue, messages) = mpsc::unbounded_channel();
        let free_bytes = Arc::new(Semaphore::new(QUEUE_BYTES as usize));

        let sender = Sender { queue, free_bytes, handler: PhantomData };
        (Self { call, headers, sender }, Outbox { headers: received_headers, messages })
    }

    /// Sends the response headers, which lets the client's method return.
    ///
    /// After this, an error ends the stream, and the handler is no longer a
    /// [write](super::Server#when-a-caller-leaves).
    #[doc(alias = "send")]
    pub fn open(self) -> Sender<'handler, R> {
        self.call.progress().allow_cancellation();
        // If the caller has left, the first `send` reports it.
        let _ = self.headers.send(self.call.take_headers());
        self.sender
    }
}

impl<R: Message> Sender<'_, R> {
    /// Queues a message for the caller.
    ///
    /// The queue holds 1 MiB or 16 messages, or a single larger message. While it's full, this
    /// waits for the caller to read.
    pub async fn send(&self, message: R) -> Result<(), Interrupted> {
        let bytes = u32::try_from(message.encoded_len()).unwrap_or(u32::MAX);
        let bytes = bytes.clamp(MIN_MESSAGE_BYTES, QUEUE_BYTES);

        let share = Arc::clone(&self.free_bytes).acquire_many_owned(bytes).await;
        let share = share.map_err(|_| Interrupted::Cancelled)?;
        self.queue.send((message, share)).map_err(|_| Interrupted::Cancelled)
    }

    /// Keeps the stream open until the call ends. The handler is dropped then, so any code after
    /// this may never run.
    pub async fn closed(&self) {
        self.queue.closed().await;
    }
}

impl<R> Clone for Sender<'_, R> {
    fn clone(&self) -> Self {
        Self {
            queue: self.queue.clone(),
            free_bytes: Arc::clone(&self.free_bytes),
            handler: PhantomData,
        }
    }
}
