//! `itemSchema` of an event stream. It describes a whole event, whose `data` is a string that may
//! contain JSON:
//!
//! ```yaml
//! properties:
//!   event: { type: string }
//!   data: { type: string, contentMediaType: application/json, contentSchema: { $ref: '#/components/schemas/Tick' } }
//! ```
//!
//! Except for progenitor-style clients, a union of events with different names becomes an enum, and
//! `[DONE]` is no value but the end of the stream.

use super::super::context::Lowering;
use super::super::media_type::{Family, essence, family};
use super::super::names::{Claim, Scope};
use super::super::schema::{Hint, literal};
use super::media::Medium;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::{Direction, Text, Type, UnionVariant};
use std::collections::HashSet;

/// The fields of an event.
pub(in super::super) const FIELDS: &[&str] = &["data", "event", "id", "retry"];

/// The name of an event that is sent without one.
const UNNAMED: &str = "message";

/// The type of the data of all events.
pub(super) fn data<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    event: Node<'a>,
) -> Type {
    let mut kinds: Vec<Node<'a>> =
        union(lowering, event).map_or_else(|| vec![event], |union| union.items().collect());
    if describes_data(lowering, &kinds, event) {
        return described_data(lowering, medium, event);
    }
    if !lowering.options.has_plain_types() {
        if let Some(named) = named_kinds(lowering, event) {
            return union_by_name(lowering, medium, &named, event);
        }
        kinds.retain(|kind| !is_last_event(lowering, *kind, event));
    }
    let schemas: Vec<Option<Node<'a>>> = kinds
        .iter()
        .map(|kind| {
            field(lowering, "data", *kind, event).and_then(|data| schema_of(lowering, data))
        })
        .collect();
    let Some(Some(first)) = schemas.iter().copied().find(Option::is_some) else {
        let is_json = |kind: &Node<'a>| {
            field(lowering, "data", *kind, event).is_some_and(|data| has_json(lowering, data))
        };
        return if kinds.iter().all(is_json) { Type::Json } else { Type::Text(Text::default()) };
    };
    if schemas.iter().all(|schema| schema.is_some_and(|schema| literal(schema) == literal(first))) {
        return if lowering.options.has_plain_types() {
            lowering.schemas.lower(first, medium.hint, medium.direction)
        } else {
            described_data(lowering, medium, first)
        };
    }
    let is_json = schemas.iter().all(Option::is_some);
    let label = if is_json {
        "`data` is treated as any JSON value"
    } else {
        "`data` is treated as a string"
    };
    let diagnostic = Diagnostic::unsupported(
        codes::operation::BINARY_SCHEMA,
        "the events have different schemas for `data`",
    );
    lowering
        .diagnostics
        .push(diagnostic.at(event.place(), label).help("use one `contentSchema` with a `oneOf`"));
    lowering.diagnostics.count_losses(usize::from(is_json), 0);
    if is_json { Type::Json } else { Type::Text(Text::default()) }
}

/// The type for a schema that describes the data instead of the event.
pub(super) fn described_data<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    schema: Node<'a>,
) -> Type {
    match candidates_for_done(lowering, schema)
        .into_iter()
        .find(|variant| is_done(lowering, *variant))
    {
        Some(done) => {
            lowering.schemas.lower_without_variant(schema, done, medium.hint, medium.direction)
        }
        None => lowering.schemas.lower(schema, medium.hint, medium.direction),
    }
}

/// Returns true if a media type lists `[DONE]` next to the events of its stream.
pub(super) fn ends_with_done<'a>(lowering: &mut Lowering<'a>, media: Node<'a>) -> bool {
    let event = media.get("itemSchema");
    let Some(schema) = event.or_else(|| media.get("schema")) else { return false };
    if !lowering.options.has_plain_types()
        && let Some(data) = event.and_then(|event| field(lowering, "data", event, event))
        && let Some(data) = schema_of(lowering, data)
        && candidates_for_done(lowering, data).into_iter().any(|one| is_done(lowering, one))
    {
        return true;
    }
    candidates_for_done(lowering, schema).into_iter().any(|variant| match event {
        Some(event) => is_last_event(lowering, variant, event),
        None => is_done(lowering, variant),
    })
}

/// Returns true if the events of type `ty` are JSON strings.
pub(super) fn has_quoted_strings<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    ty: &Type,
) -> bool {
    let is_text = matches!(lowering.schemas.behind(ty), Type::Text(_));
    let Some(event) = medium.node.get("itemSchema").filter(|_| is_text) else { return false };
    let mut kinds = innermost_variants(lowering, event);
    kinds.retain(|kind| !is_last_event(lowering, *kind, event));

    let is_quoted = |kind: &Node<'a>| {
        let data = field(lowering, "data", *kind, event).filter(|data| has_json(lowering, *data));
        data.is_some_and(|data| lowering.keyword(data, "contentSchema").is_some())
    };
    !kinds.is_empty() && kinds.iter().all(is_quoted)
}

/// The variants among which `[DONE]` is looked for. For a progenitor-style client, it is a value
/// like any other.
fn candidates_for_done<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Vec<Node<'a>> {
    let union = if lowering.options.has_plain_types() { None } else { union(lowering, schema) };
    union.into_iter().flat_map(Node::items).collect()
}

fn is_done<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> bool {
    listed_strings(lowering, schema).is_some_and(|values| values == ["[DONE]"])
}

/// Returns true for `[DONE]`, and for an event without a name of its own that has this data.
fn is_last_event<'a>(lowering: &mut Lowering<'a>, kind: Node<'a>, event: Node<'a>) -> bool {
    let is_unnamed = names(lowering, kind, event).is_none_or(|names| names == [UNNAMED]);
    let data = field(lowering, "data", kind, event).filter(|_| is_unnamed);
    is_done(lowering, kind) || data.is_some_and(|data| is_done(lowering, data))
}

/// Some documents describe the data instead of the event.
fn describes_data<'a>(lowering: &mut Lowering<'a>, kinds: &[Node<'a>], event: Node<'a>) -> bool {
    let mut properties = kinds.iter().chain([&event]).flat_map(|kind| lowering.properties(*kind));
    properties.any(|property| !FIELDS.contains(&property.name))
}

/// The name of an event, and the schema of such events.
struct NamedKind<'a> {
    name: &'a str,
    schema: Node<'a>,
}

/// The kinds of events, if there are several and each name selects one.
fn named_kinds<'a>(lowering: &mut Lowering<'a>, event: Node<'a>) -> Option<Vec<NamedKind<'a>>> {
    let mut kinds = innermost_variants(lowering, event);
    kinds.retain(|kind| !is_last_event(lowering, *kind, event));
    if kinds.len() < 2 || describes_data(lowering, &kinds, event) {
        return None;
    }
    let mut named = Vec::new();
    for schema in kinds {
        named.extend(
            names(lowering, schema, event)?.into_iter().map(|name| NamedKind { name, schema }),
        );
    }
    let can_be_sent = |name: &str| !name.is_empty() && !name.contains(['\n', '\r', '\0']);
    let mut seen = HashSet::new();
    let are_distinct = named.iter().all(|kind| can_be_sent(kind.name) && seen.insert(kind.name));
    are_distinct.then_some(named)
}

/// The variants of a union and of the unions in it, in the order of the document.
fn innermost_variants<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Vec<Node<'a>> {
    let mut found = Vec::new();
    let mut waiting = vec![schema];
    let mut seen = HashSet::new();
    while let Some(next) = waiting.pop() {
        // A variant can extend the schema that lists it.
        match union(lowering, next).filter(|union| seen.insert(union.identity())) {
            Some(union) => waiting.extend(union.items()),
            None => found.push(next),
        }
    }
    found.reverse();
    found
}

fn union_by_name<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    kinds: &[NamedKind<'a>],
    event: Node<'a>,
) -> Type {
    let hint = medium.hint.then("Event");
    let claims: Vec<Claim> = kinds.iter().map(|kind| Claim::variant(kind.name)).collect();
    let mut variants = Vec::new();
    for (kind, rust) in kinds.iter().zip(Scope::new().assign(&claims)) {
        let ty = match field(lowering, "data", kind.schema, event) {
            Some(data) => variant_type(lowering, data, &hint.then(&rust), medium.direction),
            None => Type::Text(Text::default()),
        };
        let docs = lowering.schema_docs(kind.schema);
        let tags = vec![kind.name.to_owned()];
        variants.push(UnionVariant {
            rust,
            docs,
            ty,
            tags,
            carries_tag: true,
            requires_tag: false,
        });
    }
    lowering.schemas.union_of_events(event, variants, &hint, medium.direction)
}

/// The type of the property `data` of one kind of event.
fn variant_type<'a>(
    lowering: &mut Lowering<'a>,
    data: Node<'a>,
    hint: &Hint,
    direction: Direction,
) -> Type {
    let text = Type::Text(Text::default());
    let is_value = match lowering.type_besides_null(data) {
        Some(ty) => ty != "string",
        None => union(lowering, data).is_some() || !lowering.properties(data).is_empty(),
    };
    let Some(schema) = json_schema(lowering, data).or(is_value.then_some(data)) else {
        return if has_json(lowering, data) { Type::Json } else { text };
    };
    let ty = lowering.schemas.lower(schema, hint, direction);
    // A plain string stands for text in the model, so it would be sent without its quotes.
    if ty == text { Type::Json } else { ty }
}

/// The names that one kind of event can have; `None` if it can have any.
fn names<'a>(lowering: &mut Lowering<'a>, kind: Node<'a>, event: Node<'a>) -> Option<Vec<&'a str>> {
    match field(lowering, "event", kind, event) {
        Some(name) => listed_strings(lowering, name).filter(|names| !names.is_empty()),
        None => Some(vec![UNNAMED]),
    }
}

/// The values of `const` or `enum`, if all are strings.
fn listed_strings<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Option<Vec<&'a str>> {
    match lowering.keyword(schema, "const") {
        Some(only) => Some(vec![only.as_str()?]),
        None => lowering.keyword(schema, "enum")?.items().map(Node::as_str).collect(),
    }
}

fn union<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Option<Node<'a>> {
    lowering.keyword(schema, "oneOf").or_else(|| lowering.keyword(schema, "anyOf"))
}

/// A property of one kind of event, or else of all events.
fn field<'a>(
    lowering: &mut Lowering<'a>,
    name: &str,
    kind: Node<'a>,
    event: Node<'a>,
) -> Option<Node<'a>> {
    let mut properties = [kind, event].into_iter().flat_map(|schema| lowering.properties(schema));
    properties.find(|property| property.name == name).map(|property| property.schema)
}

/// The schema of the values in a stream, if the property `data` is JSON and not text.
fn schema_of<'a>(lowering: &mut Lowering<'a>, data: Node<'a>) -> Option<Node<'a>> {
    let schema = json_schema(lowering, data);
    if schema.is_some() || !is_never_text(lowering, data) {
        return schema;
    }
    if !lowering.options.has_plain_types() {
        return Some(data);
    }

    let message = "these events carry JSON in `data`, but it's generated as a `String`";
    lowering.diagnostics.push(
        Diagnostic::warning(codes::operation::STREAM_TYPE, message)
            .at(data.place(), "this schema is not enforced")
            .help("move the schema into `contentSchema`"),
    );
    None
}

/// Returns true if a schema describes values, and none of them is a string other than `[DONE]`.
fn is_never_text<'a>(lowering: &Lowering<'a>, schema: Node<'a>) -> bool {
    // This schema isn't lowered for progenitor, so its broken references must stay unreported.
    let resolver = Resolver::new(lowering.resolver.workspace(), lowering.resolver.version());
    let mut waiting = vec![schema];
    let mut seen = HashSet::new();
    let mut has_values = false;
    while let Some(next) = waiting.pop() {
        let found = resolver.follow_silently(next, Position::Schema);
        let Some(node) = found.map(|found| found.node) else { return false };
        let listed = node.get("enum").filter(|values| values.len() == 1);
        let only = node.get("const").or_else(|| listed?.items().next());
        if !seen.insert(node.identity()) || only.and_then(Node::as_str) == Some("[DONE]") {
            continue;
        }

        let types = node.get("type").into_iter().flat_map(|types| types.items().chain([types]));
        let types: Vec<&str> = types.filter_map(Node::as_str).collect();
        if types.contains(&"string") {
            return false;
        } else if !types.is_empty() || node.get("properties").is_some() {
            has_values |= types != ["null"];
        } else if let Some(union) = node.get("oneOf").or_else(|| node.get("anyOf")) {
            waiting.extend(union.items());
        } else if let Some(base) = node.get("allOf").and_then(|parts| parts.items().next()) {
            waiting.push(base);
        } else {
            return false;
        }
    }
    has_values
}

/// The schema of the JSON in the property `data`.
fn json_schema<'a>(lowering: &mut Lowering<'a>, data: Node<'a>) -> Option<Node<'a>> {
    let is_structured = matches!(lowering.type_besides_null(data), Some("object" | "array"));
    if is_structured {
        return Some(data);
    }
    let is_json = has_json(lowering, data) || lowering.keyword(data, "contentMediaType").is_none();
    lowering.keyword(data, "contentSchema").filter(|_| is_json)
}

fn has_json<'a>(lowering: &mut Lowering<'a>, data: Node<'a>) -> bool {
    let media_type =
        lowering.keyword(data, "contentMediaType").and_then(Node::as_str).and_then(essence);
    media_type.is_some_and(|media_type| family(&media_type) == Family::Json)
}
