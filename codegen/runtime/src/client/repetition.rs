//! Settings for repeating calls after temporary failures.

use std::time::Duration;

/// The statuses that count as temporary, unless a [`Repetition`] has others.
pub(crate) const TEMPORARY_STATUSES: &[u16] = &[408, 429, 502, 503, 504];

/// A retry policy for transient failures: broken connections, timeouts, failed token requests and
/// [certain statuses](Self::statuses).
///
/// Every client has a default policy, which you can replace using `with_repetition`.
///
/// A request is only retried if doing so can't perform the operation twice. One of the following
/// must be true:
///
/// - Its method is idempotent: `GET`, `HEAD`, `PUT`, `DELETE`, `OPTIONS` or `TRACE`.
/// - It has an `Idempotency-Key`, which the client can [generate](Self::idempotency_keys).
/// - Its operation is declared idempotent, in `counterpart.toml` or [for one
///   call](super::CallOptions::idempotent).
/// - The failed attempt certainly had no effect, for example because it was never sent or got 429.
///
/// Problems that specify `retry` in the contract are retried accordingly, within the budget and
/// deadline. Requests with a streaming body are never retried.
///
/// ```
/// # use std::time::Duration;
/// use counterpart::client::Repetition;
///
/// # let client = billing::client::Client::new("https://billing.example");
/// let patient = Repetition::default().attempts(5);
/// let client = client.with_repetition(patient).with_deadline(Duration::from_secs(20));
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(alias = "retry", alias = "retries")]
pub struct Repetition {
    pub(super) attempts: u32,
    pub(super) first_delay: Duration,
    pub(super) longest_delay: Duration,
    pub(super) statuses: Vec<u16>,
    pub(super) budget: u32,
    pub(super) deadline: Option<Duration>,
    pub(super) keys: IdempotencyKeys,
}

/// Controls which requests get a generated `Idempotency-Key`. A non-empty key set by the caller is
/// always kept.
///
/// Each call gets a new random UUID, which is reused for its retries.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum IdempotencyKeys {
    /// Never generate keys.
    Never,
    /// Generate a key if the operation documents the header as optional.
    ///
    /// If the header is required, you pass the key as an argument to the client method.
    #[default]
    Documented,
    /// Also generate a key for every `POST` and `PATCH`, for APIs that support keys without
    /// documenting them. **A server that ignores the key may perform the operation twice.**
    Always,
}

impl Default for Repetition {
    fn default() -> Self {
        Self {
            attempts: 3,
            first_delay: Duration::from_millis(500),
            longest_delay: Duration::from_secs(20),
            statuses: TEMPORARY_STATUSES.to_vec(),
            budget: 100,
            deadline: None,
            keys: IdempotencyKeys::default(),
        }
    }
}

impl Repetition {
    /// Sets the maximum number of attempts per call, including the first. The default is 3.
    #[must_use]
    pub fn attempts(self, attempts: u32) -> Self {
        Self { attempts, ..self }
    }

    /// Configures exponential backoff. The maximum delay starts at `first` and doubles with each
    /// retry, up to `longest`. The actual delay is a random value below that maximum, so clients
    /// don't all retry at once. The defaults are 500 ms and 20 seconds.
    ///
    /// `Retry-After` can extend the delay, up to the client's `with_longest_delay` limit.
    #[must_use]
    pub fn backoff(self, first: Duration, longest: Duration) -> Self {
        Self { first_delay: first, longest_delay: longest, ..self }
    }

    /// Sets which error statuses count as transient. The defaults are 408, 429, 502, 503 and 504.
    #[must_use]
    pub fn statuses(self, statuses: impl IntoIterator<Item = u16>) -> Self {
        Self { statuses: statuses.into_iter().collect(), ..self }
    }

    /// Sets the retry budget: how many unsuccessful retries a client and its clones may make. This
    /// avoids multiplying the load on a server that's down. The default is 100.
    ///
    /// One retry is refunded for each call that succeeds after retrying, and for every five calls
    /// that succeed on the first attempt. The budget never blocks a call's first attempt.
    ///
    /// While the budget is exhausted, a call fails with the error from its first attempt.
    #[must_use]
    pub fn budget(self, repetitions: u32) -> Self {
        Self { budget: repetitions, ..self }
    }

    /// The predecessor of the client's `with_deadline`.
    #[doc(hidden)]
    #[must_use]
    pub fn deadline(self, deadline: Duration) -> Self {
        Self { deadline: Some(deadline), ..self }
    }

    /// Sets which requests get a generated idempotency key. The default is
    /// [`IdempotencyKeys::Documented`].
    #[must_use]
    pub fn idempotency_keys(self, keys: IdempotencyKeys) -> Self {
        Self { keys, ..self }
    }
}
