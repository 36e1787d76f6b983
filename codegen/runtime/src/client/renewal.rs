//! The token that the calls of a client share, and the time at which it is replaced.
//!
//! A token is renewed after nine tenths of its lifetime. One call waits for that while the others
//! use the old token, and if the renewal fails, it uses the old token too. Without a valid token,
//! all calls wait for the same renewal and share its outcome. A failure is also given to the calls
//! that follow shortly, so the authorization server doesn't get a login for each of them.
//!
//! If calls ask for their own scopes, each set of scopes has such a token.

use super::credential::OAuth2Flows;
use super::detach::{DetachOnDrop, LoginLock};
use super::error::{Cause, TransportError};
use super::login_refusal::{self, FailedLogin};
use super::token_source::AccessToken;
use super::transport::Transport;
use crate::clock::Instant;
use std::collections::BTreeMap;
use std::error::Error;
use std::fmt;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// If a server also rejects the replacement of a rejected token, a third one would hardly help. So
/// the replacement is kept for this time, which spares the authorization server.
const PAUSE_AFTER_REJECTION: Duration = Duration::from_secs(10);

/// How long a login may continue without its call by default. This is shorter than a call's default
/// timeout, so a call that waits for a hung login still has time for its own.
const BACKGROUND_TIMEOUT: Duration = Duration::from_secs(20);

/// Names of OAuth scopes, sorted.
pub(super) type Scopes = &'static [&'static str];
pub(super) type BoxError = Box<dyn Error + Send + Sync>;
pub(super) type Renewal = Pin<Box<dyn Future<Output = Result<AccessToken, BoxError>> + Send>>;

/// Requests new tokens.
pub(super) trait Renew: Send + Sync {
    fn renew(&self) -> Renewal;

    /// Is called for each client that gets these tokens, with its transport and the flows in its
    /// document.
    fn attach(&self, _transport: &dyn Transport, _flows: OAuth2Flows) {}

    /// A source of tokens with only these scopes; `None` if this one does not choose scopes.
    fn with_scopes(&self, _scopes: Scopes) -> Option<Box<dyn Renew>> {
        None
    }
}

impl<F: Fn() -> Renewal + Send + Sync> Renew for F {
    fn renew(&self) -> Renewal {
        self()
    }
}

/// A source of tokens, and the last one that it returned.
pub(super) struct Renewable {
    pub(super) source: Box<dyn Renew>,
    /// It is locked during a renewal.
    turn: LoginLock<()>,
    /// How long a login may continue without its call. The tokens for all scopes share this.
    background_timeout: Arc<Mutex<Duration>>,
    state: Mutex<State>,
    by_scopes: Mutex<BTreeMap<Scopes, Arc<Self>>>,
}

#[derive(Default)]
struct State {
    token: Option<Kept>,
    /// The number of finished renewals, which tells a call whether one has finished while it was
    /// waiting.
    renewals: u64,
    /// The error of the last renewal, if it failed, and the earliest time for another one.
    failure: Option<(BoxError, Instant)>,
    /// The time at which a token was last discarded, unless a server has accepted one since.
    discarded_at: Option<Instant>,
}

struct Kept {
    text: String,
    /// `None` if the token is valid until a server rejects it.
    lifetime: Option<Lifetime>,
}

struct Lifetime {
    next_renewal: Instant,
    end: Instant,
}

impl Renewable {
    pub(super) fn new(source: impl Renew + 'static) -> Self {
        Self::boxed(Box::new(source), Arc::new(Mutex::new(BACKGROUND_TIMEOUT)))
    }

    fn boxed(source: Box<dyn Renew>, background_timeout: Arc<Mutex<Duration>>) -> Self {
        Self {
            source,
            turn: LoginLock::new(()),
            background_timeout,
            state: Mutex::default(),
            by_scopes: Mutex::default(),
        }
    }

    pub(super) fn background_timeout(&self) -> MutexGuard<'_, Duration> {
        self.background_timeout.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The tokens for calls that need these scopes.
    pub(super) fn for_scopes(self: &Arc<Self>, scopes: Scopes) -> Arc<Self> {
        let mut by_scopes = self.by_scopes.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(tokens) = by_scopes.get(scopes) {
            return Arc::clone(tokens);
        }
        let Some(source) = self.source.with_scopes(scopes) else { return Arc::clone(self) };
        let tokens = Self::boxed(source, Arc::clone(&self.background_timeout));
        Arc::clone(by_scopes.entry(scopes).or_insert(Arc::new(tokens)))
    }

    /// Forgets a token that a server has rejected, unless it has been replaced already.
    pub(super) fn discard(&self, rejected: &str) {
        let mut state = self.state();
        if state.token.take_if(|kept| kept.text == rejected).is_some() {
            state.discarded_at = Some(Instant::now());
        }
    }

    /// Returns true if the token has just replaced a rejected one, and no server has accepted it.
    pub(super) fn is_untried_replacement(&self, token: &str) -> bool {
        let state = self.state();
        state.token.as_ref().is_some_and(|kept| kept.text == token)
            && state.discarded_at.is_some_and(|at| Instant::now() < at + PAUSE_AFTER_REJECTION)
    }

    /// Notes that a server has accepted a token.
    pub(super) fn confirm(&self) {
        self.state().discarded_at = None;
    }

    /// Returns a valid token.
    pub(super) async fn token(self: &Arc<Self>) -> Result<String, TransportError> {
        let earlier_renewals = {
            let mut state = self.state();
            if let Some(text) = state.token.as_mut().and_then(Kept::use_or_claim_renewal) {
                return Ok(text);
            }
            state.renewals
        };
        let turn = self.turn.lock().await;
        let shared = self.state().outcome_since(earlier_renewals);
        if let Some(outcome) = shared {
            return outcome;
        }

        let tokens = Arc::clone(self);
        let renewal = async move {
            let _turn = turn;
            let outcome = tokens.source.renew().await;
            tokens.state().finish_renewal(outcome)
        };
        let limit = *self.background_timeout();
        DetachOnDrop::new(renewal, &self.turn, limit).await
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    /// The outcome of a renewal that has finished in the meantime, or has just failed.
    fn outcome_since(&self, earlier_renewals: u64) -> Option<Result<String, TransportError>> {
        let is_paused = self.failure.as_ref().is_some_and(|(_, end)| Instant::now() < *end);
        if self.renewals == earlier_renewals && !is_paused {
            return None;
        }
        match &self.failure {
            Some((failure, _)) => {
                Some(self.valid_token().ok_or_else(|| TransportError::Token(copy(&**failure))))
            }
            None => self.token.as_ref().map(|kept| Ok(kept.text.clone())),
        }
    }

    fn finish_renewal(
        &mut self,
        outcome: Result<AccessToken, BoxError>,
    ) -> Result<String, TransportError> {
        self.renewals += 1;
        match outcome {
            Ok(token) => {
                self.failure = None;
                Ok(self.token.insert(Kept::new(token)).text.clone())
            }
            Err(failure) => {
                self.failure = Some((copy(&*failure), Instant::now() + pause(&*failure)));
                let Some(text) = self.valid_token() else {
                    return Err(TransportError::Token(failure));
                };
                tracing::warn!(error = %failure, "a token could not be renewed, and is used until it expires");
                Ok(text)
            }
        }
    }

    fn valid_token(&self) -> Option<String> {
        let kept = self.token.as_ref()?;
        kept.lifetime
            .as_ref()
            .is_none_or(|lifetime| Instant::now() < lifetime.end)
            .then(|| kept.text.clone())
    }
}

impl Kept {
    fn new(token: AccessToken) -> Self {
        let now = Instant::now();
        let lifetime = token.lifetime.and_then(|lifetime| {
            Some(Lifetime {
                next_renewal: now.checked_add(lifetime / 10 * 9)?,
                end: now.checked_add(lifetime)?,
            })
        });
        Self { text: token.text, lifetime }
    }

    /// Returns the token, or `None` if the caller has to renew it. The next renewal is then due
    /// after half of the remaining time, so that other calls neither wait for this one nor repeat
    /// its failure at once.
    fn use_or_claim_renewal(&mut self) -> Option<String> {
        let now = Instant::now();
        match &mut self.lifetime {
            Some(lifetime) if lifetime.next_renewal <= now => {
                lifetime.next_renewal = now + lifetime.end.saturating_duration_since(now) / 2;
                None
            }
            _ => Some(self.text.clone()),
        }
    }
}

/// Returns how long a failed login is given to later calls.
fn pause(failure: &(dyn Error + 'static)) -> Duration {
    let requested = login_refusal::retry_after(failure).unwrap_or_default();
    requested.clamp(Duration::from_secs(1), Duration::from_mins(1))
}

/// Returns how long a retry has to wait, so that it doesn't get the same failed login, and
/// respects its `Retry-After`.
pub(super) fn pause_after(cause: &Cause) -> Option<Duration> {
    let Cause::Transport(TransportError::Token(failure)) = cause else { return None };
    Some(pause(&**failure)).max(login_refusal::retry_after(&**failure))
}

/// An error for another call. Errors cannot be cloned in general, so it has only the messages of
/// the original.
fn copy(error: &(dyn Error + 'static)) -> BoxError {
    #[cfg(feature = "oauth2")]
    if let Some(error) = error.downcast_ref::<super::OAuth2Error>() {
        return Box::new(error.clone());
    }
    if let Some(FailedLogin(error, latest)) = error.downcast_ref() {
        return Box::new(FailedLogin(copy(&**error), *latest));
    }
    Box::new(CopiedError { message: error.to_string(), source: error.source().map(copy) })
}

#[derive(Debug)]
struct CopiedError {
    message: String,
    source: Option<BoxError>,
}

impl fmt::Display for CopiedError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl Error for CopiedError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        Some(&**self.source.as_ref()?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::token_source::{Source, TokenSource};
    use std::sync::atomic::{AtomicUsize, Ordering};
    use tokio::time::{advance, sleep, timeout};

    /// Each renewal takes a second. The tokens `t1`, `t2` and so on are valid for 1,000 seconds.
    fn failing_at(failing: &'static [usize]) -> (Arc<Renewable>, Arc<AtomicUsize>) {
        let renewals = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&renewals);
        let renew = move || -> Renewal {
            let number = counter.fetch_add(1, Ordering::Relaxed) + 1;
            Box::pin(async move {
                sleep(Duration::from_secs(1)).await;
                if failing.contains(&number) {
                    return Err(BoxError::from(TransportError::new(format!("failure {number}"))));
                }
                Ok(AccessToken::new(format!("t{number}")).valid_for(Duration::from_secs(1000)))
            })
        };
        (Arc::new(Renewable::new(renew)), renewals)
    }

    /// The token, or the innermost cause of the error.
    async fn get(tokens: &Arc<Renewable>) -> String {
        let cause = |error: TransportError| error.source().unwrap().source().unwrap().to_string();
        tokens.token().await.unwrap_or_else(cause)
    }

    #[tokio::test(start_paused = true)]
    async fn a_valid_token_outlasts_failed_renewals() {
        let (tokens, renewals) = failing_at(&[2, 3, 4]);
        // The first token arrives after a second, so it is due at 901 and expires at 1001.
        let start = Instant::now();
        for (second, expected, count) in [
            (0, "t1", 1),
            (911, "t1", 2),
            (950, "t1", 2),
            (960, "t1", 3),
            (1001, "failure 4", 4),
            (1003, "t5", 5),
        ] {
            tokio::time::sleep_until(start + Duration::from_secs(second)).await;
            assert_eq!(get(&tokens).await, expected, "at {second}");
            assert_eq!(renewals.load(Ordering::Relaxed), count, "at {second}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn waiting_and_following_calls_share_a_failure_and_a_success() {
        let (tokens, renewals) = failing_at(&[1]);
        for expected in ["failure 1", "t2"] {
            let outcomes = tokio::join!(get(&tokens), get(&tokens), get(&tokens));
            assert_eq!(<[String; 3]>::from(outcomes), [expected; 3]);
            assert_eq!(get(&tokens).await, expected);
            advance(Duration::from_secs(1)).await;
        }
        assert_eq!(renewals.load(Ordering::Relaxed), 2);
    }

    #[test]
    fn a_failure_lasts_for_its_retry_after_of_up_to_a_minute() {
        for (requested, expected) in [(None, 1), (Some(0), 1), (Some(7), 7), (Some(3600), 60)] {
            let retry_after = requested.map(Duration::from_secs);
            let latest = login_refusal::LatestRequest { is_refused: false, retry_after };
            assert_eq!(pause(&FailedLogin("busy".into(), latest)).as_secs(), expected);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn only_one_call_waits_for_an_early_renewal() {
        let (tokens, _) = failing_at(&[]);
        get(&tokens).await;
        advance(Duration::from_secs(950)).await;
        let outcomes = tokio::join!(get(&tokens), get(&tokens));
        assert_eq!(<[String; 2]>::from(outcomes), ["t2", "t1"]);
    }

    #[tokio::test(start_paused = true)]
    async fn a_rejected_token_is_never_used_again() {
        let (tokens, _) = failing_at(&[2]);
        get(&tokens).await;
        tokens.discard("t1");
        assert_eq!(get(&tokens).await, "failure 2");
        advance(Duration::from_secs(1)).await;
        assert_eq!(get(&tokens).await, "t3");
        tokens.discard("t1");
        assert_eq!(get(&tokens).await, "t3");
    }

    #[tokio::test(start_paused = true)]
    async fn a_waiting_call_gets_the_token_of_a_cancelled_one() {
        let (tokens, _) = failing_at(&[]);
        let impatient = async { timeout(Duration::from_millis(500), get(&tokens)).await.is_ok() };
        assert_eq!(tokio::join!(impatient, get(&tokens)), (false, "t1".to_owned()));
    }

    #[tokio::test(start_paused = true)]
    async fn a_login_finishes_while_no_call_waits() {
        let (tokens, _) = failing_at(&[]);
        assert!(timeout(Duration::from_millis(250), get(&tokens)).await.is_err());
        sleep(Duration::from_secs(2)).await;
        assert_eq!(tokens.state().valid_token().as_deref(), Some("t1"));
    }

    /// The first login takes an hour, and later ones finish at once.
    fn slow_at_first() -> Arc<Renewable> {
        let logins = AtomicUsize::new(0);
        Arc::new(Renewable::new(move || -> Renewal {
            let number = logins.fetch_add(1, Ordering::Relaxed) + 1;
            Box::pin(async move {
                if number == 1 {
                    sleep(Duration::from_secs(3600)).await;
                }
                Ok(AccessToken::new(format!("t{number}")))
            })
        }))
    }

    #[tokio::test(start_paused = true)]
    async fn a_hung_login_is_abandoned_once_its_call_is_gone() {
        let tokens = slow_at_first();
        assert!(timeout(Duration::from_secs(1), get(&tokens)).await.is_err());
        assert!(timeout(Duration::from_secs(19), get(&tokens)).await.is_err());
        assert_eq!(timeout(Duration::from_secs(2), get(&tokens)).await.unwrap(), "t2");
    }

    #[tokio::test(start_paused = true)]
    async fn the_limit_is_configurable() {
        for (limit, expected) in [(Duration::ZERO, "t2"), (Duration::MAX, "t1")] {
            let tokens = slow_at_first();
            drop(
                TokenSource(Source::Renewable(Arc::clone(&tokens))).with_background_timeout(limit),
            );
            assert!(timeout(Duration::from_secs(1), get(&tokens)).await.is_err());
            let seconds = if limit.is_zero() { 1 } else { 3600 };
            let token = timeout(Duration::from_secs(seconds), get(&tokens)).await;
            assert_eq!(token.unwrap(), expected);
        }
    }

    #[test]
    fn a_login_on_an_idle_runtime_is_abandoned_by_the_next_call() {
        let runtime = || {
            let mut builder = tokio::runtime::Builder::new_current_thread();
            builder.enable_time().start_paused(true).build().unwrap()
        };
        let [idle, busy] = [runtime(), runtime()];
        let tokens = slow_at_first();
        let get_within = async |seconds| timeout(Duration::from_secs(seconds), get(&tokens)).await;

        assert!(idle.block_on(get_within(0)).is_err());
        assert!(busy.block_on(get_within(15)).is_err());
        assert_eq!(busy.block_on(get_within(10)).unwrap(), "t2");
    }

    #[tokio::test(start_paused = true)]
    async fn a_login_may_take_as_long_as_its_call_waits() {
        assert_eq!(get(&slow_at_first()).await, "t1");
    }
}
