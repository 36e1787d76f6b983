//! Verdicts on the changes between two versions of definitions.
//!
//! Callers write objects and read their `status`. Implementations are the controllers, which read
//! objects and write their `status`. So a narrower schema hurts callers outside of `status`, and a
//! wider one can hurt them inside it.

mod cel;
mod conditions;
mod constraints;
mod kinds;
mod lower;
mod objects;
mod rules;
mod schemas;
mod site;
mod values;

use std::collections::BTreeSet;

use counterpart_diff::verdict::Report;

pub use self::objects::object_contract;
pub use self::rules::RULES;
use self::site::Site;
use crate::Model;

/// Compares two versions of a contract. Both must have been loaded into the same `Sources`.
pub fn judge(old: &Model, new: &Model) -> Report {
    let mut report = Report::default();
    kinds::compare(old, new, &mut report);
    // A definition can repeat a rule or a value, and a kind can be spread over several definitions.
    let mut ids = BTreeSet::new();
    report.changes.retain(|change| ids.insert(change.id()));
    for (definition, version) in objects::versions(old).chain(objects::versions(new)) {
        let name = format!("{}.{}/{}", definition.kind, definition.group, version.name);
        // Only examples need the indices of the operations.
        Site::root(&name, [0, 0], version.place).add_scopes(&version.schema, &mut report.scopes);
    }
    report
}
