//! Keeps the names of types.

use super::super::{Claim, Scope, pascal};
use super::pairs::{Pairs, is_named};
use counterpart_model::{Contract, Definition, Name, Shape, Type, TypeId};
use std::collections::{BTreeMap, BTreeSet};

/// Keeps the names of all earlier types that have a corresponding type.
///
/// If none of the corresponding types has the earlier name already, one of them is renamed. A
/// component keeps the name that it has in the document, and gets the earlier name as an alias.
pub(super) fn keep(contract: &mut Contract, earlier: &Contract, pairs: &Pairs) {
    let mut owners: BTreeMap<&str, BTreeSet<TypeId>> = BTreeMap::new();
    for (id, before) in &pairs.names {
        owners.entry(&earlier.types.get(*before).name.rust).or_default().insert(*id);
    }
    let by_name: BTreeMap<&str, TypeId> =
        contract.types.iter().map(|(id, definition)| (definition.name.rust.as_str(), id)).collect();
    let mut settled: BTreeMap<TypeId, &str> = BTreeMap::new();
    let mut missing = Vec::new();
    for (name, owners) in &owners {
        let targets: BTreeSet<TypeId> =
            owners.iter().map(|owner| contract.types.original(*owner)).collect();
        match by_name.get(name).filter(|id| targets.contains(&contract.types.original(**id))) {
            Some(id) => drop(settled.insert(*id, name)),
            None => missing.push((*name, owners)),
        }
    }
    let mut aliases = Vec::new();
    for (name, owners) in missing {
        let mut owners: Vec<TypeId> = owners.iter().copied().collect();
        owners.sort_by_key(|owner| &contract.types.get(*owner).name.rust);
        let is_free = |owner: &&TypeId| {
            let definition = contract.types.get(**owner);
            let is_renamed = !is_named(definition) || pascal(&definition.name.wire) == name;
            is_renamed && !settled.contains_key(owner)
        };
        match owners.iter().find(is_free) {
            Some(owner) => drop(settled.insert(*owner, name)),
            None => aliases.extend(owners.first().map(|owner| (*owner, name))),
        }
    }
    let for_requests = earlier.types.request_types();
    let others =
        aliases.iter().map(|(_, name)| *name).chain(for_requests.values().map(String::as_str));
    displace(contract, &settled, others);
    contract.types.keep_request_names(&earlier.types);
    for (id, name) in settled {
        name.clone_into(&mut contract.types.get_mut(id).name.rust);
    }
    for (id, name) in aliases {
        let target = contract.types.get(id);
        let name = Name::new(target.name.wire.clone(), name);
        let alias = Definition {
            name,
            shape: Shape::Alias(Type::Named(id)),
            assertions: Vec::new(),
            ..target.clone()
        };
        contract.types.add(alias);
    }
}

/// Renames new types whose name belongs to a type of the earlier version.
fn displace<'n>(
    contract: &mut Contract,
    settled: &BTreeMap<TypeId, &'n str>,
    others: impl Iterator<Item = &'n str>,
) {
    let kept: BTreeSet<&str> = settled.values().copied().chain(others).collect();
    let mut scope = Scope::new();
    kept.iter().for_each(|name| scope.take(*name));
    let mut displaced = Vec::new();
    let mut claims = Vec::new();
    for (id, definition) in contract.types.iter().filter(|(id, _)| !settled.contains_key(id)) {
        let name = &definition.name.rust;
        if kept.contains(name.as_str()) {
            displaced.push(id);
            claims.push(
                Claim::identifier(name)
                    .or(format!("{name}Schema"))
                    .ordered_by(definition.pointer()),
            );
        } else {
            scope.take(name.as_str());
        }
    }
    for (id, name) in displaced.into_iter().zip(scope.assign(&claims)) {
        contract.types.get_mut(id).name.rust = name;
    }
}
