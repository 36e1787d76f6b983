//! Calls that keep the whole response, and whose errors tell what is known about their effect.

use super::CallError;
use super::call_future::{CallFuture, decode};
use crate::client::error::{Reason, Report};
use crate::client::reply::RawResponse;
use crate::client::verdict::{Attempt, History, Idempotence};
use crate::client::{Reply, TEMPORARY_STATUSES, Verdict, incoming::Failure};
use crate::message::{Read, Response};
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use std::error::Error;
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// The future of [`CallFuture::detailed`].
#[doc(hidden)]
#[must_use = "a call is sent when it is awaited"]
pub struct DetailedFuture<'c, R, E> {
    pub(super) future: CallFuture<'c, R, E>,
    pub(super) idempotence: Idempotence,
}

/// The reason why a call did not succeed, with the response if there is one, and a [`Verdict`].
///
/// Its text names the contract, the operation, the status and the [message of the
/// server](Self::server_message):
///
/// ```text
/// gitea: CreateRepo (POST /user/repos) failed: the server responded with 422 Unprocessable Entity: [Name]: AlphaDashDot
/// ```
///
/// If the connection fails, it also names the scheme, host and port of the server.
///
/// `Debug` output has this text too, but neither the values of header fields nor the body.
#[doc(hidden)]
pub struct DetailedError<E>(Box<Details<E>>);

struct Details<E> {
    error: CallError<E>,
    report: Report,
}

impl<R: Read, E: Response + Read> Future for DetailedFuture<'_, R, E> {
    type Output = Result<Reply<R>, DetailedError<E>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let idempotence = self.idempotence;
        let call = &mut self.future.call;
        let outcome = ready!(call.poll(context));
        let only_attempt = || match &outcome {
            Err(failure @ Failure::InvalidRequest(_)) => Attempt::unsent(failure),
            _ => Attempt::new(&outcome, E::SPECS, TEMPORARY_STATUSES).over(call.client.transport()),
        };
        let history = call.history.unwrap_or_else(|| History::EMPTY.after(only_attempt()));
        let response = match &outcome {
            Ok(incoming) => Some(RawResponse::of_incoming(incoming)),
            Err(failure) => RawResponse::of_failure(failure),
        };
        Poll::Ready(match decode(outcome, call.client.mode(), call.name) {
            Ok(value) => Ok(Reply::new(value, response)),
            Err(error) => {
                let report = Report::new(call.client, call.name, response, history, idempotence);
                Err(DetailedError(Box::new(Details { error, report })))
            }
        })
    }
}

impl<E> DetailedError<E> {
    /// The error that the call would have returned without [`detailed`](CallFuture::detailed).
    pub fn error(&self) -> &CallError<E> {
        &self.0.error
    }

    /// Returns the [error](Self::error), and drops the rest.
    pub fn into_error(self) -> CallError<E> {
        self.0.error
    }

    /// The problem, if the response is one that the operation documents.
    pub fn problem(&self) -> Option<&E> {
        if let CallError::Problem(problem) = &self.0.error { Some(problem) } else { None }
    }

    /// The status code; `None` if the last attempt got no complete response.
    pub fn status(&self) -> Option<StatusCode> {
        self.0.report.status()
    }

    /// All header fields of the response, also those that the contract does not document.
    pub fn headers(&self) -> Option<&HeaderMap> {
        self.0.report.headers()
    }

    /// The body of the response as it arrived. It is empty if the problem has the body as a stream.
    pub fn body(&self) -> Option<&Bytes> {
        self.0.report.body()
    }

    /// The explanation in a response with a status of 400 or more, whether the contract documents
    /// it or not.
    ///
    /// It comes from a JSON property such as `message`, `detail` or `error`, unless the contract
    /// marks a property of that name as secret, or from the first line of plain text. It has no
    /// control characters, and is cut after 200 characters.
    pub fn server_message(&self) -> Option<String> {
        self.0.report.server_message().map(str::to_owned)
    }

    /// The advice on what to do next.
    pub fn verdict(&self) -> Verdict {
        self.0.report.verdict
    }

    /// Returns true if it is certain that no attempt had an effect. Each was not sent, got a
    /// problem with `effect: none`, or was refused with a status of the class 4xx other than 408
    /// and 499, for which the contract states no effect.
    pub fn is_not_done(&self) -> bool {
        self.0.report.is_not_done()
    }

    fn reason(&self) -> Reason<'_> {
        match &self.0.error {
            CallError::Problem(_) => Reason::Problem,
            CallError::Undocumented(response) => Reason::Undocumented(response),
            CallError::Transport(error) => Reason::Transport(error),
            CallError::Decode(failure) => Reason::Decode(failure),
            CallError::InvalidRequest(sentences) => Reason::InvalidRequest(sentences),
        }
    }
}

impl<E> fmt::Display for DetailedError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.report.write(self.reason(), f)
    }
}

impl<E> Error for DetailedError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        self.reason().source()
    }
}

impl<E> fmt::Debug for DetailedError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.report.show("DetailedError", self, f)
    }
}

impl<R, E> fmt::Debug for DetailedFuture<'_, R, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DetailedFuture")
    }
}
