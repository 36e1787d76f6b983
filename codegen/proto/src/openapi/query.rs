//! Query parameters: the fields of a request that are neither in its path nor in its body, as in
//! `author.givenName`.

use prost_reflect::{FieldDescriptor, MessageDescriptor, OneofDescriptor};
use serde_json::{Value, json};

use super::schemas::{Schemas, Syntax, Use, exclusion, paths_below};
use crate::http::has_text_form;
use crate::lower::value_kind;

/// Each level can multiply the number of parameters.
const MAX_DEPTH: usize = 4;

/// The limit for the fields of all levels together, which keeps densely linked messages from having
/// millions of parameters. The request's own fields are always listed.
const MAX_FIELDS: usize = 10_000;

/// A message within a request.
struct Level<'p> {
    /// This message, and those around it.
    messages: Vec<MessageDescriptor>,
    /// The most `messages` that a level can have.
    max_depth: usize,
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
    let mut level = Level {
        messages: vec![request.clone()],
        max_depth: MAX_DEPTH,
        prefix: String::new(),
        usage,
        is_required: true,
        omitted,
    };
    while level.max_depth > 1 && level.spare_fields(request, MAX_FIELDS, schemas).is_none() {
        level.max_depth -= 1;
    }
    level.of_message(request, schemas)
}

impl Level<'_> {
    /// Subtracts the fields of this level and those below it from `limit`. Returns `None` as soon
    /// as there are more.
    fn spare_fields(
        &self,
        message: &MessageDescriptor,
        limit: usize,
        schemas: &Schemas<'_>,
    ) -> Option<usize> {
        let limit = limit.checked_sub(message.fields().len())?;
        let mut sent = message.fields().filter(|field| self.is_sent(field, schemas));
        sent.try_fold(limit, |limit, field| match self.below(&field, schemas) {
            Some((level, inner)) => level.spare_fields(&inner, limit, schemas),
            None => Some(limit),
        })
    }

    fn is_sent(&self, field: &FieldDescriptor, schemas: &Schemas<'_>) -> bool {
        let is_omitted = self.omitted.contains(&std::slice::from_ref(field));
        !is_omitted && !schemas.is_never_sent(field, self.usage)
    }

    fn requires(&self, field: &FieldDescriptor, schemas: &Schemas<'_>) -> bool {
        self.is_required && schemas.is_required(field, self.usage)
    }

    /// Returns the level of a field's message, if that message's fields are parameters.
    fn below(
        &self,
        field: &FieldDescriptor,
        schemas: &Schemas<'_>,
    ) -> Option<(Self, MessageDescriptor)> {
        let inner = field.kind().as_message()?.clone();
        let is_too_deep = self.messages.len() == self.max_depth || self.messages.contains(&inner);
        if is_too_deep
            || field.is_list()
            || field.is_map()
            || has_text_form(&inner)
            || inner.package_name() == "google.protobuf"
        {
            return None;
        }

        let omitted = paths_below(&self.omitted, field);
        let level = Level {
            messages: self.messages.iter().chain([&inner]).cloned().collect(),
            max_depth: self.max_depth,
            prefix: format!("{}{}.", self.prefix, field.json_name()),
            usage: schemas.inner_use(field, self.usage),
            is_required: self.requires(field, schemas) || !omitted.is_empty(),
            omitted,
        };
        Some((level, inner))
    }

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
        if !self.is_sent(field, schemas) {
            return Vec::new();
        }
        if let Some((level, inner)) = self.below(field, schemas) {
            return level.of_message(&inner, schemas);
        }
        if value_kind(field).as_message().is_some_and(|inner| !has_text_form(inner)) {
            return Vec::new();
        }

        let name = format!("{}{}", self.prefix, field.json_name());
        let is_required = self.requires(field, schemas);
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
