//! Errors of a client call.

use std::time::Duration;

use super::contract::{Effect, Outcome};
use super::contract_violation::ContractViolation;
use super::problem::MethodError;
use crate::redacted::ShownStatus;

/// The error returned by a failed call.
///
/// If a request exceeds the `max_encoding_message_size` of a client passed to `from_tonic_client`,
/// tonic reports a broken connection. The result is `CallError::Transport`, rather than an
/// `OUT_OF_RANGE` error that includes the sizes.
///
/// tonic panics on error details that aren't valid base64. The client reports this as a
/// `ContractViolation`, but with `panic = "abort"` the program aborts.
#[derive(Debug)]
pub enum CallError<E> {
    /// The server reported a problem that the contract lists for the method.
    Problem(E),
    /// The server sent something that the contract does not allow.
    Violation(ContractViolation),
    /// The connection failed, or the deadline passed.
    Transport(TransportError),
}

/// A connection failure or an expired deadline.
pub struct TransportError {
    status: Box<tonic::Status>,
}

impl std::fmt::Debug for TransportError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("TransportError").field("status", &ShownStatus(&self.status)).finish()
    }
}

impl TransportError {
    pub(crate) fn new(status: tonic::Status) -> Self {
        Self { status: Box::new(status) }
    }

    pub(crate) fn timeout() -> Self {
        Self::new(tonic::Status::deadline_exceeded("no response before the deadline"))
    }

    /// Returns `true` if the deadline expired.
    pub fn is_timeout(&self) -> bool {
        self.status.code() == tonic::Code::DeadlineExceeded
    }

    /// Returns the underlying tonic status.
    pub fn status(&self) -> &tonic::Status {
        &self.status
    }
}

impl<E: MethodError> CallError<E> {
    /// Returns the method's error, if the server reported one.
    pub fn problem(&self) -> Option<&E> {
        if let Self::Problem(problem) = self { Some(problem) } else { None }
    }

    /// Returns whether the failed call changed anything.
    ///
    /// This is [`Outcome::Unknown`] unless the server reported the outcome in a valid problem.
    pub fn outcome(&self) -> Outcome {
        match self {
            Self::Problem(problem) => problem.outcome(),
            Self::Violation(_) | Self::Transport(_) => Outcome::Unknown,
        }
    }

    /// Returns `true` if the contract allows retrying the request.
    pub fn is_retryable(&self) -> bool {
        match self {
            Self::Problem(problem) => problem.is_retryable(),
            Self::Violation(_) => false,
            Self::Transport(_) => E::METHOD.effect != Effect::Mutate,
        }
    }

    /// Returns how long the server asked the client to wait before retrying.
    pub fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::Problem(problem) => problem.retry_after(),
            Self::Violation(_) | Self::Transport(_) => None,
        }
    }
}

impl<E: MethodError> std::fmt::Display for CallError<E> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let method = E::METHOD.name;
        match self {
            Self::Problem(problem) => write!(f, "`{method}` failed with {}", problem.code().name),
            Self::Violation(_) => write!(f, "the response to `{method}` violates the contract"),
            Self::Transport(error) if error.is_timeout() => write!(f, "`{method}` timed out"),
            Self::Transport(_) => write!(f, "`{method}` could not be called"),
        }
    }
}

impl<E: MethodError + std::error::Error> std::error::Error for CallError<E> {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Self::Problem(problem) => Some(problem),
            Self::Violation(violation) => Some(violation),
            Self::Transport(error) => Some(&*error.status),
        }
    }
}
