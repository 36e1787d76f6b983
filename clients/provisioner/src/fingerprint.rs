//! What a provisioner's plan depends on besides the settings, such as the files of a module.
//!
//! The contract has no field for that, so a plan can have it in the output [`FINGERPRINT`]. A plan
//! that was saved, or shown with a question, is stale if a provisioner reports another one later.
//! Its apply also sends the fingerprints in a header, since the inputs can change again before the
//! provisioner begins.

use crate::plan::PlannedChange;

/// The name of the output, and of the header.
pub(crate) const FINGERPRINT: &str = "x-fingerprint";

/// In bytes, so that those of all changes in a request fit into a header of 8 KiB.
const MAX_LENGTH: usize = 80;

/// Begins the part of a fingerprint that depends on other resources.
const VALUES: &str = "values=";

/// The objection to a change whose fingerprint cannot be sent back.
pub(crate) fn objection(fingerprint: &str) -> Option<String> {
    let is_valid = (1..=MAX_LENGTH).contains(&fingerprint.len())
        && fingerprint.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".=".contains(&byte));
    (!is_valid).then(|| {
        format!("its fingerprint must be 1 to {MAX_LENGTH} ASCII letters, digits, `.` and `=`")
    })
}

/// The parts that must still hold after other changes of the same plan were made.
pub(crate) fn lasting_parts(fingerprint: &str) -> Option<String> {
    let parts: Vec<&str> = fingerprint.split('.').filter(|it| !it.starts_with(VALUES)).collect();
    (!parts.is_empty()).then(|| parts.join("."))
}

/// The header for a request to apply these changes; nothing if none of them has a fingerprint.
pub(crate) fn header(changes: &[PlannedChange]) -> Option<String> {
    let items: Vec<&str> =
        changes.iter().map(|change| change.fingerprint.as_deref().unwrap_or("-")).collect();
    changes.iter().any(|change| change.fingerprint.is_some()).then(|| items.join(","))
}
