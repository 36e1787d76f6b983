//! Errors of a client call.

use std::error::Error;
use std::fmt;

use counterpart_core::erasure;
use tokio::time::Instant;
use tonic::{Code, Status, TimeoutExpired};

use super::AnyProblem;
use super::observed::take_server_mark;
use crate::interruption::is_local;
use crate::redacted::ShownStatus;
use crate::standard::error::received::mark_as_received;
use crate::standard::{MethodError, Problem};

/// The error returned by a failed call. `E` is the method's error type.
///
/// Without a type parameter, it's the [erased](Self::erase) error of any method.
pub enum CallError<E = AnyProblem> {
    /// The server reported one of the method's errors.
    ///
    /// [`MethodError::problem`] returns its details and metadata.
    Problem(E),
    /// Any other status, unchanged. It may come from a proxy, request validation or a newer server.
    /// The client also uses this variant for messages that are too large or fail to decode, and for
    /// [a request stream that fails](super::try_request).
    ///
    /// Non-gRPC responses end up here too, with a code derived from the HTTP status: a proxy's 502,
    /// 503 or 504 becomes `UNAVAILABLE`. Clients for strict services report these as
    /// `CallError::Violation` instead.
    Status(Status),
    /// The connection failed, or the deadline passed while the client was waiting.
    ///
    /// Failing to connect results in `UNAVAILABLE`. A broken connection can also result in
    /// `UNKNOWN`, `CANCELLED` or `INTERNAL`.
    Transport(Status),
}

impl<E: MethodError> CallError<E> {
    /// Returns the method's error, if the server reported one.
    pub fn problem(&self) -> Option<&E> {
        if let Self::Problem(problem) = self { Some(problem) } else { None }
    }

    /// Like [`problem`](Self::problem), but by value. Any other error is returned unchanged.
    pub fn into_problem(self) -> Result<E, Self> {
        if let Self::Problem(problem) = self { Ok(problem) } else { Err(self) }
    }

    /// Erases the method's error type, so that one function can handle every method's errors.
    ///
    /// An HTTP handler doesn't need to call this: the router's `map_error` function for `CallError`
    /// receives every method's errors. But without it, a function for the error's source, such as
    /// `io::Error`, takes precedence.
    ///
    /// ```
    /// use spicedb::grpc::CallError;
    /// use spicedb::schema_service::Client;
    /// use spicedb::types::authzed::api::v1::ReadSchemaRequest;
    ///
    /// async fn schema(client: &Client) -> Result<String, CallError> {
    ///     let response = client.read_schema(ReadSchemaRequest {}).await;
    ///     Ok(response.map_err(CallError::erase)?.into_inner().text)
    /// }
    /// ```
    pub fn erase(self) -> CallError {
        match self {
            Self::Problem(error) => CallError::Problem(AnyProblem::new(error)),
            Self::Status(status) => CallError::Status(status),
            Self::Transport(status) => CallError::Transport(status),
        }
    }

    /// Returns the status code, regardless of the variant.
    pub fn code(&self) -> Code {
        match self {
            Self::Problem(error) => error.code(),
            Self::Status(status) | Self::Transport(status) => status.code(),
        }
    }

    /// Returns the status message, regardless of the variant.
    pub fn message(&self) -> &str {
        match self {
            Self::Problem(error) => error.problem().message(),
            Self::Status(status) | Self::Transport(status) => status.message(),
        }
    }

    /// Returns the first error detail of type `D`, regardless of the variant.
    pub fn find_detail<D: crate::standard::details::Detail>(&self) -> Option<D> {
        match self {
            Self::Problem(error) => error.problem().find_detail(),
            Self::Status(status) | Self::Transport(status) => {
                Problem::from_status(status)?.find_detail()
            }
        }
    }

    /// Lets an HTTP router pass errors of this type to a `map_error` function for `CallError`.
    pub(super) fn register_eraser() {
        erasure::register::<Self>(|error| {
            let copy = match erasure::downcast::<Self>(error)? {
                Self::Problem(problem) => Self::Problem(E::duplicate(problem)?),
                Self::Status(status) => Self::Status(status.clone()),
                Self::Transport(status) => Self::Transport(status.clone()),
            };
            Some(Box::new(copy.erase()))
        });
    }

    /// Returns true if connecting failed or the connection broke.
    pub(super) fn is_connection_failure(&self) -> bool {
        let codes = [Code::Unavailable, Code::Unknown, Code::Cancelled, Code::Internal];
        matches!(self, Self::Transport(status) if codes.contains(&status.code()))
    }

    pub(super) fn from_status(mut status: Status) -> Self {
        // The channel of tonic has a timer of its own, which it reports as `CANCELLED`.
        if std::iter::successors(status.source(), |error| (*error).source())
            .any(<dyn Error>::is::<TimeoutExpired>)
        {
            return Self::timeout();
        }
        let is_from_server = take_server_mark(&mut status);
        if !is_from_server && is_local(&status) {
            return Self::Transport(status);
        }
        mark_as_received(&mut status);
        let problem = if is_from_server { E::from_status(&status) } else { None };
        problem.map_or(Self::Status(status), Self::Problem)
    }

    /// At the deadline, grpc-go resets the stream, which reads as `CANCELLED` and can arrive before
    /// our timer fires.
    pub(super) fn from_status_with_deadline(status: Status, deadline: Option<Instant>) -> Self {
        let is_late = status.code() == Code::Cancelled
            && deadline.is_some_and(|deadline| deadline <= Instant::now());
        if is_late { Self::timeout() } else { Self::from_status(status) }
    }

    pub(super) fn timeout() -> Self {
        Self::Transport(Status::deadline_exceeded("no response before the deadline"))
    }
}

impl<E: fmt::Debug> fmt::Debug for CallError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Problem(error) => f.debug_tuple("Problem").field(error).finish(),
            Self::Status(status) => f.debug_tuple("Status").field(&ShownStatus(status)).finish(),
            Self::Transport(status) => {
                f.debug_tuple("Transport").field(&ShownStatus(status)).finish()
            }
        }
    }
}

impl<E: MethodError> fmt::Display for CallError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Problem(error) => write!(f, "the call failed with {error}"),
            Self::Status(status) => {
                write!(f, "the call failed with {:?}: {}", status.code(), status.message())
            }
            Self::Transport(status) => write!(f, "the call got no response: {}", status.message()),
        }
    }
}

impl<E: MethodError> Error for CallError<E> {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        match self {
            Self::Problem(_) => None,
            Self::Status(status) | Self::Transport(status) => status.source(),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::standard::StatusError;

    #[test]
    fn only_a_cancellation_after_the_deadline_is_a_timeout() {
        let passed = Instant::now();
        let distant = Instant::now() + Duration::from_hours(1);
        for (sent, deadline, expected) in [
            (Code::Cancelled, Some(passed), Code::DeadlineExceeded),
            (Code::Cancelled, Some(distant), Code::Cancelled),
            (Code::Cancelled, None, Code::Cancelled),
            (Code::NotFound, Some(passed), Code::NotFound),
        ] {
            let error = CallError::<StatusError>::from_status_with_deadline(
                Status::new(sent, ""),
                deadline,
            );
            assert_eq!(error.code(), expected);
        }
    }
}
