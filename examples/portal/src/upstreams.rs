//! Turns the errors of Gitea and the billing service into the portal's own.
//!
//! The router tries these functions on every failed call. If they all return `None`, the response
//! is a 500. When either contract gains an error, its `match` stops compiling.

use api::counterpart::client::{Error, ErrorKind};
use api::server::Problem;
use api::types::Refusal;

pub fn gitea_problem(error: &Error) -> Option<Problem> {
    use gitea::DocumentedError;

    match DocumentedError::from_error(error)? {
        DocumentedError::Conflict | DocumentedError::UnprocessableContent => {
            // Gitea's document describes no body for these responses, but they have one.
            let message = error.server_message().unwrap_or("Gitea refuses this name.");
            Some(Refusal::new(message).into())
        }
    }
}

pub fn billing_problem(error: &Error) -> Option<Problem> {
    use billing::DocumentedError;

    match DocumentedError::from_error(error)? {
        DocumentedError::TooManyRequests => Some(Problem::BadGateway),
        DocumentedError::GatewayTimeout => Some(Problem::GatewayTimeout),
        // The portal sends its own request and credentials, so its caller can't fix these.
        DocumentedError::BadRequest
        | DocumentedError::Unauthorized
        | DocumentedError::Forbidden => None,
    }
}

/// Maps the failures that no contract documents, for both services.
pub fn outage_problem(error: &Error) -> Option<Problem> {
    match error.kind() {
        ErrorKind::Transport | ErrorKind::Token | ErrorKind::Undocumented => {
            Some(Problem::BadGateway)
        }
        ErrorKind::TimedOut => Some(Problem::GatewayTimeout),
        _ => None,
    }
}
