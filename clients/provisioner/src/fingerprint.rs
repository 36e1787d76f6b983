//! What a provisioner's plan depends on besides the settings, such as the files of a module.
//!
//! The contract has no field for that, so a plan can have it in the output [`FINGERPRINT`]. A saved
//! plan is stale if a provisioner reports another one later. Its apply also sends the fingerprints
//! in a header, since the inputs can change again before the provisioner begins.

use serde_json::Value;

use crate::plan::PlannedChange;

/// The name of the output, and of the header.
pub(crate) const FINGERPRINT: &str = "x-fingerprint";

/// In bytes, so that those of all changes in a request fit into a header.
const MAX_LENGTH: usize = 64;

/// The fingerprint in the outputs of a plan. A value of another form is none.
pub(crate) fn stated_in(outputs: &Value) -> Option<String> {
    let text = outputs[FINGERPRINT].as_str()?;
    let is_valid = (1..=MAX_LENGTH).contains(&text.len())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'.');
    is_valid.then(|| text.to_owned())
}

/// The header for a request to apply these changes; nothing if none of them has a fingerprint.
pub(crate) fn header(changes: &[PlannedChange]) -> Option<String> {
    let items: Vec<&str> =
        changes.iter().map(|change| change.fingerprint.as_deref().unwrap_or("-")).collect();
    changes.iter().any(|change| change.fingerprint.is_some()).then(|| items.join(","))
}
