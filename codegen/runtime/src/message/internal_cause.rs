//! The cause of an internal error, for clients in the same process.

use std::fmt;
use std::sync::Arc;

/// What a server has logged about an internal error.
///
/// It is an extension of the response, and so never reaches the network. A client whose transport
/// is the service shows it in its error, so that a failing test names the cause.
#[doc(hidden)]
#[derive(Debug, Clone)]
pub struct InternalCause(Arc<str>);

impl InternalCause {
    #[cfg(feature = "server")]
    pub(crate) fn new(text: impl fmt::Display) -> Self {
        Self(text.to_string().into())
    }
}

impl fmt::Display for InternalCause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
