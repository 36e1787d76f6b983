//! Errors of handlers.

use std::error::Error;
use std::fmt;
use std::panic::Location;

use tonic::Status;

use super::{Call, Interrupted};
use crate::redacted::ShownStatus;
use crate::standard::error::own_details::sendable;
use crate::standard::error::received::{has_received_metadata, may_be_received};
use crate::standard::{MethodError, StatusError};
use crate::validation::Violations;

pub(super) type Cause = Box<dyn Error + Send + Sync>;

// The reasons for sending `INTERNAL` instead of a handler's error.
const UNMAPPED: &str = "sent `INTERNAL` because the error isn't a `Status`; if it has a type \
    of your own, pass a function for that type to the service's `map_error`";
const HAS_SOURCE: &str = "sent `INTERNAL` because a `Status` with a source may come from an \
    upstream call; remove the source, or call `forward_backend_statuses()` on the service";
const HAS_METADATA: &str = "sent `INTERNAL` because a `Status` with metadata may come from an \
    upstream call; set your own metadata with `call.edit_trailers()`, or call \
    `forward_backend_statuses()` on the service";
const UNDECLARED: &str = "sent `INTERNAL` because the `Status` matches none of the method's \
    errors; add it to the method's `errors` in the declarations file";

/// The error returned by a handler. `E` is the method's error type.
///
/// `?` and `.into()` accept both the method's own errors and any other error, such as a database
/// error. Other errors are logged with their source location, and the caller receives `INTERNAL`
/// without the cause. To send another status, use [`map_error`](super::Server::map_error):
/// implementing `From<YourError>` for `Status` isn't enough.
///
/// A `tonic::Status` that matches one of the method's errors is sent with its details, whatever
/// their format. Any other status is treated as an internal error, as is a `tonic::Status` [from an
/// upstream call](super::Server::forward_backend_statuses). A problem from an upstream call is
/// sent without its metadata.
///
/// ```
/// use counterpart_grpc::standard::{Failure, StatusError};
///
/// fn read(path: &str) -> Result<String, Failure<StatusError>> {
///     if !std::fs::exists(path)? {
///         return Err(StatusError::NotFound("no such file".into()).into());
///     }
///     Ok(std::fs::read_to_string(path)?)
/// }
/// ```
#[derive(Debug)]
#[non_exhaustive]
pub enum Failure<E> {
    /// One of the method's errors.
    Problem(E),
    /// The server does not implement the method.
    Unimplemented,
    /// Any other failure.
    Internal(Internal),
    /// The request failed validation. The caller receives the same `INVALID_ARGUMENT` that the
    /// server's own validation produces, even if the method doesn't declare it.
    Invalid(Violations),
}

impl<E, C: Into<Cause>> From<C> for Failure<E> {
    #[track_caller]
    fn from(cause: C) -> Self {
        Self::Internal(Internal { cause: cause.into(), place: Location::caller() })
    }
}

#[diagnostic::do_not_recommend]
impl<E: From<StatusError>> From<StatusError> for Failure<E> {
    fn from(error: StatusError) -> Self {
        Self::Problem(error.into())
    }
}

impl<E: MethodError> Failure<E> {
    pub(super) fn into_status(self, call: &Call) -> Status {
        let mut status = match self {
            Self::Problem(error) => error.into_status(call.service()),
            Self::Unimplemented => not_implemented(),
            Self::Invalid(violations) => violations.into_status(),
            Self::Internal(failure) if failure.cause.is::<Interrupted>() => {
                Status::cancelled(failure.to_string())
            }
            Self::Internal(Internal { cause, place }) => {
                let cause = call.settings().error_mappings.apply(cause);
                Internal { cause, place }.to_status::<E>(call)
            }
        };
        // The headers and trailers of a backend are meant for this service, and can contain its
        // session.
        if has_received_metadata(&status) {
            status.metadata_mut().clear();
        }
        status
    }
}

/// The treatment of a `tonic::Status` that a handler got from another call.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BackendStatuses {
    Sent,
    Masked,
}

/// An internal error, along with the source location that returned it.
pub struct Internal {
    cause: Cause,
    place: &'static Location<'static>,
}

impl Internal {
    /// Returns the underlying error.
    pub fn cause(&self) -> &(dyn Error + Send + Sync + 'static) {
        &*self.cause
    }

    /// Returns the cause if it's a status that may be sent, and otherwise logs it.
    fn to_status<E: MethodError>(&self, call: &Call) -> Status {
        let Some(status) = self.cause.downcast_ref::<Status>() else {
            return self.log(call, UNMAPPED);
        };
        if call.settings().backend_statuses == BackendStatuses::Masked && may_be_received(status) {
            let reason = if status.source().is_some() { HAS_SOURCE } else { HAS_METADATA };
            return self.log(call, reason);
        }
        sendable::<E>(status, call.service()).unwrap_or_else(|| self.log(call, UNDECLARED))
    }

    fn log(&self, call: &Call, masked: &str) -> Status {
        let service = call.service();
        let method = call.method();
        let cause = self.cause() as &dyn Error;
        tracing::error!(service, method, cause, place = %self.place, masked, "the handler failed");
        internal_error()
    }
}

impl fmt::Debug for Internal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut output = f.debug_struct("Internal");
        match self.cause.downcast_ref::<Status>() {
            Some(status) => output.field("cause", &ShownStatus(status)),
            None => output.field("cause", &self.cause),
        };
        output.field("place", &self.place).finish()
    }
}

impl fmt::Display for Internal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.cause.fmt(f)
    }
}

/// The default of a function of `PartialHandlers`.
pub fn unimplemented<A, R, E>(_arguments: A) -> std::future::Ready<Result<R, Failure<E>>> {
    std::future::ready(Err(Failure::Unimplemented))
}

pub(super) fn not_implemented() -> Status {
    Status::unimplemented("the server does not implement this method")
}

pub(super) fn internal_error() -> Status {
    Status::internal("internal error")
}
