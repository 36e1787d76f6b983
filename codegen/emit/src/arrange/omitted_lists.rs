//! The objects in which a tolerant client may read a missing list or map as empty.

use std::collections::BTreeSet;

use counterpart_model::{Definition, TypeId, Types};

/// Marks the types of the schemas that no request contains. If a program could send such a list
/// back, it would erase one that the server has only omitted.
pub(super) fn allow(types: &mut Types) {
    // A schema with a type for each direction has both in one place.
    let place = |one: &Definition| (one.origin.span.source, one.origin.pointer.clone());
    let requests = types.iter().filter(|(_, definition)| definition.direction.request);
    let sent: BTreeSet<_> = requests.map(|(_, definition)| place(definition)).collect();
    let unsent = types.iter().filter(|(_, definition)| !sent.contains(&place(definition)));

    for id in unsent.map(|(id, _)| id).collect::<Vec<TypeId>>() {
        let definition = types.get_mut(id);
        definition.choices.may_omit_lists = definition.direction.response;
    }
}
