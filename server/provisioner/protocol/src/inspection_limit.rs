//! The time that a slow provisioner needs for an inspection.
//!
//! If a request has [`Preference::XInspectionLimit`], the provisioner responds immediately, and
//! gives each result a reason such as `x-inspection-limit=300`.

use std::num::ParseIntError;
use std::time::Duration;

use crate::types::Preference;

const NAME: &str = Preference::XInspectionLimit.as_str();

/// Returns the reason that announces a limit, in whole seconds.
pub fn to_reason(limit: Duration) -> String {
    format!("{NAME}={}", limit.as_secs())
}

/// Parses the limit that a reason announces. Returns `None` for an ordinary reason.
pub fn from_reason(reason: &str) -> Option<Result<Duration, ParseIntError>> {
    let seconds = reason.strip_prefix(NAME)?.strip_prefix('=')?;
    Some(seconds.parse().map(Duration::from_secs))
}
