//! The retry policy.

use http::{HeaderMap, StatusCode};
use std::fmt;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

/// The statuses that count as temporary, unless a [`Repetition`] has others.
const TEMPORARY_STATUSES: &[u16] = &[408, 429, 502, 503, 504];

/// A retry policy for transient failures: broken connections, timeouts, failed token requests and
/// [certain statuses](Self::statuses).
///
/// Every client has a default policy, which you can replace using `with_repetition`.
///
/// A request is only retried if doing so can't perform the operation twice. One of the following
/// must be true:
///
/// - Its method is idempotent: `GET`, `HEAD`, `PUT`, `DELETE`, `OPTIONS`, `TRACE` or `QUERY`.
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
    pub(super) keys: IdempotencyKeys,
    delay_hook: Option<DelayHook>,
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
            keys: IdempotencyKeys::default(),
            delay_hook: None,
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

    /// Sets a function that reads the retry delay from a response, for headers such as
    /// `X-RateLimit-Reset`. APIs disagree about their unit, so the client doesn't guess it.
    ///
    /// The function is called for each error response and each undocumented one. If it returns a
    /// delay, the response counts as transient whatever its status, and the client waits at least
    /// that long. If it returns `None`, the usual rules apply.
    ///
    /// ```
    /// use counterpart::client::Repetition;
    /// use std::time::{Duration, SystemTime};
    ///
    /// # use counterpart::client::{Transport, TransportFuture};
    /// # use counterpart::Body;
    /// # struct Limited(std::sync::Mutex<Option<http::Response<Body>>>);
    /// # impl Transport for Limited {
    /// #     fn send(&self, _: http::Request<Body>) -> TransportFuture<'_> {
    /// #         let list = http::Response::builder().header("content-type", "application/json");
    /// #         let list = list.body(Body::from("[]".to_owned())).unwrap();
    /// #         Box::pin(async { Ok(self.0.lock().unwrap().take().unwrap_or(list)) })
    /// #     }
    /// # }
    /// # #[tokio::main(flavor = "current_thread", start_paused = true)]
    /// # async fn main() {
    /// # for (remaining, retry_after, minutes) in [
    /// #     (14, Some(120), Some(2)), (0, Some(120), Some(2)),
    /// #     (0, None, Some(59)), (14, None, None),
    /// # ] {
    /// let repetition = Repetition::default().delay_from(|status, headers| {
    ///     let number = |name| headers.get(name)?.to_str().ok()?.parse::<u64>().ok();
    ///     if !matches!(status.as_u16(), 403 | 429) {
    ///         return None;
    ///     }
    ///     // GitHub's secondary limits can apply while requests remain.
    ///     if let Some(seconds) = number("retry-after") {
    ///         return Some(Duration::from_secs(seconds));
    ///     }
    ///     if number("x-ratelimit-remaining")? > 0 {
    ///         return None;
    ///     }
    ///     // The reset is in Unix seconds.
    ///     let now = SystemTime::UNIX_EPOCH.elapsed().ok()?;
    ///     Some(Duration::from_secs(number("x-ratelimit-reset")?).saturating_sub(now))
    /// });
    /// # let reset = SystemTime::UNIX_EPOCH.elapsed().unwrap().as_secs() + 3599;
    /// # let mut refusal = http::Response::builder().status(403)
    /// #     .header("x-ratelimit-remaining", remaining).header("x-ratelimit-reset", reset);
    /// # if let Some(seconds) = retry_after { refusal = refusal.header("retry-after", seconds) }
    /// # let client = gitea::client::Client::new(Limited(refusal.body(Body::empty()).ok().into()));
    ///
    /// // The reset can be an hour away, which is beyond both default limits.
    /// let client = client
    ///     .with_repetition(repetition)
    ///     .with_longest_delay(Duration::from_secs(65 * 60))
    ///     .with_deadline(Duration::from_secs(70 * 60));
    /// # let start = tokio::time::Instant::now();
    /// # let outcome = client.user_current_list_repos().await;
    /// # assert_eq!(outcome.ok().map(|_| start.elapsed().as_secs() / 60), minutes);
    /// # }
    /// # }
    /// ```
    ///
    /// All other limits still apply: the request must be safe to retry, and the retry must fit the
    /// number of attempts, the budget, the deadline and the client's `with_longest_delay`. A longer
    /// `Retry-After` takes precedence, and so does a problem's `retry` in the contract.
    ///
    /// Two policies with such a function are only equal if it was set before one was cloned from
    /// the other.
    #[doc(alias = "rate_limit", alias = "classifier")]
    #[must_use]
    pub fn delay_from(
        self,
        read: impl Fn(StatusCode, &HeaderMap) -> Option<Duration> + Send + Sync + 'static,
    ) -> Self {
        Self { delay_hook: Some(DelayHook(Arc::new(AssertUnwindSafe(Box::new(read))))), ..self }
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

    /// Sets which requests get a generated idempotency key. The default is
    /// [`IdempotencyKeys::Documented`].
    #[must_use]
    pub fn idempotency_keys(self, keys: IdempotencyKeys) -> Self {
        Self { keys, ..self }
    }

    /// The delay that the [hook](Self::delay_from) reads from a response.
    pub(super) fn custom_delay(&self, status: StatusCode, headers: &HeaderMap) -> Option<Duration> {
        let DelayHook(read) = self.delay_hook.as_ref()?;
        (read.0)(status, headers)
    }
}

type ReadDelay = Box<dyn Fn(StatusCode, &HeaderMap) -> Option<Duration> + Send + Sync>;

/// The function of [`Repetition::delay_from`], wrapped so that a policy is `Eq` and `UnwindSafe`.
#[derive(Clone)]
struct DelayHook(Arc<AssertUnwindSafe<ReadDelay>>);

impl PartialEq for DelayHook {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl Eq for DelayHook {}

impl fmt::Debug for DelayHook {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("(function)")
    }
}
