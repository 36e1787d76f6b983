//! The part of a call that does not depend on the operation: from the encoded request to a
//! documented response.

use super::credential::RenewableHeader;
use super::error::TransportError;
use super::exchange::{Exchange, Timed, Timeouts};
use super::incoming::{ExpectedResponses, Failure, Head, Incoming, Side};
use super::outgoing::{Outgoing, header_field};
use super::repetition::TEMPORARY_STATUSES;
use super::span::CallName;
use super::verdict::{Attempt, History, Idempotence};
use super::{Client, Defaults, idempotency_key, retry};
use crate::clock::Instant;
use crate::message::body::Body;
use crate::message::method::is_safe;
use crate::message::{Draft, Effect, InternalCause, RequestSpec};
use http::{HeaderMap, HeaderName, HeaderValue, StatusCode};
use std::borrow::Cow;
use std::pin::pin;
use std::time::Duration;

/// The default deadline leaves room for the three attempts of the default repetition.
const TIMEOUTS_IN_A_DEADLINE: u32 = 3;

/// A response that is not decoded yet, or the reason why there is none.
pub(crate) type Outcome = Result<Incoming, Failure>;

/// A call that has not been sent, so that its settings can still change.
pub(crate) struct UnsentCall<'c> {
    pub(crate) client: Cow<'c, Client>,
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

impl<'c> UnsentCall<'c> {
    pub(crate) fn new(
        client: Cow<'c, Client>,
        spec: &'static RequestSpec,
        draft: Draft,
        expected: ExpectedResponses,
    ) -> Self {
        let expected = ExpectedResponses { limit: client.0.decoded_limit, ..expected };
        Self {
            name: CallName { contract: client.0.contract, spec },
            outgoing: Outgoing::new(&client, spec, draft, expected),
            expected,
            timeout: client.0.options.timeout,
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

    /// Judges a request that has no generated key yet.
    pub(crate) fn idempotence(&self, outgoing: &Outgoing) -> Idempotence {
        self.idempotence_with(outgoing, self.needs_key(outgoing))
    }

    /// Generates an idempotency key if the request needs one, and judges the request.
    pub(crate) fn add_key(&self, outgoing: &mut Outgoing) -> Idempotence {
        let needs_key = self.needs_key(outgoing);
        let idempotence = self.idempotence_with(outgoing, needs_key);
        if needs_key {
            let (name, key) = idempotency_key::generate();
            outgoing.set_header(name, key);
        }
        idempotence
    }

    fn idempotence_with(&self, outgoing: &Outgoing, needs_key: bool) -> Idempotence {
        if is_safe(outgoing.method()) {
            Idempotence::ReadOnly
        } else if self.is_idempotent(outgoing) {
            Idempotence::Idempotent
        } else if needs_key {
            Idempotence::GeneratedKey
        } else {
            Idempotence::Absent
        }
    }

    pub(crate) fn take_outgoing(&mut self) -> Result<Outgoing, Vec<String>> {
        std::mem::replace(&mut self.outgoing, Err(Vec::new()))
    }

    /// Returns false if the request can be sent once as it is, which needs no copy of it.
    pub(crate) fn may_be_repeated(&self, outgoing: &Outgoing) -> bool {
        let options = &self.client.0.options;
        options.repetition.is_some()
            || options.retry_policy.is_some()
            || options.retries && self.expected.may_be_retried()
            || self.deadline.is_some()
            || outgoing.has_renewable_tokens()
            || self.needs_key(outgoing)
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
        let repetition = self.client.0.options.repetition.as_ref();
        let statuses =
            repetition.map_or(TEMPORARY_STATUSES, |repetition| repetition.statuses.as_slice());
        let forwarded = Deadline(self.client.0.forwarded_deadline);
        let deadline = Deadline::after(forwarded.cut(self.time_for_all_attempts(outgoing)));
        let mut has_replaced_token = false;
        // Unlike the history, this trusts the transport, so that a failure to get a token after a
        // 401 keeps its variant.
        let mut may_have_effect = false;
        let outcome = loop {
            let readiness = if forwarded.remaining() == Some(Duration::ZERO) {
                Err(Failure::Transport(TransportError::TimedOut))
            } else if outgoing.has_renewable_tokens() {
                within(deadline.cut(self.timeout), outgoing.set_tokens()).await
            } else {
                Ok(())
            };
            let mut has_discarded_token = false;
            let outcome = if let Err(failure) = readiness {
                *history = history.after(Attempt::unsent(&failure));
                self.custom_delay = None;
                if repetition.is_none() {
                    break Err(failure);
                }
                Err(failure)
            } else {
                let mut exchange = pin!(self.once(&self.client, outgoing.request()));
                let outcome = match self.deadline_of_attempt(outgoing, deadline) {
                    None => exchange.as_mut().await,
                    limit => within(limit, exchange.as_mut()).await,
                };
                self.unfinished_head = exchange.as_mut().take_unfinished_head();
                self.internal_cause = exchange.take_internal_cause();
                let mut attempt = Attempt::new(&outcome, self.expected.problems, statuses);
                self.custom_delay = repetition.and_then(|it| attempt.apply_hook(&outcome, it));
                may_have_effect |= attempt.effect != Effect::None;
                *history = history.after(attempt.over(&*self.client.0.transport));
                if outgoing.has_renewable_tokens() {
                    has_discarded_token = self.judge_tokens(outgoing, &outcome);
                }
                if outcome.as_ref().is_ok_and(|incoming| incoming.side == Side::Response) {
                    if repetition.is_some() {
                        self.client.0.budget.reward(history.attempts);
                    }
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
            if !self.skips_delays() {
                crate::clock::sleep(delay).await;
            }
        };
        if may_have_effect { outcome.map_err(after_sending) } else { outcome }
    }

    /// Keeps or discards the renewable tokens of an attempt. Returns true if the next attempt would
    /// have other ones.
    fn judge_tokens(&self, outgoing: &Outgoing, outcome: &Outcome) -> bool {
        let Some((status, _)) = head(outcome) else { return false };
        if status != StatusCode::UNAUTHORIZED {
            outgoing.tokens().for_each(RenewableHeader::confirm);
            return false;
        }
        if self.client.0.defaults == Defaults::Recommended
            && outgoing.tokens().all(RenewableHeader::is_untried_replacement)
        {
            return false;
        }
        outgoing.tokens().for_each(RenewableHeader::discard);
        true
    }

    /// The first one that is set of the deadlines of the call, of the client and of its repetition.
    /// Otherwise a multiple of the timeout, except for an upload, which that would cut off.
    fn time_for_all_attempts(&self, outgoing: &Outgoing) -> Option<Duration> {
        let Client(inner) = &*self.client;
        let of_repetition = inner.options.repetition.as_ref().and_then(|it| it.deadline);
        let stated = self.deadline.or(inner.deadline).or(of_repetition);
        if stated.is_some() || inner.defaults == Defaults::Legacy || outgoing.is_upload() {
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

    /// A test that prepares a failure should not wait for the repetitions.
    fn skips_delays(&self) -> bool {
        self.client.0.defaults == Defaults::Recommended && self.client.0.transport.is_in_process()
    }

    /// The delay before the next attempt, which is charged to the budget; `None` if the call ends.
    fn delay(
        &self,
        outgoing: &Outgoing,
        outcome: &Outcome,
        history: History,
        deadline: Deadline,
    ) -> Option<Duration> {
        let Client(inner) = &*self.client;
        if !outgoing.is_repeatable() {
            return None;
        }
        let is_idempotent = self.is_idempotent(outgoing);
        let has_key = outgoing.has_idempotency_key();
        let custom_delay = self.custom_delay;
        let call = retry::FailedCall { outcome, history, is_idempotent, has_key, custom_delay };
        let delay = call.delay(&inner.options)?;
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
        let method = outgoing.method();
        is_declared || is_safe(method) || method.is_idempotent() || outgoing.has_idempotency_key()
    }

    fn needs_key(&self, outgoing: &Outgoing) -> bool {
        let is_documented = idempotency_key::is_documented(self.name.spec);
        let is_wanted = self.client.0.options.repetition.as_ref().is_some_and(|repetition| {
            idempotency_key::is_wanted(repetition.keys, outgoing.method(), is_documented)
        });
        if is_wanted {
            return !outgoing.has_idempotency_key();
        }
        // An empty key is how a caller leaves a required one to the client.
        is_documented && outgoing.has_empty_idempotency_key()
    }

    /// One attempt. `client` is that of this call, borrowed for as long as the attempt needs it.
    pub(crate) fn once<'a>(&self, client: &'a Client, request: http::Request<Body>) -> Timed<'a> {
        let Client(inner) = client;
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
pub(crate) fn head(outcome: &Outcome) -> Option<(StatusCode, &HeaderMap)> {
    match outcome {
        Ok(incoming) => Some((incoming.head.status, &incoming.head.headers)),
        Err(Failure::Undocumented(response)) => Some((response.status, &response.headers)),
        Err(Failure::Decode(failure) | Failure::TooLarge(failure)) => {
            Some((failure.status, &failure.headers))
        }
        Err(Failure::Transport(_) | Failure::InvalidRequest(_)) => None,
    }
}
