//! Declares statuses, and the bodies of errors.
//!
//! A response that many errors share gets the body once, which also describes the operations that
//! no request has reached. An operation that was seen to differ from the others gets a response of
//! its own.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashSet};

use counterpart_core::media_type::lowercase_essence;
use counterpart_document::load::{Identity, Node};
use counterpart_model::{Literal, Status};
use counterpart_openapi::literal;
use counterpart_values::resources::title;

use super::Observation;
use super::action::{Actions, object, text};
use super::error_schemas::{ErrorSchemas, Occurrence, reason_phrase};
use super::shape::Shape;
use super::source::{Dialect, Source, response, swagger_schema};
use crate::client::Response;
use crate::listing::listed;
use crate::response::{compare, declares_media_type, has_body};

const MAX_MEDIA_TYPES: usize = 4;

/// By the operation, and its key in `responses`.
#[derive(Debug, Default)]
pub(super) struct Cases(BTreeMap<(Identity, String), Case>);

/// The responses of an operation with one status.
#[derive(Debug, Default)]
struct Case {
    operation: String,
    occurrence: Occurrence,
    needs_declaration: bool,
    /// The media types that the document lacks. Only the JSON of an error has a shape.
    bodies: BTreeMap<String, Shape>,
    /// Is true if a response had no body, or none that a media type describes.
    is_bare: bool,
    /// A declared response for success that describes all of these, apart from their status.
    like: Option<Status>,
}

impl Cases {
    pub(super) fn observe(&mut self, operation: Node<'_>, observation: &Observation<'_>) {
        let response = observation.response;
        let declared = observation.comparison.status;
        let is_error = response.status >= 400;
        // `default` describes success too if the operation has no other response for it.
        let is_for_success =
            observation.operation.responses.iter().any(|success| Some(success.status) == declared);
        let is_declared_success = is_for_success || (declared.is_some() && !is_error);
        if is_declared_success
            || declares_media_type(observation.contract, observation.operation, response)
        {
            return;
        }
        let like = similar_success(observation);
        let status = declared.unwrap_or(Status::Exact(response.status)).key();
        let occurrence = Occurrence {
            operation: observation.operation.names.stem.clone(),
            status: status.clone(),
        };
        let first = || Case {
            operation: title(observation.operation),
            occurrence,
            like,
            ..Case::default()
        };
        let case = self.0.entry((operation.identity(), status)).or_insert_with(first);
        case.needs_declaration |= observation.needs_declaration;
        case.like = case.like.filter(|known| Some(*known) == like);
        if !has_body(observation.operation, response) {
            return;
        }
        let media_type = lowercase_essence(response.header("content-type").unwrap_or_default());
        let body = response.json().filter(|_| is_json(&media_type));
        let is_described = is_media_type(&media_type)
            && !(observation.is_private)(&media_type)
            && if is_json(&media_type) { body.is_some() } else { !response.body.is_empty() };
        if !is_described {
            case.is_bare = true;
        } else if case.bodies.len() < MAX_MEDIA_TYPES || case.bodies.contains_key(&media_type) {
            let shape =
                body.filter(|_| is_error).map(|body| Shape::of_body(&body, observation.is_private));
            case.bodies.entry(media_type).or_default().merge(shape.unwrap_or_default());
        }
    }

    pub(super) fn retain(&mut self, operations: &HashSet<Identity>) {
        self.0.retain(|(operation, _), _| operations.contains(operation));
    }

    pub(super) fn describe(
        &self,
        source: &Source<'_>,
        schemas: &mut ErrorSchemas,
        actions: &mut Actions,
    ) {
        let mut undeclared = Vec::new();
        let mut declared: BTreeMap<Identity, Vec<Site<'_, '_>>> = BTreeMap::new();
        for ((identity, status), case) in &self.0 {
            let Some(operation) = source.node(*identity) else { continue };
            let site = Site { operation, status, case };
            match response(operation, status).map(|entry| source.follow(entry)) {
                Some(Some(target)) => declared.entry(target.identity()).or_default().push(site),
                None if case.needs_declaration => undeclared.push(site),
                _ => {}
            }
        }
        let mut planner =
            Planner { source, actions, edits: Vec::new(), of_success: used_for_success(source) };
        for (identity, sites) in &declared {
            source.node(*identity).into_iter().for_each(|target| planner.complete(target, sites));
        }
        undeclared.into_iter().for_each(|site| planner.declare(site));
        let edits = planner.edits;

        let mut bodies = Vec::new();
        for edit in &edits {
            bodies.extend(edit.bodies.values().map(|shape| (shape, &edit.occurrence)));
        }
        schemas.name_common(&bodies);
        edits.iter().for_each(|edit| edit.describe(schemas, actions));
    }
}

/// A case with its place in the document.
#[derive(Clone, Copy)]
struct Site<'c, 'w> {
    operation: Node<'w>,
    status: &'c str,
    case: &'c Case,
}

impl Site<'_, '_> {
    /// A response cannot declare that its body is optional, so it gets none if one was missing.
    fn media_types(&self) -> Vec<&String> {
        self.case.bodies.keys().filter(|_| !self.case.is_bare).collect()
    }

    fn difference(&self) -> String {
        let start = format!("{} responds with {}", self.case.operation, self.status);
        if self.case.bodies.is_empty() {
            return format!("{start} and no body");
        }
        format!("{start} and {}", listed(self.case.bodies.keys()))
    }
}

/// A response that is added or changed.
struct Edit<'w> {
    target: Node<'w>,
    /// The keys that lead from the target to a new response.
    path: Vec<String>,
    description: String,
    occurrence: Occurrence,
    /// The `$ref` whose place the response takes.
    replaced: Option<Node<'w>>,
    /// The properties of the response, apart from its new bodies.
    properties: Vec<(String, Literal)>,
    bodies: BTreeMap<String, Shape>,
    /// Is true if `schema` of Swagger 2.0 describes the body. Otherwise the response gets
    /// `content`, which the conversion keeps: a media type in `produces` would apply to the
    /// responses for success too.
    has_schema: bool,
}

impl Edit<'_> {
    fn describe(&self, schemas: &mut ErrorSchemas, actions: &mut Actions) {
        let mut content = Vec::new();
        for (media_type, shape) in &self.bodies {
            let schema = match media_type.as_str() {
                "text/plain" | "text/html" => Some(object([("type", text("string"))])),
                other => is_json(other).then(|| schemas.reference(shape, &self.occurrence)),
            };
            content.push((media_type.clone(), object(schema.map(|schema| ("schema", schema)))));
        }
        let mut properties = self.properties.clone();
        match content.first() {
            None => {}
            Some((_, Literal::Object(medium))) if self.has_schema => {
                properties.extend(medium.iter().cloned());
            }
            Some(_) => {
                properties.retain(|(name, _)| name != "content");
                properties.push(("content".to_owned(), Literal::Object(content)));
            }
        }
        if let Some(reference) = self.replaced {
            actions
                .remove(&actions.path(reference), "The next action replaces this shared response");
        }
        let update = self
            .path
            .iter()
            .rfold(Literal::Object(properties), |inner, key| object([(key.as_str(), inner)]));
        actions.update(self.target, &self.description, update);
    }
}

/// Decides which responses change.
struct Planner<'a, 'w> {
    source: &'a Source<'w>,
    actions: &'a mut Actions,
    edits: Vec<Edit<'w>>,
    of_success: BTreeSet<Identity>,
}

impl<'w> Planner<'_, 'w> {
    /// Adds bodies to a declared response, or to copies of it.
    fn complete(&mut self, target: Node<'w>, sites: &[Site<'_, 'w>]) {
        if swagger_schema(target).is_some()
            || target.get("content").is_some_and(|content| !content.is_empty())
        {
            return self.add_media_types(target, sites);
        }
        let mut groups: BTreeMap<Vec<&String>, Vec<Site<'_, 'w>>> = BTreeMap::new();
        for site in sites.iter().filter(|site| !site.media_types().is_empty()) {
            groups.entry(site.media_types()).or_default().push(*site);
        }
        let can_change =
            self.source.is_editable(target) && !self.of_success.contains(&target.identity());
        let common =
            groups.iter().min_by_key(|(_, group)| Reverse(group.len())).filter(|_| can_change);
        if let Some((_, group)) = common {
            self.edits.push(self.edit(target, group));
        }
        for site in sites {
            self.note_optional_body(*site);
            let inherited = common.map_or_default(|(media_types, _)| media_types.clone());
            if site.media_types() != inherited {
                self.detach(target, *site);
            }
        }
    }

    fn add_media_types(&mut self, target: Node<'w>, sites: &[Site<'_, 'w>]) {
        let mut reached = Vec::new();
        for site in sites.iter().filter(|site| !site.media_types().is_empty()) {
            if swagger_schema(target).is_some() {
                self.actions.omit(
                    &site.difference(),
                    "Swagger 2.0 doesn't support a separate schema per media type",
                );
            } else if self.actions.can_reach(self.source, target, &site.difference()) {
                reached.push(*site);
            }
        }
        if !reached.is_empty() {
            self.edits.push(Edit { has_schema: false, ..self.edit(target, &reached) });
        }
    }

    /// Replaces the reference to a response by a copy.
    fn detach(&mut self, target: Node<'w>, site: Site<'_, 'w>) {
        let (Some(entry), Literal::Object(properties)) =
            (response(site.operation, site.status), literal(target))
        else {
            return;
        };
        // References in another file would be relative to the wrong one.
        let obstacle =
            if has_reference(target) && self.source.is_editable(entry) { target } else { entry };
        if self.actions.can_reach(self.source, obstacle, &site.difference()) {
            let replaced = entry.get("$ref");
            let mut edit = self.edit(entry, &[site]);
            if replaced.is_some() {
                edit.properties =
                    properties.into_iter().filter(|(name, _)| entry.get(name).is_none()).collect();
            }
            self.edits.push(Edit { replaced, ..edit });
        }
    }

    /// Adds a status to an operation.
    fn declare(&mut self, site: Site<'_, 'w>) {
        if !self.actions.can_reach(self.source, site.operation, &site.difference()) {
            return;
        }
        self.note_optional_body(site);
        let mut edit = self.edit(site.operation, &[site]);
        edit.path = vec!["responses".to_owned(), site.status.to_owned()];
        edit.properties = vec![(
            "description".to_owned(),
            text(reason_phrase(site.status).unwrap_or("Observed status")),
        )];
        let similar = site.case.like.and_then(|status| response(site.operation, &status.key()));
        if let Some(Literal::Object(properties)) = similar.map(literal) {
            edit.properties = properties;
            edit.bodies.clear();
        }
        self.edits.push(edit);
    }

    fn note_optional_body(&mut self, site: Site<'_, 'w>) {
        if site.case.is_bare && !site.case.bodies.is_empty() {
            self.actions.omit(&site.difference(), "sometimes sends no body");
        }
    }

    /// An edit that gives a response the bodies of all sites.
    fn edit(&self, target: Node<'w>, sites: &[Site<'_, 'w>]) -> Edit<'w> {
        let mut bodies: BTreeMap<String, Shape> = BTreeMap::new();
        for (media_type, shape) in
            sites.iter().filter(|site| !site.case.is_bare).flat_map(|site| &site.case.bodies)
        {
            bodies.entry(media_type.clone()).or_default().merge(shape.clone());
        }
        let is_produced = |(media_type, shape): (&String, &Shape)| {
            sites.iter().all(|site| produces(self.source, site.operation, media_type, shape))
        };
        let has_schema = self.source.dialect == Dialect::Swagger
            && bodies.len() == 1
            && bodies.iter().all(is_produced);
        let first = sites.first().map_or_default(Site::difference);
        let description = if sites.len() > 1 {
            format!("{first}, as do other operations that share this response")
        } else {
            first
        };
        Edit {
            target,
            path: Vec::new(),
            description,
            occurrence: sites.first().map_or_default(|site| site.case.occurrence.clone()),
            replaced: None,
            properties: Vec::new(),
            bodies,
            has_schema,
        }
    }
}

/// The declared response for success that describes one with an undeclared status, such as 200
/// for 201.
fn similar_success(observation: &Observation<'_>) -> Option<Status> {
    let Observation { contract, validator, operation, response, comparison, .. } = *observation;
    if comparison.status.is_some() || response.status >= 300 {
        return None;
    }
    let mut statuses =
        operation.responses.iter().filter(|one| !one.media.is_empty()).map(|one| one.status);
    statuses.find(|declared| {
        let Status::Exact(status) = *declared else { return false };
        compare(contract, validator, operation, &Response { status, ..response.clone() })
            .mismatches
            .is_empty()
    })
}

/// The shared responses that some operation uses for success, so that they must not get the body of
/// an error.
pub(super) fn used_for_success(source: &Source<'_>) -> BTreeSet<Identity> {
    let nodes = source.nodes();
    let mut found = BTreeSet::new();
    for responses in nodes.filter(|node| node.key() == Some("responses")) {
        let is_success = |name: &str| name.starts_with(['1', '2', '3']);
        let has_success = responses.members().any(|entry| is_success(entry.name));
        let entries = responses
            .members()
            .filter(|entry| is_success(entry.name) || (entry.name == "default" && !has_success));
        found.extend(entries.filter_map(|entry| source.follow(entry.value)).map(Node::identity));
    }
    found
}

/// Returns true if `schema` in a response of this operation applies to a media type, by the rules
/// of the conversion.
fn produces(source: &Source<'_>, operation: Node<'_>, media_type: &str, shape: &Shape) -> bool {
    let holder = if operation.get("produces").is_some() { operation } else { source.root() };
    let declared: Vec<String> =
        holder.items_of("produces").filter_map(Node::as_str).map(lowercase_essence).collect();
    let is_for_files = |name: &String| {
        !["json", "xml", "yaml", "protobuf", "msgpack", "cbor"]
            .iter()
            .any(|format| name.ends_with(format))
    };
    if !is_json(media_type) {
        return declared == [media_type] && media_type.starts_with("text/");
    }
    declared.iter().any(|name| name == media_type)
        || (media_type == "application/json"
            && shape.is_structured()
            && declared.iter().all(is_for_files))
}

fn has_reference(node: Node<'_>) -> bool {
    node.members().any(|member| member.name == "$ref" || has_reference(member.value))
        || node.items().any(has_reference)
}

pub(super) fn is_json(media_type: &str) -> bool {
    media_type.ends_with("/json") || media_type.ends_with("+json")
}

pub(super) fn is_media_type(essence: &str) -> bool {
    let is_name = |name: &str| {
        (1..=64).contains(&name.len())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || "+-._".contains(c))
    };
    essence.split_once('/').is_some_and(|(kind, subtype)| is_name(kind) && is_name(subtype))
}
