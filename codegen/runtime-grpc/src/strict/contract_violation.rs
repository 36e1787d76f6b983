//! Responses that the contract does not allow.

/// The ways in which a response can violate the contract.
///
/// A violation means the client and server disagree about the contract, so the call is never
/// retried.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ContractViolation {
    /// An error status without details, for example from a proxy.
    MissingDetails {
        /// The gRPC status code.
        status: i32,
        /// The status message.
        message: String,
    },
    /// The details don't consist of exactly the contract's error message and a
    /// `google.rpc.ErrorInfo`.
    InvalidDetails(String),
    /// An error code that isn't defined in this version of the contract.
    UnknownCode(i32),
    /// An error code that the contract does not list for the method.
    UnlistedCode(&'static str),
    /// The gRPC status doesn't match the one that the contract specifies for this error code.
    WrongStatus {
        /// The error code.
        code: &'static str,
        /// The received gRPC status code.
        status: i32,
    },
    /// The code or domain in `google.rpc.ErrorInfo` doesn't match.
    WrongErrorInfo(String),
    /// The error does not contain a valid outcome.
    MissingOutcome(&'static str),
    /// The error's `retryable` flag contradicts the retry rule for its code.
    WrongRetryable(&'static str),
    /// An event is missing its sequence number or content.
    IncompleteEvent,
    /// An event was lost, duplicated or sent out of order.
    WrongSequence {
        /// The expected sequence number.
        expected: u64,
        /// The received sequence number.
        found: u64,
    },
    /// The stream ended successfully, but without a final `done` event.
    MissingDone,
    /// Another event or an error followed `done`.
    AfterDone,
}

impl std::fmt::Display for ContractViolation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::MissingDetails { status, message } => {
                write!(f, "status {status} without error details: {message}")
            }
            Self::InvalidDetails(reason) => write!(f, "invalid error details: {reason}"),
            Self::UnknownCode(number) => write!(f, "unknown error code {number}"),
            Self::UnlistedCode(code) => write!(f, "`{code}` is not an error of this method"),
            Self::WrongStatus { code, status } => {
                write!(f, "`{code}` was sent under the wrong gRPC status {status}")
            }
            Self::WrongErrorInfo(found) => {
                write!(f, "`google.rpc.ErrorInfo` does not match the error: {found}")
            }
            Self::MissingOutcome(code) => write!(f, "`{code}` was sent without an outcome"),
            Self::WrongRetryable(code) => {
                write!(f, "`retryable` of `{code}` contradicts the contract")
            }
            Self::IncompleteEvent => f.write_str("event without sequence number or content"),
            Self::WrongSequence { expected, found } => {
                write!(f, "expected event {expected}, found event {found}")
            }
            Self::MissingDone => f.write_str("the stream ended without `done`"),
            Self::AfterDone => f.write_str("the stream continued after `done`"),
        }
    }
}

impl std::error::Error for ContractViolation {}
