//! Fingerprints, which identify a plan's inputs other than its settings, such as a module's files.
//!
//! A reviewed plan is stale if a provisioner later reports a different fingerprint. Inputs can
//! change again before the provisioner starts, so `/apply` also gets the fingerprints in a header.

/// The header that lists a fingerprint for each change, in order: `9f3a,-,c41d`.
pub const HEADER: &str = "x-fingerprint";

/// The header item for a change without a fingerprint.
const NONE: &str = "-";

/// The limit in bytes, chosen so that a request's fingerprints fit into an 8 KiB header.
const MAX_LENGTH: usize = 80;

/// The prefix of the part that depends on other resources.
const VALUES: &str = "values=";

/// Checks that a change's fingerprint can be sent back in the header.
pub fn check(fingerprint: &str) -> Result<(), String> {
    let is_valid = (1..=MAX_LENGTH).contains(&fingerprint.len())
        && fingerprint.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".=".contains(&byte));
    if is_valid {
        return Ok(());
    }
    Err(format!("its fingerprint must be 1 to {MAX_LENGTH} ASCII letters, digits, `.` and `=`"))
}

/// Returns the parts that must still match after the plan's other changes have been applied.
pub fn lasting_parts(fingerprint: &str) -> Option<String> {
    let parts: Vec<&str> = fingerprint.split('.').filter(|it| !it.starts_with(VALUES)).collect();
    (!parts.is_empty()).then(|| parts.join("."))
}

/// Returns the header's value, or `None` if no change has a fingerprint.
pub fn to_header(fingerprints: &[Option<&str>]) -> Option<String> {
    let items: Vec<&str> = fingerprints.iter().map(|item| item.unwrap_or(NONE)).collect();
    fingerprints.iter().any(Option::is_some).then(|| items.join(","))
}

/// Parses the header's value.
pub fn from_header(header: &str) -> Vec<Option<&str>> {
    header.split(',').map(str::trim).map(|item| (item != NONE).then_some(item)).collect()
}
