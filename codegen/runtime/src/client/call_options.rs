//! The settings of a single call.

use super::idempotency_key;
use super::resume::CallObserver;
use super::send::UnsentCall;
use crate::message::Draft;
use http::{HeaderName, HeaderValue};
use std::time::Duration;

/// Less common per-call options. Pass them to a call's `with_options` method.
///
/// ```
/// use counterpart::client::CallOptions;
///
/// let options = CallOptions::default().idempotent();
/// ```
#[derive(Debug, Clone, Default)]
#[must_use]
pub struct CallOptions {
    is_idempotent: bool,
    last_event_id: Option<String>,
    pub(super) observer: Option<CallObserver>,
}

impl CallOptions {
    /// Marks this request as having the same effect whether it's received once or twice, such as a
    /// query that uses `POST`. The client then [retries](super::Repetition) it like a `PUT`.
    pub fn idempotent(self) -> Self {
        Self { is_idempotent: true, ..self }
    }

    /// Resumes an event stream after the given event ID, as returned by
    /// [`Events::last_event_id`](crate::Events::last_event_id). With `None`, the stream starts as
    /// usual. [`ResumableEvents`](super::ResumableEvents) does this for you.
    pub fn last_event_id(self, id: Option<&str>) -> Self {
        Self { last_event_id: id.map(str::to_owned), ..self }
    }

    pub(super) fn observed_by(observer: CallObserver) -> Self {
        Self { observer: Some(observer), ..Self::default() }
    }
}

/// All that the caller has set on a call, besides the request. A list applies it to each page.
#[derive(Default)]
pub(super) struct CallSettings {
    pub(super) timeout: Option<Duration>,
    pub(super) deadline: Option<Duration>,
    /// `None` stands for an invalid name or value.
    pub(super) headers: Vec<(Option<HeaderName>, Option<HeaderValue>)>,
    pub(super) options: CallOptions,
}

impl CallSettings {
    pub(super) fn apply(&self, call: &mut UnsentCall) {
        call.timeout = self.timeout.or(call.timeout);
        call.deadline = self.deadline;
        call.is_declared_idempotent = self.options.is_idempotent;

        for (name, value) in &self.headers {
            call.set_header(name.clone(), value.clone());
        }
        if let Some(id) = &self.options.last_event_id {
            let name = HeaderName::from_static("last-event-id");
            call.set_header(Some(name), HeaderValue::from_bytes(id.as_bytes()).ok());
        }
    }

    /// The settings of the requests for progress. Conditions such as `If-Match`, the idempotency
    /// key and the options describe the request that starts the work, and would be wrong here.
    pub(super) fn for_polling(mut self) -> Self {
        let is_about_start =
            |name: &HeaderName| name.as_str().starts_with("if-") || name == idempotency_key::NAME;
        self.headers.retain(|(name, _)| !name.as_ref().is_some_and(is_about_start));
        Self { options: CallOptions::default(), ..self }
    }

    /// Makes the header field with this name a part of the request, where a list can change it.
    pub(super) fn move_header(&mut self, name: &str, draft: &mut Draft) {
        self.headers.retain(|field| match field {
            (Some(own), Some(value)) if own == name => {
                draft.headers.insert(own, value.clone());
                false
            }
            _ => true,
        });
    }
}
