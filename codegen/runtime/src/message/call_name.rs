//! The name of a client's call.

use super::RequestSpec;
use std::fmt;

/// Identifies the operation of a call in errors and spans.
#[derive(Clone, Copy)]
pub(crate) struct CallName {
    pub(crate) contract: Option<&'static str>,
    pub(crate) spec: &'static RequestSpec,
}

impl CallName {
    /// The name with which the generated types of the operation begin.
    pub(crate) fn operation(&self) -> &'static str {
        self.spec.name.trim_suffix("Request")
    }
}

/// `pets: DeletePet (DELETE /pets/{id})`
impl fmt::Display for CallName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(contract) = self.contract {
            write!(f, "{contract}: ")?;
        }
        write!(f, "{} ({} {})", self.operation(), self.spec.method, self.spec.path)
    }
}
