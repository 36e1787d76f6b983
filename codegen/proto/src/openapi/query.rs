//! Query parameters: the fields of a request that are neither in its path nor in its body, as in
//! `author.givenName`.

use prost_reflect::{FieldDescriptor, MessageDescriptor, OneofDescriptor};
use serde_json::{Value, json};

use super::schemas::{Schemas, Syntax, Use, exclusion, paths_below};
use crate::http::has_text_form;
use crate::lower::value_kind;

/// Each level can multiply the number of parameters.
const MAX_DEPTH: usize = 4;

/// The limit for [`Level::branching`], which keeps densely linked messages from having millions of
/// parameters.
const MAX_BRANCHING: usize = 10_000;

/// A message within a request.
struct Level<'p> {
    /// This message, and those around it.
    messages: Vec<MessageDescriptor>,
    /// The product of the numbers of message fields in `messages`.
    branching: usize,
    /// Empty, or `author.`.
    prefix: String,
    usage: Use,
    /// Every request has this message.
    is_required: bool,
    /// The paths of the fields that are sent in another way.
    omitted: Vec<&'p [FieldDescriptor]>,
}

pub(super) fn parameters(
    request: &MessageDescriptor,
    usage: Use,
    omitted: Vec<&[FieldDescriptor]>,
    schemas: &mut Schemas<'_>,
) -> Vec<Value> {
    let level = Level {
        messages: vec![request.clone()],
        branching: message_fields(request),
        prefix: String::new(),
        usage,
        is_required: true,
        omitted,
    };
    level.of_message(request, schemas)
}

/// Returns the field's message, if that message's fields are parameters of their own.
fn nested_message(field: &FieldDescriptor) -> Option<MessageDescriptor> {
    let inner = field.kind().as_message()?.clone();
    let is_single = !field.is_list() && !field.is_map();
    (is_single && !has_text_form(&inner) && inner.package_name() != "google.protobuf")
        .then_some(inner)
}

fn message_fields(message: &MessageDescriptor) -> usize {
    message.fields().filter(|field| nested_message(field).is_some()).count()
}

impl Level<'_> {
    fn of_message(&self, message: &MessageDescriptor, schemas: &mut Schemas<'_>) -> Vec<Value> {
        let mut parameters = Vec::new();
        for field in message.fields().filter(|field| field.containing_oneof().is_none()) {
            parameters.extend(self.of_field(&field, schemas));
        }
        for oneof in message.oneofs() {
            parameters.extend(self.of_oneof(&oneof, schemas));
        }
        parameters
    }

    /// Only an object can specify that parameters exclude each other. Its properties are sent as
    /// parameters of their own.
    fn of_oneof(&self, oneof: &OneofDescriptor, schemas: &mut Schemas<'_>) -> Vec<Value> {
        let of_member = |field: FieldDescriptor| {
            let note = exclusion(&field, &self.omitted);
            let parameters = self.of_field(&field, schemas).into_iter();
            parameters.map(|parameter| super::described(parameter, note.as_deref())).collect()
        };
        let members: Vec<Vec<Value>> = oneof.fields().map(of_member).collect();
        let is_scalar = |parameter: &Value| {
            !matches!(parameter["schema"]["type"].as_str(), Some("array" | "object"))
        };
        let is_simple =
            members.iter().all(|member| member.len() <= 1 && member.iter().all(is_scalar));
        let members = members.concat();
        if !is_simple || members.len() < 2 {
            return members;
        }
        let property = |member: &Value| {
            let schema = super::described(member["schema"].clone(), member["description"].as_str());
            (member["name"].as_str().unwrap_or_default().to_owned(), schema)
        };
        let properties: Value = members.iter().map(property).collect();
        let schema = json!({ "type": "object", "properties": properties, "maxProperties": 1 });
        let name = format!("{}{}", self.prefix, oneof.name());
        vec![
            json!({ "name": name, "in": "query", "style": "form", "explode": true, "schema": schema }),
        ]
    }

    fn of_field(&self, field: &FieldDescriptor, schemas: &mut Schemas<'_>) -> Vec<Value> {
        let omitted = paths_below(&self.omitted, field);
        let name = format!("{}{}", self.prefix, field.json_name());
        let is_required = self.is_required && schemas.is_required(field, self.usage);
        let is_omitted = omitted.iter().any(|path| path.is_empty());
        if is_omitted || schemas.is_never_sent(field, self.usage) {
            return Vec::new();
        }

        let value_kind = value_kind(field);
        if let Some(inner) = value_kind.as_message().filter(|inner| !has_text_form(inner)) {
            let is_too_deep = self.messages.len() == MAX_DEPTH
                || self.branching > MAX_BRANCHING
                || self.messages.contains(inner);
            if is_too_deep || nested_message(field).is_none() {
                return Vec::new();
            }
            let level = Level {
                messages: self.messages.iter().chain([inner]).cloned().collect(),
                branching: self.branching.saturating_mul(message_fields(inner)),
                prefix: format!("{name}."),
                usage: schemas.inner_use(field, self.usage),
                is_required: is_required || !omitted.is_empty(),
                omitted,
            };
            return level.of_message(inner, schemas);
        }
        let mut parameter = json!({ "name": name, "in": "query", "schema": schemas.field(field, self.usage, Syntax::Text) });
        if is_required {
            parameter["required"] = true.into();
        }
        if field.is_map() {
            parameter["style"] = "deepObject".into();
            parameter["explode"] = true.into();
        }
        vec![schemas.annotated(parameter, field)]
    }
}
