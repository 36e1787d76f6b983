//! The context of a call: everything that a handler knows in addition to the request.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use counterpart_core::forwarding::{IncomingCall, REQUEST_ID};
use tokio::sync::watch;
use tokio::time::Instant;
use tonic::metadata::MetadataMap;
use tonic::{Extensions, Status};

use super::contract::Method;
use crate::receiving::Charge;
use crate::timeout::{MAX_TIMEOUT, requested_timeout};

/// The context of the call being handled: its method, metadata, deadline and cancellation state.
///
/// Cloning is cheap, and every clone refers to the same call.
///
/// Handlers in a strict service can't set response metadata. If a handler panics, reporting the
/// message is left to the panic hook, so a plugin can hide it from its host.
#[derive(Clone)]
pub struct Call {
    shared: Arc<Shared>,
}

/// Omits the metadata, because it contains the caller's credentials.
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
    charge: Mutex<Option<Charge>>,
    /// The first reason for which reading the request stream failed.
    rejection: OnceLock<Status>,
}

impl IncomingCall for Call {
    fn time_left(&self) -> Option<Duration> {
        Some(self.respond_by().saturating_duration_since(Instant::now()))
    }

    fn authorization(&self) -> Option<&str> {
        self.metadata().get("authorization")?.to_str().ok()
    }

    fn request_id_of(call: &Self) -> Option<&str> {
        call.metadata().get(REQUEST_ID)?.to_str().ok()
    }
}

/// Keeps [`Call`] unwind safe, as programs may rely on. Only the extensions and the rejection lack
/// the trait, and they are never changed.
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
            charge: Mutex::default(),
            rejection: OnceLock::new(),
        };
        Self { shared: Arc::new(shared) }
    }

    /// Returns the contract's description of the method being called.
    pub fn method(&self) -> &'static Method {
        self.shared.method
    }

    /// Returns the request metadata.
    pub fn metadata(&self) -> &MetadataMap {
        &self.shared.metadata
    }

    /// Returns the request extensions added by the connection and layers, such as tonic's
    /// `TcpConnectInfo`, which holds the peer address.
    pub fn extensions(&self) -> &Extensions {
        &self.shared.extensions
    }

    /// Returns the caller's deadline.
    pub fn deadline(&self) -> Instant {
        self.shared.deadline
    }

    /// Returns `true` if the caller has disconnected or the deadline has expired.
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

    /// Replaces the memory that the request holds.
    pub(super) fn hold(&self, charge: Option<Charge>) {
        *self.shared.charge.lock().unwrap_or_else(PoisonError::into_inner) = charge;
    }

    pub(super) fn reject(&self, status: Status) {
        self.shared.rejection.get_or_init(|| status);
    }

    pub(super) fn rejection(&self) -> Option<&Status> {
        self.shared.rejection.get()
    }

    pub(crate) fn respond_by(&self) -> Instant {
        self.shared.respond_by
    }
}
