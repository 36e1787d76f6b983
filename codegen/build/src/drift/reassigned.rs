//! Finds the Rust names that remain, but now mean something else.
//!
//! If two operations swap their IDs, or a new property takes over another's field, the comparison
//! reports a rename. The compiler doesn't, because the earlier name still exists.

use std::collections::{BTreeMap, HashSet};

use counterpart_diff::verdict::Change;
use counterpart_model::{Contract, Shape, UnionRule};

use super::advice::{NAME_REASSIGNED, VARIANTS_REORDERED};

/// The Rust name of each item, by the name of its Rust type and its name on the wire.
type Names<'c> = BTreeMap<(&'c str, String), &'c str>;

pub(super) fn changes(old: &Contract, new: &Contract) -> Vec<Change> {
    let mut changes = reassigned_names(&names(old), &names(new));
    changes.extend(reordered_variants(old, new));
    changes
}

/// Finds the renamed items that leave their name to another item, or take over another's name.
fn reassigned_names(old: &Names<'_>, new: &Names<'_>) -> Vec<Change> {
    let [old_names, new_names] = [old, new].map(|names| {
        names.iter().map(|((owner, _), name)| (*owner, *name)).collect::<HashSet<_>>()
    });

    let mut changes = Vec::new();
    for (key @ (owner, wire), was) in old {
        let Some(is) = new.get(key).filter(|is| *is != was) else { continue };
        if !new_names.contains(&(*owner, *was)) && !old_names.contains(&(*owner, *is)) {
            continue;
        }

        let prefix = if owner.is_empty() { String::new() } else { format!("{owner}::") };
        let sentence = format!("`{wire}` is now `{prefix}{is}` instead of `{prefix}{was}`");
        let mut change = Change::new(&NAME_REASSIGNED, *owner, sentence);
        change.edit_key = Some(format!("{wire}\n{was}\n{is}"));
        changes.push(change);
    }
    changes
}

/// Returns the names of methods, fields and variants. Methods have an empty owner.
fn names(contract: &Contract) -> Names<'_> {
    let mut names = Names::new();
    for operation in &contract.operations {
        let route = format!("{} {}", operation.method.as_str(), operation.path_with_patterns());
        names.insert(("", route), &operation.names.method);
        for parameter in &operation.parameters {
            let place = format!("{:?}", parameter.place).to_lowercase();
            let wire = format!("{place}.{}", parameter.name.wire);
            names.insert((operation.names.request.as_str(), wire), &parameter.name.rust);
        }
    }

    for (_, definition) in contract.types.iter() {
        let owner = definition.name.rust.as_str();
        match &definition.shape {
            Shape::Object(object) => {
                for member in &object.members {
                    names.insert((owner, member.name.wire.clone()), &member.name.rust);
                }
            }
            Shape::Enum(values) => {
                for variant in &values.variants {
                    names.insert((owner, variant.value.to_json()), &variant.rust);
                }
            }
            Shape::Tagged(union) => {
                for variant in &union.variants {
                    for tag in &variant.tags {
                        names.insert((owner, format!("{tag:?}")), &variant.rust);
                    }
                }
            }
            Shape::Untagged(_) | Shape::Newtype(_) | Shape::Alias(_) => {}
        }
    }
    names
}

/// Finds the `anyOf` unions whose variants changed order, so that a value may match another one.
fn reordered_variants(old: &Contract, new: &Contract) -> Vec<Change> {
    let old = any_of_variants(old);
    let mut changes = Vec::new();
    for (union, after) in any_of_variants(new) {
        let Some(before) = old.get(union) else { continue };
        let kept_before = before.iter().filter(|variant| after.contains(variant));
        let kept_after = after.iter().filter(|variant| before.contains(variant));
        if kept_before.ne(kept_after) {
            let sentence = format!("`{union}` now tries its variants in another order");
            changes.push(Change::new(&VARIANTS_REORDERED, union, sentence));
        }
    }
    changes
}

fn any_of_variants(contract: &Contract) -> BTreeMap<&str, Vec<&str>> {
    let unions = contract.types.iter().filter_map(|(_, definition)| match &definition.shape {
        Shape::Untagged(union) if union.rule == UnionRule::AnyOf => {
            let variants = union.variants.iter().map(|variant| variant.rust.as_str());
            Some((definition.name.rust.as_str(), variants.collect()))
        }
        _ => None,
    });
    unions.collect()
}
