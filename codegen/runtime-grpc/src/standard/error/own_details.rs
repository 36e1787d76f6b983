//! A `tonic::Status` of a handler, whose details can be any bytes instead of a `google.rpc.Status`.

use tonic::Status;

use super::problem::MAX_DETAILS_SIZE;
use super::{MethodError, Problem};

/// The status to send, if it is one of the errors `E`. With details of its own, only code and
/// message decide that.
pub(crate) fn sendable<E: MethodError>(status: &Status, service: &str) -> Option<Status> {
    let as_error = |status: &Status| E::from_status(status).map(|error| error.into_status(service));
    if status.details().is_empty() || has_standard_details(status) {
        return as_error(status);
    }
    let bare = as_error(&Status::with_metadata(
        status.code(),
        status.message(),
        status.metadata().clone(),
    ))?;
    if status.details().len() > MAX_DETAILS_SIZE {
        tracing::warn!("the details of an error are not sent, because the status is too large");
        return Some(bare);
    }
    let details = status.details().to_vec().into();
    Some(Status::with_details_and_metadata(
        bare.code(),
        bare.message(),
        details,
        bare.metadata().clone(),
    ))
}

/// Many other messages decode as a `google.rpc.Status` too, but not with the URL of a type in it.
fn has_standard_details(status: &Status) -> bool {
    Problem::from_status(status)
        .is_some_and(|problem| problem.details().iter().any(|any| any.type_url.contains('/')))
}
