//! Finds `readOnly` and `writeOnly` in places where they have no effect on a property.

use super::holder::Holders;
use super::{branches, item_schemas, value_schemas, variants};
use crate::lower::overlay;
use crate::lower::schema::SchemaReader;
use crate::lower::schema::reading::facts::{All, Facts};
use counterpart_diagnostic::{Action, Diagnostic, Span, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::{Additional, Member, OneWay, Origin, Presence, Shape, TypeId, Types};
use std::collections::{HashMap, HashSet};

const READ_ONLY: &str = "readOnly";
const WRITE_ONLY: &str = "writeOnly";

/// A keyword that the field of a property does not follow.
pub(super) struct IgnoredKeyword {
    owner: TypeId,
    keyword: &'static str,
    pub(super) property: Span,
    pub(super) diagnostic: Diagnostic,
}

impl IgnoredKeyword {
    /// Returns true if the type is used in the direction that the keyword excludes.
    pub(super) fn matters(&self, types: &Types) -> bool {
        let direction = types.get(self.owner).direction;
        if self.keyword == WRITE_ONLY { direction.response } else { direction.request }
    }
}

pub(super) fn compare<'a>(
    reader: &mut SchemaReader<'a>,
    types: &Types,
    schemas: &HashMap<Span, All<'a>>,
) -> Vec<IgnoredKeyword> {
    let mut ignored = Vec::new();
    for (owner, definition) in types.iter() {
        let Shape::Object(object) = &definition.shape else { continue };
        if matches!(object.additional, Additional::Kept { .. }) && !reader.is_literal {
            ignored.extend(on_map_values(reader, owner, &definition.origin));
        }
        for member in &object.members {
            let property = member.origin.span;
            let Some(all) = schemas.get(&property) else { continue };
            let (read_only, write_only) = keywords(reader, all);

            // For a client, `readOnly` changes nothing about an optional property.
            let is_required = member.one_way.is_none() && member.presence == Presence::Required;
            let is_writable =
                is_required || reader.has_server && (!member.read_only || write_only.is_some());
            let is_sent = !matches!(member.one_way, Some(OneWay::WriteOnly { .. }));
            let found = [
                (WRITE_ONLY, write_only.filter(|_| is_sent), read_only.is_some()),
                (READ_ONLY, read_only.filter(|_| is_writable), write_only.is_some()),
            ];
            for (keyword, place, has_both) in found {
                let Some(place) = place else { continue };
                let warning = warning(&member.name.wire, property, keyword, place);
                let diagnostic = if has_both {
                    warning
                        .help("a property cannot have both `readOnly` and `writeOnly`; remove one")
                } else if keyword == READ_ONLY && reader.has_server {
                    // No action is certain: the second edit would delete an input.
                    warning.help(
                        "remove `readOnly` if callers send this property, or else set it on the \
                         property's outermost schema",
                    )
                } else {
                    let advice =
                        format!("set `{keyword}: true` on the property's outermost schema");
                    warning.help_with_actions(&advice, &actions(reader, member, keyword))
                };
                ignored.push(IgnoredKeyword { owner, keyword, property, diagnostic });
            }
        }
    }
    ignored
}

/// Finds `writeOnly` on the values of a struct's own map, which responses would still include.
fn on_map_values(
    reader: &mut SchemaReader<'_>,
    owner: TypeId,
    object: &Origin,
) -> Option<IgnoredKeyword> {
    let facts = reader.facts(overlay::node_at(reader.resolver.workspace(), object)?);
    let is_hidden = reader.access(&facts).is_write_only;
    let place = keywords(reader, &value_schemas(&facts)).1.filter(|_| !is_hidden)?;
    let message = "`writeOnly` has no effect on an object's additional properties";
    let diagnostic = Diagnostic::warning(codes::UNHELD_DIRECTION, message)
        .at(place, "ignored")
        .at(object.span, "responses still include them, so a handler could send them back")
        .help("move these values to a map of their own, in a property with `writeOnly: true`");
    Some(IgnoredKeyword { owner, keyword: WRITE_ONLY, property: place, diagnostic })
}

/// Finds the keywords of a property that has no field, so that a server's map would pass it on.
pub(super) fn ignored_in_maps<'a>(
    reader: &mut SchemaReader<'a>,
    types: &Types,
    holders: &Holders<'_>,
    (name, declaration, all): (&str, Node<'a>, &All<'a>),
) -> Vec<IgnoredKeyword> {
    if reader.is_literal || !reader.has_server {
        return Vec::new();
    }

    let (read_only, write_only) = keywords(reader, all);
    let property = declaration.place();
    let mut ignored = Vec::new();
    for (keyword, place) in [(WRITE_ONLY, write_only), (READ_ONLY, read_only)] {
        let Some(place) = place else { continue };
        let diagnostic = warning(name, property, keyword, place)
            .help(format!("also list it in the object's own `properties`, with `{keyword}: true`"));
        let structs = holders.structs.iter();
        let keeping = structs.filter(|(one, _)| matches!(one.additional, Additional::Kept { .. }));
        for origin in keeping.map(|(_, origin)| origin).chain(&holders.maps) {
            for (owner, _) in types.iter().filter(|(_, definition)| definition.origin == **origin) {
                let diagnostic = diagnostic.clone();
                ignored.push(IgnoredKeyword { owner, keyword, property, diagnostic });
            }
        }
    }
    ignored
}

/// The schemas for the value of a property or for parts of it, which are no properties themselves.
pub(super) fn inner_schemas<'a>(facts: &Facts<'a>) -> Vec<Node<'a>> {
    let mut inner = [branches(facts), item_schemas(facts), value_schemas(facts)].concat();
    inner.extend(variants(facts));
    inner.extend(&facts.object.names);
    inner.extend(facts.array.parts.iter().flat_map(|part| &part.prefix));
    inner
}

/// The position of a `readOnly: true`, and of a `writeOnly: true`.
fn keywords<'a>(reader: &mut SchemaReader<'a>, all: &All<'a>) -> (Option<Span>, Option<Span>) {
    let mut found = (None, None);
    let mut visited = HashSet::new();
    let mut waiting = all.clone();
    while let Some(schema) = waiting.pop() {
        if !visited.insert(schema.identity()) {
            continue;
        }
        let facts = reader.facts(schema);
        let place = |keyword: &str| {
            let mut values =
                facts.sources.iter().chain([&schema]).filter_map(|source| source.get(keyword));
            values.find(|value| value.as_bool() == Some(true)).map(Node::place)
        };
        found = (found.0.or_else(|| place(READ_ONLY)), found.1.or_else(|| place(WRITE_ONLY)));
        waiting.extend(inner_schemas(&facts));
    }
    found
}

fn warning(name: &str, property: Span, keyword: &str, place: Span) -> Diagnostic {
    let message = format!("`{keyword}` has no effect on property `{name}`");
    let result = match keyword {
        WRITE_ONLY => "responses still include this property, so a handler could send it back",
        _ => "requests still include this property, so a caller could set it",
    };
    Diagnostic::warning(codes::UNHELD_DIRECTION, message).at(place, "ignored").at(property, result)
}

fn actions(reader: &SchemaReader<'_>, member: &Member, keyword: &str) -> Vec<Action> {
    let workspace = reader.resolver.workspace();
    let target = overlay::node_at(workspace, &member.origin);
    let update = format!("{{ {keyword}: true }}");
    target.map_or_default(|schema| overlay::update(workspace, schema, &update))
}
