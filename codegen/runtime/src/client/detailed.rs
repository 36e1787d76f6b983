//! Calls that keep the whole response, and whose errors tell what is known about their effect.

use super::call_future::{CallFuture, CallName, decode};
use super::error::{CallError, TransportError, UNSENDABLE};
use super::incoming::Failure;
use super::repetition::TEMPORARY_STATUSES;
use super::send::Outcome;
use super::server_message::{one_line, server_message};
use super::transport::Transport;
use super::verdict::{Attempt, History, Idempotence, Verdict};
use crate::message::show::{HeaderNames, Length};
use crate::message::{Effect, Read, Response};
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use std::error::Error;
use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

/// The maximum number of characters in a list of violations, which can quote names from the
/// response.
const LONGEST_VIOLATIONS: usize = 2000;

/// The future of [`CallFuture::detailed`].
#[must_use = "a call is sent when it is awaited"]
pub struct DetailedFuture<'c, R, E> {
    pub(super) future: CallFuture<'c, R, E>,
    pub(super) idempotence: Idempotence,
}

/// A successful response with its status, header fields and body. `Debug` output omits the values
/// of the header fields, and the body.
#[derive(Clone)]
pub struct Reply<R> {
    value: R,
    response: RawResponse,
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
pub struct DetailedError<E>(Box<Details<E>>);

struct Details<E> {
    error: CallError<E>,
    /// The response to the last attempt.
    response: Option<RawResponse>,
    name: CallName,
    /// The scheme, host and port of a server whose response did not arrive.
    origin: Option<String>,
    secret_properties: &'static [&'static str],
    history: History,
    verdict: Verdict,
}

#[derive(Clone)]
struct RawResponse {
    status: StatusCode,
    headers: HeaderMap,
    body: Bytes,
    /// The code of a coded problem.
    code: Option<&'static str>,
}

impl RawResponse {
    fn of(outcome: &Outcome) -> Option<Self> {
        let (status, headers, body, code) = match outcome {
            Ok(incoming) => {
                (incoming.head.status, &incoming.head.headers, &incoming.body, incoming.spec.code)
            }
            Err(Failure::Undocumented(response)) => {
                (response.status, &response.headers, &response.body, None)
            }
            Err(Failure::Decode(failure)) => {
                (failure.status, &failure.headers, &failure.body, None)
            }
            Err(Failure::Transport(_) | Failure::InvalidRequest(_)) => return None,
        };
        Some(Self { status, headers: headers.clone(), body: body.clone(), code })
    }

    fn show(&self, output: &mut fmt::DebugStruct<'_, '_>) {
        output.field("status", &self.status);
        output.field("headers", &HeaderNames(&self.headers));
        output.field("body", &Length(&self.body));
    }
}

impl<R: Read, E: Response + Read> Future for DetailedFuture<'_, R, E> {
    type Output = Result<Reply<R>, DetailedError<E>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let idempotence = self.idempotence;
        let call = &mut self.future.call;
        let outcome = ready!(call.poll(context));
        let only_attempt = || match &outcome {
            Err(failure @ Failure::InvalidRequest(_)) => Attempt::unsent(failure),
            _ => {
                Attempt::new(&outcome, E::SPECS, TEMPORARY_STATUSES).over(&*call.client.0.transport)
            }
        };
        let history = call.history.unwrap_or_else(|| History::EMPTY.after(only_attempt()));
        let response = RawResponse::of(&outcome);
        Poll::Ready(match decode(outcome, call.client.mode()) {
            Ok(value) => {
                Ok(Reply { value, response: response.expect("a value is decoded from a response") })
            }
            Err(error) => {
                let name = call.name;
                let secret_properties = call.client.0.secret_properties;
                let verdict = history.verdict(idempotence);
                let origin = match &error {
                    // Tokens can come from another server.
                    CallError::Transport(cause) if !matches!(cause, TransportError::Token(_)) => {
                        origin(&*call.client.0.transport)
                    }
                    _ => None,
                };
                Err(DetailedError(Box::new(Details {
                    error,
                    response,
                    name,
                    origin,
                    secret_properties,
                    history,
                    verdict,
                })))
            }
        })
    }
}

/// Every other part of the base URL can contain a password or a key.
fn origin(transport: &dyn Transport) -> Option<String> {
    let url = transport.base_url()?;
    let port = url.port_u16().map(|port| format!(":{port}")).unwrap_or_default();
    Some(format!("{}://{}{port}", url.scheme_str()?, url.host()?))
}

impl<R> Reply<R> {
    /// The status code.
    pub fn status(&self) -> StatusCode {
        self.response.status
    }

    /// All header fields, also those that the contract does not document.
    pub fn headers(&self) -> &HeaderMap {
        &self.response.headers
    }

    /// The body as it arrived. It is empty if the value has the body as a stream.
    pub fn body(&self) -> &Bytes {
        &self.response.body
    }

    /// The decoded response.
    pub fn value(&self) -> &R {
        &self.value
    }

    /// Returns the decoded response, and drops the rest.
    pub fn into_value(self) -> R {
        self.value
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
        self.0.response.as_ref().map(|response| response.status)
    }

    /// All header fields of the response, also those that the contract does not document.
    pub fn headers(&self) -> Option<&HeaderMap> {
        self.0.response.as_ref().map(|response| &response.headers)
    }

    /// The body of the response as it arrived. It is empty if the problem has the body as a stream.
    pub fn body(&self) -> Option<&Bytes> {
        self.0.response.as_ref().map(|response| &response.body)
    }

    /// The explanation in a response with a status of 400 or more, whether the contract documents
    /// it or not.
    ///
    /// It comes from a JSON property such as `message`, `detail` or `error`, unless the contract
    /// marks a property of that name as secret, or from the first line of plain text. It has no
    /// control characters, and is cut after 200 characters.
    pub fn server_message(&self) -> Option<String> {
        let response =
            self.0.response.as_ref().filter(|response| response.status.as_u16() >= 400)?;
        server_message(&response.headers, &response.body, self.0.secret_properties)
    }

    /// The advice on what to do next.
    pub fn verdict(&self) -> Verdict {
        self.0.verdict
    }

    /// Returns true if it is certain that no attempt had an effect. Each was not sent, got a
    /// problem with `effect: none`, or was refused with a status of the class 4xx other than 408
    /// and 499, for which the contract states no effect.
    pub fn is_not_done(&self) -> bool {
        self.0.history.effect == Effect::None
    }

    fn write_reason(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0.error {
            // The text of the problem itself can have any length and any characters.
            CallError::Problem(_) => self.0.response.iter().try_for_each(|response| {
                write!(f, "the server responded with {}", response.status)?;
                response.code.map_or(Ok(()), |code| write!(f, " and the code `{code}`"))
            }),
            CallError::Undocumented(response) if response.status.as_u16() >= 400 => {
                write!(f, "the server responded with {}", response.status)
            }
            CallError::Undocumented(response) => write!(f, "{response}"),
            CallError::Transport(error) => match error.misconfiguration() {
                Some(cause) => write!(f, "{UNSENDABLE}: {cause}"),
                None => write!(f, "{error}"),
            },
            CallError::Decode(failure) => {
                f.write_str(&one_line(&failure.to_string(), LONGEST_VIOLATIONS))
            }
            CallError::InvalidRequest(sentences) => {
                write!(f, "{UNSENDABLE}: {}", sentences.join("; "))
            }
        }
    }
}

impl<E> fmt::Display for DetailedError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0.name)?;
        if let Some(origin) = &self.0.origin {
            write!(f, " at {origin}")?;
        }
        f.write_str(" failed")?;
        if self.0.history.attempts > 1 {
            write!(f, " after {} attempts", self.0.history.attempts)?;
        }
        if self.0.verdict == Verdict::OutcomeUnknown {
            f.write_str(" with an unknown outcome")?;
        }
        f.write_str(": ")?;
        self.write_reason(f)?;
        if let Some(message) = self.server_message() {
            write!(f, ": {message}")?;
        }
        match &self.0.error {
            CallError::Undocumented(response) if response.status.as_u16() >= 400 => {
                write!(f, " ({response})")
            }
            _ => Ok(()),
        }
    }
}

impl<E> Error for DetailedError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match &self.0.error {
            // The text already has the cause of a misconfiguration.
            CallError::Transport(error) if error.misconfiguration().is_none() => error.source(),
            _ => None,
        }
    }
}

impl<E> fmt::Debug for DetailedError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut output = f.debug_struct("DetailedError");
        output.field("text", &self.to_string()).field("verdict", &self.0.verdict);
        if let Some(response) = &self.0.response {
            response.show(&mut output);
        }
        if let Some(source) = self.source() {
            output.field("source", &source);
        }
        output.finish_non_exhaustive()
    }
}

impl<R> fmt::Debug for Reply<R> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut output = f.debug_struct("Reply");
        self.response.show(&mut output);
        output.finish_non_exhaustive()
    }
}

impl<R, E> fmt::Debug for DetailedFuture<'_, R, E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DetailedFuture")
    }
}
