//! Finds the changes that look like compile errors, but can leave every Rust name as it was.
//!
//! Respelling `sortBy` as `sort_by`, or moving it from the query to a header, is a removal and an
//! addition on the wire. In Rust it's still `sort_by`, so the compiler reports neither.

use std::collections::HashMap;

use counterpart_diff::verdict::Change;

use super::advice::RESPELLED;

/// Replaces each removal and addition of the same Rust name with one change.
pub(super) fn merge(changes: Vec<Change>) -> Vec<Change> {
    let (additions, mut others): (Vec<_>, Vec<_>) =
        changes.into_iter().partition(|change| change.rule.id.ends_with("-added"));
    let mut removals = HashMap::<Item, Vec<usize>>::new();
    for (index, change) in others.iter().enumerate() {
        if change.rule.id.ends_with("-removed") {
            items(change).for_each(|item| removals.entry(item).or_default().push(index));
        }
    }

    for addition in additions {
        let index = items(&addition).find_map(|item| removals.get_mut(&item)?.pop());
        match index.and_then(|index| others.get_mut(index)) {
            Some(removal) => {
                removal.rule = &RESPELLED;
                removal.sentence = format!("{}, and {}", removal.sentence, addition.sentence);
                let keys = removal.edit_key.take().zip(addition.edit_key);
                removal.edit_key = keys.map(|(old, new)| format!("{old}\n{new}"));
            }
            None => others.push(addition),
        }
    }
    others
}

/// An item that a change adds or removes, whatever its spelling or location.
#[derive(PartialEq, Eq, Hash)]
struct Item {
    /// The rule's name without its verb, such as `request-parameter`.
    kind: String,
    parent: String,
    rust_name: String,
}

fn items(change: &Change) -> impl Iterator<Item = Item> {
    let (kind, _) = change.rule.id.rsplit_once('-').unwrap_or_default();
    change.context.rust_names.iter().map(move |name| Item {
        kind: kind.replace("required-", ""),
        parent: change.context.parent.clone(),
        rust_name: name.clone(),
    })
}
