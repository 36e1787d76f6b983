//! Optional additions to a preview: vanished resources, a text for people, and a fingerprint for
//! saved plans.
//!
//! Send the lines with [`Steps::log`](crate::event::Steps::log).
//!
//! A preview can describe its changes in a text, which the host prints unlabelled, and give the
//! action on a resource a more exact word. The host warns about the word `forget`, which is for a
//! resource that leaves the state and continues to exist.

use counterpart_grpc::Call;
use counterpart_plugin_protocol::internal::PreviewNote;
pub use counterpart_plugin_protocol::preview::{DESCRIPTION, NAMES_MISSING};
use plugin::types::LogLine;
use plugin::types::log_line::Level;

use crate::event::{log, now};
use crate::extensions::Requests;

/// A host's request for the fingerprint of a preview.
///
/// Answer it if `apply` depends on more than the settings and the reported changes, such as files.
/// The `apply` of the same plan must then refuse changes with another fingerprint.
#[derive(Debug, Clone)]
pub struct FingerprintRequest {
    pub(crate) saved: Option<String>,
}

impl FingerprintRequest {
    /// Returns `None` unless the host is about to save a plan, or to apply a saved one.
    pub fn from_call(call: &Call) -> Option<Self> {
        Requests::from_call(call).fingerprint
    }

    /// The fingerprint in the saved plan. The host refuses that plan unless it receives the same.
    pub fn saved(&self) -> Option<&str> {
        self.saved.as_deref()
    }
}

/// The line that answers a [`FingerprintRequest`] with a short text in printable ASCII.
///
/// Everyone who reviews the plan can read it, so a digest that covers secrets needs a random key.
///
/// If a fingerprint has named parts, as in `template=9f3a.values=c41d`, the refusal names those
/// that differ. To tell the reviewer what it does not cover, send a line with the level `warn` and
/// another source, which the host prints.
pub fn fingerprint(text: &str) -> LogLine {
    to_line(&PreviewNote::Fingerprint(text))
}

/// A line next to the [`fingerprint`], for a setting such as `/token` that decides none of the
/// changes. If it comes from `!env` or `!file`, a saved plan holds for any value of it.
pub fn credential(pointer: &str) -> LogLine {
    to_line(&PreviewNote::Credential(pointer))
}

/// A line of the text that describes the changes. Send it only if the host has
/// [requested](Requests::description) a [`DESCRIPTION`].
pub fn description(line: &str) -> LogLine {
    to_line(&PreviewNote::Description(line))
}

/// The line with a more exact word for the action on a resource, such as `forget` for an update.
pub fn action(word: &str, resource: &str) -> LogLine {
    to_line(&PreviewNote::Action { word: word.into(), resource })
}

/// The line for a resource that the state has, and that is not found. Hosts rely on these lines if
/// the [capabilities](crate::Profile::capabilities) have [`NAMES_MISSING`].
pub fn missing(resource: &str) -> LogLine {
    to_line(&PreviewNote::Missing(resource))
}

fn to_line(note: &PreviewNote<'_>) -> LogLine {
    let (source, message) = note.to_log_line();
    match note {
        PreviewNote::Missing(_) => log(Level::Warn, source, &message),
        PreviewNote::Description(_) => log(Level::Info, source, &message),
        PreviewNote::Action { .. } => log(Level::Debug, source, &message),
        // The host compares these exactly, so they mustn't be redacted or shortened.
        PreviewNote::Fingerprint(_) | PreviewNote::Credential(_) => LogLine {
            at: now(),
            level: Level::Debug.into(),
            source: source.to_owned(),
            message,
            truncated: false,
        },
    }
}
