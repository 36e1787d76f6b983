//! The context of a call: everything that a handler knows in addition to the request.

use std::sync::Arc;
use std::time::Duration;

use counterpart_formats::forwarding::IncomingCall;
use tokio::sync::watch;
use tokio::time::Instant;
use tonic::Extensions;
use tonic::metadata::MetadataMap;

use super::contract::Method;
use crate::timeout::{MAX_TIMEOUT, requested_timeout};

/// The call that a handler serves: its method, metadata, deadline and cancellation.
///
/// Cloning is cheap, and every clone refers to the same call.
///
/// A handler of a strict service cannot set response metadata. If it panics, the message is left to
/// the panic hook, so that a plugin can keep it from its host.
#[derive(Clone)]
pub struct Call {
    shared: Arc<Shared>,
}

/// Without the metadata, which has the caller's credentials.
impl std::fmt::Debug for Call {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Call").field("method", self.shared.method).finish_non_exhaustive()
    }
}

struct Shared {
    method: &'static Method,
    metadata: MetadataMap,
    extensions: Extensions,
    deadline: Instant,
    respond_by: Instant,
    cancelled: watch::Sender<bool>,
}

impl IncomingCall for Call {
    fn time_left(&self) -> Option<Duration> {
        Some(self.respond_by().saturating_duration_since(Instant::now()))
    }

    fn authorization(&self) -> Option<&str> {
        self.metadata().get("authorization")?.to_str().ok()
    }
}

/// Keeps [`Call`] unwind safe, as programs may rely on. Only the extensions lack the trait, and
/// they are never changed.
impl std::panic::RefUnwindSafe for Shared {}

/// Time reserved for sending the response before the caller's deadline, at most a tenth of the
/// timeout.
const SENDING: Duration = Duration::from_millis(100);

impl Call {
    /// The deadline is the caller's `grpc-timeout`, or else the one that the contract specifies for
    /// the method.
    pub(crate) fn new(
        method: &'static Method,
        metadata: MetadataMap,
        extensions: Extensions,
    ) -> Self {
        let timeout = requested_timeout(&metadata).unwrap_or(method.timeout).min(MAX_TIMEOUT);
        let now = Instant::now();
        let shared = Shared {
            method,
            metadata,
            extensions,
            deadline: now + timeout,
            respond_by: now + timeout.saturating_sub(SENDING.min(timeout / 10)),
            cancelled: watch::Sender::new(false),
        };
        Self { shared: Arc::new(shared) }
    }

    /// The called method, as the contract specifies it.
    pub fn method(&self) -> &'static Method {
        self.shared.method
    }

    /// The metadata that the caller sent with the request.
    pub fn metadata(&self) -> &MetadataMap {
        &self.shared.metadata
    }

    /// The values that the connection and layers have added, such as tonic's `TcpConnectInfo` with
    /// the peer's address.
    pub fn extensions(&self) -> &Extensions {
        &self.shared.extensions
    }

    /// The instant at which the caller stops waiting.
    pub fn deadline(&self) -> Instant {
        self.shared.deadline
    }

    /// Whether the caller has disconnected or the deadline has passed.
    pub fn is_cancelled(&self) -> bool {
        *self.shared.cancelled.borrow()
    }

    /// Completes when the caller has disconnected or the deadline has passed.
    ///
    /// The handler then has ten seconds to clean up before its task is aborted.
    pub async fn cancelled(&self) {
        let mut cancelled = self.shared.cancelled.subscribe();
        // Cannot fail: the sender lives as long as this call.
        let _ = cancelled.wait_for(|cancelled| *cancelled).await;
    }

    pub(crate) fn cancel(&self) {
        self.shared.cancelled.send_replace(true);
    }

    pub(crate) fn respond_by(&self) -> Instant {
        self.shared.respond_by
    }
}
