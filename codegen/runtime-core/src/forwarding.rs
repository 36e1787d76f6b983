//! What a handler can forward to another service.
//!
//! This lives here so that either runtime's clients accept the other runtime's `Call`, without one
//! runtime depending on the other.

use std::time::Duration;

use crate::byte_set::ByteSet;

/// The name of the header or metadata key that carries a request ID.
pub const REQUEST_ID: &str = "x-request-id";

const REQUEST_ID_BYTES: ByteSet = ByteSet::ALPHANUMERIC.with(b"-_.:+/=");

/// The most time that's reserved for a handler to respond after an upstream call times out.
const MAX_MARGIN: Duration = Duration::from_millis(100);

/// A call that's being handled: the `Call` of an HTTP or gRPC handler.
///
/// Generated clients accept it in `with_deadline_from`, `with_token_from` and
/// `with_request_id_from`.
pub trait IncomingCall {
    /// Returns the time until the call's deadline, if it has one.
    fn time_left(&self) -> Option<Duration>;

    /// Returns the `Authorization` header, including its scheme, if it's present and ASCII.
    fn authorization(&self) -> Option<&str>;

    /// Returns the call's request ID, if it has one.
    ///
    /// It takes no `self`, so that it can't collide with a method of another trait.
    fn request_id_of(_call: &Self) -> Option<&str>
    where
        Self: Sized,
    {
        None
    }
}

/// Forwards a handler's request ID. Generated HTTP and gRPC clients implement it.
///
/// It's a trait so that your own client method with the same name takes precedence.
pub trait ForwardRequestId {
    /// Returns a client that sends the request ID of a handler's `call` as `X-Request-Id`, if the
    /// call has one.
    #[must_use]
    fn with_request_id_from(&self, call: &impl IncomingCall) -> Self;
}

/// Forwards a handler's deadline to a stream that outlives the handler. Generated gRPC clients
/// implement it if their service has response streams.
///
/// It's a trait so that your own client method with the same name takes precedence.
pub trait ForwardOpeningDeadline {
    /// Like `with_deadline_from`, but a response stream only has to open before the deadline.
    #[must_use]
    fn with_opening_deadline_from(&self, call: &impl IncomingCall) -> Self;
}

/// Returns `true` if a caller-supplied request ID is acceptable. It must be short, and only contain
/// characters that are safe in logs and shells.
#[inline]
pub fn is_request_id(id: &[u8]) -> bool {
    (1..=128).contains(&id.len()) && REQUEST_ID_BYTES.split(id).1.is_empty()
}

/// Returns how long upstream calls may take, leaving the handler a margin to respond.
pub fn upstream_time(call: &impl IncomingCall) -> Option<Duration> {
    call.time_left().map(|left| left.saturating_sub(MAX_MARGIN.min(left / 5)))
}
