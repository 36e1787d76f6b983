//! The predecessor of [`Repetition`](crate::client::Repetition).
//!
//! It is no adapter, because a `Repetition` repeats more calls. `client/retry.rs` applies both.

use std::time::Duration;

/// Retries of idempotent calls after temporary failures: a broken connection, a timeout, or a
/// response with the status 408, 429, 502, 503 or 504.
///
/// Idempotent are `GET`, `HEAD`, `PUT`, `DELETE`, `OPTIONS` and `TRACE`, any request with the
/// header field `Idempotency-Key`, and calls that are declared idempotent. Problems for which the
/// contract defines a retry policy follow that one.
///
/// Its successor is `Repetition`, which also repeats other calls.
///
/// ```
/// use counterpart::client::{ClientOptions, RetryPolicy};
///
/// let mut options = ClientOptions::default();
/// options.retry_policy = Some(RetryPolicy { max_attempts: 5, ..RetryPolicy::default() });
/// ```
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    /// The maximum number of attempts, including the first one. Default: 3.
    pub max_attempts: u32,
    /// The longest delay before the second attempt, doubled for each further one. The delay is
    /// chosen at random up to this limit, so that clients do not return all at once. `Retry-After`
    /// takes precedence. Default: 200 ms.
    pub first_delay: Duration,
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self { max_attempts: 3, first_delay: Duration::from_millis(200) }
    }
}
