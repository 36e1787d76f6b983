//! `itemSchema` of an event stream. It describes a whole event, whose `data` is a string that may contain JSON:
//!
//! ```yaml
//! properties:
//!   event: { type: string }
//!   data: { type: string, contentMediaType: application/json, contentSchema: { $ref: '#/components/schemas/Tick' } }
//! ```

use super::super::context::Lowering;
use super::super::media_type::{Family, essence, family};
use super::super::schema::literal;
use super::media::Medium;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{Text, Type};

/// The fields of an event.
const FIELDS: &[&str] = &["data", "event", "id", "retry"];

/// The type of the data of all events.
pub(super) fn data<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>, event: Node<'a>) -> Type {
    let union = lowering.keyword(event, "oneOf").or_else(|| lowering.keyword(event, "anyOf"));
    let kinds: Vec<Node<'a>> = union.map_or_else(|| vec![event], |union| union.items().collect());
    let properties: Vec<_> = kinds.iter().chain([&event]).flat_map(|kind| lowering.properties(*kind)).collect();
    if properties.iter().any(|property| !FIELDS.contains(&property.name)) {
        // Some documents describe the data instead of the event.
        return lowering.schemas.lower(event, medium.hint, medium.direction);
    }
    let schemas: Vec<Option<Node<'a>>> = kinds.iter().map(|kind| data_schema(lowering, *kind, event)).collect();
    let Some(Some(first)) = schemas.iter().copied().find(Option::is_some) else {
        let is_json = |kind: &Node<'a>| field(lowering, *kind, event).is_some_and(|data| has_json(lowering, data));
        return if kinds.iter().all(is_json) { Type::Json } else { Type::Text(Text::default()) };
    };
    if schemas.iter().all(|schema| schema.is_some_and(|schema| literal(schema) == literal(first))) {
        return lowering.schemas.lower(first, medium.hint, medium.direction);
    }
    let is_json = schemas.iter().all(Option::is_some);
    let label = if is_json { "the data is any JSON value" } else { "the data is a string" };
    let diagnostic =
        Diagnostic::unsupported(codes::operation::BINARY_SCHEMA, "the events have different schemas for `data`");
    lowering.diagnostics.push(diagnostic.at(event.place(), label).help("use one `contentSchema` with a `oneOf`"));
    lowering.diagnostics.count_losses(usize::from(is_json), 0);
    if is_json { Type::Json } else { Type::Text(Text::default()) }
}

/// The property `data` of one kind of event, or else of all events.
fn field<'a>(lowering: &mut Lowering<'a>, kind: Node<'a>, event: Node<'a>) -> Option<Node<'a>> {
    let mut properties = [kind, event].into_iter().flat_map(|schema| lowering.properties(schema));
    properties.find(|property| property.name == "data").map(|property| property.schema)
}

/// The schema of the JSON in `data`.
fn data_schema<'a>(lowering: &mut Lowering<'a>, kind: Node<'a>, event: Node<'a>) -> Option<Node<'a>> {
    let data = field(lowering, kind, event)?;
    let is_structured = matches!(lowering.type_besides_null(data), Some("object" | "array"));
    if is_structured {
        return Some(data);
    }
    let is_json = has_json(lowering, data) || lowering.keyword(data, "contentMediaType").is_none();
    lowering.keyword(data, "contentSchema").filter(|_| is_json)
}

fn has_json<'a>(lowering: &mut Lowering<'a>, data: Node<'a>) -> bool {
    let media_type = lowering.keyword(data, "contentMediaType").and_then(Node::as_str).and_then(essence);
    media_type.is_some_and(|media_type| family(&media_type) == Family::Json)
}
