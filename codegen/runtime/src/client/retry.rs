//! The delay before a retry, which the contract allows for a problem, or the options for idempotent calls.

use super::error::TransportError;
use super::incoming::{Failure, Incoming};
use super::options::{ClientOptions, RetryPolicy};
use super::outgoing::Outgoing;
use super::send::head;
use crate::body::BodyError;
use crate::message::{Retry, RetryWhen};
use http::header::RETRY_AFTER;
use http::{HeaderMap, StatusCode};
use std::hash::{BuildHasher, RandomState};
use std::time::{Duration, SystemTime};

/// The maximum number of attempts, unless the contract defines it.
const MAX_ATTEMPTS: u32 = 3;
/// The delay, unless the contract or the server defines it.
const DELAY: Duration = Duration::from_secs(1);

/// The delay before the next attempt; `None` if the outcome is final.
pub(super) fn delay(
    outcome: &Result<Incoming, Failure>,
    attempts: u32,
    request: &Outgoing,
    options: &ClientOptions,
) -> Option<Duration> {
    if !options.retries {
        return None;
    }
    let documented = outcome.as_ref().ok().and_then(Incoming::retry);
    let own = match documented {
        Some(rule) => documented_delay(rule, attempts)?,
        None if request.is_idempotent() && is_temporary(outcome) => options.retry_policy?.delay(attempts)?,
        None => return None,
    };
    allowed(own, head(outcome).map(|(_, headers)| headers), options)
}

/// The longer one of our own delay and that of the server, unless it is too long.
fn allowed(own: Duration, headers: Option<&HeaderMap>, options: &ClientOptions) -> Option<Duration> {
    let delay = headers.and_then(|headers| retry_after(headers, SystemTime::now())).unwrap_or_default().max(own);
    (delay <= options.longest_delay).then_some(delay)
}

fn documented_delay(rule: Retry, attempts: u32) -> Option<Duration> {
    let allowed = rule.when == RetryWhen::SameRequest && attempts <= rule.at_most.unwrap_or(MAX_ATTEMPTS);
    allowed.then(|| rule.after_ms.map_or(DELAY, Duration::from_millis))
}

impl RetryPolicy {
    /// A random part of the longest delay after this number of attempts.
    fn delay(self, attempts: u32) -> Option<Duration> {
        let longest = self.first_delay.saturating_mul(2_u32.saturating_pow(attempts.saturating_sub(1)));
        let longest = u64::try_from(longest.as_millis()).unwrap_or(u64::MAX);
        let random = RandomState::new().hash_one(attempts);
        (attempts < self.max_attempts).then(|| Duration::from_millis(random % longest.saturating_add(1)))
    }
}

/// Whether the same request may succeed later.
fn is_temporary(outcome: &Result<Incoming, Failure>) -> bool {
    match outcome {
        Err(Failure::Transport(error)) => match error {
            TransportError::TimedOut | TransportError::Failed(_) => true,
            TransportError::Body(error) => matches!(error, BodyError::TimedOut | BodyError::Failed(_)),
            TransportError::Token(_) => false,
        },
        outcome => head(outcome).is_some_and(|(status, _)| {
            [
                StatusCode::REQUEST_TIMEOUT,
                StatusCode::TOO_MANY_REQUESTS,
                StatusCode::BAD_GATEWAY,
                StatusCode::SERVICE_UNAVAILABLE,
                StatusCode::GATEWAY_TIMEOUT,
            ]
            .contains(&status)
        }),
    }
}

/// `Retry-After`: seconds, or a date.
fn retry_after(headers: &HeaderMap, now: SystemTime) -> Option<Duration> {
    let text = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    if let Ok(seconds) = text.parse() {
        return Some(Duration::from_secs(seconds));
    }
    let date = httpdate::parse_http_date(text).ok()?;
    Some(date.duration_since(now).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(text: &'static str) -> Option<u64> {
        let headers = HeaderMap::from_iter([(RETRY_AFTER, http::HeaderValue::from_static(text))]);
        let now = SystemTime::UNIX_EPOCH + Duration::from_secs(784_111_777 - 60);
        retry_after(&headers, now).map(|delay| delay.as_secs())
    }

    #[test]
    fn retry_after_is_seconds_or_a_date() {
        assert_eq!(after("120"), Some(120));
        assert_eq!(after("Sun, 06 Nov 1994 08:49:37 GMT"), Some(60));
        assert_eq!(after("Sun, 06 Nov 1983 08:49:37 GMT"), Some(0));
        for hostile in ["", "-1", "soon", "Sun, 06 Nov 0000 08:49:37 GMT", "Sun, 99 Nov 1994 08:49:37 GMT"] {
            assert_eq!(after(hostile), None, "{hostile}");
        }
    }

    #[test]
    fn only_what_the_contract_allows() {
        let retry = Retry::same_request().after(20).at_most(2);
        assert_eq!(documented_delay(retry, 2), Some(Duration::from_millis(20)));
        assert_eq!(documented_delay(retry, 3), None);
        assert_eq!(documented_delay(Retry::fresh_read(), 1), None);
    }

    #[test]
    fn the_server_may_ask_for_a_longer_delay() {
        let options = ClientOptions::default();
        let asking = |seconds| HeaderMap::from_iter([(RETRY_AFTER, http::HeaderValue::from_static(seconds))]);
        let own = Duration::from_secs(2);
        assert_eq!(allowed(own, None, &options), Some(own));
        assert_eq!(allowed(own, Some(&asking("1")), &options), Some(own));
        assert_eq!(allowed(own, Some(&asking("3")), &options), Some(Duration::from_secs(3)));
        assert_eq!(allowed(own, Some(&asking("3600")), &options), None);
    }

    #[test]
    fn delays_of_a_policy_grow_up_to_their_limits() {
        let policy = RetryPolicy { max_attempts: u32::MAX, first_delay: Duration::from_millis(100) };
        for (attempts, longest) in [(1, 100), (2, 200), (4, 800)] {
            let delays: Vec<_> = (0..50).filter_map(|_| policy.delay(attempts)).collect();
            assert!(delays.iter().all(|delay| *delay <= Duration::from_millis(longest)), "{delays:?}");
            assert!(delays.iter().any(|delay| *delay != delays[0]), "{delays:?}");
        }
        assert!(policy.delay(100).is_some());
        assert_eq!(RetryPolicy { max_attempts: 2, ..policy }.delay(2), None);
    }
}
