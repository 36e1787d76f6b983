//! Finds streams whose `schema` describes more than one item's data: the event around it, or the
//! whole stream as an array.

use super::super::body::events::FIELDS;
use super::super::conjuncts::Property;
use super::super::context::Lowering;
use super::super::overlay;
use super::{Subject, WrittenMedia};
use counterpart_diagnostic::{Action, Diagnostic, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_model::Content;

pub(super) fn check<'a>(
    lowering: &mut Lowering<'a>,
    subject: Subject<'_, 'a>,
    media: &[WrittenMedia<'_, 'a>],
) {
    for WrittenMedia { model, node } in media {
        let has_events = matches!(model.content, Content::EventStream(_));
        let is_stream = has_events || matches!(model.content, Content::JsonLines(_));
        let schema = node.get("schema").filter(|_| is_stream && node.get("itemSchema").is_none());
        let Some(schema) = schema else { continue };

        let items = lowering.keyword(schema, "items");
        let item = items.unwrap_or(schema);
        let warning = if has_events && let Some(wrappers) = wrappers(lowering, item) {
            let actions = unwrap_events(lowering, schema, item, &wrappers).unwrap_or_default();
            let advice = "use the schema of `data`, or describe whole events with `itemSchema`";
            let message = "the stream's schema describes a whole event, not its data";
            Diagnostic::warning(codes::operation::EVENT_WRAPPER, message)
                .at(schema.place(), "each event's data is decoded with this schema")
                .help_with_actions(advice, &actions)
        } else if items.is_some() && lowering.options.is_client_only() {
            let advice = "unless each item really is a list, replace the array with its `items`";
            let message = "the stream's schema is an array, so each item is read as a list";
            Diagnostic::warning(codes::lint::ARRAY_STREAM, message)
                .at(schema.place(), "this schema applies to each item")
                .help_with_actions(advice, &replace_schema(lowering, schema, item))
        } else {
            continue;
        };
        subject.report(lowering, LossKind::Stream, warning);
    }
}

/// Returns the properties of each kind of event, if all kinds are wrappers around their `data`.
fn wrappers<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> Option<Vec<Vec<Property<'a>>>> {
    let is_wrapper = |properties: &Vec<Property<'a>>| {
        Content::is_event_wrapper(properties.iter().map(|property| property.name))
    };
    let kinds = lowering.alternatives(schema).into_iter();
    let kinds: Vec<_> = kinds.map(|kind| lowering.properties(kind)).collect();
    (!kinds.is_empty() && kinds.iter().all(is_wrapper)).then_some(kinds)
}

/// Returns the actions that make a stream's items the data of its events. `event` is `schema`, or
/// its items.
fn unwrap_events<'a>(
    lowering: &mut Lowering<'a>,
    schema: Node<'a>,
    event: Node<'a>,
    wrappers: &[Vec<Property<'a>>],
) -> Option<Vec<Action>> {
    if let [only] = wrappers {
        let data = only.iter().find(|property| property.name == "data")?.schema;
        let data = lowering.keyword(data, "contentSchema").unwrap_or(data);
        return Some(replace_schema(lowering, schema, data));
    }

    // Only `itemSchema` selects a type by the event's name. It allows no other properties.
    let mut properties = wrappers.iter().flatten();
    if lowering.is_swagger() || properties.any(|property| !FIELDS.contains(&property.name)) {
        return None;
    }
    let workspace = lowering.resolver.workspace();
    let medium = overlay::target(workspace, schema.parent()?)?;
    let mut actions = vec![medium.update("{ itemSchema: {} }")];
    let copy = medium.join(".itemSchema");
    actions.push(match overlay::target(workspace, event) {
        Some(source) => copy.copy_from(&source),
        None => copy.update(&overlay::schema_text(workspace, event)),
    });
    actions.push(medium.join(".schema").remove());
    Some(actions)
}

fn replace_schema(lowering: &Lowering<'_>, schema: Node<'_>, new: Node<'_>) -> Vec<Action> {
    let workspace = lowering.resolver.workspace();
    let new = overlay::schema_text(workspace, new);
    overlay::replace(workspace, schema, &format!("{{ schema: {new} }}"))
}
