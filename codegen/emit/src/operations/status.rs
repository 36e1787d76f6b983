//! HTTP statuses as literals and as text.

use counterpart_model::{Status, reason_phrase};

/// Rare statuses. The runtime has no types for the errors among them.
const RARE: [u16; 12] = [102, 103, 208, 226, 305, 407, 418, 505, 506, 508, 510, 511];

/// `201`, `"4XX"` or `"default"`
pub(crate) fn literal(status: Status) -> String {
    match status {
        Status::Exact(number) => number.to_string(),
        Status::Range(_) | Status::Default => format!("\"{}\"", status.key()),
    }
}

/// `201 Created`, `4XX` or `default`
pub(crate) fn sentence(status: Status) -> String {
    match status {
        Status::Exact(number) => {
            phrase(number).map_or(number.to_string(), |phrase| format!("{number} {phrase}"))
        }
        Status::Range(_) | Status::Default => status.key(),
    }
}

/// The type for an error status in the runtime's module `server::status`: `UriTooLong`.
pub(crate) fn runtime_type(status: Status) -> Option<String> {
    let Status::Exact(number @ 400..) = status else { return None };
    let capitalized = |word: &str| {
        let (first, rest) = word.split_at_checked(1).unwrap_or_default();
        format!("{first}{}", rest.to_lowercase())
    };
    Some(phrase(number)?.split(' ').map(capitalized).collect())
}

/// The reason phrase, unless generated code only refers to the status by its number.
pub(crate) fn phrase(number: u16) -> Option<&'static str> {
    reason_phrase(number).filter(|_| !RARE.contains(&number))
}
