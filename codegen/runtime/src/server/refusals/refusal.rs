//! Responses that the application writes for rejected requests.

use super::error_response::ErrorContext;
use super::rejection::{Rejection, RejectionKind, RequestViolation};
use crate::server::surface::{Fault, Operation, ServiceError};
use axum::body::Body;
use http::{Response, StatusCode};
use std::fmt;

/// A request that the service is about to reject, or whose handler failed. [`Service::on_refusal`]
/// passes it to the application.
///
/// [`Service::on_refusal`]: crate::server::Service::on_refusal
pub struct Refusal<'r> {
    pub(crate) context: &'r ErrorContext<'r>,
    pub(crate) rejection: &'r Rejection,
    /// The status of the response that is sent otherwise.
    pub status: StatusCode,
}

/// The reason why a request is rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefusalReason {
    /// A check of the operation failed, or its handler.
    Fault(Fault),
    /// No operation handles the request.
    Service(ServiceError),
}

impl Refusal<'_> {
    /// The operation, if the request has one.
    pub fn operation(&self) -> Option<&'static Operation> {
        self.context.operation
    }

    /// The reason.
    pub fn reason(&self) -> RefusalReason {
        match self.rejection.kind {
            RejectionKind::Prepared(_, fault) | RejectionKind::Fault(fault) => {
                RefusalReason::Fault(fault)
            }
            RejectionKind::Service(error) => RefusalReason::Service(error),
            RejectionKind::Denied(_) => RefusalReason::Fault(Fault::Denied),
        }
    }

    /// A text for the caller. It contains all violations.
    pub fn detail(&self) -> String {
        self.rejection.detail()
    }

    /// The violations of the contract in the request, at most 100 of each kind.
    pub fn violations(&self) -> &[RequestViolation] {
        &self.rejection.violations
    }

    /// The path of the request.
    pub fn path(&self) -> &str {
        self.context.instance
    }

    /// The id of the request.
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
