//! Combines the overlay actions of several diagnostics, so that all can be copied at once.
//!
//! Actions that make the same change under different paths become one:
//!
//! ```yaml
//! - { target: "$.paths['/pets','/users'].get.operationId", remove: true }
//! ```

use crate::Diagnostic;
use std::collections::{HashMap, HashSet};

const BEFORE_PATHS: &str = "{ target: \"$.paths['";
const AFTER_PATHS: &str = "']";

/// Returns the actions of all the diagnostics in order, without duplicates.
pub(super) fn combined<'d>(diagnostics: impl Iterator<Item = &'d Diagnostic>) -> Vec<String> {
    let mut actions: Vec<String> = Vec::new();
    let mut seen = HashSet::new();
    let mut positions = HashMap::new();
    let repairs = diagnostics.map(|diagnostic| diagnostic.actions().collect::<Vec<_>>());
    for repair in repairs.filter(|repair| seen.insert(repair.clone())) {
        // The steps of a longer repair depend on their order, so they aren't merged.
        if let [action] = repair.as_slice()
            && let Some(rest) = action.strip_prefix(BEFORE_PATHS)
            && let Some((paths, change)) = rest.split_once(AFTER_PATHS)
            && let position = *positions.entry(change).or_insert(actions.len())
            && let Some(earlier) = actions.get_mut(position)
        {
            let end = earlier.len() - change.len() - AFTER_PATHS.len();
            earlier.insert_str(end, &format!("','{paths}"));
        } else {
            actions.extend(repair.into_iter().map(str::to_owned));
        }
    }
    actions
}
