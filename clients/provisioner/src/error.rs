//! Why the control plane cannot do what it was asked to.

use counterpart_clients::journal::JournalError;

#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ControlError {
    #[error(transparent)]
    State(#[from] JournalError),
    /// The request does not fit the files or the state. Nothing was changed.
    #[error("{0}")]
    Refused(String),
    /// A provisioner has not confirmed what the request needs. Nothing was changed.
    #[error("{0}")]
    Unconfirmed(String),
}
