//! What the keywords of a schema say about a value, in each version of OpenAPI.

use std::collections::HashSet;

use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::{Member, Node};
use counterpart_openapi::literal;
use counterpart_values::json;
use serde_json::Value;

use super::shape::type_name;
use super::source::{Dialect, Source, items};

/// The number of nested references and lists through which `null` is traced.
const MAX_NESTING: usize = 8;

/// The schemas with the targets of their references and the parts of their `allOf`. With a value,
/// the result also has the variants of unions that this value selects.
pub(super) fn flatten<'w>(
    source: &Source<'w>,
    schemas: &[Node<'w>],
    value: Option<&Value>,
) -> Vec<Node<'w>> {
    let mut parts = Vec::new();
    let mut waiting = schemas.to_vec();
    let mut seen = HashSet::new();
    while let Some(schema) = waiting.pop() {
        if !seen.insert(schema.identity()) {
            continue;
        }
        waiting.extend(source.step(schema));
        if !is_only_reference(source, schema) {
            waiting.extend(items(schema, "allOf"));
            waiting.extend(value.and_then(|value| variant(source, schema, value)));
            parts.push(schema);
        }
    }
    parts
}

/// Before OpenAPI 3.1, the keywords next to `$ref` have no effect.
fn is_only_reference(source: &Source<'_>, schema: Node<'_>) -> bool {
    source.dialect != Dialect::V3_1 && schema.get("$ref").is_some()
}

pub(super) fn property<'w>(parts: &[Node<'w>], name: &str) -> Vec<Node<'w>> {
    let of_part = |part: &Node<'w>| {
        let additional =
            part.get("additionalProperties").filter(|_| part.get("patternProperties").is_none());
        part.get("properties").and_then(|properties| properties.get(name)).or(additional)
    };
    parts.iter().filter_map(of_part).collect()
}

/// The properties that any of the parts declares.
pub(super) fn declared<'w>(parts: &[Node<'w>]) -> impl Iterator<Item = Member<'w>> {
    parts.iter().flat_map(|part| part.members_of("properties"))
}

/// Returns true for an object that declares some of these properties.
pub(super) fn shares_property(parts: &[Node<'_>], value: &Value) -> bool {
    declared(parts).any(|property| value.get(property.name).is_some())
}

/// The names in `type`, other than `null`.
pub(super) fn types(schema: Node<'_>) -> Vec<&str> {
    let types = schema.get("type").into_iter().flat_map(|types| types.items().chain([types]));
    types.filter_map(Node::as_str).filter(|name| *name != "null").collect()
}

pub(super) fn variants(schema: Node<'_>) -> Vec<Node<'_>> {
    [items(schema, "oneOf"), items(schema, "anyOf")].concat()
}

/// Flattens a schema and its variants, such as the array in `anyOf: [{type: array}, {type: null}]`.
pub(super) fn with_variants<'w>(source: &Source<'w>, schema: Node<'w>) -> Vec<Node<'w>> {
    let parts = flatten(source, &[schema], None);
    let variants: Vec<Node<'w>> = parts.iter().copied().flat_map(variants).collect();
    [parts, flatten(source, &variants, None)].concat()
}

/// The variants other than `type: 'null'`, which only makes an `Option`.
fn alternatives(schema: Node<'_>) -> Vec<Node<'_>> {
    let is_null = |one: &Node<'_>| one.get("type").is_some() && types(*one).is_empty();
    variants(schema).into_iter().filter(|one| !is_null(one)).collect()
}

/// Returns true if generated code has an enum with a variant for each alternative.
pub(super) fn is_union(schema: Node<'_>) -> bool {
    alternatives(schema).len() > 1
        || types(schema).len() > 1
        || schema.get("discriminator").is_some()
}

/// The variant that the discriminator names, or else the only one with the type and the constants
/// of a value. If several could be meant, none is changed.
pub(super) fn variant<'w>(source: &Source<'w>, union: Node<'w>, value: &Value) -> Option<Node<'w>> {
    let mut candidates = alternatives(union);
    if !is_union(union) {
        return candidates.pop();
    }

    let tagged = union.get("discriminator").and_then(|discriminator| {
        let tag = value.get(tag_property(union)?)?.as_str()?;
        let mapped = discriminator.get("mapping").and_then(|mapping| mapping.get(tag));
        let mapped = mapped.and_then(|mapped| {
            source.resolver.resolve_mapping(mapped, &mut Diagnostics::default())
        });
        let mut listed = candidates.iter().filter_map(|one| source.step(*one));
        let child = || union.parent()?.get(tag).filter(|child| extends(source, *child, union));
        mapped.or_else(|| listed.find(|one| one.key() == Some(tag))).or_else(child)
    });
    candidates.retain(|one| {
        flatten(source, &[*one], None).iter().all(|part| could_describe(*part, value))
    });
    tagged.or(candidates.first().copied().filter(|_| candidates.len() == 1))
}

/// The name of a discriminator's property. Swagger 2.0 has the name in place of an object.
pub(super) fn tag_property(union: Node<'_>) -> Option<&str> {
    let discriminator = union.get("discriminator")?;
    discriminator.get("propertyName").unwrap_or(discriminator).as_str()
}

/// Returns true if `parent` is in the `allOf` of `child`, at any depth.
pub(super) fn extends<'w>(source: &Source<'w>, child: Node<'w>, parent: Node<'w>) -> bool {
    flatten(source, &items(child, "allOf"), None).contains(&parent)
}

fn could_describe(schema: Node<'_>, value: &Value) -> bool {
    let mut properties = schema.members_of("properties");
    let has_constants = properties.all(|property| {
        let only = property
            .value
            .get("enum")
            .filter(|values| values.len() == 1)
            .and_then(|values| values.item(0));
        let constant =
            property.value.get("const").or(only).and_then(|node| json::constant(&literal(node)));
        constant.zip(value.get(property.name)).is_none_or(|(constant, found)| constant == *found)
    });
    has_constants && allows_type_of(schema, value)
}

/// Returns true if no value of this type can match a schema, or any of its variants.
pub(super) fn refuses_type_of<'w>(source: &Source<'w>, schema: Node<'w>, value: &Value) -> bool {
    let refuses = |schema: Node<'w>| {
        flatten(source, &[schema], None).iter().any(|part| !allows_type_of(*part, value))
    };
    let refuses_in_all_variants = |part: &Node<'w>| {
        let variants = variants(*part);
        !variants.is_empty() && variants.into_iter().all(refuses)
    };
    refuses(schema) || flatten(source, &[schema], None).iter().any(refuses_in_all_variants)
}

pub(super) fn allows_type_of(schema: Node<'_>, value: &Value) -> bool {
    let is_whole = value.as_f64().is_some_and(|number| number.fract() == 0.0);
    allows_type(schema, type_name(value))
        || (value.is_number() && allows_type(schema, "number"))
        || (is_whole && allows_type(schema, "integer"))
}

pub(super) fn allows_type(schema: Node<'_>, name: &str) -> bool {
    schema
        .get("type")
        .is_none_or(|types| types.items().chain([types]).any(|one| one.scalar_text() == Some(name)))
}

pub(super) fn enum_lacks_null(schema: Node<'_>) -> bool {
    schema.get("enum").is_some_and(|values| !values.items().any(Node::is_null))
}

pub(super) fn refuses_null<'w>(source: &Source<'w>, schema: Node<'w>) -> bool {
    refuses_null_within(source, schema, MAX_NESTING)
}

fn refuses_null_within<'w>(source: &Source<'w>, schema: Node<'w>, nesting: usize) -> bool {
    if nesting == 0 || (source.dialect == Dialect::Swagger && schema.is_true("x-nullable")) {
        return false;
    }
    let refuses = |inner: Node<'w>| refuses_null_within(source, inner, nesting - 1);
    if is_only_reference(source, schema) {
        return source.step(schema).is_some_and(refuses);
    }
    let parts = items(schema, "allOf");
    let variants = variants(schema);
    let is_nullable = schema.is_true("nullable")
        || parts.iter().any(|part| part.len() == 1 && part.is_true("nullable"));
    // Generated code has a struct for properties even without `type`.
    let is_struct = schema.get("type").is_none() && schema.get("properties").is_some();
    !is_nullable
        && (is_struct
            || !allows_type(schema, "null")
            || enum_lacks_null(schema)
            || source.step(schema).into_iter().chain(parts).any(refuses)
            || (!variants.is_empty() && variants.into_iter().all(refuses)))
}
