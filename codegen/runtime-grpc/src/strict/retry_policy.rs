//! Repeating calls that the contract allows to repeat.

use std::time::Duration;

use super::call_error::CallError;
use super::problem::MethodError;

/// Controls how many times a call is attempted, and the backoff between attempts.
///
/// An error is only retried if [`CallError::is_retryable`] returns `true`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    /// The maximum number of attempts, including the first. The default is 3.
    pub max_attempts: u32,
    /// The delay before the first retry, which doubles with each subsequent retry. A delay
    /// requested by the server takes precedence. The default is 200 ms.
    pub first_delay: Duration,
    /// The maximum delay between attempts. The default is 10 seconds.
    pub max_delay: Duration,
}

impl Default for RetryPolicy {
    fn default() -> Self {
        Self {
            max_attempts: 3,
            first_delay: Duration::from_millis(200),
            max_delay: Duration::from_secs(10),
        }
    }
}

impl RetryPolicy {
    /// Runs `call` until it succeeds, fails with a non-retryable error, or runs out of attempts.
    pub async fn run<R, E, F>(self, mut call: impl FnMut() -> F) -> Result<R, CallError<E>>
    where
        E: MethodError,
        F: Future<Output = Result<R, CallError<E>>>,
    {
        let mut delay = self.first_delay;
        let mut attempts_left = self.max_attempts;
        loop {
            attempts_left = attempts_left.saturating_sub(1);
            match call().await {
                Err(error) if attempts_left > 0 && error.is_retryable() => {
                    tokio::time::sleep(error.retry_after().unwrap_or(delay).min(self.max_delay))
                        .await;
                    delay = delay.saturating_mul(2);
                }
                ended => return ended,
            }
        }
    }
}
