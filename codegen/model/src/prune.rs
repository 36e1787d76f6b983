//! Removes types that are not used, such as those of skipped operations. Components are always
//! kept.

use crate::references::{in_contract, in_definition, with_parts};
use crate::{Contract, Definition, Shape, Type, TypeId, Types};
use counterpart_diagnostic::SourceId;
use std::collections::BTreeMap;

impl Definition {
    /// Returns the schema's JSON pointer, after files are merged.
    pub fn pointer(&self) -> &str {
        self.merged_pointer.as_ref().unwrap_or(&self.origin.pointer)
    }

    /// Returns `true` for schemas under `components` of the root document.
    pub fn is_component(&self, root: SourceId) -> bool {
        let name = self.pointer().strip_prefix("/components/schemas/");
        let is_in_root = self.merged_pointer.is_some() || self.origin.span.source == root;
        is_in_root && name.is_some_and(|name| !name.contains('/'))
    }

    /// Returns `false` for inline schemas. They have the last part of their pointer as a name,
    /// which is not theirs alone.
    pub fn has_name(&self) -> bool {
        let parent = self.pointer().rsplit_once('/').map_or("", |(parent, _)| parent);
        parent.is_empty()
            || ["/components/schemas", "/$defs", "/definitions"]
                .iter()
                .any(|list| parent.ends_with(list))
    }
}

impl Contract {
    /// Removes all types that are neither components, shared under a name, nor used.
    pub fn prune(&mut self) {
        let root = self.origin.span.source;
        prune(self, |definition| {
            definition.is_component(root) || definition.choices.is_shared && definition.has_name()
        });
    }

    /// Removes all types that are not used, including components.
    pub fn prune_components(&mut self) {
        prune(self, |_| false);
    }
}

fn prune(contract: &mut Contract, keeps: impl Fn(&Definition) -> bool) {
    let mut waiting: Vec<TypeId> = contract
        .types
        .iter()
        .filter(|(_, definition)| keeps(definition))
        .map(|(id, _)| id)
        .collect();
    in_contract(contract, &mut |id| waiting.push(*id));
    let mut used = with_parts(waiting, &contract.types);
    // Aliases of a used type are kept, since code can refer to any of its names.
    let is_alias_of_used = |definition: &Definition| matches!(&definition.shape, Shape::Alias(Type::Named(id)) if used.contains(id));
    let aliases = contract
        .types
        .iter()
        .filter(|(_, definition)| is_alias_of_used(definition))
        .map(|(id, _)| id);
    let aliases: Vec<TypeId> = aliases.collect();
    used.extend(aliases);
    if used.len() == contract.types.len() {
        return;
    }
    let mut types = Types::default();
    types.kept_request_names = std::mem::take(&mut contract.types.kept_request_names);
    let mut moved = BTreeMap::new();
    for id in used {
        moved.insert(id, types.add(contract.types.get(id).clone()));
    }
    let mut update = |id: &mut TypeId| {
        if let Some(new) = moved.get(id) {
            *id = *new;
        }
    };
    for at in moved.values() {
        in_definition(types.get_mut(*at), &mut update);
    }
    contract.types = types;
    in_contract(contract, &mut update);
}
