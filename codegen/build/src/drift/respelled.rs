//! Finds the changes that look like compile errors, but can leave every Rust name as it was.
//!
//! Respelling `sortBy` as `sort_by`, or moving it from the query to a header, is a removal and an
//! addition on the wire. In Rust it's still `sort_by`, so the compiler reports neither.

use std::collections::HashMap;

use counterpart_check::verdict::Change;

use super::advice::RESPELLED;

/// The endings of the rules that remove an item whose Rust name comes from its name on the wire.
const NAMED_ITEMS: [&str; 5] = [
    "parameter-removed",
    "header-removed",
    "property-removed",
    "enum-value-removed",
    "method-removed",
];

/// Replaces each such removal and its addition with one change.
pub(super) fn merge(changes: Vec<Change>) -> Vec<Change> {
    let (additions, mut others): (Vec<_>, Vec<_>) =
        changes.into_iter().partition(|change| change.rule.id.ends_with("-added"));
    let mut removals = HashMap::<String, Vec<usize>>::new();
    for (index, change) in others.iter_mut().enumerate() {
        if NAMED_ITEMS.iter().any(|removal| change.rule.id.ends_with(removal)) {
            removals.entry(item(change)).or_default().push(index);
        } else if is_respelled_field(change) {
            change.rule = &RESPELLED;
        }
    }

    for addition in additions {
        let index = removals.get_mut(&item(&addition)).and_then(Vec::pop);
        match index.and_then(|index| others.get_mut(index)) {
            Some(removal) => {
                removal.rule = &RESPELLED;
                removal.sentence = format!("{}, and {}", removal.sentence, addition.sentence);
                removal.edit_key = None;
            }
            None => others.push(addition),
        }
    }
    others
}

/// Returns a name without the case and punctuation that Rust names don't preserve.
pub(super) fn letters(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Identifies the item that a change adds or removes, whatever its spelling or location.
fn item(change: &Change) -> String {
    let mut place = change.place.clone();
    for location in [", query parameter", ", header parameter", ", cookie parameter"] {
        place = place.replace(location, ", parameter");
    }
    let value = change.values.as_deref().filter(|_| change.rule.id.contains("enum-value"));
    let (kind, _) = change.rule.id.rsplit_once('-').unwrap_or_default();
    letters(&format!("{}{place}{}", kind.replace("required-", ""), value.unwrap_or_default()))
}

fn is_respelled_field(change: &Change) -> bool {
    let names = change.values.as_deref().and_then(|values| values.split_once('\0'));
    change.rule.id == "field-renamed"
        && names.is_some_and(|(old, new)| letters(old) == letters(new))
}
