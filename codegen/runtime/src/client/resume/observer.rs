//! Finding out how a call went that the user's closure has made.

use crate::client::ended::Sending;
use crate::client::outgoing::Outgoing;
use crate::client::send::UnsentCall;
use crate::clock::Instant;
use crate::message::call_name::CallName;
use http::StatusCode;
use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// What the decision to reconnect needs to know about a call that has ended.
#[derive(Clone, Copy)]
pub(in crate::client) struct CallSummary {
    pub(in crate::client) name: CallName,
    pub(in crate::client) status: Option<StatusCode>,
    /// True if another call like this one has no further effect.
    pub(in crate::client) is_idempotent: bool,
    /// True if it has failed, but may succeed after a delay that the client accepts.
    pub(in crate::client) is_transient: bool,
    /// The delay that an error response has asked for.
    pub(in crate::client) requested_delay: Option<Duration>,
    /// The time after which the client makes no further call.
    pub(in crate::client) deadline: Option<Instant>,
    pub(in crate::client) sent_id: SentId,
}

/// The `Last-Event-ID` header of a request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::client) enum SentId {
    Present,
    /// The header is missing or empty.
    Absent,
}

/// Receives the summary of the call in whose options it is.
#[derive(Clone, Default)]
pub(in crate::client) struct CallObserver(Arc<Mutex<Option<CallSummary>>>);

impl CallObserver {
    pub(in crate::client) fn observe(self, call: UnsentCall) -> Sending {
        let has_id = call.outgoing.as_ref().is_ok_and(Outgoing::has_last_event_id);
        let sent_id = if has_id { SentId::Present } else { SentId::Absent };
        let sending = call.into_sending();
        Box::pin(async move {
            let ended = sending.await;
            *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some(ended.summary(sent_id));
            ended
        })
    }

    pub(super) fn summary(&self) -> Option<CallSummary> {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl fmt::Debug for CallObserver {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("CallObserver")
    }
}
