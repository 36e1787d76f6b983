//! A client's retry policy and retry budget.

use std::collections::BTreeSet;
use std::error::Error;
use std::time::Duration;

use counterpart_core::guards::retry_budget::RetryBudget;
use tonic::{Code, Status};

use super::CallError;
use crate::standard::details::RetryInfo;
use crate::standard::{Problem, StatusError};
use crate::timeout::MAX_TIMEOUT;

/// A retry policy, which you pass to a generated client's `with_retries`.
///
/// A failed call may already have taken effect, so the policy only applies to methods whose
/// `idempotency_level` is `IDEMPOTENT` or `NO_SIDE_EFFECTS`, and to methods that you list with
/// [`idempotent`](Self::idempotent). The exception is a failure to connect, if you enable
/// [`on_connect_error`](Self::on_connect_error). A response stream is only retried until its
/// headers arrive, and a request stream is never retried.
///
/// All attempts share the call's deadline. If the next delay would outlast the deadline, the call
/// returns its last error right away. Each retry is logged as a warning.
///
/// Clients don't read retry policies from a service config, and don't hedge requests.
///
/// ```
/// use std::time::Duration;
///
/// use counterpart_grpc::standard::upstream::Retries;
///
/// // Outlasts an outage of 1 + 2 + 4 + 5 + 5 seconds.
/// let retries = Retries::default()
///     .attempts(6)
///     .backoff(Duration::from_secs(1), Duration::from_secs(5));
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[doc(alias = "RetryPolicy")]
pub struct Retries {
    attempts: u32,
    first_delay: Duration,
    longest_delay: Duration,
    codes: Vec<Code>,
    budget: u32,
    idempotent_paths: BTreeSet<&'static str>,
    on_connect_error: bool,
}

/// Identifies a method for [`Retries::idempotent`].
///
/// A generated client has a constant, such as `shop::Client::BUY`, for each method that doesn't
/// take a request stream.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MethodName(#[doc(hidden)] pub &'static str);

impl Default for Retries {
    fn default() -> Self {
        Self {
            attempts: 5,
            first_delay: Duration::from_millis(200),
            longest_delay: Duration::from_secs(20),
            codes: vec![Code::Unavailable],
            budget: 100,
            idempotent_paths: BTreeSet::new(),
            on_connect_error: false,
        }
    }
}

impl Retries {
    /// Sets the maximum number of attempts per call, including the first. The default is 5.
    #[must_use]
    pub fn attempts(self, attempts: u32) -> Self {
        Self { attempts, ..self }
    }

    /// Configures exponential backoff. The delay starts at `first` and doubles with each retry, up
    /// to `longest`. The defaults are 200 ms and 20 seconds. Random jitter then adds up to 40%, so
    /// clients don't all retry at once.
    ///
    /// A server can choose the delay with `grpc-retry-pushback-ms` or a `RetryInfo` detail. If that
    /// delay is negative, malformed or more than `longest`, the call isn't retried.
    #[must_use]
    pub fn backoff(self, first: Duration, longest: Duration) -> Self {
        Self { first_delay: first, longest_delay: longest.min(MAX_TIMEOUT), ..self }
    }

    /// Sets which status codes are retried. The default is `UNAVAILABLE`. Connection failures are
    /// retried regardless of this setting.
    #[must_use]
    pub fn codes(self, codes: impl IntoIterator<Item = Code>) -> Self {
        Self { codes: codes.into_iter().collect(), ..self }
    }

    /// Sets the retry budget: how many unsuccessful retries a client and its clones may make. This
    /// avoids multiplying the load on a struggling server. The default is 100.
    ///
    /// One retry is refunded for each call that succeeds after retrying, and for every five calls
    /// that succeed on the first attempt. Retries after a connection failure only count once their
    /// call gives up, so any number of calls can wait out a restart.
    #[must_use]
    pub fn budget(self, retries: u32) -> Self {
        Self { budget: retries, ..self }
    }

    /// Declares that these methods are safe to run twice, in addition to the methods that the proto
    /// marks.
    #[must_use]
    pub fn idempotent(mut self, methods: impl IntoIterator<Item = MethodName>) -> Self {
        self.idempotent_paths.extend(methods.into_iter().map(|method| method.0));
        self
    }

    /// Also retries methods that aren't idempotent if the channel fails to connect, since nothing
    /// was sent. On a balanced channel, this lets a call move on from a server that has stopped.
    ///
    /// A connection that breaks later doesn't count, because the handler may have started. A call
    /// with a request stream is never retried.
    #[must_use]
    pub fn on_connect_error(self) -> Self {
        Self { on_connect_error: true, ..self }
    }
}

/// A policy and its remaining budget, shared by a client's clones.
pub(super) struct SharedPolicy {
    settings: Retries,
    budget: RetryBudget,
}

impl SharedPolicy {
    pub(super) fn new(settings: Retries) -> Self {
        Self { settings, budget: RetryBudget::default() }
    }

    /// Returns true if the method may be retried after this error and this many attempts.
    pub(super) fn allows(&self, path: &str, error: &CallError<StatusError>, attempts: u32) -> bool {
        let settings = &self.settings;
        let is_unsent = matches!(error, CallError::Transport(status) if is_connect_error(status));
        let is_safe =
            settings.idempotent_paths.contains(path) || (settings.on_connect_error && is_unsent);
        is_safe
            && (error.is_connection_failure() || settings.codes.contains(&error.code()))
            && attempts < settings.attempts
            && self.budget.has_room(settings.budget)
    }

    /// Returns the delay after this many attempts, or `None` if the server rules out a retry.
    pub(super) fn delay(&self, status: &Status, attempts: u32) -> Option<Duration> {
        let Retries { first_delay, longest_delay, .. } = self.settings;
        let delay = if let Some(pushback) = status.metadata().get("grpc-retry-pushback-ms") {
            Duration::from_millis(pushback.to_str().ok()?.parse().ok()?)
        } else if let Some(delay) = retry_info_delay(status) {
            delay.try_into().ok()?
        } else {
            first_delay.saturating_mul(2_u32.saturating_pow(attempts - 1)).min(longest_delay)
        };
        (delay <= longest_delay).then(|| with_jitter(delay))
    }

    /// Takes retries out of the budget.
    pub(super) fn charge(&self, retries: u32) {
        self.budget.charge(retries, self.settings.budget);
    }

    /// Credits the budget for a call that succeeded after this many attempts.
    pub(super) fn refund(&self, attempts: u32) {
        self.budget.refund(attempts);
    }
}

/// Returns true if no connection was established, so the request can't have been sent.
pub(super) fn is_connect_error(status: &Status) -> bool {
    std::iter::successors(status.source(), |error| (*error).source())
        .any(<dyn Error>::is::<tonic::ConnectError>)
}

fn retry_info_delay(status: &Status) -> Option<prost_types::Duration> {
    Problem::from_status(status)?.find_detail::<RetryInfo>()?.retry_delay
}

/// Adds up to 40% to a delay. It never subtracts, so the configured backoff is a guarantee.
fn with_jitter(delay: Duration) -> Duration {
    let random = getrandom::u32().unwrap_or_default();
    delay + delay.mul_f64(0.4 * f64::from(random) / f64::from(u32::MAX))
}
