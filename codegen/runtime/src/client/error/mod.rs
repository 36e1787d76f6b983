//! The error of a call, of a list and of waiting.
//!
//! An [`Error`] holds a `Cause` (`cause.rs`), which says what went wrong. For a failed call, it
//! also holds a `Report` (`report.rs`), which has the response and the attempts, and writes the
//! text. `transport_error.rs`, `bad_response.rs` and `problem.rs` define what the causes carry.
//! `hint.rs` names likely mistakes, and `validation_message.rs` finds the field that a server has
//! rejected.
//!
//! [`ErrorKind`] is defined in this file, and `cause.rs` and `../resume/error.rs` map failures to
//! it. A new cause needs such a mapping, text in `report.rs` and a label in `../span.rs`.
//! Check `../verdict.rs` too, which compiles unchanged and treats a cause without a response as
//! final and without effect. A cause without a report gets its text and verdict in this file.

mod bad_response;
mod cause;
mod hint;
mod problem;
mod report;
mod transport_error;
mod validation_message;

pub(super) use bad_response::DecodeFailure;
pub(super) use cause::Cause;
pub(super) use hint::overlay_for_events;
pub use problem::StoredProblem;
pub(super) use report::Report;
pub use transport_error::TransportError;

use super::closest::Mismatch;
use super::paging::PageError;
use super::reply::RawResponse;
use super::resume::EventsError;
use super::retry::retry_after;
use super::span::CallName;
use super::verdict::Verdict;
use crate::message::Response;
use bytes::Bytes;
#[cfg(feature = "server")]
use counterpart_core::erasure;
use http::{HeaderMap, StatusCode};
use std::any::TypeId;
use std::marker::PhantomData;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use std::{fmt, io};

/// The words in front of the violations of a request.
const UNSENDABLE: &str = "the request cannot be sent";

const UNSHARED: &str = "an error's details are only shared while it's borrowed";

/// The error returned by a failed call.
///
/// `E` is the operation's error enum. A `match` on [`problem`](Self::problem) stops compiling when
/// the contract adds an error to the operation:
///
/// ```
/// # use gitea::prelude::*;
/// # async fn example(client: Client) -> Result<(), client::Error> {
/// match client.create_current_user_repo().body(types::CreateRepoOption::new("site")).await {
///     Ok(repository) => println!("{:?}", repository.clone_url),
///     Err(error) => match error.problem() {
///         Some(CreateCurrentUserRepoError::Conflict) => println!("the name is taken"),
///         Some(CreateCurrentUserRepoError::UnprocessableContent) => println!("the name is bad"),
///         None => return Err(error.into()),
///     },
/// }
/// # Ok(())
/// # }
/// ```
///
/// Without a type parameter, `Error` can hold an error from any operation, and `?` converts to it
/// automatically. A function that makes several calls can return `Result<T, client::Error>`. To
/// match on the errors of all operations at once, pass either form to the generated crate's
/// `DocumentedError::from_error`.
///
/// The error message includes the contract, operation, status and [the server's
/// message](Self::server_message):
///
/// ```text
/// gitea: CreateRepo (POST /user/repos) failed: the server responded with 422 Unprocessable Entity: [Name]: AlphaDashDot
/// ```
///
/// For a 400 or 422, it adds the body's first validation message and that message's field, but not
/// the rejected value.
///
/// For connection failures, it also includes the server's scheme, host and port. `Debug` output
/// contains the same message, but omits header values and the body.
///
/// The message also points out if the client has none of the credentials listed in the operation's
/// `security`, or if its base URL is missing the path from the document's server URL.
pub struct Error<E = AnyProblem> {
    /// Only shared while the server borrows this error to call a `map_error` function.
    details: Arc<Details>,
    problem: PhantomData<fn() -> E>,
}

/// The type parameter for an [`Error`] that can come from any operation.
#[derive(Debug)]
pub enum AnyProblem {}

/// The category of an [`Error`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum ErrorKind {
    /// The server responded with an error that the operation documents.
    Problem,
    /// The response isn't documented in the contract. It may have come from a newer server or a
    /// proxy.
    Undocumented,
    /// The content of a documented response violates the contract.
    ///
    /// `Error::violations` identifies each invalid value by JSON pointer, and `Error::body` still
    /// returns the raw bytes. There are no partial results: one invalid value in one list item
    /// fails the whole call. If a documented error's body can't be decoded, `problem()` returns
    /// `None`, but `status()` still returns the status.
    InvalidResponse,
    /// The response body or its decoded values exceeded one of the client's limits.
    TooLarge,
    /// The request was not sent, because it violates the contract or the base URL is invalid. An
    /// upload that doesn't have its [stated length](crate::Body::with_length) may have been sent in
    /// part.
    InvalidRequest,
    /// Timed out waiting for the response, or for a long-running operation to finish.
    TimedOut,
    /// The server could not be reached, or the connection broke.
    Transport,
    /// The client failed to obtain a token for the request. An earlier attempt of the call may
    /// still have had an effect, so check [`Error::is_not_done`].
    Token,
    /// Pagination couldn't continue from a response.
    Page,
}

struct Details {
    cause: Cause,
    /// `None` if no single call has failed, but a list, a stream or a wait.
    report: Option<Report>,
}

impl<E: Response + 'static> Error<E> {
    /// Returns the problem, if the response is one of the operation's documented errors.
    pub fn problem(&self) -> Option<&E> {
        self.details.problem()
    }

    /// Like [`problem`](Self::problem), but takes ownership. Any other error is returned unchanged.
    #[expect(clippy::missing_panics_doc, reason = "an owned error is never shared")]
    pub fn into_problem(self) -> Result<E, Self> {
        let Details { cause, report } = Arc::into_inner(self.details).expect(UNSHARED);
        let Cause::Problem(mut stored) = cause else { return Err(Self::new(cause, report)) };
        match stored.value.downcast() {
            Ok(problem) => Ok(*problem),
            Err(other) => {
                stored.value = other;
                Err(Self::new(Cause::Problem(stored), report))
            }
        }
    }
}

impl Error {
    /// Returns the problem, if the response is a documented error from the operation whose error
    /// enum is `E`.
    pub fn problem<E: Response + 'static>(&self) -> Option<&E> {
        self.details.problem()
    }
}

impl<E> Error<E> {
    /// Erases the operation's error type, as `?` does.
    ///
    /// `?` only performs one conversion, so use this to make your own error type accept errors from
    /// any call:
    ///
    /// ```
    /// use counterpart::client;
    ///
    /// enum AppError {
    ///     Api(client::Error),
    /// }
    ///
    /// impl<E> From<client::Error<E>> for AppError {
    ///     fn from(error: client::Error<E>) -> Self {
    ///         Self::Api(error.erase())
    ///     }
    /// }
    /// ```
    pub fn erase(self) -> Error {
        Error { details: self.details, problem: PhantomData }
    }

    /// Returns the kind of error.
    pub fn kind(&self) -> ErrorKind {
        self.details.cause.kind()
    }

    /// Returns the status code, or `None` if the last attempt didn't receive a complete response.
    pub fn status(&self) -> Option<StatusCode> {
        Some(self.details.response()?.status)
    }

    /// Returns all response headers, including undocumented ones.
    pub fn headers(&self) -> Option<&HeaderMap> {
        Some(&self.details.response()?.headers)
    }

    /// Returns the raw response body. It's empty if the problem exposes the body as a stream.
    pub fn body(&self) -> Option<&Bytes> {
        Some(&self.details.response()?.body)
    }

    /// Saves the response to a file, from which `counterpart conform --response` repairs the
    /// document.
    ///
    /// The file has the status, `Content-Type`, `Location` and the body, but no cookies or other
    /// headers. The body may be private, so on Unix only its owner can read a new file.
    ///
    /// # Errors
    ///
    /// Fails if no complete response has arrived, or if the file can't be written.
    pub fn save_response(&self, path: impl AsRef<Path>) -> io::Result<()> {
        let response = self.details.response();
        response.ok_or_else(|| io::Error::other("the call has no response"))?.save(path.as_ref())
    }

    /// Returns the server's error message for any response with a status of 400 or above,
    /// documented or not.
    ///
    /// The message is taken from the first line of a plain text body, or from a JSON property such
    /// as `message`, `detail` or `error`. Property names that the contract marks as secret are
    /// skipped. The result never contains control characters, and is truncated to 200 characters.
    pub fn server_message(&self) -> Option<&str> {
        self.details.report.as_ref()?.server_message()
    }

    /// Returns the `Retry-After` delay requested by the server or the authorization server.
    pub fn retry_after(&self) -> Option<Duration> {
        if let Cause::Transport(error) = &self.details.cause {
            return error.retry_after();
        }
        retry_after(self.headers()?, crate::clock::system_time())
    }

    /// Returns one message for each way in which the request or response violates the contract.
    pub fn violations(&self) -> &[String] {
        match (&self.details.cause, &self.details.report) {
            (Cause::Decode(failure), _) => &failure.sentences,
            (Cause::InvalidRequest(sentences), _)
            | (_, Some(Report { mismatch: Mismatch::Content(sentences), .. })) => sentences,
            (Cause::Events(error), _) => &error.violations,
            _ => &[],
        }
    }

    /// Returns the pagination error, if the kind is [`Page`](ErrorKind::Page).
    pub fn page_error(&self) -> Option<&PageError> {
        if let Cause::Page(error) = &self.details.cause { Some(error) } else { None }
    }

    /// Returns advice on what to do next, such as whether to retry.
    #[doc(alias = "is_retryable")]
    pub fn verdict(&self) -> Verdict {
        match (&self.details.cause, &self.details.report) {
            (_, Some(report)) => report.verdict,
            (Cause::Events(error), None) => error.verdict,
            (Cause::Unfinished(_), None) => Verdict::OutcomeUnknown,
            (_, None) => Verdict::Final,
        }
    }

    /// Returns `true` if the call definitely had no effect. This means that every attempt either
    /// wasn't sent, received a problem with `effect: none`, or was rejected with a 4xx status
    /// (other than 408 or 499) for which the contract doesn't specify an effect.
    pub fn is_not_done(&self) -> bool {
        self.details.report.as_ref().is_some_and(Report::is_not_done)
    }

    /// The documented error, if the call was made by the generated client `C`.
    #[doc(hidden)]
    pub fn stored_problem<C: 'static>(error: &Self) -> Option<&StoredProblem> {
        let Cause::Problem(stored) = &error.details.cause else { return None };
        (stored.client == TypeId::of::<C>()).then_some(stored)
    }
}

impl<E: 'static> Error<E> {
    pub(super) fn from_call(cause: Cause, report: Report) -> Self {
        Self::new(cause, Some(report))
    }

    pub(super) fn from_page(error: PageError) -> Self {
        Self::new(Cause::Page(Box::new(error)), None)
    }

    pub(super) fn from_events(error: EventsError) -> Self {
        Self::new(Cause::Events(Box::new(error)), None)
    }

    pub(super) fn unfinished(start: CallName) -> Self {
        Self::new(Cause::Unfinished(start), None)
    }

    /// Makes the error of a request for progress that of the call which started the work. The work
    /// goes on, however certain it is that this request had no effect.
    pub(super) fn while_waiting<Start: 'static>(self) -> Error<Start> {
        let Details { cause, mut report } = Arc::into_inner(self.details).expect(UNSHARED);
        if let Some(report) = &mut report {
            report.leave_outcome_unknown();
        }
        Error::new(cause, report)
    }

    fn new(cause: Cause, report: Option<Report>) -> Self {
        #[cfg(feature = "server")]
        erasure::register::<Self>(|error| {
            let details = Arc::clone(&erasure::downcast::<Self>(error)?.details);
            Some(Box::new(Error::<AnyProblem> { details, problem: PhantomData }))
        });
        Self { details: Arc::new(Details { cause, report }), problem: PhantomData }
    }
}

impl<E: Response> From<Error<E>> for Error {
    fn from(error: Error<E>) -> Self {
        error.erase()
    }
}

impl Details {
    fn response(&self) -> Option<&RawResponse> {
        self.report.as_ref()?.response.as_ref()
    }

    fn problem<E: 'static>(&self) -> Option<&E> {
        if let Cause::Problem(stored) = &self.cause { stored.value.downcast_ref() } else { None }
    }
}

impl<E> fmt::Display for Error<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.details.cause {
            Cause::Page(error) => fmt::Display::fmt(error, f),
            Cause::Events(error) => f.write_str(&error.text),
            Cause::Unfinished(start) => {
                write!(f, "timed out waiting for {start}; the operation may still be running")
            }
            cause => self.details.report.iter().try_for_each(|report| report.write(cause, f)),
        }
    }
}

impl<E> std::error::Error for Error<E> {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        self.details.cause.source()
    }
}

impl<E> fmt::Debug for Error<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut output = f.debug_struct("Error");
        output.field("text", &self.to_string());
        if let Some(report) = &self.details.report {
            report.show(&mut output);
        }
        if let Some(source) = std::error::Error::source(self) {
            output.field("source", &source);
        }
        output.finish_non_exhaustive()
    }
}
