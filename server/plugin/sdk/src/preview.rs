//! Optional additions to a preview: vanished resources, a text for people, and a fingerprint for
//! saved plans.
//!
//! Send the lines with [`Steps::log`](crate::event::Steps::log).
//!
//! A preview can describe its changes in a text, which the host prints unlabelled, and give the
//! action on a resource a more exact word. The host warns about the word `forget`, which is for a
//! resource that leaves the state and continues to exist.

use counterpart_grpc::Call;
use counterpart_plugin_protocol::preview::{
    ACTION, CREDENTIAL, FINGERPRINT, MISSING, NEW_FINGERPRINT,
};
pub use counterpart_plugin_protocol::preview::{DESCRIPTION, NAMES_MISSING};
use plugin::types::LogLine;
use plugin::types::log_line::Level;

use crate::event::{log, now};

/// A host's request for the fingerprint of a preview.
///
/// Answer it if `apply` depends on more than the settings and the reported changes, such as files.
/// The `apply` of the same plan must then refuse changes with another fingerprint.
#[derive(Debug, Clone)]
pub struct FingerprintRequest {
    saved: Option<String>,
}

impl FingerprintRequest {
    /// Returns `None` unless the host is about to save a plan, or to apply a saved one.
    pub fn from_call(call: &Call) -> Option<Self> {
        let value = call.metadata().get(FINGERPRINT)?.to_str().ok()?;
        Some(Self { saved: (value != NEW_FINGERPRINT).then(|| value.to_owned()) })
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
    LogLine {
        at: now(),
        level: Level::Debug.into(),
        source: FINGERPRINT.to_owned(),
        message: text.to_owned(),
        truncated: false,
    }
}

/// A line next to the [`fingerprint`], for a setting such as `/token` that decides none of the
/// changes. If it comes from `!env` or `!file`, a saved plan holds for any value of it.
pub fn credential(pointer: &str) -> LogLine {
    LogLine { source: CREDENTIAL.to_owned(), ..fingerprint(pointer) }
}

/// A line of the text that describes the changes. Send it only if the host has
/// [requested](crate::extensions::is_requested) a [`DESCRIPTION`].
pub fn description(line: &str) -> LogLine {
    log(Level::Info, DESCRIPTION, line)
}

/// The line with a more exact word for the action on a resource, such as `forget` for an update.
pub fn action(word: &str, resource: &str) -> LogLine {
    log(Level::Debug, ACTION, &format!("{word}: {resource}"))
}

/// The line for a resource that the state has, and that is not found. Hosts rely on these lines if
/// the [capabilities](crate::Profile::capabilities) have [`NAMES_MISSING`].
pub fn missing(resource: &str) -> LogLine {
    log(Level::Warn, MISSING, resource)
}
