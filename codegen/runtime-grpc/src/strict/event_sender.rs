//! Sending the events of a long-running operation.
//!
//! Events are numbered from one without gaps. The last one contains the result, and nothing follows
//! it.

use std::sync::Arc;
use std::time::SystemTime;

use prost_types::Timestamp;
use tokio::sync::{Mutex, mpsc};
use tonic::Status;

use super::interrupted::Interrupted;
use super::message_sender::Part;

/// An event's sequence number and timestamp.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EventHead {
    /// The position in the stream, starting at one.
    pub sequence: u64,
    /// When the server sent the event.
    pub at: Option<Timestamp>,
}

/// A generated message type that carries an operation's events.
pub trait EventMessage: prost::Message + Default + 'static {
    /// The generated event enum.
    type Kind: Send + 'static;
    /// The operation's result, which is sent as the final event.
    type Done: Send + 'static;

    #[doc(hidden)]
    fn assemble(head: EventHead, kind: Self::Kind) -> Self;

    #[doc(hidden)]
    fn into_parts(self) -> (Option<EventHead>, Option<Self::Kind>);

    #[doc(hidden)]
    fn done(done: Self::Done) -> Self::Kind;

    /// Returns the event itself as `Err` if it is not the last one.
    #[doc(hidden)]
    fn into_done(kind: Self::Kind) -> Result<Self::Done, Self::Kind>;

    #[doc(hidden)]
    fn is_done(kind: &Self::Kind) -> bool;
}

/// Sends events for a call. Generated senders wrap this type and provide one method per event.
///
/// To send the final event, return it from the handler.
#[derive(Debug)]
pub struct EventSender<V> {
    channel: Arc<Channel<V>>,
}

impl<V> Clone for EventSender<V> {
    fn clone(&self) -> Self {
        Self { channel: Arc::clone(&self.channel) }
    }
}

#[derive(Debug)]
struct Channel<V> {
    out: mpsc::Sender<Part<V>>,
    /// Number of the last event, or `None` after the end of the stream. Locked while an event is
    /// sent, so that events are sent in the order of their numbers.
    last: Mutex<Option<u64>>,
}

impl<V: EventMessage> EventSender<V> {
    pub(crate) fn new(out: mpsc::Sender<Part<V>>) -> Self {
        Self { channel: Arc::new(Channel { out, last: Mutex::new(Some(0)) }) }
    }

    /// Numbers an event and sends it. Waits while the caller is slow to receive.
    #[doc(hidden)]
    pub async fn send(&self, kind: V::Kind) -> Result<(), Interrupted> {
        let mut last = self.channel.last.lock().await;
        let sequence = last.ok_or(Interrupted::Cancelled)? + 1;
        let event = V::assemble(head(sequence), kind);
        self.channel.out.send(Part::Message(event)).await.map_err(|_| Interrupted::Cancelled)?;
        *last = Some(sequence);
        Ok(())
    }

    /// Ends the stream. Clones of the sender that are still in use fail from now on.
    pub(crate) async fn end(&self, ended: Result<V::Done, Status>) {
        let mut last = self.channel.last.lock().await;
        let Some(sequence) = last.take() else { return };
        let ended = ended.map(|done| Some(V::assemble(head(sequence + 1), V::done(done))));
        // An error means that the caller has disconnected.
        let _ = self.channel.out.send(Part::Last(ended)).await;
    }

    /// Waits until the caller has disconnected.
    pub(crate) async fn closed(&self) {
        self.channel.out.closed().await;
    }
}

fn head(sequence: u64) -> EventHead {
    EventHead { sequence, at: Some(Timestamp::from(SystemTime::now())) }
}
