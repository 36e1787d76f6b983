//! Tells a refused login from one that's worth retrying, so that a wrong password is sent once.
//!
//! A login function may return any error type, and wrappers such as `anyhow::Error` hide the
//! original. So this module observes the calls that the function makes instead of its error.

use super::error::{Cause, TransportError};
use super::renewal::BoxError;
use super::token_source::AccessToken;
use super::verdict::{Attempt, Prospect};
use crate::message::Effect;
use std::cell::Cell;
use std::error::Error;
use std::fmt;

tokio::task_local! {
    /// Whether the latest request of the running login was refused.
    static IS_REFUSED: Cell<bool>;
}

/// Marks the error of a login that would fail again. Callers never see this type.
#[derive(Debug)]
pub(super) struct Refusal(pub(super) BoxError);

/// Runs a login, and marks its error if its last request was refused.
pub(super) async fn observe(
    login: impl Future<Output = Result<AccessToken, BoxError>>,
) -> Result<AccessToken, BoxError> {
    let mark = |error| if IS_REFUSED.with(Cell::get) { Refusal(error).into() } else { error };
    IS_REFUSED.scope(Cell::new(false), async move { login.await.map_err(mark) }).await
}

/// Reports an attempt to the login that made it, if there is one.
pub(super) fn record(attempt: Attempt) {
    let is_refused = attempt.effect == Effect::None && attempt.prospect == Prospect::Lasting;
    let _ = IS_REFUSED.try_with(|latest| latest.set(is_refused));
}

/// Restores the login's own error, which callers may downcast.
pub(super) fn unmark(cause: Cause) -> Cause {
    let Cause::Transport(TransportError::Token(error)) = cause else { return cause };
    let error = error.downcast::<Refusal>().map_or_else(|other| other, |refusal| refusal.0);
    Cause::Transport(TransportError::Token(error))
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Error for Refusal {}
