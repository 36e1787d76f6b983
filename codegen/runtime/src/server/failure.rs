//! Errors of handlers: problems of the contract, and internal failures.

use super::context::Context;
use super::rejection::{Rejection, RejectionKind, RequestViolation};
use super::surface::Fault;
use crate::types::ConstraintError;
use std::any::Any;
use std::error::Error;
use std::fmt;
use std::panic::Location;

type Cause = Box<dyn Error + Send + Sync>;

/// The reason why a handler did not succeed. `E` is the error enum of the operation.
///
/// `?` creates it from a problem that the operation documents, from the error enum of an operation
/// that documents no others, and from any other error, such as one of a database. The last
/// becomes [`Failure::Internal`]: the cause is logged together with its location, and the caller
/// receives the contract's response to internal errors, or status 500. But if reading the body of
/// the request has failed, that is the caller's fault, and the status is 413, 408 or 400.
///
/// ```
/// use counterpart::server::{Call, Failure};
/// use provisioner::operations::{GetOperationError, GetOperationRequest, GetOperationResponse};
/// # use provisioner::types::{OperationId, OperationOutcome};
/// # fn find(_: &OperationId) -> std::io::Result<Option<OperationOutcome>> { Ok(None) }
///
/// async fn get_operation(
///     _: Call,
///     request: GetOperationRequest,
/// ) -> Result<GetOperationResponse, Failure<GetOperationError>> {
///     let outcome = find(&request.operation_id)?.ok_or(GetOperationError::NotFound)?;
///     Ok(GetOperationResponse::Ok(outcome))
/// }
/// ```
///
/// A function that several handlers call names the problems that it needs. It can be used in every
/// operation that documents them:
///
/// ```
/// # use counterpart::server::Failure;
/// # use provisioner::operations::GetOperationError;
/// fn read<E: From<GetOperationError>>(path: &str) -> Result<String, Failure<E>> {
///     if !std::fs::exists(path)? {
///         return Err(GetOperationError::NotFound.into());
///     }
///     Ok(std::fs::read_to_string(path)?)
/// }
/// ```
#[derive(Debug)]
pub enum Failure<E> {
    /// A problem that the operation documents.
    Problem(E),
    /// The request violates constraints that the contract leaves to the handler.
    Invalid(ConstraintError),
    /// Any other failure.
    Internal(Internal),
}

impl<E, C: Into<Cause>> From<C> for Failure<E> {
    #[track_caller]
    fn from(cause: C) -> Self {
        Self::Internal(Internal::from(cause))
    }
}

impl<E> From<Internal> for Failure<E> {
    fn from(failure: Internal) -> Self {
        Self::Internal(failure)
    }
}

impl<E> From<ConstraintError> for Failure<E> {
    fn from(error: ConstraintError) -> Self {
        Self::Invalid(error)
    }
}

impl<E> Failure<E> {
    /// The problem of the contract, or the rejection that leads to another response. Internal
    /// failures are logged.
    pub(super) fn into_problem(self, context: &Context) -> Result<E, Rejection> {
        match self {
            Self::Problem(problem) => Ok(problem),
            Self::Invalid(error) => {
                let violations = RequestViolation::all(&error.into_invalid(), None);
                Err(Rejection::invalid(RejectionKind::Fault(Fault::Constraint), violations)
                    .after_call())
            }
            Self::Internal(failure) => {
                if let Some(error) = context.body_watch.get().and_then(|watch| watch.take_error()) {
                    tracing::info!(
                        cause = failure.cause() as &dyn Error,
                        "the request body has failed"
                    );
                    return Err(super::receive::rejection(error).after_call());
                }
                failure.log();
                Err(Rejection::internal().after_call())
            }
        }
    }
}

/// An internal failure: its cause, and the line that returned it. Functions that document no
/// problems return it.
pub struct Internal {
    cause: Cause,
    place: &'static Location<'static>,
}

impl<C: Into<Cause>> From<C> for Internal {
    #[track_caller]
    fn from(cause: C) -> Self {
        Self { cause: cause.into(), place: Location::caller() }
    }
}

impl Internal {
    /// The cause.
    pub fn cause(&self) -> &(dyn Error + Send + Sync + 'static) {
        &*self.cause
    }

    pub(super) fn log(&self) {
        tracing::error!(cause = self.cause() as &dyn Error, place = %self.place, "the operation failed");
    }
}

impl fmt::Debug for Internal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Internal({:?} at {})", self.cause, self.place)
    }
}

impl fmt::Display for Internal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.cause.fmt(f)
    }
}

/// Logs the message of a panic.
pub(super) fn log_panic(payload: &(dyn Any + Send)) {
    let text = payload
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| payload.downcast_ref::<String>().map(String::as_str));
    tracing::error!(panic = text.unwrap_or("a panic without a message"), "the operation panicked");
}
