//! The name of a client's call.

use super::RequestSpec;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Mutex, PoisonError};

/// Identifies the operation of a call in errors, spans and warnings.
#[derive(Clone, Copy)]
pub(crate) struct CallName {
    pub(crate) contract: Option<&'static str>,
    pub(crate) spec: &'static RequestSpec,
}

impl CallName {
    /// The name with which the generated types of the operation begin.
    pub(crate) fn operation(&self) -> &'static str {
        self.spec.name.strip_suffix("Request").unwrap_or(self.spec.name)
    }

    /// Logs that a body or an event [is foreign](crate::json::Value::is_foreign), once for each
    /// operation in the process. Property names can be data, so it shows none.
    #[cold]
    pub(crate) fn warn_of_foreign_object(self) {
        static LOGGED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

        if LOGGED.lock().unwrap_or_else(PoisonError::into_inner).insert(self.to_string()) {
            tracing::warn!(
                "{self}: the response has none of the properties that the contract declares, so \
                 its data was dropped; run `counterpart conform` to compare the contract with the \
                 server"
            );
        }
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
