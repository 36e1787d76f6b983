//! Responses that the application writes for rejected requests.

use super::error_response::ErrorContext;
use super::rejection::{Rejection, RejectionKind, RequestViolation};
use crate::server::surface::{Fault, Operation, ServiceError};
use axum::body::Body;
use http::{Response, StatusCode};
use std::fmt;

/// Describes a request that's about to be rejected, or whose handler failed. Passed to the
/// [`Service::on_refusal`] callback.
///
/// [`Service::on_refusal`]: crate::server::Service::on_refusal
#[doc(alias = "Rejection")]
pub struct Refusal<'r> {
    pub(crate) context: &'r ErrorContext<'r>,
    pub(crate) rejection: &'r Rejection,
    /// The status of the default response.
    pub status: StatusCode,
}

/// The reason a request was rejected.
#[doc(alias = "RejectionReason")]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefusalReason {
    /// The request failed one of the operation's checks, or the handler failed.
    Fault(Fault),
    /// The error occurred outside of any operation.
    Service(ServiceError),
}

impl Refusal<'_> {
    /// Returns the operation that the request matched, if any.
    pub fn operation(&self) -> Option<&'static Operation> {
        self.context.operation
    }

    /// Returns the reason for the rejection.
    pub fn reason(&self) -> RefusalReason {
        match self.rejection.kind {
            RejectionKind::Prepared(_, fault) | RejectionKind::Fault(fault) => {
                RefusalReason::Fault(fault)
            }
            RejectionKind::Service(error) => RefusalReason::Service(error),
            RejectionKind::Denied(_) => RefusalReason::Fault(Fault::Denied),
        }
    }

    /// Returns a caller-facing message that includes all violations.
    pub fn detail(&self) -> String {
        self.rejection.detail()
    }

    /// Returns the request's validation errors, up to 100 of each kind.
    pub fn violations(&self) -> &[RequestViolation] {
        &self.rejection.violations
    }

    /// Returns the request path.
    pub fn path(&self) -> &str {
        self.context.instance
    }

    /// Returns the request ID.
    pub fn request_id(&self) -> &str {
        self.context.request_id
    }
}

impl fmt::Debug for Refusal<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Refusal({:?}: {})", self.reason(), self.detail())
    }
}

/// The function that [`Service::on_refusal`](crate::server::Service::on_refusal) receives.
pub(crate) type RefusalHook = dyn Fn(&Refusal<'_>) -> Option<Response<Body>> + Send + Sync;
