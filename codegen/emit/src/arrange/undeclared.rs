//! Properties that a schema doesn't declare, for clients that send fetched objects back.
//!
//! Lowering has already turned `allOf`, union variants and inline objects into definitions, and
//! chosen the XML forms. So one pass reaches every depth, and no operation is lost.

use std::collections::BTreeSet;

use counterpart_model::{Additional, Definition, Object, Shape, Type, TypeId, Types};

use super::directions::schema_of;
use crate::options::Undeclared;
use crate::print::free_name::with_suffix;

/// Reads every open struct as if it had `additionalProperties: true`.
pub(super) fn open_all(types: &mut Types) {
    for id in types.ids() {
        let definition = types.get_mut(id);
        if let Shape::Object(object) = &mut definition.shape
            && object.additional == Additional::Ignored
        {
            object.additional = Additional::Kept { field: free_field(object), values: Type::Json };
            definition.choices.has_implied_map = true;
        }
    }
}

/// Gives a field for undeclared properties to the structs that need one and have no map. Types from
/// other crates stay as they are.
pub(super) fn add_fields(types: &mut Types, scope: Undeclared) {
    let schemas = |is_used: fn(&Definition) -> bool| -> BTreeSet<_> {
        types.iter().map(|(_, one)| one).filter(|one| is_used(one)).map(schema_of).collect()
    };
    let sent = schemas(|one| one.direction.request);
    let received = schemas(|one| one.direction.response);

    let field = |(id, definition): (TypeId, &Definition)| {
        let object = definition.shape.object()?;
        let schema = schema_of(definition);
        let is_needed = match scope {
            Undeclared::Dropped => false,
            Undeclared::KeptInRoundTrips => sent.contains(&schema) && received.contains(&schema),
            Undeclared::KeptEverywhere => received.contains(&schema),
        };
        let has_map = matches!(object.additional, Additional::Kept { .. });
        let is_local = definition.choices.import.is_none();
        (is_needed && !has_map && is_local).then(|| (id, free_field(object)))
    };
    for (id, field) in types.iter().filter_map(field).collect::<Vec<_>>() {
        types.get_mut(id).choices.undeclared_field = Some(field);
    }
}

/// Names the new field. The others keep their names.
fn free_field(object: &Object) -> String {
    let is_taken = |name: &str| object.members.iter().any(|member| member.name.rust == name);
    with_suffix("additional", "_properties", is_taken)
}
