//! Combines the overlay actions of several diagnostics, so that all can be copied at once.
//!
//! Actions that make the same change under different paths become one:
//!
//! ```yaml
//! - { target: "$.paths['/pets','/users'].get.operationId", remove: true }
//! ```

use crate::{Action, Diagnostic};
use std::collections::{HashMap, HashSet};

/// Returns the actions of all the diagnostics in order, without duplicates.
#[must_use]
pub fn combined<'d>(diagnostics: impl Iterator<Item = &'d Diagnostic>) -> Vec<Action> {
    let mut actions: Vec<Action> = Vec::new();
    let mut seen = HashSet::new();
    let mut positions = HashMap::new();
    for repair in diagnostics.map(|found| &found.actions).filter(|repair| seen.insert(*repair)) {
        // Longer repairs aren't merged, because their order matters.
        if let [Action { target, change }] = repair.as_slice()
            && !target.paths.is_empty()
        {
            // The first action that makes a change takes all of its paths.
            let first = *positions.entry((&target.steps, change)).or_insert(actions.len());
            if let Some(first) = actions.get_mut(first) {
                first.target.paths.extend_from_slice(&target.paths);
                continue;
            }
        }
        actions.extend_from_slice(repair);
    }
    // Different repairs can share an action, such as the one that defines a scheme.
    let mut seen = HashSet::new();
    actions.retain(|action| seen.insert(action.clone()));
    actions
}
