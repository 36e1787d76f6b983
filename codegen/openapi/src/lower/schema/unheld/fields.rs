//! Untyped fields for the properties that only a check declares.

use super::one_way::inner_schemas;
use crate::lower::names::{Claim, Scope};
use crate::lower::schema::reading::conventions::Access;
use crate::lower::schema::reading::facts::{All, Cover};
use crate::lower::schema::{SchemaReader, docs, origin};
use counterpart_document::load::Node;
use counterpart_model::{Member, Name, OneWay, Presence, Shape, Type, TypeId, Types};
use std::collections::HashSet;

/// The fields that one struct gains.
pub(super) struct NewFields {
    pub(super) owner: TypeId,
    pub(super) members: Vec<Member>,
}

impl NewFields {
    /// Adds the fields at the end. The others keep their names.
    pub(super) fn add(mut self, types: &mut Types) {
        let owner = types.original(self.owner);
        let Shape::Object(object) = &mut types.get_mut(owner).shape else { return };

        let mut scope = Scope::new();
        for known in &object.members {
            scope.take(&known.name.rust);
            // Identical inline schemas share a struct.
            self.members.retain(|member| member.name.wire != known.name.wire);
        }
        let claims: Vec<Claim> =
            self.members.iter().map(|member| Claim::field(&member.name.wire)).collect();
        for (mut member, name) in self.members.into_iter().zip(scope.assign(&claims)) {
            member.name.rust = name;
            object.members.push(member);
        }
    }
}

/// Returns an optional `Json` field for a property with these schemas. The checks still apply to
/// it. Returns `None` if only a part of the value is `readOnly` or `writeOnly`, which such a field
/// would pass on.
pub(super) fn untyped_field<'a>(
    reader: &mut SchemaReader<'a>,
    (name, declaration): (&str, Node<'a>),
    all: &All<'a>,
) -> Option<Member> {
    // Different conditions can declare it, so the schemas aren't combined.
    let access = all.iter().fold(Access::NONE, |known, schema| {
        let facts = reader.facts(*schema);
        known.or(reader.access(&facts))
    });
    let (anywhere, secret) = marks_at_any_depth(reader, all);
    if anywhere != access || access.is_read_only && access.is_write_only {
        return None;
    }

    Some(Member {
        name: Name::new(name, ""),
        docs: all.first().map_or_default(|schema| docs(*schema)),
        origin: origin(declaration),
        ty: Type::Json,
        presence: Presence::Optional,
        one_way: access.is_write_only.then_some(OneWay::WriteOnly { required: false }),
        read_only: access.is_read_only,
        deprecated: false,
        secret,
        null_is_absent: false,
    })
}

/// Returns the keywords that any part of a value has, and whether any part is a secret.
fn marks_at_any_depth<'a>(reader: &mut SchemaReader<'a>, all: &All<'a>) -> (Access, bool) {
    let (mut access, mut has_secret) = (Access::NONE, false);
    let mut visited = HashSet::new();
    let mut waiting = all.clone();
    while let Some(schema) = waiting.pop() {
        if visited.insert(schema.identity()) {
            let facts = reader.facts(schema);
            access = access.or(Access::of(&facts));
            has_secret |= facts.is_secret();
            waiting.extend(inner_schemas(&facts));
            waiting
                .extend(facts.object.own().flat_map(Cover::named).map(|property| property.value));
        }
    }
    (access, has_secret)
}
