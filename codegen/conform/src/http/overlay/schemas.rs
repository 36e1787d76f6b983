//! Widens the declared schemas by `null`, by values of enums, and by required properties that were
//! missing.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::{Identity, Node};
use counterpart_model::Literal;
use counterpart_openapi::{literal, path_string};
use counterpart_values::json;
use counterpart_values::resources::title;
use serde_json::{Map, Value};

use super::Observation;
use super::action::{Actions, json_path, object, text};
use super::shape::type_name;
use super::source::{Dialect, Source, items};
use crate::http::listing::listed;

/// More new values than these, or longer ones, are likely to be data and not constants.
const MAX_VALUES: usize = 16;
const MAX_VALUE_LENGTH: usize = 64;

/// The number of nested references and lists through which `null` is traced.
const MAX_NESTING: usize = 8;

#[derive(Debug, Default)]
pub(super) struct Deviations(BTreeMap<(Identity, Kind), Deviation>);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Values,
    Missing,
    Null,
    /// A value has another type, which no action corrects.
    Type,
}

#[derive(Debug)]
struct Deviation {
    /// The first operation in the alphabet that has shown it, so that the order of requests makes
    /// no difference.
    operation: String,
    /// The new values as JSON, or the names of the missing properties.
    texts: BTreeSet<String>,
}

impl Deviations {
    /// Returns the number of deviations in this body.
    pub(super) fn observe<'w>(
        &mut self,
        source: &Source<'w>,
        observation: &Observation<'_>,
        schema: Node<'w>,
        body: &Value,
    ) -> usize {
        let mut walk = Walk { source, observation, found: self, count: 0 };
        walk.visit(&[schema], body);
        walk.count
    }

    /// Whether an action will change a schema, or one that is written inside it.
    pub(super) fn has_any_within(&self, source: &Source<'_>, schema: Node<'_>) -> bool {
        let nodes = self.0.keys().filter_map(|(identity, _)| source.node(*identity));
        let mut around =
            nodes.flat_map(|node| std::iter::successors(Some(node), |one| one.parent()));
        around.any(|node| node.identity() == schema.identity())
    }

    pub(super) fn describe(&self, source: &Source<'_>, actions: &mut Actions) {
        for ((identity, kind), Deviation { operation, texts }) in &self.0 {
            let Some(schema) = source.node(*identity) else { continue };
            let is_data = *kind == Kind::Values && texts.len() > MAX_VALUES;
            let difference = match kind {
                Kind::Values => format!("{operation} responds with values that aren't in the enum"),
                Kind::Missing => format!("{operation} responds without {}", listed(texts)),
                Kind::Null => format!("{operation} responds with null"),
                Kind::Type => {
                    format!("{operation} responds with a value of type {}", listed(texts))
                }
            };
            if !actions.can_reach(source, schema, &difference) {
                continue;
            }
            match kind {
                Kind::Values if is_data => {
                    actions.omit(
                        &difference,
                        &format!(
                            "`{}` would need more than {MAX_VALUES} new values",
                            source.place(schema)
                        ),
                    );
                }
                Kind::Values => {
                    let values =
                        texts.iter().filter_map(|value| value.parse().ok()).map(json::literal);
                    actions.update(
                        schema,
                        &difference,
                        object([("enum", Literal::Array(values.collect()))]),
                    );
                }
                Kind::Missing => actions.remove(&required_target(schema, texts), &difference),
                Kind::Null => allow_null(source, schema, &difference, actions),
                Kind::Type => {
                    let reason = format!("`{}` declares a different type", source.place(schema));
                    actions.omit(&difference, &reason);
                }
            }
        }
    }
}

/// Compares a body with its schema.
struct Walk<'a, 'w, 'o> {
    source: &'a Source<'w>,
    observation: &'a Observation<'o>,
    found: &'a mut Deviations,
    count: usize,
}

impl<'w> Walk<'_, 'w, '_> {
    /// All of the schemas apply to the value. The depth of JSON limits the recursion.
    fn visit(&mut self, schemas: &[Node<'w>], value: &Value) {
        let source = self.source;
        if value.is_null() {
            for schema in
                schemas.iter().filter(|schema| refuses_null(source, **schema, MAX_NESTING))
            {
                self.note(*schema, Kind::Null);
            }
            return;
        }
        let parts = flatten(source, schemas, Some(value));
        if let Some(part) = parts.iter().find(|part| !allows_type_of(**part, value)) {
            self.note(*part, Kind::Type).insert(type_name(value).to_owned());
            return;
        }

        match value {
            _ if parts.is_empty() => {}
            Value::Array(values) => {
                let lists = parts.iter().filter(|part| part.get("prefixItems").is_none());
                let inner: Vec<Node<'w>> = lists.filter_map(|part| part.get("items")).collect();
                values.iter().for_each(|item| self.visit(&inner, item));
            }
            Value::Object(members) => {
                self.note_missing(&parts, members);
                members
                    .iter()
                    .for_each(|(name, member)| self.visit(&property(&parts, name), member));
            }
            _ => parts.iter().for_each(|part| self.note_value(*part, value)),
        }
    }

    fn note(&mut self, schema: Node<'w>, kind: Kind) -> &mut BTreeSet<String> {
        self.count += 1;
        let operation = title(self.observation.operation);
        let first = || Deviation { operation: operation.clone(), texts: BTreeSet::new() };
        let deviation = self.found.0.entry((schema.identity(), kind)).or_insert_with(first);
        if operation < deviation.operation {
            deviation.operation = operation;
        }
        &mut deviation.texts
    }

    fn note_missing(&mut self, parts: &[Node<'w>], members: &Map<String, Value>) {
        for part in parts {
            let required = items(*part, "required").into_iter().filter_map(Node::as_str);
            for name in required.filter(|name| !members.contains_key(*name)) {
                let schemas = flatten(self.source, &property(parts, name), None);
                if !schemas.iter().any(|schema| is_true(*schema, "writeOnly")) {
                    self.note(*part, Kind::Missing).insert(name.to_owned());
                }
            }
        }
    }

    fn note_value(&mut self, schema: Node<'w>, value: &Value) {
        let known = items(schema, "enum");
        let written = match value {
            Value::String(written) if known.iter().any(|item| item.as_str().is_some()) => {
                written.clone()
            }
            Value::Number(number)
                if number.is_i64() && known.iter().any(|item| item.as_i64().is_some()) =>
            {
                number.to_string()
            }
            _ => return,
        };
        let is_known = known.iter().any(|item| item.scalar_text() == Some(written.as_str()));
        // A server that has accepted an invalid value of this run shows it later.
        let is_ours =
            || (self.observation.is_private)(&written) || (self.observation.was_written)(&written);
        if is_known || written.len() > MAX_VALUE_LENGTH || is_ours() {
            return;
        }
        let values = self.note(schema, Kind::Values);
        if values.len() <= MAX_VALUES {
            values.insert(value.to_string());
        }
    }
}

/// The schemas with the targets of their references and the parts of their `allOf`. With a value,
/// the result also has the variants of unions that this value selects.
fn flatten<'w>(source: &Source<'w>, schemas: &[Node<'w>], value: Option<&Value>) -> Vec<Node<'w>> {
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

fn is_true(schema: Node<'_>, keyword: &str) -> bool {
    schema.get(keyword).and_then(Node::as_bool) == Some(true)
}

fn property<'w>(parts: &[Node<'w>], name: &str) -> Vec<Node<'w>> {
    let of_part = |part: &Node<'w>| {
        let additional =
            part.get("additionalProperties").filter(|_| part.get("patternProperties").is_none());
        part.get("properties").and_then(|properties| properties.get(name)).or(additional)
    };
    parts.iter().filter_map(of_part).collect()
}

fn variants(schema: Node<'_>) -> Vec<Node<'_>> {
    [items(schema, "oneOf"), items(schema, "anyOf")].concat()
}

/// The variant that the discriminator names, or else the only one with the type and the constants
/// of a value. If several could be meant, none is changed.
fn variant<'w>(source: &Source<'w>, union: Node<'w>, value: &Value) -> Option<Node<'w>> {
    let mut candidates = variants(union);
    let tagged = union.get("discriminator").and_then(|discriminator| {
        let tag = value.get(discriminator.get("propertyName")?.as_str()?)?.as_str()?;
        let mapped = discriminator.get("mapping").and_then(|mapping| mapping.get(tag));
        let mapped = mapped.and_then(|mapped| {
            source.resolver.resolve_mapping(mapped, &mut Diagnostics::default())
        });
        mapped.or_else(|| {
            candidates.iter().filter_map(|one| source.step(*one)).find(|one| one.key() == Some(tag))
        })
    });
    candidates.retain(|one| {
        flatten(source, &[*one], None).iter().all(|part| could_describe(*part, value))
    });
    tagged.or(candidates.first().copied().filter(|_| candidates.len() == 1))
}

fn could_describe(schema: Node<'_>, value: &Value) -> bool {
    let mut properties = schema.get("properties").into_iter().flat_map(Node::members);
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

fn allows_type_of(schema: Node<'_>, value: &Value) -> bool {
    let is_whole = value.as_f64().is_some_and(|number| number.fract() == 0.0);
    allows_type(schema, type_name(value))
        || (value.is_number() && allows_type(schema, "number"))
        || (is_whole && allows_type(schema, "integer"))
}

fn allows_type(schema: Node<'_>, name: &str) -> bool {
    schema
        .get("type")
        .is_none_or(|types| types.items().chain([types]).any(|one| one.scalar_text() == Some(name)))
}

fn enum_lacks_null(schema: Node<'_>) -> bool {
    schema.get("enum").is_some_and(|values| !values.items().any(Node::is_null))
}

fn refuses_null<'w>(source: &Source<'w>, schema: Node<'w>, nesting: usize) -> bool {
    if nesting == 0 || (source.dialect == Dialect::Swagger && is_true(schema, "x-nullable")) {
        return false;
    }
    let refuses = |inner: Node<'w>| refuses_null(source, inner, nesting - 1);
    if is_only_reference(source, schema) {
        return source.step(schema).is_some_and(refuses);
    }
    let parts = items(schema, "allOf");
    let variants = variants(schema);
    let is_nullable = is_true(schema, "nullable")
        || parts.iter().any(|part| part.len() == 1 && is_true(*part, "nullable"));
    // Generated code has a struct for properties even without `type`.
    let is_struct = schema.get("type").is_none() && schema.get("properties").is_some();
    !is_nullable
        && (is_struct
            || !allows_type(schema, "null")
            || enum_lacks_null(schema)
            || source.step(schema).into_iter().chain(parts).any(refuses)
            || (!variants.is_empty() && variants.into_iter().all(refuses)))
}

/// Changes the place in which `null` was found, and not a schema to which it refers, since other
/// places use that too.
fn allow_null(source: &Source<'_>, schema: Node<'_>, difference: &str, actions: &mut Actions) {
    let yes = Literal::Boolean(true);
    let (replaced, mut update) = match (source.dialect, schema.get("$ref")) {
        (Dialect::Swagger, _) => (None, vec![("x-nullable", yes)]),
        (Dialect::V3_0, None) => (None, vec![("nullable", yes)]),
        (Dialect::V3_0, Some(reference)) => {
            let parts = Literal::Array(vec![object([("$ref", literal(reference))])]);
            (Some(reference), vec![("nullable", yes), ("allOf", parts)])
        }
        (Dialect::V3_1, _) => {
            let Some(change) = null_as_type(schema) else {
                return actions.omit(
                    difference,
                    &format!("`{}` combines too many keywords", source.place(schema)),
                );
            };
            change
        }
    };
    if enum_lacks_null(schema) {
        update.push(("enum", Literal::Array(vec![Literal::Null])));
    }
    if let Some(replaced) = replaced {
        actions.remove(
            &json_path(replaced),
            "The next action moves this into a schema that allows null",
        );
    }
    actions.update(schema, difference, object(update));
}

/// The keyword that has to be removed, and the keywords to merge into the schema.
type Change<'w> = (Option<Node<'w>>, Vec<(&'static str, Literal)>);

/// In OpenAPI 3.1, each keyword has to allow `null` by itself. An update appends to a list, and
/// replaces a string.
fn null_as_type(schema: Node<'_>) -> Option<Change<'_>> {
    let null = || object([("type", text("null"))]);
    let mut update = Vec::new();
    match schema.get("type") {
        Some(name) if !allows_type(schema, "null") => {
            let names = name.as_str().into_iter().chain(["null"]);
            update.push(("type", Literal::Array(names.map(text).collect())));
        }
        None if schema.get("properties").is_some() => {
            update.push(("type", Literal::Array(vec![text("object"), text("null")])));
        }
        _ => {}
    }
    let keywords = ["$ref", "allOf", "anyOf", "oneOf", "const"];
    let present: Vec<_> =
        keywords.into_iter().filter_map(|name| Some((name, schema.get(name)?))).collect();
    match present[..] {
        [] => Some((None, update)),
        [(name @ ("anyOf" | "oneOf"), _)] => {
            update.push((name, Literal::Array(vec![null()])));
            Some((None, update))
        }
        // A copy of an inline schema would lack what other actions change in it.
        [(name, moved)]
            if name != "allOf" || moved.items().all(|part| part.get("$ref").is_some()) =>
        {
            update.push(("anyOf", Literal::Array(vec![object([(name, literal(moved))]), null()])));
            Some((Some(moved), update))
        }
        _ => None,
    }
}

/// Selects names in `required`, or the whole list, which must not be empty.
fn required_target(schema: Node<'_>, missing: &BTreeSet<String>) -> String {
    let list = format!("{}.required", json_path(schema));
    if missing.len() == items(schema, "required").len() {
        return list;
    }
    let conditions: Vec<String> =
        missing.iter().map(|name| format!("@ == {}", path_string(name))).collect();
    format!("{list}[?{}]", conditions.join(" || "))
}
