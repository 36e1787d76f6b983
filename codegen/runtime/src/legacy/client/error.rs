//! The errors of calls, of waiting and of pagers before the interface `v4`.

use super::DetailedError;
use crate::client::error::UNSENDABLE;
use crate::client::incoming::Failure;
use crate::client::{DecodeFailure, PageError, TransportError, UndocumentedResponse};
use crate::message::ProblemStatus;
use http::StatusCode;
use std::error::Error;
use std::fmt;

/// The reason why a call did not succeed. `E` is the error enum of the operation.
#[doc(hidden)]
#[derive(Debug)]
pub enum CallError<E> {
    /// One of the problems that the operation documents.
    Problem(E),
    /// A response that the contract does not document, for example from a newer server or a proxy.
    Undocumented(Box<UndocumentedResponse>),
    /// The server could not be reached, or the connection broke. [`is_not_sent`](Self::is_not_sent)
    /// tells these apart.
    Transport(TransportError),
    /// A documented response whose content violates the contract.
    Decode(Box<DecodeFailure>),
    /// The request cannot be sent because it violates the contract.
    InvalidRequest(Vec<String>),
}

impl<E> CallError<E> {
    /// Returns true if it is certain that the server has not received the request, so that it is
    /// safe to send it again. Earlier attempts that the server has refused without an effect do not
    /// count.
    pub fn is_not_sent(&self) -> bool {
        match self {
            Self::InvalidRequest(_) => true,
            Self::Transport(error) => error.is_not_sent(),
            Self::Problem(_) | Self::Undocumented(_) | Self::Decode(_) => false,
        }
    }

    /// Returns true unless this error proves that the server has not done what was requested.
    ///
    /// No response proves that: a problem can be the 504 of a gateway, or the 404 for a repeated
    /// `DELETE` whose first attempt succeeded. So the result is only false if the request [was not
    /// sent](Self::is_not_sent). The error of a [detailed](super::CallFuture::detailed) call knows
    /// the contract and all attempts, and tells these cases apart.
    pub fn is_outcome_unknown(&self) -> bool {
        !self.is_not_sent()
    }
}

impl<E: ProblemStatus> CallError<E> {
    /// The status code of the response; `None` if the request was not sent or no complete response
    /// arrived.
    pub fn status(&self) -> Option<StatusCode> {
        match self {
            Self::Problem(problem) => StatusCode::from_u16(problem.status_code()).ok(),
            Self::Undocumented(response) => Some(response.status),
            Self::Decode(failure) => Some(failure.status),
            Self::Transport(_) | Self::InvalidRequest(_) => None,
        }
    }
}

impl<E: fmt::Display> fmt::Display for CallError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Problem(problem) => problem.fmt(f),
            Self::Undocumented(response) => response.fmt(f),
            Self::Transport(error) => error.fmt(f),
            Self::Decode(failure) => failure.fmt(f),
            Self::InvalidRequest(sentences) => write!(f, "{UNSENDABLE}: {}", sentences.join("; ")),
        }
    }
}

impl<E: fmt::Display + fmt::Debug> Error for CallError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Transport(error) => error.source(),
            Self::Problem(_)
            | Self::Undocumented(_)
            | Self::Decode(_)
            | Self::InvalidRequest(_) => None,
        }
    }
}

/// The reason why waiting for long-running work failed. The work may go on, and the future can
/// [resume](super::WaitFuture::resume) waiting.
#[doc(hidden)]
#[derive(Debug)]
pub enum WaitError<E, P> {
    /// The call that starts the work failed.
    Call(CallError<E>),
    /// A call that asks for the progress failed.
    Poll(CallError<P>),
    /// The work took longer than the contract allows.
    TimedOut,
}

impl<E: fmt::Display, P: fmt::Display> fmt::Display for WaitError<E, P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Call(error) => error.fmt(f),
            Self::Poll(error) => error.fmt(f),
            Self::TimedOut => f.write_str("the work took longer than the contract allows"),
        }
    }
}

impl<E, P> Error for WaitError<E, P>
where
    E: fmt::Display + fmt::Debug,
    P: fmt::Display + fmt::Debug,
{
}

impl<E> From<Failure> for CallError<E> {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Undocumented(answer) => Self::Undocumented(answer),
            Failure::Transport(error) => Self::Transport(error),
            Failure::Decode(failure) | Failure::TooLarge(failure) => Self::Decode(failure),
            Failure::InvalidRequest(sentences) => Self::InvalidRequest(sentences),
        }
    }
}

/// The reason why a pager stopped before the end of the list. `E` is the error enum of the
/// operation.
#[doc(hidden)]
#[derive(Debug)]
#[non_exhaustive]
pub enum PagingError<E> {
    /// The call for a page failed.
    Call(DetailedError<E>),
    /// The call succeeded, but its response does not lead to the rest of the list.
    Page(PageError),
}

impl<E> PagingError<E> {
    /// The documented problem that the server responded with, if that is the reason.
    pub fn problem(&self) -> Option<&E> {
        match self {
            Self::Call(error) => error.problem(),
            Self::Page(_) => None,
        }
    }
}

impl<E> fmt::Display for PagingError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Call(error) => fmt::Display::fmt(error, f),
            Self::Page(error) => fmt::Display::fmt(error, f),
        }
    }
}

impl<E: fmt::Debug> Error for PagingError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Call(error) => error.source(),
            Self::Page(_) => None,
        }
    }
}
