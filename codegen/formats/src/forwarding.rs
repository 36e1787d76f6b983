//! What a handler can forward to another service.
//!
//! This lives here so that either runtime's clients accept the other runtime's `Call`, without one
//! runtime depending on the other.

use std::time::Duration;

/// The most time that's reserved for a handler to respond after an upstream call times out.
const MAX_MARGIN: Duration = Duration::from_millis(100);

/// A call that's being handled: the `Call` of an HTTP or gRPC handler.
///
/// A generated client's `with_deadline_from` and `with_token_from` methods accept it.
pub trait IncomingCall {
    /// Returns the time until the call's deadline, if it has one.
    fn time_left(&self) -> Option<Duration>;

    /// Returns the `Authorization` header, including its scheme, if it's present and ASCII.
    fn authorization(&self) -> Option<&str>;
}

/// Returns how long upstream calls may take, leaving the handler a margin to respond.
pub fn upstream_time(call: &impl IncomingCall) -> Option<Duration> {
    call.time_left().map(|left| left.saturating_sub(MAX_MARGIN.min(left / 5)))
}
