//! The error of a call, of a list and of waiting.
//!
//! `report.rs` has the response and the attempts of a failed call, and writes its text. `causes.rs`
//! has the failures that are no problem of the contract, and `hint.rs` names likely mistakes.
//! `problem.rs` stores a documented error, and `validation_message.rs` finds the field that a
//! server has rejected.

mod causes;
mod hint;
mod problem;
mod report;
mod validation_message;

pub use causes::{DecodeFailure, TransportError, UndocumentedResponse};
pub(super) use hint::overlay_for_untyped_json;
pub use problem::StoredProblem;
pub(crate) use report::{Reason, Report};

use super::closest::Mismatch;
use super::incoming::Failure;
use super::paging::PageError;
use super::resume::EventsError;
use super::retry::retry_after;
use super::span::CallName;
use super::verdict::Verdict;
use crate::message::Response;
use crate::message::body::BodyError;
use bytes::Bytes;
use http::{HeaderMap, StatusCode};
use std::any::TypeId;
use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;
use std::time::Duration;

/// The words in front of the violations of a request.
pub(crate) const UNSENDABLE: &str = "the request cannot be sent";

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
    /// The client failed to obtain a token for the request.
    Token,
    /// Pagination couldn't continue from a response.
    Page,
}

enum Details {
    Problem(StoredProblem, Report),
    Failure(Failure, Report),
    Page(PageError),
    Events(EventsError),
    /// The work that this call has started took longer than the contract allows.
    Unfinished(CallName),
}

impl<E: Response + 'static> Error<E> {
    /// Returns the problem, if the response is one of the operation's documented errors.
    pub fn problem(&self) -> Option<&E> {
        self.details.problem()
    }

    /// Like [`problem`](Self::problem), but takes ownership. Any other error is returned unchanged.
    #[expect(clippy::missing_panics_doc, reason = "an owned error is never shared")]
    pub fn into_problem(self) -> Result<E, Self> {
        match Arc::into_inner(self.details).expect(UNSHARED) {
            Details::Problem(mut stored, report) => match stored.value.downcast() {
                Ok(problem) => Ok(*problem),
                Err(other) => {
                    stored.value = other;
                    Err(Self::from_problem(stored, report))
                }
            },
            other => Err(Self::new(other)),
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
        let failure = match &*self.details {
            Details::Problem(..) => return ErrorKind::Problem,
            Details::Page(_) => return ErrorKind::Page,
            Details::Events(error) => return error.kind,
            Details::Unfinished(_) => return ErrorKind::TimedOut,
            Details::Failure(failure, _) => failure,
        };
        match failure {
            Failure::Undocumented(_) => ErrorKind::Undocumented,
            Failure::Decode(_) => ErrorKind::InvalidResponse,
            Failure::TooLarge(_)
            | Failure::Transport(TransportError::Body(BodyError::TooLarge(_))) => {
                ErrorKind::TooLarge
            }
            Failure::InvalidRequest(_) => ErrorKind::InvalidRequest,
            Failure::Transport(TransportError::Token(_)) => ErrorKind::Token,
            Failure::Transport(error) if error.misconfiguration().is_some() => {
                ErrorKind::InvalidRequest
            }
            Failure::Transport(
                TransportError::TimedOut | TransportError::Body(BodyError::TimedOut),
            ) => ErrorKind::TimedOut,
            Failure::Transport(_) => ErrorKind::Transport,
        }
    }

    /// Returns the status code, or `None` if the last attempt didn't receive a complete response.
    pub fn status(&self) -> Option<StatusCode> {
        self.details.report()?.status()
    }

    /// Returns all response headers, including undocumented ones.
    pub fn headers(&self) -> Option<&HeaderMap> {
        self.details.report()?.headers()
    }

    /// Returns the raw response body. It's empty if the problem exposes the body as a stream.
    pub fn body(&self) -> Option<&Bytes> {
        self.details.report()?.body()
    }

    /// Returns the server's error message for any response with a status of 400 or above,
    /// documented or not.
    ///
    /// The message is taken from the first line of a plain text body, or from a JSON property such
    /// as `message`, `detail` or `error`. Property names that the contract marks as secret are
    /// skipped. The result never contains control characters, and is truncated to 200 characters.
    pub fn server_message(&self) -> Option<&str> {
        self.details.report()?.server_message()
    }

    /// Returns the `Retry-After` delay requested by the server or the authorization server.
    pub fn retry_after(&self) -> Option<Duration> {
        if let Details::Failure(Failure::Transport(error), _) = &*self.details {
            return error.retry_after();
        }
        retry_after(self.headers()?, crate::clock::system_time())
    }

    /// Returns one message for each way in which the request or response violates the contract.
    pub fn violations(&self) -> &[String] {
        match &*self.details {
            Details::Failure(Failure::Decode(failure), _) => &failure.sentences,
            Details::Failure(Failure::InvalidRequest(sentences), _)
            | Details::Failure(_, Report { mismatch: Mismatch::Content(sentences), .. }) => {
                sentences
            }
            Details::Events(error) => &error.violations,
            _ => &[],
        }
    }

    /// Returns the pagination error, if the kind is [`Page`](ErrorKind::Page).
    pub fn page_error(&self) -> Option<&PageError> {
        if let Details::Page(error) = &*self.details { Some(error) } else { None }
    }

    /// Returns advice on what to do next, such as whether to retry.
    #[doc(alias = "is_retryable")]
    pub fn verdict(&self) -> Verdict {
        match &*self.details {
            Details::Problem(_, report) | Details::Failure(_, report) => report.verdict,
            Details::Page(_) => Verdict::Final,
            Details::Events(error) => error.verdict,
            Details::Unfinished(_) => Verdict::OutcomeUnknown,
        }
    }

    /// Returns `true` if the call definitely had no effect. This means that every attempt either
    /// wasn't sent, received a problem with `effect: none`, or was rejected with a 4xx status
    /// (other than 408 or 499) for which the contract doesn't specify an effect.
    pub fn is_not_done(&self) -> bool {
        self.details.report().is_some_and(Report::is_not_done)
    }

    /// The documented error, if the call was made by the generated client `C`.
    #[doc(hidden)]
    pub fn stored_problem<C: 'static>(error: &Self) -> Option<&StoredProblem> {
        let Details::Problem(stored, _) = &*error.details else { return None };
        (stored.client == TypeId::of::<C>()).then_some(stored)
    }
}

impl<E: 'static> Error<E> {
    pub(super) fn from_problem(problem: StoredProblem, report: Report) -> Self {
        Self::new(Details::Problem(problem, report))
    }

    pub(super) fn from_failure(failure: Failure, report: Report) -> Self {
        Self::new(Details::Failure(failure, report))
    }

    pub(super) fn from_page(error: PageError) -> Self {
        Self::new(Details::Page(error))
    }

    pub(super) fn from_events(error: EventsError) -> Self {
        Self::new(Details::Events(error))
    }

    pub(super) fn unfinished(start: CallName) -> Self {
        Self::new(Details::Unfinished(start))
    }

    /// Makes the error of a request for progress that of the call which started the work. The work
    /// goes on, however certain it is that this request had no effect.
    pub(super) fn while_waiting<Start: 'static>(self) -> Error<Start> {
        let mut details = Arc::into_inner(self.details).expect(UNSHARED);
        if let Details::Problem(_, report) | Details::Failure(_, report) = &mut details {
            report.leave_outcome_unknown();
        }
        Error::new(details)
    }

    fn new(details: Details) -> Self {
        #[cfg(feature = "server")]
        crate::server::register_eraser(TypeId::of::<Self>(), |error| {
            let details = Arc::clone(&crate::server::downcast::<Self>(error)?.details);
            Some(Box::new(Error::<AnyProblem> { details, problem: PhantomData }))
        });
        Self { details: Arc::new(details), problem: PhantomData }
    }
}

impl<E: Response> From<Error<E>> for Error {
    fn from(error: Error<E>) -> Self {
        error.erase()
    }
}

impl Details {
    fn problem<E: 'static>(&self) -> Option<&E> {
        if let Self::Problem(stored, _) = self { stored.value.downcast_ref() } else { None }
    }

    fn report(&self) -> Option<&Report> {
        match self {
            Self::Problem(_, report) | Self::Failure(_, report) => Some(report),
            Self::Page(_) | Self::Events(_) | Self::Unfinished(_) => None,
        }
    }
}

fn reason(failure: &Failure) -> Reason<'_> {
    match failure {
        Failure::Undocumented(response) => Reason::Undocumented(response),
        Failure::Transport(error) => Reason::Transport(error),
        Failure::Decode(failure) => Reason::Decode(failure),
        Failure::TooLarge(failure) => Reason::TooLarge(failure),
        Failure::InvalidRequest(sentences) => Reason::InvalidRequest(sentences),
    }
}

impl<E> fmt::Display for Error<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &*self.details {
            Details::Problem(_, report) => report.write(Reason::Problem, f),
            Details::Failure(failure, report) => report.write(reason(failure), f),
            Details::Page(error) => fmt::Display::fmt(error, f),
            Details::Events(error) => f.write_str(&error.text),
            Details::Unfinished(start) => {
                write!(f, "timed out waiting for {start}; the operation may still be running")
            }
        }
    }
}

impl<E> std::error::Error for Error<E> {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match &*self.details {
            Details::Failure(failure, _) => reason(failure).source(),
            Details::Events(EventsError { source: Some(source), .. }) => Some(source),
            _ => None,
        }
    }
}

impl<E> fmt::Debug for Error<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(report) = self.details.report() {
            return report.show("Error", self, f);
        }

        let mut output = f.debug_struct("Error");
        output.field("text", &self.to_string());
        if let Some(source) = std::error::Error::source(self) {
            output.field("source", &source);
        }
        output.finish_non_exhaustive()
    }
}
