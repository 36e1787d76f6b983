//! The `Failure` wrapper around the errors of handlers and authenticators, which the `legacy`
//! interface doesn't have.

use counterpart_model::Operation;
use counterpart_model::interface::Difference;

use crate::context::scope::Scope;

/// The error type in the signature of a handler or an authenticator.
pub(super) fn handler_error(error: &str, scope: &mut Scope<'_>) -> String {
    if scope.interface.has(Difference::HandlerFailures) {
        format!("{}<{error}>", scope.import("counterpart::server::Failure"))
    } else {
        error.to_owned()
    }
}

/// The result of a handler in the interfaces that have no alias for it.
pub(super) fn handler_result(operation: &Operation, scope: &mut Scope<'_>) -> String {
    let mut response = operation.names.response.clone();
    if crate::operations::is_recorded(operation) {
        response = format!("{}<{response}>", scope.import("counterpart::server::Recorded"));
    }
    format!("Result<{response}, {}>", handler_error(&operation.names.error, scope))
}

/// Makes the call of a handler or an authenticator a future whose error is a `Failure`.
pub(super) fn handler_call(call: String, scope: &mut Scope<'_>) -> String {
    if scope.interface.has(Difference::HandlerFailures) {
        call
    } else {
        format!("{}({call})", scope.import("counterpart::server::with_failure"))
    }
}
