//! Declares a success's media type, unless a tolerant client reads the body as a declared one.

use std::collections::BTreeMap;

use counterpart_core::media_type::lowercase_essence;
use counterpart_document::load::{Identity, Node};
use counterpart_model::{Content, Literal, Media, Type};
use counterpart_openapi::literal;
use counterpart_values::resources::title;

use super::Observation;
use super::action::{Actions, object, text};
use super::responses::{is_json, is_media_type};
use super::source::{Source, response, swagger_schema};
use crate::client::Response;
use crate::response::{has_body, is_in_range};

/// By the entry in `responses`.
#[derive(Debug, Default)]
pub(super) struct MediaTypes(BTreeMap<Identity, Labels>);

#[derive(Debug, Default)]
struct Labels {
    /// The media types that the response has, which Swagger 2.0 lists elsewhere.
    declared: Vec<String>,
    /// A sentence about each new one.
    new: BTreeMap<String, String>,
}

/// Returns a response with the declared media type as which a tolerant client reads its body.
pub(super) fn relabeled(observation: &Observation<'_>) -> Option<Response> {
    let (declared, label) = undeclared_label(observation)?;
    let response = observation.response;
    let is_text = str::from_utf8(&response.body).is_ok_and(|text| !text.contains('\u{fffd}'));
    let has_json = response.json().is_some();
    // A sign-in page or an error can take the place of any file.
    let is_file = declared.len() == 1 && label != "text/html" && !has_json;

    let media = declared.iter().find(|media| match media.content {
        Content::Json(_) => has_json,
        Content::Text(_) => is_text && label != "text/html",
        Content::Bytes => is_file,
        _ => false,
    })?;
    let headers = [("content-type".to_owned(), media.media_type.clone())];
    Some(Response { headers: [&headers[..], &response.headers].concat(), ..response.clone() })
}

/// Returns the media types of a declared success, and the one of a body that matches none of them.
fn undeclared_label<'o>(observation: &Observation<'o>) -> Option<(&'o [Media], String)> {
    let Observation { operation, response, comparison, .. } = *observation;
    let success = operation.responses.iter().find(|one| Some(one.status) == comparison.status)?;
    let label = lowercase_essence(response.header("content-type").unwrap_or_default());
    let is_declared = success.media.iter().any(|media| is_in_range(&label, &media.media_type));
    let has_content = has_body(operation, response) && !response.body.is_empty();
    (response.status < 300 && has_content && !is_declared).then_some((&success.media, label))
}

impl MediaTypes {
    /// Returns true if the response's media type will be declared.
    pub(super) fn observe(&mut self, operation: Node<'_>, observation: &Observation<'_>) -> bool {
        let Some((declared, label)) = undeclared_label(observation) else { return false };
        // In place of a described body, these may be a message about a failure.
        let may_be_message = is_json(&label) || label == "text/plain" || label.ends_with("/xml");
        let is_described = declared.iter().any(|media| media.json() != Some(&Type::Json));
        let is_result = is_media_type(&label)
            && !(observation.is_private)(&label)
            && label != "text/html"
            && !(may_be_message && is_described);
        let entry = observation.comparison.status.and_then(|one| response(operation, &one.key()));
        let Some(entry) = entry.filter(|_| is_result) else { return false };

        let (title, status) = (title(observation.operation), observation.response.status);
        let difference = format!("{title} responds with {status} and {label}");
        // As events, any other text would be an empty stream.
        let mut lines = observation.response.body.split(|byte| *byte == b'\n');
        let is_mislabeled = label == "text/event-stream"
            && !lines.any(|line| {
                ["data:", "event:", "id:", "retry:", ":"]
                    .iter()
                    .any(|start| line.starts_with(start.as_bytes()))
            });
        let label = if is_mislabeled { "*/*".to_owned() } else { label };
        let labels = self.0.entry(entry.identity()).or_default();
        labels.declared = declared.iter().map(|media| media.media_type.clone()).collect();
        labels.new.insert(label, difference);
        true
    }

    pub(super) fn describe(&self, source: &Source<'_>, actions: &mut Actions) {
        for (entry, labels) in &self.0 {
            if let Some(entry) = source.node(*entry) {
                declare(source, entry, labels, actions);
            }
        }
    }
}

fn declare<'w>(source: &Source<'w>, entry: Node<'w>, labels: &Labels, actions: &mut Actions) {
    let Some((shared, difference)) = source.follow(entry).zip(labels.new.values().next()) else {
        return;
    };
    if ![entry, shared].into_iter().all(|node| actions.can_reach(source, node, difference)) {
        return;
    }

    let declared = shared.members_of("content");
    let mut declared: Vec<_> = declared.map(|media| (media.name, literal(media.value))).collect();
    let with_schema = |schema| object([("schema", schema)]);
    if let Some(schema) = swagger_schema(shared) {
        declared.extend(labels.declared.iter().map(|name| (&**name, with_schema(literal(schema)))));
    }
    // Frameworks describe a handler that they know nothing about as JSON without a schema.
    let is_untyped = |(name, media): &(&str, Literal)| {
        is_json(name) && [object([]), with_schema(object([]))].contains(media)
    };
    let is_replaced = !declared.is_empty() && declared.iter().all(is_untyped);

    let outdated = ["$ref", "schema"].into_iter().chain(is_replaced.then_some("content"));
    let outdated: Vec<_> = outdated.filter_map(|key| entry.get(key)).collect();
    if is_replaced || outdated.is_empty() {
        declared.clear();
    }
    for node in outdated {
        actions.remove(&actions.path(node), "The next action replaces this");
    }

    declared.extend(labels.new.keys().map(|label| match label.as_str() {
        "text/event-stream" => (label.as_str(), object([])),
        _ if is_replaced => ("*/*", object([])),
        "text/plain" => ("text/plain", with_schema(object([("type", text("string"))]))),
        _ if is_json(label) => (label.as_str(), with_schema(object([]))),
        _ => (label.as_str(), object([])),
    }));
    declared.dedup();
    let copied = ["description", "headers"].into_iter().filter(|_| shared != entry);
    let copied = copied.filter_map(|key| Some((key, literal(shared.get(key)?))));
    actions.update(entry, difference, object(copied.chain([("content", object(declared))])));
}
