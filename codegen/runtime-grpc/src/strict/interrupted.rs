//! The end of a stream while the handler is still using it.

use super::problem::{MethodError, invalid_request, runtime_error};

/// The error returned when a handler can no longer send or receive messages.
///
/// Every generated error enum implements `From<Interrupted>`, so that handlers can use `?`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Interrupted {
    /// The caller has disconnected, the call has already ended, or its request stream has exceeded
    /// one of the [server's](crate::Server) limits.
    Cancelled,
    /// A request message failed to decode or validate.
    InvalidMessage(String),
}

impl Interrupted {
    #[doc(hidden)]
    pub fn into_error<E: MethodError>(self) -> E {
        let outcome = E::METHOD.effect.interrupted_outcome();
        match self {
            Self::Cancelled => {
                runtime_error("CANCELLED", "the caller has cancelled the call", outcome)
            }
            Self::InvalidMessage(message) => invalid_request(&message, outcome),
        }
    }
}

impl std::fmt::Display for Interrupted {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Cancelled => f.write_str("the caller has cancelled the call"),
            Self::InvalidMessage(message) => write!(f, "invalid request message: {message}"),
        }
    }
}

impl std::error::Error for Interrupted {}
