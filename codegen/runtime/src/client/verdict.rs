//! The knowledge that a client has about the effect of a call, and the advice that follows from it.
//!
//! The last response does not tell the whole story. If a `DELETE` times out and its repetition gets
//! 404, the first attempt may have done the work. A [`History`] therefore sums up all attempts, and
//! assumes an effect unless there is evidence against it.

use super::error::{Cause, TransportError};
use super::incoming::{Incoming, Side};
use super::login_refusal::FailedLogin;
use super::repetition::Repetition;
use super::retry::retry_after;
use super::send::{Outcome, head};
use super::transport::Transport;
use crate::message::body::BodyError;
use crate::message::{Effect, ResponseSpec, RetryWhen};
use http::StatusCode;
use std::time::Duration;

/// Advice on what to do after a failed call.
///
/// It's based on the problem's `retry` and `effect` in the contract, the status, and every attempt
/// that the call made.
///
/// For example, if a `DELETE` times out and its retry gets a 404, the first attempt may have
/// deleted the resource, so the outcome is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Verdict {
    /// The call may succeed later, and is safe to retry: it had no effect, it's idempotent, or the
    /// contract allows retries.
    ///
    /// This includes a 403 with `Retry-After`, which GitHub uses for rate limits. The client only
    /// retries that itself if you [tell it to](super::Repetition::delay_from).
    #[doc(alias = "Retry")]
    Repeat,
    /// The request was based on stale state, or was only partly applied. Read the current state,
    /// then make a new request.
    ReadFirst,
    /// The server may have performed the operation. Check before retrying.
    OutcomeUnknown,
    /// Nothing changed, and there's no sign that a retry would succeed.
    Final,
}

/// The effect of making a call a second time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Idempotence {
    /// The method only reads.
    ReadOnly,
    /// The method, a declaration or the caller's key makes two calls equal to one.
    Idempotent,
    /// The attempts of this call share a key, but another call gets a new one, and so is not the
    /// same request.
    GeneratedKey,
    /// The server may do the work twice.
    Absent,
}

/// The chance that the same request succeeds later.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Prospect {
    /// The contract allows to send it again.
    Invited,
    /// The connection or the status points to a passing trouble.
    Temporary,
    /// The server names a time for it, but with a status that the client doesn't retry.
    Postponed,
    /// The state that it assumes has changed.
    Outdated,
    /// There is no reason to expect another outcome.
    Lasting,
}

/// The conclusions from one attempt.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Attempt {
    pub(crate) effect: Effect,
    pub(crate) prospect: Prospect,
}

/// The conclusions from all attempts of a call.
#[derive(Debug, Clone, Copy)]
pub(crate) struct History {
    pub(crate) attempts: u32,
    /// The least certain effect among the attempts.
    pub(crate) effect: Effect,
    /// True if the contract invited a repetition after each attempt that may have had an effect.
    is_invited: bool,
    pub(crate) last: Attempt,
}

impl Attempt {
    /// Judges the outcome of sending a request. `problems` are those of its operation.
    pub(crate) fn new(
        outcome: &Outcome,
        problems: &[ResponseSpec],
        temporary_statuses: &[u16],
    ) -> Self {
        Self { effect: effect(outcome, problems), prospect: prospect(outcome, temporary_statuses) }
    }

    /// Allows for earlier requests that the transport has made, such as a `POST` that was
    /// redirected to a missing page.
    pub(crate) fn over(self, transport: &dyn Transport) -> Self {
        if transport.may_send_again() { Self { effect: Effect::Unknown, ..self } } else { self }
    }

    /// Applies the policy's [hook](Repetition::delay_from) to a failed attempt, and returns the
    /// delay that it has read.
    pub(super) fn apply_hook(
        &mut self,
        outcome: &Outcome,
        policy: &Repetition,
    ) -> Option<Duration> {
        if outcome.as_ref().is_ok_and(|incoming| incoming.side == Side::Response) {
            return None;
        }
        let (status, headers) = head(outcome)?;
        let delay = policy.custom_delay(status, headers)?;
        if outcome.as_ref().ok().and_then(Incoming::retry).is_none() {
            self.prospect = Prospect::Temporary;
        }
        Some(delay)
    }

    /// Judges an attempt that ended before it was sent, because it is invalid or got no token.
    pub(crate) fn unsent(cause: &Cause) -> Self {
        let prospect = match cause {
            Cause::Transport(TransportError::Token(cause))
                if cause
                    .downcast_ref::<FailedLogin>()
                    .is_some_and(|failed| failed.1.is_refused) =>
            {
                Prospect::Lasting
            }
            #[cfg(feature = "oauth2")]
            Cause::Transport(TransportError::Token(cause))
                if cause
                    .downcast_ref::<super::OAuth2Error>()
                    .is_some_and(super::OAuth2Error::is_lasting) =>
            {
                Prospect::Lasting
            }
            Cause::Transport(error) if error.misconfiguration().is_none() => Prospect::Temporary,
            _ => Prospect::Lasting,
        };
        Self { effect: Effect::None, prospect }
    }
}

impl Prospect {
    pub(super) fn may_succeed(self) -> bool {
        matches!(self, Self::Invited | Self::Temporary | Self::Postponed)
    }
}

impl History {
    pub(crate) const EMPTY: Self = Self {
        attempts: 0,
        effect: Effect::None,
        is_invited: true,
        last: Attempt { effect: Effect::None, prospect: Prospect::Lasting },
    };

    pub(crate) fn after(self, last: Attempt) -> Self {
        let effect = match (self.effect, last.effect) {
            (Effect::Unknown, _) | (_, Effect::Unknown) => Effect::Unknown,
            (Effect::Partial, _) | (_, Effect::Partial) => Effect::Partial,
            (Effect::None, Effect::None) => Effect::None,
        };
        let is_invited =
            self.is_invited && (last.effect == Effect::None || last.prospect == Prospect::Invited);
        Self { attempts: self.attempts.saturating_add(1), effect, is_invited, last }
    }

    pub(crate) fn verdict(self, idempotence: Idempotence) -> Verdict {
        let is_repetition_harmless = match idempotence {
            Idempotence::ReadOnly | Idempotence::Idempotent => true,
            Idempotence::GeneratedKey => self.effect == Effect::None,
            Idempotence::Absent => self.is_invited,
        };
        let change = if idempotence == Idempotence::ReadOnly { Effect::None } else { self.effect };
        match (self.last.prospect, change) {
            (prospect, _) if prospect.may_succeed() && is_repetition_harmless => Verdict::Repeat,
            (_, Effect::Unknown) => Verdict::OutcomeUnknown,
            (_, Effect::Partial) | (Prospect::Outdated, Effect::None) => Verdict::ReadFirst,
            (_, Effect::None) => Verdict::Final,
        }
    }
}

fn effect(outcome: &Outcome, problems: &[ResponseSpec]) -> Effect {
    match outcome {
        Ok(incoming) if incoming.spec.code.is_some() => {
            incoming.spec.effect.unwrap_or_else(|| effect_of_status(incoming.head.status))
        }
        Ok(incoming) => effect_of_unknown_problem(incoming.head.status, problems),
        Err(Cause::Transport(error)) if !error.is_not_sent() => Effect::Unknown,
        Err(cause) => match cause.response() {
            Some(response) => effect_of_unknown_problem(response.status, problems),
            None => Effect::None,
        },
    }
}

/// A status of the class 4xx means that the request was refused. Gateways send 408, 499 and every
/// 5xx, even 503, also after they have passed the request on.
fn effect_of_status(status: StatusCode) -> Effect {
    if status.is_client_error() && !matches!(status.as_u16(), 408 | 499) {
        Effect::None
    } else {
        Effect::Unknown
    }
}

/// A response without a known code may be any of the problems with its status.
fn effect_of_unknown_problem(status: StatusCode, problems: &[ResponseSpec]) -> Effect {
    let mut candidates =
        problems.iter().filter(|problem| problem.statuses.fit(status.as_u16()) > 0);
    let may_have_effect =
        candidates.any(|problem| matches!(problem.effect, Some(Effect::Partial | Effect::Unknown)));
    if may_have_effect { Effect::Unknown } else { effect_of_status(status) }
}

fn prospect(outcome: &Outcome, temporary_statuses: &[u16]) -> Prospect {
    if let Some(rule) = outcome.as_ref().ok().and_then(Incoming::retry) {
        return match rule.when {
            RetryWhen::SameRequest => Prospect::Invited,
            RetryWhen::FreshRead => Prospect::Outdated,
        };
    }
    match head(outcome) {
        Some((status, _)) if temporary_statuses.contains(&status.as_u16()) => Prospect::Temporary,
        Some((status, _)) if status == StatusCode::PRECONDITION_FAILED => Prospect::Outdated,
        Some((StatusCode::FORBIDDEN, headers))
            if retry_after(headers, crate::clock::system_time()).is_some() =>
        {
            Prospect::Postponed
        }
        None if matches!(outcome, Err(Cause::Transport(error)) if is_temporary(error)) => {
            Prospect::Temporary
        }
        _ => Prospect::Lasting,
    }
}

fn is_temporary(error: &TransportError) -> bool {
    match error {
        TransportError::TimedOut => true,
        TransportError::Failed(_) => error.misconfiguration().is_none(),
        TransportError::Body(error) => matches!(error, BodyError::TimedOut | BodyError::Failed(_)),
        TransportError::Token(_) => false,
    }
}
