//! The reason why a call, a list, a stream or a wait has failed.

use super::{DecodeFailure, ErrorKind, StoredProblem, TransportError};
use crate::client::paging::PageError;
use crate::client::reply::RawResponse;
use crate::client::resume::EventsError;
use crate::client::span::CallName;
use crate::message::body::BodyError;
use std::error::Error;

/// What went wrong. The step that fails creates it, and it ends up in an [`Error`](super::Error).
///
/// The variants are in the order of those steps. Large ones are boxed, since every step of a call
/// returns this type.
pub(crate) enum Cause {
    /// The request can't be sent, for these reasons.
    InvalidRequest(Vec<String>),
    /// No complete response has arrived.
    Transport(TransportError),
    /// The contract does not document this response.
    Undocumented(Box<RawResponse>),
    Decode(Box<DecodeFailure>),
    /// The decoded values exceed their limit.
    TooLarge(Box<DecodeFailure>),
    /// The response is one of the operation's documented errors.
    Problem(StoredProblem),
    Page(Box<PageError>),
    Events(Box<EventsError>),
    /// The work that this call has started took longer than the contract allows.
    Unfinished(CallName),
}

impl Cause {
    pub(super) fn kind(&self) -> ErrorKind {
        match self {
            Self::InvalidRequest(_) => ErrorKind::InvalidRequest,
            Self::Transport(error) => kind_of_transport_error(error),
            Self::Undocumented(_) => ErrorKind::Undocumented,
            Self::Decode(_) => ErrorKind::InvalidResponse,
            Self::TooLarge(_) => ErrorKind::TooLarge,
            Self::Problem(_) => ErrorKind::Problem,
            Self::Page(_) => ErrorKind::Page,
            Self::Events(error) => error.kind,
            Self::Unfinished(_) => ErrorKind::TimedOut,
        }
    }

    /// The response, if one has arrived that can't be decoded.
    pub(crate) fn response(&self) -> Option<&RawResponse> {
        match self {
            Self::Undocumented(response) => Some(response),
            Self::Decode(failure) | Self::TooLarge(failure) => Some(&failure.response),
            _ => None,
        }
    }

    pub(super) fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            // The error's text already has the cause of a misconfiguration.
            Self::Transport(error) if error.misconfiguration().is_none() => error.source(),
            Self::Events(error) => error.source.as_ref().map(|source| source as _),
            _ => None,
        }
    }
}

impl From<BodyError> for Cause {
    fn from(error: BodyError) -> Self {
        Self::Transport(TransportError::Body(error))
    }
}

fn kind_of_transport_error(error: &TransportError) -> ErrorKind {
    match error {
        TransportError::Body(BodyError::TooLarge(_)) => ErrorKind::TooLarge,
        TransportError::Token(_) => ErrorKind::Token,
        _ if error.misconfiguration().is_some() => ErrorKind::InvalidRequest,
        TransportError::TimedOut | TransportError::Body(BodyError::TimedOut) => ErrorKind::TimedOut,
        TransportError::Body(_) | TransportError::Failed(_) => ErrorKind::Transport,
    }
}
