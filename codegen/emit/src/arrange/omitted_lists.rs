//! The objects in which a tolerant client may read a missing list or map as empty.

use std::collections::BTreeSet;

use counterpart_model::{TypeId, Types};

use super::directions::schema_of;

/// Marks the types of the schemas that no request contains. If a program could send such a list
/// back, it would erase one that the server has only omitted.
pub(super) fn allow(types: &mut Types) {
    let requests = types.iter().filter(|(_, definition)| definition.direction.request);
    let sent: BTreeSet<_> = requests.map(|(_, definition)| schema_of(definition)).collect();
    let unsent = types.iter().filter(|(_, definition)| !sent.contains(&schema_of(definition)));

    for id in unsent.map(|(id, _)| id).collect::<Vec<TypeId>>() {
        let definition = types.get_mut(id);
        definition.choices.may_omit_lists = definition.direction.response;
    }
}
