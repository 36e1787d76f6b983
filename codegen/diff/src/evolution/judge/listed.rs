//! Lists a change of a schema such as `schemas.yaml#/Pet` once, however many places use it.
//!
//! Such a schema is compared at each of its uses, and each of these changes has an id that users
//! may have stored. So they are merged last, and the merged change keeps their ids.

use std::collections::HashMap;

use super::super::words::BY_OVERLAP;
use crate::verdict::{Change, Position, Step};

/// The place and the sentence of a change, from the name of its schema.
pub(super) struct ListedChange {
    pub(super) place: String,
    /// The sentence without labels, so that rewording never changes which uses are merged.
    pub(super) key: String,
    pub(super) sentence: String,
    /// In the schema, and not at one of its uses.
    pub(super) position: Option<Position>,
}

/// Each merged change takes the position of its first use in the list.
pub(super) fn merge(changes: Vec<(Change, Option<ListedChange>)>) -> Vec<Change> {
    let mut groups: Vec<(Vec<Change>, Option<ListedChange>)> = Vec::new();
    let mut known = HashMap::new();
    for (change, listed) in changes {
        let key = listed.as_ref().map(|listed| {
            // Two files can have a schema with one name.
            let file = listed.position.map(|position| position.span.source);
            (change.rule.id, listed.key.clone(), file)
        });
        let at = key.map_or(groups.len(), |key| *known.entry(key).or_insert(groups.len()));
        match groups.get_mut(at) {
            Some((uses, _)) => uses.push(change),
            None => groups.push((vec![change], listed)),
        }
    }

    let merged = groups.into_iter().filter_map(|(mut uses, listed)| match listed {
        Some(listed) => of_all_uses(uses, listed),
        None => uses.pop(),
    });
    merged.collect()
}

fn of_all_uses(uses: Vec<Change>, listed: ListedChange) -> Option<Change> {
    let (first, others) = uses.split_first()?;
    let mut merged = first.clone();
    merged.sentence = listed.sentence;
    if uses.iter().any(|one| one.sentence.ends_with(BY_OVERLAP)) {
        merged.sentence += BY_OVERLAP;
    }
    merged.position = listed.position;
    // The id of a single use needs no successor.
    if others.is_empty() {
        return Some(merged);
    }

    for other in others {
        merged.breaks = merged.breaks.and(other.breaks);
        merged.step = Step::max(merged.step, other.step);
        merged.narrowing = merged.narrowing.take().or_else(|| other.narrowing.clone());
        add_missing(&mut merged.operations, &other.operations);
        add_missing(&mut merged.scopes, &other.scopes);
        merged.trails.extend_from_slice(&other.trails);
    }

    merged.place = listed.place;
    let mut ids: Vec<String> = uses.iter().map(Change::id).collect();
    ids.sort();
    merged.values = Some(ids.join("\0"));
    merged.uses = uses;
    Some(merged)
}

fn add_missing<T: Clone + PartialEq>(all: &mut Vec<T>, more: &[T]) {
    for one in more {
        if !all.contains(one) {
            all.push(one.clone());
        }
    }
}
