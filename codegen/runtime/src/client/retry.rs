//! The delay before a retry, which the contract allows for a problem, or the retry policy after a
//! transient failure.

use super::error::Cause;
use super::incoming::Incoming;
use super::repetition::Repetition;
use super::send::{Outcome, head};
use super::settings::Settings;
use super::verdict::{History, Prospect};
use crate::message::random::random_bytes;
use crate::message::{Effect, Retry, RetryWhen};
use http::header::RETRY_AFTER;
use http::{HeaderMap, StatusCode};
use std::time::{Duration, SystemTime};

/// The maximum number of attempts, unless the contract defines it.
const MAX_ATTEMPTS: u32 = 3;
/// The delay, unless the contract or the server defines it.
const DELAY: Duration = Duration::from_secs(1);

/// A call whose last attempt has failed.
pub(super) struct FailedCall<'o> {
    pub(super) outcome: &'o Outcome,
    pub(super) history: History,
    pub(super) is_idempotent: bool,
    /// True if the request has an `Idempotency-Key`.
    pub(super) has_key: bool,
    /// The delay that the retry policy's hook has read from the response.
    pub(super) custom_delay: Option<Duration>,
}

impl FailedCall<'_> {
    /// The delay before the next attempt; `None` if the outcome is final.
    pub(super) fn delay(&self, settings: &Settings) -> Option<Duration> {
        let History { attempts, last, .. } = self.history;
        let is_temporary = last.prospect == Prospect::Temporary;
        let is_harmless = self.is_idempotent || last.effect == Effect::None;
        let documented = self.outcome.as_ref().ok().and_then(Incoming::retry);
        let own = match documented {
            Some(rule) => documented_delay(rule, attempts)?,
            None if is_temporary && is_harmless || self.may_be_in_progress() => {
                settings.repetition.delay(attempts)?
            }
            None => return None,
        };
        let requested = requested_delay(self.outcome).max(self.custom_delay);
        allowed(own, requested, settings.longest_delay)
    }

    /// Servers respond with 409 while they still work on an earlier attempt with the same key.
    fn may_be_in_progress(&self) -> bool {
        let is_conflict =
            head(self.outcome).is_some_and(|(status, _)| status == StatusCode::CONFLICT);
        is_conflict
            && self.has_key
            && self.history.attempts > 1
            && self.history.effect == Effect::Unknown
    }
}

/// The delay that the server of the API or that of its tokens asks for.
pub(super) fn requested_delay(outcome: &Outcome) -> Option<Duration> {
    if let Err(Cause::Transport(error)) = outcome {
        return error.retry_after();
    }
    retry_after(head(outcome)?.1, crate::clock::system_time())
}

/// The longer one of our own delay and that of the server, unless it is too long.
fn allowed(own: Duration, requested: Option<Duration>, longest: Duration) -> Option<Duration> {
    let delay = requested.unwrap_or_default().max(own);
    (delay <= longest).then_some(delay)
}

fn documented_delay(rule: Retry, attempts: u32) -> Option<Duration> {
    let allowed =
        rule.when == RetryWhen::SameRequest && attempts <= rule.at_most.unwrap_or(MAX_ATTEMPTS);
    allowed.then(|| rule.after_ms.map_or(DELAY, Duration::from_millis))
}

impl Repetition {
    fn delay(&self, attempts: u32) -> Option<Duration> {
        (attempts < self.attempts)
            .then(|| random_part(doubled(self.first_delay, attempts).min(self.longest_delay)))
    }
}

/// Doubles a delay for each attempt after the first.
pub(super) fn doubled(first_delay: Duration, attempts: u32) -> Duration {
    first_delay.saturating_mul(2_u32.saturating_pow(attempts.saturating_sub(1)))
}

pub(super) fn random_part(longest: Duration) -> Duration {
    let longest = u64::try_from(longest.as_millis()).unwrap_or(u64::MAX);
    Duration::from_millis(u64::from_ne_bytes(random_bytes()) % longest.saturating_add(1))
}

/// `Retry-After`: seconds, or a date. Some servers send a fraction, which HTTP does not allow.
pub(super) fn retry_after(headers: &HeaderMap, now: SystemTime) -> Option<Duration> {
    let text = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    if let Ok(seconds) = text.parse() {
        return Some(Duration::from_secs(seconds));
    }
    if text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return Some(Duration::try_from_secs_f64(text.parse().ok()?).unwrap_or(Duration::MAX));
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
        assert_eq!(after("2.0"), Some(2));
        assert_eq!(after("99999999999999999999999"), Some(u64::MAX));
        assert_eq!(after("Sun, 06 Nov 1994 08:49:37 GMT"), Some(60));
        assert_eq!(after("Sun, 06 Nov 1983 08:49:37 GMT"), Some(0));
        for hostile in [
            "",
            ".",
            "1.2.3",
            "-1",
            "soon",
            "Sun, 06 Nov 0000 08:49:37 GMT",
            "Sun, 99 Nov 1994 08:49:37 GMT",
        ] {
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
        let longest = Duration::from_secs(60);
        let asking = |seconds| Some(Duration::from_secs(seconds));
        let own = Duration::from_secs(2);
        assert_eq!(allowed(own, None, longest), Some(own));
        assert_eq!(allowed(own, asking(1), longest), Some(own));
        assert_eq!(allowed(own, asking(3), longest), Some(Duration::from_secs(3)));
        assert_eq!(allowed(own, asking(3600), longest), None);
    }

    #[test]
    fn delays_of_a_repetition_stop_growing() {
        let repetition = Repetition::default()
            .attempts(100)
            .backoff(Duration::from_secs(1), Duration::from_secs(5));
        for (attempts, limit) in [(1, 1), (3, 4), (99, 5)] {
            let delays: Vec<_> = (0..200).filter_map(|_| repetition.delay(attempts)).collect();
            assert!(delays.iter().any(|delay| *delay != delays[0]), "{delays:?}");
            let longest = delays.into_iter().max().unwrap();
            let limit = Duration::from_secs(limit);
            assert!(limit / 2 < longest && longest <= limit, "{attempts}: {longest:?}");
        }
        assert_eq!(repetition.delay(100), None);
    }
}
