//! From the start of a call to its decoded result.

use super::error::{Error, Report, StoredProblem};
use super::incoming::{ExpectedResponses, Failure, Incoming, Side};
use super::reply::{RawResponse, Reply};
use super::send::{Outcome, UnsentCall};
use super::span::{self, CallName};
use super::verdict::{Attempt, History, Idempotence};
use super::{Client, Operation};
use crate::message::InternalCause;
use crate::message::body::Body;
use std::pin::{Pin, pin};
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
}

impl UnsentCall<'static> {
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
                    let failure = Failure::InvalidRequest(std::mem::take(sentences));
                    history = history.after(Attempt::unsent(&failure));
                    Err(failure)
                }
            };
            span.in_scope(|| span::end(&span, &outcome, Some(&history)));

            let circumstances = Circumstances {
                client: self.client.into_owned(),
                name: self.name,
                expected: self.expected,
                history,
                idempotence,
                internal_cause: self.internal_cause,
            };
            EndedCall { outcome, circumstances }
        })
    }
}

impl EndedCall {
    /// Decodes the response as one of the operation's successes or documented errors.
    pub(super) fn into_value<Q: Operation>(self) -> Result<Q::Response, Error<Q::Problem>> {
        let Self { outcome, circumstances } = self;
        let mode = circumstances.client.mode();
        // Only an error keeps the header fields, so a success is spared their copy.
        let failure = match outcome {
            Ok(success) if success.side == Side::Response => match success.read(mode) {
                Ok(value) => return Ok(value),
                Err(failure) => failure,
            },
            Ok(problem) => {
                let response = RawResponse::of_incoming(&problem);
                let statuses = problem.spec.statuses;
                match problem.read(mode) {
                    Ok(problem) => {
                        let problem = StoredProblem::new::<Q>(problem, statuses);
                        let report = circumstances.report(Some(response));
                        return Err(Error::from_problem(problem, report));
                    }
                    Err(failure) => failure,
                }
            }
            Err(failure) => failure,
        };

        let report = circumstances.report_failure(&failure);
        Err(Error::from_failure(failure, report))
    }

    /// Like [`into_value`](Self::into_value), with the response as it arrived.
    pub(super) fn into_reply<Q: Operation>(self) -> Result<Reply<Q::Response>, Error<Q::Problem>> {
        let response = self.outcome.as_ref().ok().map(RawResponse::of_incoming);
        Ok(Reply::new(self.into_value::<Q>()?, response))
    }

    /// The response to a raw request, whatever its status.
    pub(super) fn into_http(self) -> Result<http::Response<Body>, Error> {
        let (status, headers, body) = match self.outcome {
            Ok(Incoming { head, message, .. }) => {
                (head.status, head.headers, message.received.stream().unwrap_or_default())
            }
            Err(Failure::Undocumented(other)) => (other.status, other.headers, other.body.into()),
            Err(failure) => {
                let report = self.circumstances.report_failure(&failure);
                return Err(Error::from_failure(failure, report));
            }
        };

        let mut response = http::Response::new(body);
        (*response.status_mut(), *response.headers_mut()) = (status, headers);
        Ok(response)
    }
}

impl Circumstances {
    fn report_failure(self, failure: &Failure) -> Report {
        let expected = self.expected;
        let mut report = self.report(RawResponse::of_failure(failure));
        if let Failure::Undocumented(response) = failure {
            report.mismatch = expected.mismatch(response);
        }
        report
    }

    fn report(self, response: Option<RawResponse>) -> Report {
        Report::new(&self.client, self.name, response, self.history, self.idempotence)
            .with_hint(&self.client)
            .with_internal_cause(self.internal_cause)
    }
}
