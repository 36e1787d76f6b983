//! Keeps the types that a crate had before its operations were generated.
//!
//! A type's shape depends on whether requests or responses use it. If `paths` is a reference,
//! earlier releases generated the root's schemas without any operation, and programs rely on those
//! shapes.

use std::collections::BTreeMap;

use counterpart_model::references::{in_definition, with_holders};
use counterpart_model::{Contract, Definition, Presence, Shape, TypeId, Types};

use super::arranged;
use super::former_names::items;
use crate::options::{Enums, Options};

/// Adds each type of `earlier` that `contract` is missing, or has in another shape. The operations
/// then use a type with a new name. Returns both names for each of those.
pub fn keep_types(
    contract: &mut Contract,
    earlier: &Contract,
    options: &Options,
) -> Vec<[String; 2]> {
    let [old, new] = [earlier, contract].map(|one| arranged(one, options).types);
    let (in_old, in_new) = (by_name(&old), by_name(&new));
    let is_kept = |name: &String| {
        let Some(before) = in_old.get(name) else { return true };
        in_new.get(name).is_some_and(|now| {
            let successor = |id| in_new.get(&old.get(id).name.rust).copied();
            let is_opened = options.enums == Enums::Open
                && new.get(*now).direction.response
                && matches!(
                    new.get(*now).shape,
                    Shape::Enum(_) | Shape::Tagged(_) | Shape::Untagged(_)
                );
            !is_opened
                && presences(old.get(*before)) == presences(new.get(*now))
                && items(&old, *before, |id| successor(id).unwrap_or(TypeId(u32::MAX)))
                    == items(&new, *now, |id| id)
        })
    };

    let mut ids = by_name(&contract.types);
    let lost = earlier
        .types
        .iter()
        .filter(|(_, one)| !ids.contains_key(&one.name.rust) || !is_kept(&one.name.rust));
    let lost = with_holders(lost.map(|(id, _)| id).collect(), earlier.types.iter());

    let mut renamed = Vec::new();
    let mut copies = Vec::new();
    for definition in lost.into_iter().map(|id| earlier.types.get(id)) {
        let name = &definition.name.rust;
        let copy = contract.types.add(definition.clone());
        copies.push(copy);
        if let Some(used) = ids.insert(name.clone(), copy) {
            let mut free = format!("{name}Schema");
            while ids.contains_key(&free) || in_old.contains_key(&free) {
                free.push_str("Schema");
            }
            ids.insert(free.clone(), used);
            contract.types.get_mut(used).name.rust.clone_from(&free);
            renamed.push([name.clone(), free]);
        }
    }
    for copy in copies {
        in_definition(contract.types.get_mut(copy), &mut |part| {
            *part = ids.get(&earlier.types.get(*part).name.rust).copied().unwrap_or(*part);
        });
    }
    renamed
}

fn by_name(types: &Types) -> BTreeMap<String, TypeId> {
    types.iter().map(|(id, definition)| (definition.name.rust.clone(), id)).collect()
}

fn presences(definition: &Definition) -> Vec<&Presence> {
    definition.members().iter().map(|member| &member.presence).collect()
}
