//! Traits of generated error types.
//!
//! A generated crate has one struct per error code ([`Problem`]) and one enum per method
//! ([`MethodError`]). Both are sent as the same message of the contract ([`ErrorDetail`]).

use std::fmt::{Debug, Display};
use std::time::Duration;

use tonic::Status;

use super::contract::{Code, Method, Outcome};

/// The fields that every error of a contract has.
#[doc(hidden)]
#[derive(Debug, Clone, PartialEq)]
pub struct ErrorFields {
    pub message: String,
    pub outcome: Outcome,
    pub retryable: bool,
    pub retry_after: Option<Duration>,
}

/// The message type that the contract uses for errors.
pub trait ErrorDetail: prost::Message + Default + 'static {
    /// The type URL, such as `type.googleapis.com/provider.v1.OperationError`.
    const TYPE_URL: &'static str;

    #[doc(hidden)]
    fn new(code: &Code, fields: ErrorFields) -> Self;

    /// Takes the common fields out. `None` if the outcome is missing or `retry_after` is negative.
    #[doc(hidden)]
    fn take_fields(&mut self) -> Option<ErrorFields>;

    #[doc(hidden)]
    fn code_number(&self) -> i32;

    /// Drops the second half of every list. Returns whether there was anything to drop.
    #[doc(hidden)]
    fn shorten(&mut self) -> bool;
}

/// An error with a specific code, such as the generated `problem::NotFound`.
pub trait Problem: Sized {
    /// The message type used to send errors.
    type Detail: ErrorDetail;
    /// The error code.
    const CODE: &'static Code;

    #[doc(hidden)]
    fn into_detail(self, retryable: bool) -> Self::Detail;

    #[doc(hidden)]
    fn from_detail(fields: ErrorFields, detail: Self::Detail) -> Self;

    #[doc(hidden)]
    fn fields(&self) -> ErrorFields;
}

/// The set of errors that a method can return, such as the generated `operations::PlanError`.
pub trait MethodError: Debug + Display + Sized + Send + 'static {
    /// The message type used to send errors.
    type Detail: ErrorDetail;
    /// The method that returns these errors.
    const METHOD: &'static Method;

    /// Returns the error code.
    fn code(&self) -> &'static Code;

    #[doc(hidden)]
    fn fields(&self) -> ErrorFields;

    #[doc(hidden)]
    fn into_detail(self) -> Self::Detail;

    /// `None` if the method does not list the code.
    #[doc(hidden)]
    fn from_detail(code: &'static Code, fields: ErrorFields, detail: Self::Detail) -> Option<Self>;

    /// Returns whether the failed call changed anything.
    fn outcome(&self) -> Outcome {
        self.fields().outcome
    }

    /// Returns `true` if the contract allows retrying the request.
    fn is_retryable(&self) -> bool {
        let fields = self.fields();
        self.code().retry.allows(Self::METHOD.effect, fields.retryable, fields.outcome)
    }

    /// Returns how long to wait before retrying.
    fn retry_after(&self) -> Option<Duration> {
        self.fields().retry_after
    }
}

/// An error that does not come from the handler.
pub(crate) fn runtime_error<E: MethodError>(code: &str, message: &str, outcome: Outcome) -> E {
    let message = message.to_owned();
    listed_error(code, ErrorFields { message, outcome, retryable: false, retry_after: None })
}

fn listed_error<E: MethodError>(code: &str, fields: ErrorFields) -> E {
    let code = E::METHOD.code(code);
    let error =
        code.and_then(|code| E::from_detail(code, fields.clone(), E::Detail::new(code, fields)));
    error.expect("the generator rejects methods that do not list TIMEOUT, CANCELLED and INTERNAL")
}

/// The error for a request message that does not decode: `INVALID` if the method lists it,
/// otherwise `INTERNAL`.
pub(crate) fn invalid_request<E: MethodError>(message: &str, outcome: Outcome) -> E {
    let code = if E::METHOD.code("INVALID").is_some() { "INVALID" } else { "INTERNAL" };
    runtime_error(code, message, outcome)
}

/// The error for a request that could not be read, given the status of a standard service.
pub(super) fn unread_request<E: MethodError>(status: &Status, outcome: Outcome) -> E {
    let code = match status.code() {
        tonic::Code::Aborted => "CANCELLED",
        tonic::Code::DeadlineExceeded => "TIMEOUT",
        tonic::Code::Unavailable => {
            let listed = E::METHOD.codes.iter().find(|code| is_unavailable(code));
            // A handler may already have stored a stream's earlier messages.
            let retryable = listed.is_some() && outcome == Outcome::NothingChanged;
            let message = status.message().to_owned();
            let fields = ErrorFields { message, outcome, retryable, retry_after: None };
            return listed_error(listed.map_or("INTERNAL", |code| code.name), fields);
        }
        _ => return invalid_request(status.message(), outcome),
    };
    runtime_error(code, status.message(), outcome)
}

fn is_unavailable(code: &Code) -> bool {
    code.status == i32::from(tonic::Code::Unavailable)
}

/// `None` if the duration is negative.
pub fn duration(wire: prost_types::Duration) -> Option<Duration> {
    Duration::try_from(wire).ok()
}
