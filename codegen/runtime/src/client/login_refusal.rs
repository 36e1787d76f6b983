//! Tells a refused login from one that's worth retrying, so that a wrong password is sent once.
//!
//! A login function may return any error type, and wrappers such as `anyhow::Error` hide the
//! original. So this module observes the calls that the function makes instead of its error.

use super::error::{Cause, TransportError};
use super::renewal::BoxError;
use super::retry::requested_delay;
use super::send::Outcome;
use super::token_source::AccessToken;
use super::verdict::{Attempt, Prospect};
use crate::message::Effect;
use std::cell::Cell;
use std::error::Error;
use std::fmt;
use std::time::Duration;

tokio::task_local! {
    static LATEST: Cell<LatestRequest>;
}

/// The outcome of a login's latest request.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct LatestRequest {
    /// True if it would fail again.
    pub(super) is_refused: bool,
    pub(super) retry_after: Option<Duration>,
}

/// The error of a login, with what its requests have revealed. Callers never see this type.
#[derive(Debug)]
pub(super) struct FailedLogin(pub(super) BoxError, pub(super) LatestRequest);

/// Runs a login, and marks its error.
pub(super) async fn observe(
    login: impl Future<Output = Result<AccessToken, BoxError>>,
) -> Result<AccessToken, BoxError> {
    let mark = |error| FailedLogin(error, LATEST.with(Cell::get)).into();
    LATEST.scope(Cell::default(), async move { login.await.map_err(mark) }).await
}

/// Reports an attempt to the login that made it, if there is one.
pub(super) fn record(attempt: Attempt, outcome: &Outcome) {
    let is_refused = attempt.effect == Effect::None && attempt.prospect == Prospect::Lasting;
    let _ = LATEST.try_with(|latest| {
        latest.set(LatestRequest { is_refused, retry_after: requested_delay(outcome) });
    });
}

/// Returns the delay that an authorization server has asked for.
pub(super) fn retry_after(failure: &(dyn Error + 'static)) -> Option<Duration> {
    #[cfg(feature = "oauth2")]
    if let Some(error) = failure.downcast_ref::<super::OAuth2Error>() {
        return error.retry_after();
    }
    failure.downcast_ref::<FailedLogin>()?.1.retry_after
}

/// Restores the login's own error, which callers may downcast.
pub(super) fn unmark(cause: Cause) -> Cause {
    let Cause::Transport(TransportError::Token(error)) = cause else { return cause };
    let error = error.downcast::<FailedLogin>().map_or_else(|other| other, |failed| failed.0);
    Cause::Transport(TransportError::Token(error))
}

impl fmt::Display for FailedLogin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Error for FailedLogin {}
