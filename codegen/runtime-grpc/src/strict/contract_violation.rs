//! Responses that the contract does not allow.

/// A violation of the contract in a response.
///
/// The two sides do not implement the same contract, so such a call is never repeated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ContractViolation {
    /// An error status without details, for example from a proxy.
    MissingDetails {
        /// The gRPC status code.
        status: i32,
        /// The message of the status.
        message: String,
    },
    /// The details are not exactly the contract's error message and `google.rpc.ErrorInfo`.
    InvalidDetails(String),
    /// An error code that this version of the contract does not have.
    UnknownCode(i32),
    /// An error code that the contract does not list for the method.
    UnlistedCode(&'static str),
    /// The error was sent under another gRPC status than the contract specifies for its code.
    WrongStatus {
        /// The error code.
        code: &'static str,
        /// The received gRPC status code.
        status: i32,
    },
    /// `google.rpc.ErrorInfo` contains another code or another domain.
    WrongErrorInfo(String),
    /// The error does not contain a valid outcome.
    MissingOutcome(&'static str),
    /// The error's `retryable` contradicts the retry rule of its code.
    WrongRetryable(&'static str),
    /// An event without a sequence number or without content.
    IncompleteEvent,
    /// An event was lost, repeated or sent out of order.
    WrongSequence {
        /// The next sequence number.
        expected: u64,
        /// The received sequence number.
        found: u64,
    },
    /// The stream ended successfully but without its last event, `done`.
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
