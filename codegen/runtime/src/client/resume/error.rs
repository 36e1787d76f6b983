//! The failures of a resumable stream that aren't the failure of one call.

use super::observer::CallSummary;
use super::position::MAX_ATTEMPTS;
use crate::client::{Error, ErrorKind, Verdict};
use crate::json::DecodeError;
use crate::message::body::{BodyError, NoRoom};

/// The content of an [`Error`] that a stream has caused.
pub(crate) struct EventsError {
    pub(in crate::client) text: String,
    pub(in crate::client) kind: ErrorKind,
    pub(in crate::client) verdict: Verdict,
    pub(in crate::client) violations: Vec<String>,
    pub(in crate::client) source: Option<BodyError>,
}

/// Why a stream yields an error. An optional error is what broke the last connection.
pub(super) enum Reason {
    Unreadable(BodyError),
    NoStream,
    StartedOver,
    NoId(BodyError),
    NoProgress(Option<BodyError>),
    Deadline(Option<BodyError>),
}

impl EventsError {
    pub(super) fn unused_options<E: 'static>() -> Error<E> {
        Error::from_events(Self {
            text: "the closure of `ResumableEvents` must pass its argument to the call's \
                   `with_options`"
                .to_owned(),
            kind: ErrorKind::InvalidRequest,
            verdict: Verdict::OutcomeUnknown,
            violations: Vec::new(),
            source: None,
        })
    }
}

impl Reason {
    pub(super) fn into_error<E: 'static>(self, call: &CallSummary) -> Error<E> {
        let kind = self.kind();
        let verdict = match kind {
            _ if !call.is_idempotent => Verdict::OutcomeUnknown,
            ErrorKind::Transport | ErrorKind::TimedOut => Verdict::Repeat,
            _ => Verdict::Final,
        };
        let violations = match &self {
            Self::Unreadable(BodyError::Decode(DecodeError::Invalid(invalid))) => {
                invalid.sentences()
            }
            _ => Vec::new(),
        };

        let (text, source) = match self {
            Self::Unreadable(error) => ("failed to read an event".into(), Some(error)),
            Self::NoStream => ("the response isn't an event stream".into(), None),
            Self::StartedOver => {
                ("the server repeated its first event, so it ignores `Last-Event-ID`".into(), None)
            }
            Self::NoId(error) => {
                ("the stream broke off, and has no event ID to resume from".into(), Some(error))
            }
            Self::NoProgress(error) => (
                format!(
                    "{MAX_ATTEMPTS} attempts in a row failed or ended early without a new event \
                     ID; if the stream is complete, the server must send `[DONE]` or respond with \
                     204"
                ),
                error,
            ),
            Self::Deadline(error) => ("the deadline leaves no time to reconnect".into(), error),
        };
        let text = format!("{}: {text}", call.name);
        Error::from_events(EventsError { text, kind, verdict, violations, source })
    }

    fn kind(&self) -> ErrorKind {
        match self {
            Self::Unreadable(BodyError::Failed(cause)) if cause.is::<NoRoom>() => {
                ErrorKind::TooLarge
            }
            Self::Unreadable(_) | Self::NoStream | Self::StartedOver => ErrorKind::InvalidResponse,
            Self::NoId(BodyError::TimedOut)
            | Self::NoProgress(Some(BodyError::TimedOut))
            | Self::Deadline(_) => ErrorKind::TimedOut,
            Self::NoId(_) | Self::NoProgress(_) => ErrorKind::Transport,
        }
    }
}
