//! Repeating calls that the contract allows to repeat.

use std::time::Duration;

use super::call_error::CallError;
use super::problem::MethodError;

/// The number of attempts for a call, and the delays between them.
///
/// Only errors for which [`CallError::is_retryable`] holds are followed by another attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    /// Maximum number of attempts, including the first one. Default: 3.
    pub max_attempts: u32,
    /// Delay before the second attempt, doubled for each further one. A delay that the server asks
    /// for takes precedence. Default: 200 ms.
    pub first_delay: Duration,
    /// Upper limit of every delay. Default: 10 s.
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
    /// Calls until a response arrives, an error does not allow a retry, or no attempt is left.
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
