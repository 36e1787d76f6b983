//! The part of a call that does not depend on the operation: from the encoded request to a
//! documented response.

use super::call_future::CallName;
use super::error::TransportError;
use super::exchange::{Exchange, Timed, Timeouts};
use super::incoming::{ExpectedResponses, Failure, Incoming, Side};
use super::outgoing::Outgoing;
use super::repetition::TEMPORARY_STATUSES;
use super::verdict::{Attempt, History, Idempotence};
use super::{Client, idempotency_key, retry};
use crate::clock::Instant;
use crate::message::Effect;
use crate::message::body::Body;
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use std::pin::Pin;
use std::time::Duration;

/// A response that is not decoded yet, or the reason why there is none.
pub(super) type Outcome = Result<Incoming, Failure>;

/// The future of a call that has been started.
pub(super) enum Sending<'c> {
    Once(Pin<Box<dyn Future<Output = Outcome> + Send + 'c>>),
    Repeatedly(Pin<Box<dyn Future<Output = (Outcome, History)> + Send + 'c>>),
}

/// A call that has not been sent, so that its settings can still change.
pub(super) struct UnsentCall<'c> {
    pub(super) client: &'c Client,
    pub(super) name: CallName,
    /// The request, or the reasons why it cannot be sent.
    pub(super) outgoing: Result<Outgoing, Vec<String>>,
    pub(super) expected: ExpectedResponses,
    /// The timeout of each attempt.
    pub(super) timeout: Option<Duration>,
    /// The time for all attempts, if the caller has set it for this call.
    pub(super) deadline: Option<Duration>,
    /// True if the caller has declared this call idempotent.
    pub(super) is_declared_idempotent: bool,
}

/// The time at which a call ends, if there is one.
#[derive(Clone, Copy)]
struct Deadline(Option<Instant>);

impl<'c> UnsentCall<'c> {
    /// Sets a header field. `None` stands for an invalid name or value.
    pub(super) fn set_header(&mut self, name: Option<HeaderName>, value: Option<HeaderValue>) {
        let fault = match (name, value) {
            (Some(name), Some(value)) => {
                return self
                    .outgoing
                    .iter_mut()
                    .for_each(|outgoing| outgoing.set_header(name.clone(), value.clone()));
            }
            (Some(name), None) => {
                format!("header `{name}` contains characters that are not allowed in headers")
            }
            (None, _) => "a header has an invalid name".to_owned(),
        };
        match &mut self.outgoing {
            Ok(_) => self.outgoing = Err(vec![fault]),
            Err(faults) => faults.push(fault),
        }
    }

    /// Judges a request that has no generated key yet.
    pub(super) fn idempotence(&self, outgoing: &Outgoing) -> Idempotence {
        if outgoing.method().is_safe() {
            Idempotence::ReadOnly
        } else if self.is_idempotent(outgoing) {
            Idempotence::Idempotent
        } else if self.needs_key(outgoing) {
            Idempotence::GeneratedKey
        } else {
            Idempotence::Absent
        }
    }

    pub(super) fn send(mut self) -> Sending<'c> {
        let options = &self.client.0.options;
        match std::mem::replace(&mut self.outgoing, Err(Vec::new())) {
            Err(sentences) => {
                Sending::Once(Box::pin(std::future::ready(Err(Failure::InvalidRequest(sentences)))))
            }
            Ok(outgoing)
                if options.repetition.is_some()
                    || options.retry_policy.is_some()
                    || options.retries && self.expected.may_be_retried()
                    || self.deadline.is_some()
                    || outgoing.has_renewable_tokens() =>
            {
                Sending::Repeatedly(Box::pin(self.repeatedly(outgoing)))
            }
            // a request that is sent only once needs no copy
            Ok(outgoing) => Sending::Once(Box::pin(self.once(outgoing.into_request()))),
        }
    }

    /// Sends the request until it succeeds or may not be repeated.
    async fn repeatedly(self, mut outgoing: Outgoing) -> (Outcome, History) {
        let repetition = self.client.0.options.repetition.as_ref();
        let statuses =
            repetition.map_or(TEMPORARY_STATUSES, |repetition| repetition.statuses.as_slice());
        let deadline = Deadline::after(self.deadline.or_else(|| repetition?.deadline));
        if self.needs_key(&outgoing) {
            let (name, key) = idempotency_key::generate();
            outgoing.set_header(name, key);
        }
        let mut history = History::EMPTY;
        let mut has_replaced_token = false;
        // Unlike the history, this trusts the transport, so that a failure to get a token after a
        // 401 keeps its variant.
        let mut may_have_effect = false;
        let outcome = loop {
            let tokens = within(deadline.cut(self.timeout), outgoing.set_tokens()).await;
            let outcome = if let Err(failure) = tokens {
                history = history.after(Attempt::unsent(&failure));
                if repetition.is_none() {
                    break Err(failure);
                }
                Err(failure)
            } else {
                let outcome = within(deadline.remaining(), self.once(outgoing.request())).await;
                let attempt = Attempt::new(&outcome, self.expected.problems, statuses);
                may_have_effect |= attempt.effect != Effect::None;
                history = history.after(attempt.over(&*self.client.0.transport));
                outcome
            };
            if outcome.as_ref().is_ok_and(|incoming| incoming.side == Side::Response) {
                if repetition.is_some() {
                    self.client.0.budget.reward(history.attempts);
                }
                break outcome;
            }
            if outgoing.has_renewable_tokens() && is_unauthorized(&outcome) {
                outgoing.discard_tokens();
                if !has_replaced_token && outgoing.is_repeatable() {
                    has_replaced_token = true;
                    continue;
                }
            }
            let Some(delay) = self.delay(&outgoing, &outcome, history, deadline) else {
                break outcome;
            };
            crate::clock::sleep(delay).await;
        };
        (if may_have_effect { outcome.map_err(after_sending) } else { outcome }, history)
    }

    /// The delay before the next attempt, which is charged to the budget; `None` if the call ends.
    fn delay(
        &self,
        outgoing: &Outgoing,
        outcome: &Outcome,
        history: History,
        deadline: Deadline,
    ) -> Option<Duration> {
        let Client(inner) = self.client;
        if !outgoing.is_repeatable() {
            return None;
        }
        let is_idempotent = self.is_idempotent(outgoing);
        let has_key = outgoing.has_idempotency_key();
        let delay =
            retry::FailedCall { outcome, history, is_idempotent, has_key }.delay(&inner.options)?;
        // The last failure tells the caller more than a timeout during the delay would.
        if deadline.remaining().is_some_and(|remaining| remaining <= delay) {
            return None;
        }
        if inner
            .options
            .repetition
            .as_ref()
            .is_some_and(|repetition| !inner.budget.charge(repetition.budget))
        {
            tracing::debug!("the budget for repetitions is used up");
            return None;
        }
        let status = head(outcome).map(|(status, _)| status.as_u16());
        tracing::debug!(attempts = history.attempts, ?delay, status, "retrying");
        Some(delay)
    }

    /// Returns true if the effect is the same when the server receives the request twice.
    fn is_idempotent(&self, outgoing: &Outgoing) -> bool {
        let is_declared = self.is_declared_idempotent
            || self.client.0.idempotent_requests.contains(&self.name.spec.name);
        is_declared || outgoing.method().is_idempotent() || outgoing.has_idempotency_key()
    }

    fn needs_key(&self, outgoing: &Outgoing) -> bool {
        let Some(repetition) = &self.client.0.options.repetition else { return false };
        idempotency_key::is_wanted(repetition.keys, self.name.spec)
            && !outgoing.has_idempotency_key()
    }

    fn once(&self, request: http::Request<Body>) -> Timed<'c> {
        let Client(inner) = self.client;
        let timeouts = Timeouts { call: self.timeout, items: inner.options.stream_timeout };
        Timed::new(
            Exchange::new(&*inner.transport, request, self.expected, inner.options.body_limit),
            timeouts,
        )
    }
}

impl Deadline {
    fn after(limit: Option<Duration>) -> Self {
        Self(limit.and_then(|limit| Instant::now().checked_add(limit)))
    }

    fn remaining(self) -> Option<Duration> {
        self.0.map(|end| end.saturating_duration_since(Instant::now()))
    }

    /// Shortens a timeout so that it ends at the deadline.
    fn cut(self, timeout: Option<Duration>) -> Option<Duration> {
        self.remaining().into_iter().chain(timeout).min()
    }
}

async fn within<T>(
    limit: Option<Duration>,
    work: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    match limit {
        None => work.await,
        Some(limit) => {
            let outcome = crate::clock::timeout(limit, work).await;
            outcome.unwrap_or(Err(Failure::Transport(TransportError::TimedOut)))
        }
    }
}

fn is_unauthorized(outcome: &Outcome) -> bool {
    head(outcome).is_some_and(|(status, _)| status == StatusCode::UNAUTHORIZED)
}

/// The failure of a call in which an attempt may have had an effect. It must not claim that nothing
/// was sent.
fn after_sending(failure: Failure) -> Failure {
    match failure {
        Failure::Transport(error) if error.is_not_sent() => {
            Failure::Transport(TransportError::new(error))
        }
        Failure::InvalidRequest(sentences) => {
            Failure::Transport(TransportError::new(sentences.join("; ")))
        }
        other => other,
    }
}

/// Status code and header fields, if a response arrived.
pub(super) fn head(outcome: &Outcome) -> Option<(StatusCode, &HeaderMap)> {
    match outcome {
        Ok(incoming) => Some((incoming.head.status, &incoming.head.headers)),
        Err(Failure::Undocumented(response)) => Some((response.status, &response.headers)),
        Err(Failure::Decode(failure)) => Some((failure.status, &failure.headers)),
        Err(Failure::Transport(_) | Failure::InvalidRequest(_)) => None,
    }
}
