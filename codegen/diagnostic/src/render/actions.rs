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

/// An action whose target starts with a list of paths.
struct PathAction<'a> {
    /// The list without its outer quotes: `/pets','/users`.
    paths: &'a str,
    /// Everything after the list: `.get.operationId", remove: true }`.
    change: &'a str,
}

/// Returns the actions of all the diagnostics in order, without duplicates.
#[must_use]
pub fn combined<'d>(diagnostics: impl Iterator<Item = &'d Diagnostic>) -> Vec<String> {
    let mut repairs: Vec<Vec<&str>> =
        diagnostics.map(|found| found.actions.iter().map(String::as_str).collect()).collect();
    let mut seen = HashSet::new();
    repairs.retain(|repair| seen.insert(repair.clone()));

    let mut paths_by_change: HashMap<&str, Vec<&str>> = HashMap::new();
    for action in repairs.iter().filter_map(|repair| mergeable_action(repair)) {
        paths_by_change.entry(action.change).or_default().push(action.paths);
    }

    let mut actions = Vec::new();
    for repair in repairs {
        let Some(PathAction { change, .. }) = mergeable_action(&repair) else {
            actions.extend(repair.into_iter().map(str::to_owned));
            continue;
        };
        // The first action that makes a change takes all of its paths.
        if let Some(paths) = paths_by_change.remove(change) {
            actions.push(format!("{BEFORE_PATHS}{}{AFTER_PATHS}{change}", paths.join("','")));
        }
    }
    // Different repairs can share an action, such as the one that defines a scheme.
    let mut seen = HashSet::new();
    actions.retain(|action| seen.insert(action.clone()));
    actions
}

/// Parses a repair's only action. Longer repairs aren't merged, because their order matters.
fn mergeable_action<'a>(repair: &[&'a str]) -> Option<PathAction<'a>> {
    let [action] = repair else { return None };
    let (paths, change) = action.strip_prefix(BEFORE_PATHS)?.split_once(AFTER_PATHS)?;
    Some(PathAction { paths, change })
}
