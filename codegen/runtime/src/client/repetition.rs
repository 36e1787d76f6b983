//! Settings for repeating calls after temporary failures.

use std::time::Duration;

/// The statuses that count as temporary, unless a [`Repetition`] has others.
pub(crate) const TEMPORARY_STATUSES: &[u16] = &[408, 429, 502, 503, 504];

/// Repeats calls after temporary failures: a broken connection, a timeout, a failed request for a
/// token, or a response with one of the [statuses](Self::statuses).
///
/// Every client has one, which its method `with_repetition` replaces.
///
/// A request is only repeated if that cannot do the work twice. It must meet one of these
/// conditions:
///
/// - Its method is idempotent: `GET`, `HEAD`, `PUT`, `DELETE`, `OPTIONS` or `TRACE`.
/// - It has an `Idempotency-Key`, which the client can [generate](Self::idempotency_keys).
/// - Its operation is declared idempotent, in `counterpart.toml` or [for one
///   call](super::CallOptions::idempotent).
/// - The failed attempt certainly had no effect, for example because it was never sent or got 429.
///
/// A problem with `retry` in the contract is repeated as the contract specifies, within the budget
/// and the deadline. A request with a streamed body is never repeated.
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

/// The requests for which a client generates an `Idempotency-Key`, unless the caller has set one
/// that is not empty.
///
/// A key is a random UUID. All attempts of a call have the same key, and every call has another
/// one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum IdempotencyKeys {
    /// The client generates no keys.
    Never,
    /// Requests get a key if their operation documents this header parameter as optional.
    ///
    /// A required one is an argument of the client's method, so the caller passes the key.
    #[default]
    Documented,
    /// Every `POST` and `PATCH` gets a key too, for APIs that honour keys without documenting them.
    /// **A server that ignores the key may do the work twice.**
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
    /// Sets the maximum number of attempts of a call, including the first one. Default: 3.
    #[must_use]
    pub fn attempts(self, attempts: u32) -> Self {
        Self { attempts, ..self }
    }

    /// Sets the limit of the delay before the second attempt, which doubles for each further one up
    /// to `longest`. The delay is chosen at random below the limit, so that clients do not return
    /// all at once. Default: 500 ms and 20 s.
    ///
    /// `Retry-After` can extend a delay, up to the limit of the client's `with_longest_delay`.
    #[must_use]
    pub fn backoff(self, first: Duration, longest: Duration) -> Self {
        Self { first_delay: first, longest_delay: longest, ..self }
    }

    /// Replaces the statuses of errors that count as temporary. Default: 408, 429, 502, 503
    /// and 504.
    #[must_use]
    pub fn statuses(self, statuses: impl IntoIterator<Item = u16>) -> Self {
        Self { statuses: statuses.into_iter().collect(), ..self }
    }

    /// Limits the repetitions that a client and its clones make without success, so that they do
    /// not multiply the load of a server that is down. Default: 100.
    ///
    /// A call that succeeds after a repetition earns one repetition back, and so do five calls that
    /// succeed at once. The first attempt of a call is always made.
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

    /// Selects the requests that get a generated key. Default: [`IdempotencyKeys::Documented`].
    #[must_use]
    pub fn idempotency_keys(self, keys: IdempotencyKeys) -> Self {
        Self { keys, ..self }
    }
}
