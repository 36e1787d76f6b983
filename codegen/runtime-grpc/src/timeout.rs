//! The header `grpc-timeout`.

use std::time::Duration;

use tonic::codegen::http::HeaderName;
use tonic::metadata::MetadataMap;

/// A name that is given as text would be checked again for each call.
pub(crate) static GRPC_TIMEOUT: HeaderName = HeaderName::from_static("grpc-timeout");

/// Longer timeouts are shortened to this, since they would overflow the clock or the header.
pub(crate) const MAX_TIMEOUT: Duration = Duration::from_hours(365 * 24);

/// The timeout in the metadata of a request, if it has a valid one.
pub(crate) fn requested_timeout(metadata: &MetadataMap) -> Option<Duration> {
    parse_timeout(metadata.as_ref().get(&GRPC_TIMEOUT)?.to_str().ok()?)
        .map(|timeout| timeout.min(MAX_TIMEOUT))
}

/// Parses the value of `grpc-timeout`: at most eight digits and a unit.
pub(crate) fn parse_timeout(text: &str) -> Option<Duration> {
    let (digits, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    if digits.len() > 8 || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let count: u64 = digits.parse().ok()?;
    match unit {
        "H" => Some(Duration::from_secs(count * 3600)),
        "M" => Some(Duration::from_secs(count * 60)),
        "S" => Some(Duration::from_secs(count)),
        "m" => Some(Duration::from_millis(count)),
        "u" => Some(Duration::from_micros(count)),
        "n" => Some(Duration::from_nanos(count)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeouts_are_parsed() {
        assert_eq!(parse_timeout("250m"), Some(Duration::from_millis(250)));
        assert_eq!(parse_timeout("1H"), Some(Duration::from_hours(1)));
        assert_eq!(parse_timeout("999999999S"), None);
        assert_eq!(parse_timeout("+1S"), None);
        assert_eq!(parse_timeout("S"), None);
        assert_eq!(parse_timeout(""), None);
        assert_eq!(parse_timeout("1é"), None);
    }
}
