//! What a stream remembers across connections, and whether and when it reconnects.

use super::error::Reason;
use super::observer::{CallSummary, SentId};
use crate::client::retry::{doubled, random_part};
use crate::clock::Instant;
use crate::message::streams::{Event, Events};
use std::time::Duration;

/// The number of attempts in a row without progress after which the stream fails.
pub(super) const MAX_ATTEMPTS: u32 = 5;

/// The time for which a quiet stream must stay open to count as progress.
const STABLE_AFTER: Duration = Duration::from_secs(5);

/// The longest delay after a connection with progress, unless the server sets `retry`.
const FIRST_DELAY: Duration = Duration::from_secs(1);

#[derive(Default)]
pub(super) struct Position {
    /// The latest ID from the server.
    last_id: Option<String>,
    /// True once the server has set or cleared the ID, which replaces the caller's saved ID.
    has_id_field: bool,
    /// The value of `last_id` when the current attempt began.
    previous_id: Option<String>,
    /// The server's `retry` field.
    retry: Option<Duration>,
    /// The ID of the first event that had one.
    first_id: Option<String>,
    /// True if an event with an ID has arrived on the current connection.
    is_id_checked: bool,
    has_events: bool,
    events_in_attempt: u64,
    attempts_since_progress: u32,
}

impl Position {
    /// Returns the ID to send.
    pub(super) fn begin_attempt(&mut self) -> Option<&str> {
        self.attempts_since_progress += 1;
        self.is_id_checked = false;
        self.events_in_attempt = 0;
        self.previous_id.clone_from(&self.last_id);
        self.last_id.as_deref()
    }

    /// Adopts the ID and the delay that a connection has set, with or without an event.
    pub(super) fn follow<T>(&mut self, events: &Events<T>) {
        if events.has_id_field() {
            self.last_id = events.last_event_id();
            self.has_id_field = true;
        }
        self.retry = events.retry_delay().or(self.retry);
    }

    /// Counts an event, valid or not. Fails if its ID shows that the server has started over.
    pub(super) fn count_event(&mut self, id: Option<&str>) -> Result<(), Reason> {
        if let Some(id) = id
            && !std::mem::replace(&mut self.is_id_checked, true)
        {
            match &self.first_id {
                Some(first_id) if first_id == id => return Err(Reason::StartedOver),
                Some(_) => {}
                None => self.first_id = Some(id.to_owned()),
            }
        }

        self.has_events = true;
        self.events_in_attempt += 1;
        // With only a saved ID, a server that knows no IDs would repeat its events forever.
        if self.last_id.is_some() {
            self.attempts_since_progress = 0;
        }
        Ok(())
    }

    /// Counts a response that has ended as progress if it was stable or has advanced the ID.
    pub(super) fn end_response(&mut self, time_open: Duration, call: &CallSummary) {
        // A server that knows no IDs runs a `POST` again, and the time that takes is no progress.
        let may_be_rerun =
            !call.is_idempotent && self.last_id.is_none() && self.events_in_attempt > 0;
        let is_stable = time_open >= STABLE_AFTER && !may_be_rerun;
        let has_new_id = self.last_id.is_some() && self.last_id != self.previous_id;
        if has_new_id || is_stable {
            self.attempts_since_progress = 0;
        }
    }

    /// Counts a valid event, and lets it inherit the ID and `retry` from earlier connections.
    pub(super) fn accept<T>(&mut self, event: Event<T>) -> Result<Event<T>, Reason> {
        self.count_event(event.id.as_deref())?;
        let retry = self.retry.and_then(|retry| retry.as_millis().try_into().ok());
        Ok(Event { id: event.id.or_else(|| self.last_id.clone()), retry, ..event })
    }

    /// Returns true if a server that supports resuming would neither repeat events nor its work.
    pub(super) fn may_reconnect(&self, call: &CallSummary) -> bool {
        let has_saved_id = call.sent_id == SentId::Present && !self.has_id_field;
        self.last_id.is_some() || has_saved_id || call.is_idempotent && !self.has_events
    }

    pub(super) fn has_attempts_left(&self) -> bool {
        self.attempts_since_progress < MAX_ATTEMPTS
    }

    /// The delay before the next attempt, or `None` if there's no attempt or no time left.
    pub(super) fn delay(&self, call: &CallSummary) -> Option<Duration> {
        let delay = match self.retry {
            Some(retry) if self.attempts_since_progress == 0 => retry,
            retry => {
                // Only half is random, so that the attempts reliably outlast a restart.
                let half = doubled(FIRST_DELAY, self.attempts_since_progress + 1) / 2;
                let requested = retry.max(call.requested_delay).unwrap_or_default();
                requested.max(half + random_part(half))
            }
        };

        let time_left = call.deadline.map(|end| end.saturating_duration_since(Instant::now()));
        if !self.has_attempts_left() || time_left.is_some_and(|time| time <= delay) {
            return None;
        }
        tracing::debug!(call = %call.name, ?delay, "reconnecting");
        Some(delay)
    }
}
