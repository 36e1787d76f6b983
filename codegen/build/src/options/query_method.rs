//! The `query-method` setting, which adds a document's `QUERY` operations to generated code.

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_emit::Sides;
use counterpart_model::{Contract, Method};

use crate::build::Build;
use crate::product::{Generation, is_fault, is_new_fault};

impl Build {
    /// Generates the `QUERY` operations of an OpenAPI document, which are skipped by default
    /// because each one adds a required method to a server's trait.
    ///
    /// They can be under a path item's `query`, or in its `x-oai-additionalOperations`, in any
    /// OpenAPI version. Clients retry them like a `GET`. Other operations keep their names, but a
    /// type can change if it's now also used in a request or in a response.
    #[must_use]
    pub fn query_method(mut self) -> Self {
        self.has_query_method = true;
        self
    }

    /// Returns true if [`query_method`](Self::query_method) adds operations to a client or makes
    /// its selection valid, and breaks nothing that works without it. `without` is this build's
    /// result, or `None` if it failed.
    #[doc(hidden)]
    pub fn should_add_query_method(&self, without: Option<&Generation>) -> bool {
        let may_skip_query = without.is_none_or(|old| {
            let mut diagnostics = old.product.diagnostics.iter();
            diagnostics.any(|found| found.code == codes::operation::NEWER_CONSTRUCT)
        });
        if self.sides != Sides::Client || self.has_query_method || !may_skip_query {
            return false;
        }

        let Ok(with) = self.clone().query_method().generate(&mut |_| ()) else { return false };
        let Some(new) = &with.product.contract else { return false };
        // An exclusion can need the setting, and then leave no `QUERY` operation.
        let is_useful = without.is_none() || has_query(new);
        let old = without.and_then(|old| old.product.contract.as_ref());
        is_useful
            && !with.product.diagnostics.iter().any(is_fault)
            && old.is_none_or(|old| counterpart_emit::keeps_items(new, old, &self.settings()))
    }
}

pub(crate) fn has_query(contract: &Contract) -> bool {
    contract.all_operations().any(|operation| operation.method == Method::Query)
}

/// A document as it's read without its `QUERY` operations, because they add a fault.
///
/// Tools read these operations even if the crate skips them. A fault that doesn't affect the crate
/// mustn't stop a tool, though.
pub(crate) struct QueryFallback<T> {
    pub(crate) reading: T,
    /// The diagnostics of that reading, in which the skipped operations name the fault.
    pub(crate) diagnostics: Diagnostics,
    /// Says why the operations are skipped, at the position of the fault.
    pub(crate) reason: Diagnostic,
}

impl<T> QueryFallback<T> {
    /// Returns `None` if the reading with `QUERY` operations can stay. `found` has its diagnostics.
    pub(crate) fn find(
        declares_query: bool,
        found: &Diagnostics,
        read_without_query: impl FnOnce() -> (Option<T>, Diagnostics),
    ) -> Option<Self> {
        if !declares_query || !found.iter().any(is_fault) {
            return None;
        }
        let (reading, mut diagnostics) = read_without_query();
        let fault = {
            let is_new = is_new_fault(&diagnostics);
            found.iter().find(|one| is_new(one))?
        };

        let message = format!("`QUERY` operations are skipped due to an error: {}", fault.message);
        diagnostics.amend(|one| {
            let is_about_query = one.code == codes::operation::NEWER_CONSTRUCT
                && !found.iter().any(|other| other.labels == one.labels);
            let help = fault.help.clone();
            is_about_query.then(|| Diagnostic { message: message.clone(), help, ..one.clone() })
        });
        let reason = Diagnostic { message, ..fault.clone() };
        Some(Self { reading: reading?, diagnostics, reason })
    }
}
