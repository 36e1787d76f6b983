//! From the start of a call to its decoded result.

use super::closest::Mismatch;
use super::error::{Cause, Error, Report, StoredProblem, overlay_for_events};
use super::incoming::{ExpectedResponses, Head, Incoming, Side};
use super::reply::{RawResponse, Reply};
use super::resume::{CallSummary, SentId};
use super::retry::requested_delay;
use super::send::{Outcome, UnsentCall, head};
use super::span::{self, CallName};
use super::verdict::{Attempt, History, Idempotence};
use super::{Client, Operation};
use crate::message::body::Body;
use crate::message::{InternalCause, Read, Statuses};
use http::StatusCode;
use std::any::TypeId;
use std::pin::{Pin, pin};
use std::time::Duration;
use tracing::Instrument;

/// The future of all attempts of a call. It does not depend on the types of the operation, so it is
/// compiled once.
pub(super) type Sending = Pin<Box<dyn Future<Output = EndedCall> + Send>>;

/// A call whose last attempt is over, and whose response is not decoded yet.
pub(super) struct EndedCall {
    outcome: Outcome,
    circumstances: Circumstances,
}

/// What an error needs besides the outcome.
struct Circumstances {
    client: Client,
    name: CallName,
    expected: ExpectedResponses,
    history: History,
    idempotence: Idempotence,
    internal_cause: Option<InternalCause>,
    unfinished_head: Option<Box<Head>>,
    custom_delay: Option<Duration>,
}

impl UnsentCall {
    /// The request is sent when the future is first polled.
    pub(super) fn into_sending(mut self) -> Sending {
        Box::pin(async move {
            let span = self.name.span();
            span::begin(&span, &mut self);

            let mut idempotence = Idempotence::Absent;
            let mut history = History::EMPTY;
            let outcome = match &mut self.take_outgoing() {
                Ok(outgoing) => {
                    idempotence = self.add_key(outgoing);
                    // Without the pin, `instrument` would copy the whole future.
                    let attempts = pin!(self.repeatedly(outgoing, &mut history));
                    attempts.instrument(span.clone()).await
                }
                Err(sentences) => {
                    let failure = Cause::InvalidRequest(std::mem::take(sentences));
                    history = history.after(Attempt::unsent(&failure));
                    Err(failure)
                }
            };
            span.in_scope(|| span::end(&span, &outcome, history));

            let circumstances = Circumstances {
                client: self.client,
                name: self.name,
                expected: self.expected,
                history,
                idempotence,
                internal_cause: self.internal_cause,
                unfinished_head: self.unfinished_head,
                custom_delay: self.custom_delay,
            };
            EndedCall { outcome, circumstances }
        })
    }
}

impl EndedCall {
    pub(super) fn summary(&self, sent_id: SentId) -> CallSummary {
        let Circumstances { client: Client(client), name, history, idempotence, .. } =
            &self.circumstances;
        let requested_delay = requested_delay(&self.outcome).max(self.circumstances.custom_delay);
        CallSummary {
            name: *name,
            status: head(&self.outcome).map(|(status, _)| status),
            is_idempotent: matches!(idempotence, Idempotence::ReadOnly | Idempotence::Idempotent),
            is_transient: history.last.prospect.may_succeed()
                && requested_delay <= Some(client.longest_delay),
            requested_delay,
            sent_id,
            deadline: client.forwarded_deadline,
        }
    }

    /// Turns a [redirected write](Circumstances::is_redirected_write) into an error, unless the
    /// operation's output shows its status to the caller.
    pub(super) fn reject_hidden_redirect<Q: Operation>(&mut self) {
        if TypeId::of::<Q::Output>() != TypeId::of::<Q::Response>() {
            self.reject_redirected_write();
        }
    }

    fn reject_redirected_write(&mut self) {
        if let Ok(Incoming { side: Side::Response, spec, head, body, .. }) = &mut self.outcome
            && self.circumstances.is_redirected_write(head.status)
            && !spec.fields.iter().any(|field| field.is_passed)
        {
            let response = RawResponse {
                status: head.status,
                headers: std::mem::take(&mut head.headers),
                body: std::mem::take(body),
                code: None,
            };
            self.outcome = Err(Cause::Undocumented(Box::new(response)));
        }
    }

    /// Decodes the response as one of the operation's successes or documented errors. `R` is the
    /// operation's response enum, or a wrapper around it.
    pub(super) fn into_value<Q: Operation, R: Read>(self) -> Result<R, Error<Q::Problem>> {
        let Self { outcome, circumstances } = self;
        let mode = circumstances.client.mode();
        let name = circumstances.name;
        // Only an error keeps the header fields, so a success is spared their copy.
        let failure = match outcome {
            Ok(success) if success.side == Side::Response => match success.read(mode, name) {
                Ok(value) => return Ok(value),
                Err(failure) => failure,
            },
            Ok(problem) => {
                let response = RawResponse::of_incoming(&problem);
                let statuses = problem.spec.statuses;
                match problem.read(mode, name) {
                    Ok(problem) => {
                        let problem = StoredProblem::new::<Q>(problem, statuses);
                        let report = circumstances.report(Some(response));
                        return Err(Error::from_call(Cause::Problem(problem), report));
                    }
                    Err(failure) => failure,
                }
            }
            Err(failure) => failure,
        };

        let report = circumstances.report_failure(&failure);
        Err(Error::from_call(failure, report))
    }

    /// Like [`into_value`](Self::into_value), with the response as it arrived.
    pub(super) fn into_reply<Q: Operation>(self) -> Result<Reply<Q::Response>, Error<Q::Problem>> {
        let response = self.raw_response();
        Ok(Reply::new(self.into_value::<Q, _>()?, response))
    }

    pub(super) fn raw_response(&self) -> Option<RawResponse> {
        self.outcome.as_ref().ok().map(RawResponse::of_incoming)
    }

    /// The response to a raw request, whatever its status.
    pub(super) fn into_http(self) -> Result<http::Response<Body>, Error> {
        let (status, headers, body) = match self.outcome {
            Ok(Incoming { head, message, .. }) => {
                (head.status, head.headers, message.received.stream().unwrap_or_default())
            }
            Err(Cause::Undocumented(other)) => (other.status, other.headers, other.body.into()),
            Err(failure) => {
                let report = self.circumstances.report_failure(&failure);
                return Err(Error::from_call(failure, report));
            }
        };

        let mut response = http::Response::new(body);
        (*response.status_mut(), *response.headers_mut()) = (status, headers);
        Ok(response)
    }
}

impl Circumstances {
    /// Returns true if the server asks for a write to be sent elsewhere, and the contract doesn't
    /// expect that. A 302 or 303 doesn't count, since it can follow a success (RFC 9110, 15.4).
    fn is_redirected_write(&self, status: StatusCode) -> bool {
        matches!(status.as_u16(), 301 | 307 | 308)
            && self.idempotence != Idempotence::ReadOnly
            && self.has_only_default(status)
    }

    /// Returns true for an error without the body that `default` promises for every status.
    fn is_bare_error(&self, RawResponse { status, body, .. }: &RawResponse) -> bool {
        let mut media = self.expected.covering(status.as_u16()).flat_map(|one| one.spec.media());
        status.as_u16() >= 400
            && body.is_empty()
            && self.has_only_default(*status)
            && media.any(|media| !media.format.is_streamed())
    }

    fn has_only_default(&self, status: StatusCode) -> bool {
        self.expected.covering(status.as_u16()).all(|one| one.spec.statuses == Statuses::Default)
    }

    fn report_failure(mut self, failure: &Cause) -> Report {
        let mismatch = match failure {
            Cause::Undocumented(response) if self.is_redirected_write(response.status) => {
                Mismatch::Status
            }
            Cause::Undocumented(response) => self.expected.mismatch(response),
            _ => Mismatch::Label,
        };
        let is_bare_error =
            matches!(failure, Cause::Decode(failure) if self.is_bare_error(&failure.response));

        let response = failure.response().cloned();
        let overlay = self.unfinished_head.take().and_then(|head| overlay_for_events(&head));
        let mut report = self.report(response);
        report.mismatch = mismatch;
        report.is_bare_error = is_bare_error;
        report.hints.extend(overlay);
        report
    }

    fn report(self, response: Option<RawResponse>) -> Report {
        let mut report =
            Report::new(&self.client, self.name, response, self.history, self.idempotence);
        report.internal_cause = self.internal_cause;
        report
    }
}
