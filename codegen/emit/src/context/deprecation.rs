//! `#[deprecated]`, on the items that the user can do without.
//!
//! A server has to serve all that is deprecated, so only the methods of clients are marked, and
//! fields in crates without a server. Types are not marked, since the operations and fields that
//! use them decide.

use counterpart_model::{Contract, Operation};

use super::scope::Scope;
use crate::print::Sheet;

/// The attribute for generated modules, whose own code uses the marked items.
pub(crate) const ALLOWANCE: &str =
    "#[allow(deprecated, reason = \"generated code implements the whole contract\")]";

/// Marks a method of the client if the operation that it calls is deprecated.
pub(crate) fn print_for_method(operation: &Operation, sheet: &mut Sheet) {
    if operation.deprecated {
        sheet.line("#[deprecated]");
    }
}

/// Returns true if deprecated properties and parameters are marked.
pub(crate) fn marks_fields(scope: &Scope<'_>) -> bool {
    !scope.sides.server()
}

/// Returns true if generated modules need the [`ALLOWANCE`].
pub(crate) fn needs_allowance(contract: &Contract) -> bool {
    let in_operation = |operation: &Operation| {
        operation.deprecated || operation.parameters.iter().any(|one| one.deprecated)
    };
    contract.all_operations().any(in_operation)
        || contract.types.all_members().any(|member| member.deprecated)
}
