//! Removes tags from the expanded document, since viewers show even those without operations.

use super::json::{get, get_mut, items};
use counterpart_model::Literal;
use std::collections::HashSet;

/// Redoc's extension that sorts tags into groups.
pub(super) const GROUPS: &str = "x-tagGroups";

/// Removes the `unused` tags, except for the ancestors of other tags.
pub(super) fn remove(document: &mut Literal, mut unused: HashSet<&str>) {
    while let Some(parent) = needed_parent(document, &unused) {
        unused.remove(parent);
    }
    let is_kept = |name: &Literal| name.as_str().is_none_or(|name| !unused.contains(name));

    if let Some(Literal::Array(tags)) = get_mut(document, "tags") {
        tags.retain(|tag| get(tag, "name").is_none_or(is_kept));
    }
    if let Some(Literal::Array(groups)) = get_mut(document, GROUPS) {
        groups.retain_mut(|group| match get_mut(group, "tags") {
            Some(Literal::Array(names)) if !names.is_empty() => {
                names.retain(is_kept);
                !names.is_empty()
            }
            _ => true,
        });
    }
}

/// Finds an unused tag that is the `parent` of a remaining one.
fn needed_parent<'d>(document: &'d Literal, unused: &HashSet<&str>) -> Option<&'d str> {
    items(document, "tags").iter().find_map(|tag| {
        let name = get(tag, "name")?.as_str()?;
        let parent = get(tag, "parent")?.as_str()?;
        (!unused.contains(name) && unused.contains(parent)).then_some(parent)
    })
}
