//! Why the control plane cannot do what it was asked to.

use std::fmt;

use counterpart_clients::journal::JournalError;

#[derive(Debug)]
#[non_exhaustive]
pub enum ControlError {
    State(JournalError),
    /// The request does not fit the files or the state. Nothing was changed.
    Refused(String),
    /// A provisioner has not confirmed what the request needs. Nothing was changed.
    Unconfirmed(String),
}

impl From<JournalError> for ControlError {
    fn from(error: JournalError) -> Self {
        Self::State(error)
    }
}

impl fmt::Display for ControlError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::State(error) => error.fmt(f),
            Self::Refused(reason) | Self::Unconfirmed(reason) => f.write_str(reason),
        }
    }
}

impl std::error::Error for ControlError {}
