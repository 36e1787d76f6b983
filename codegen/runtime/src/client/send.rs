//! The part of a call that does not depend on the operation: from the encoded request to a
//! documented response.

use super::credential::RenewableHeader;
use super::error::{Cause, TransportError};
use super::exchange::{Exchange, Timed, Timeouts};
use super::incoming::{ExpectedResponses, Head, Incoming, Side};
use super::outgoing::{Outgoing, header_field};
use super::renewal::pause_after;
use super::span::CallName;
use super::verdict::{Attempt, History, Idempotence};
use super::{Client, idempotency_key, login_refusal, retry};
use crate::clock::Instant;
use crate::message::body::Body;
use crate::message::method::is_safe;
use crate::message::{Draft, Effect, InternalCause, RequestSpec};
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use std::pin::pin;
use std::time::Duration;

/// The default deadline leaves room for the three attempts of the default repetition.
const TIMEOUTS_IN_A_DEADLINE: u32 = 3;

/// A response that is not decoded yet, or the reason why there is none.
pub(crate) type Outcome = Result<Incoming, Cause>;

/// A call that has not been sent, so that its settings can still change.
pub(crate) struct UnsentCall {
    pub(crate) client: Client,
    pub(crate) name: CallName,
    /// The request, or the reasons why it cannot be sent.
    pub(crate) outgoing: Result<Outgoing, Vec<String>>,
    pub(crate) expected: ExpectedResponses,
    /// The timeout of each attempt.
    pub(crate) timeout: Option<Duration>,
    /// The time for all attempts, if the caller has set it for this call.
    pub(crate) deadline: Option<Duration>,
    /// True if the caller has declared this call idempotent.
    pub(crate) is_declared_idempotent: bool,
    /// What a server in this process has logged about the failure of the last attempt.
    pub(super) internal_cause: Option<InternalCause>,
    /// The last attempt's status and headers, if its body didn't arrive in full.
    pub(super) unfinished_head: Option<Box<Head>>,
    /// The delay that the retry policy's hook has read from the last attempt's response.
    pub(super) custom_delay: Option<Duration>,
}

/// The time at which a call ends, if there is one.
#[derive(Clone, Copy)]
struct Deadline(Option<Instant>);

impl UnsentCall {
    pub(crate) fn new(
        client: Client,
        spec: &'static RequestSpec,
        draft: Draft,
        expected: ExpectedResponses,
    ) -> Self {
        Self {
            name: CallName { contract: client.0.contract, spec },
            outgoing: Outgoing::new(&client, spec, draft, expected),
            expected,
            timeout: client.0.timeout,
            deadline: None,
            is_declared_idempotent: false,
            internal_cause: None,
            unfinished_head: None,
            custom_delay: None,
            client,
        }
    }

    /// Sets a header field. `None` stands for an invalid name or value.
    pub(crate) fn set_header(&mut self, name: Option<HeaderName>, value: Option<HeaderValue>) {
        match (header_field(name, value), &mut self.outgoing) {
            (Ok((name, value)), Ok(outgoing)) => outgoing.set_header(name, value),
            (Ok(_), Err(_)) => {}
            (Err(fault), Ok(_)) => self.outgoing = Err(vec![fault]),
            (Err(fault), Err(faults)) => faults.push(fault),
        }
    }

    /// Generates an idempotency key if the request needs one, and judges the request.
    pub(crate) fn add_key(&self, outgoing: &mut Outgoing) -> Idempotence {
        let needs_key = self.needs_key(outgoing);
        let idempotence = if is_safe(outgoing.method()) {
            Idempotence::ReadOnly
        } else if self.is_idempotent(outgoing) {
            Idempotence::Idempotent
        } else if needs_key {
            Idempotence::GeneratedKey
        } else {
            Idempotence::Absent
        };

        if needs_key {
            let (name, key) = idempotency_key::generate();
            outgoing.set_header(name, key);
        }
        idempotence
    }

    pub(crate) fn take_outgoing(&mut self) -> Result<Outgoing, Vec<String>> {
        std::mem::replace(&mut self.outgoing, Err(Vec::new()))
    }

    /// Sends the request until it succeeds or may not be repeated, and records each attempt in
    /// `history`. The caller has to [add a key](Self::add_key) first.
    ///
    /// The request and the outcome have several hundred bytes, and each future or tuple that they
    /// pass through copies them. So the request is borrowed, and a success is returned at once.
    pub(crate) async fn repeatedly(
        &mut self,
        outgoing: &mut Outgoing,
        history: &mut History,
    ) -> Outcome {
        let repetition = &self.client.0.repetition;
        let forwarded = Deadline(self.client.0.forwarded_deadline);
        let deadline = Deadline::after(forwarded.cut(self.time_for_all_attempts(outgoing)));
        let mut has_replaced_token = false;
        let outcome = loop {
            let readiness = if forwarded.remaining() == Some(Duration::ZERO) {
                Err(Cause::Transport(TransportError::TimedOut))
            } else if outgoing.has_renewable_tokens() {
                within(deadline.cut(self.timeout), outgoing.set_tokens()).await
            } else {
                Ok(())
            };
            let mut has_discarded_token = false;
            let outcome = if let Err(cause) = readiness {
                *history = history.after(Attempt::unsent(&cause));
                self.custom_delay = pause_after(&cause);
                Err(login_refusal::unmark(cause))
            } else {
                let mut exchange = pin!(self.once(&self.client, outgoing.request()));
                let outcome = match self.deadline_of_attempt(outgoing, deadline) {
                    None => exchange.as_mut().await,
                    limit => within(limit, exchange.as_mut()).await,
                };
                self.unfinished_head = exchange.as_mut().take_unfinished_head();
                self.internal_cause = exchange.take_internal_cause();
                let mut attempt =
                    Attempt::new(&outcome, self.expected.problems, &repetition.statuses);
                self.custom_delay = attempt.apply_hook(&outcome, repetition);
                login_refusal::record(attempt, &outcome);
                *history = history.after(attempt.over(&*self.client.0.transport));
                if outgoing.has_renewable_tokens() {
                    has_discarded_token = judge_tokens(outgoing, &outcome);
                }
                if outcome.as_ref().is_ok_and(|incoming| incoming.side == Side::Response) {
                    self.client.0.budget.refund(history.attempts);
                    return outcome;
                }
                outcome
            };
            if has_discarded_token && !has_replaced_token && outgoing.is_repeatable() {
                has_replaced_token = true;
                continue;
            }
            let Some(delay) = self.delay(outgoing, &outcome, *history, deadline) else {
                break outcome;
            };
            // A test that prepares a failure should not wait for the retries, unless they'd only get
            // the same failed login.
            let has_no_token = matches!(outcome, Err(Cause::Transport(TransportError::Token(_))));
            if has_no_token || !self.client.0.transport.is_in_process() {
                crate::clock::sleep(delay).await;
            }
        };
        if history.effect == Effect::None { outcome } else { outcome.map_err(after_sending) }
    }

    /// The call's deadline, or else the client's. Without either, it's a multiple of the timeout,
    /// except for an upload, which that would cut off.
    fn time_for_all_attempts(&self, outgoing: &Outgoing) -> Option<Duration> {
        let stated = self.deadline.or(self.client.0.deadline);
        if stated.is_some() || outgoing.is_upload() {
            return stated;
        }
        self.timeout?.checked_mul(TIMEOUTS_IN_A_DEADLINE)
    }

    /// The time that is left, unless the timeout ends the attempt sooner. That saves a timer.
    fn deadline_of_attempt(&self, outgoing: &Outgoing, deadline: Deadline) -> Option<Duration> {
        let remaining = deadline.remaining()?;
        let ends_sooner = self.timeout.is_some_and(|timeout| timeout < remaining);
        (!ends_sooner || outgoing.is_upload()).then_some(remaining)
    }

    /// The delay before the next attempt, which is charged to the budget; `None` if the call ends.
    fn delay(
        &self,
        outgoing: &Outgoing,
        outcome: &Outcome,
        history: History,
        deadline: Deadline,
    ) -> Option<Duration> {
        let Client(settings) = &self.client;
        if !outgoing.is_repeatable() || settings.repetition.budget == 0 {
            return None;
        }
        let is_idempotent = self.is_idempotent(outgoing);
        let has_key = outgoing.has_idempotency_key();
        let custom_delay = self.custom_delay;
        let call = retry::FailedCall { outcome, history, is_idempotent, has_key, custom_delay };
        let delay = call.delay(settings)?;
        // The last failure tells the caller more than a timeout during the delay would.
        if deadline.remaining().is_some_and(|remaining| remaining <= delay) {
            return None;
        }
        if !settings.budget.try_charge(settings.repetition.budget) {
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
        let method = outgoing.method();
        is_declared || is_safe(method) || method.is_idempotent() || outgoing.has_idempotency_key()
    }

    fn needs_key(&self, outgoing: &Outgoing) -> bool {
        let is_documented = idempotency_key::is_documented(self.name.spec);
        let keys = self.client.0.repetition.keys;
        if idempotency_key::is_wanted(keys, outgoing.method(), is_documented) {
            return !outgoing.has_idempotency_key();
        }
        // An empty key is how a caller leaves a required one to the client.
        is_documented && outgoing.has_empty_idempotency_key()
    }

    /// One attempt. `client` is that of this call, borrowed for as long as the attempt needs it.
    fn once<'a>(&self, client: &'a Client, request: http::Request<Body>) -> Timed<'a> {
        let Client(settings) = client;
        let timeouts = Timeouts { call: self.timeout, items: settings.stream_timeout };
        Timed::new(
            Exchange::new(&*settings.transport, request, self.expected, settings.body_limit),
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

/// Keeps or discards the renewable tokens of an attempt. Returns true if the next attempt would
/// have other ones.
fn judge_tokens(outgoing: &Outgoing, outcome: &Outcome) -> bool {
    let Some((status, _)) = head(outcome) else { return false };
    if status != StatusCode::UNAUTHORIZED {
        outgoing.tokens().for_each(RenewableHeader::confirm);
        return false;
    }
    if outgoing.tokens().all(RenewableHeader::is_untried_replacement) {
        return false;
    }
    outgoing.tokens().for_each(RenewableHeader::discard);
    true
}

async fn within<T>(
    limit: Option<Duration>,
    work: impl Future<Output = Result<T, Cause>>,
) -> Result<T, Cause> {
    match limit {
        None => work.await,
        Some(limit) => {
            let outcome = crate::clock::timeout(limit, work).await;
            outcome.unwrap_or(Err(Cause::Transport(TransportError::TimedOut)))
        }
    }
}

/// The failure of a call in which an attempt may have had an effect. It must not claim that nothing
/// was sent. A missing token makes no such claim.
fn after_sending(cause: Cause) -> Cause {
    match cause {
        Cause::Transport(error @ TransportError::Failed(_)) if error.is_not_sent() => {
            Cause::Transport(TransportError::new(error))
        }
        Cause::InvalidRequest(sentences) => {
            Cause::Transport(TransportError::new(sentences.join("; ")))
        }
        other => other,
    }
}

/// Status code and header fields, if a response arrived.
pub(crate) fn head(outcome: &Outcome) -> Option<(StatusCode, &HeaderMap)> {
    match outcome {
        Ok(incoming) => Some((incoming.head.status, &incoming.head.headers)),
        Err(cause) => cause.response().map(|response| (response.status, &response.headers)),
    }
}
