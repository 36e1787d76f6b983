//! The operation of one binding.

use counterpart_model::rpc::{Method, Validation};
use prost_reflect::{FieldDescriptor, Kind};
use serde_json::{Value, json};

use super::errors::Errors;
use super::keywords::listed;
use super::paths::Route;
use super::schemas::{Schemas, Syntax, Use, nullable, paths_below};
use super::{Forms, content, described, query};
use crate::http::{Binding, Body, Segment};
use crate::lower::is_message;

/// The media type of streams, which have one JSON value in each line.
const LINES: &str = "application/x-ndjson";

pub(super) struct Operation<'o, 'a> {
    pub(super) binding: &'o Binding,
    pub(super) route: &'o Route,
    pub(super) schemas: &'o mut Schemas<'a>,
}

impl Operation<'_, '_> {
    pub(super) fn describe(mut self, id: &str, method: &Method, errors: &mut Errors<'_>) -> Value {
        let binding = self.binding;
        let service = binding.method.parent_service().full_name().to_owned();
        let usage =
            if method.validation == Validation::Server { Use::Request } else { Use::Unchecked };

        let mut responses = errors.responses(method, self.schemas);
        responses.insert("200".to_owned(), self.success(method, errors));
        let mut operation = json!({ "operationId": id, "tags": [service], "responses": responses });
        let parameters = [self.path_parameters(usage), self.query_parameters(usage)].concat();
        if !parameters.is_empty() {
            operation["parameters"] = parameters.into();
        }
        if let Some(body) = self.request_body(usage) {
            operation["requestBody"] = body;
        }
        if method.deprecated {
            operation["deprecated"] = true.into();
        }
        described(operation, method.docs.description.as_deref())
    }

    fn path_parameters(&mut self, usage: Use) -> Vec<Value> {
        let binding = self.binding;
        let mut parameters = Vec::new();
        for (position, name) in &self.route.names {
            let mut parameter = json!({ "name": name, "in": "path", "required": true, "schema": { "type": "string" } });
            if binding.template.segments.get(*position) == Some(&Segment::Many) {
                parameter["description"] =
                    "Can be several segments, whose slashes must not be encoded.".into();
            }
            let mut variables = binding.template.variables.iter().zip(&binding.path_fields);
            if let Some((variable, fields)) =
                variables.find(|(variable, _)| variable.segments.contains(position))
                && let Some((field, outer)) = fields.split_last()
            {
                let usage =
                    outer.iter().fold(usage, |usage, outer| self.schemas.inner_use(outer, usage));
                if variable.segments.len() == 1 {
                    parameter["schema"] = self.schemas.field(field, usage, Syntax::Text);
                } else {
                    // A keyword would apply to this segment only.
                    let rules = self.schemas.rules(field, usage).value.rules;
                    parameter = described(
                        parameter,
                        listed("The server checks the whole field", &rules).as_deref(),
                    );
                }
                let part = if variable.segments.len() == 1 { "The" } else { "A segment of the" };
                let about = format!("{part} field `{}`.", variable.field);
                parameter = described(self.schemas.annotated(parameter, field), Some(&about));
            }
            parameters.push(parameter);
        }
        parameters
    }

    fn query_parameters(&mut self, usage: Use) -> Vec<Value> {
        let binding = self.binding;
        let mut omitted = path_fields(binding);
        match &binding.body {
            Body::Whole => return Vec::new(),
            Body::Field(field) => omitted.push(std::slice::from_ref(field)),
            Body::None => {}
        }
        let request = binding.method.input();
        let mut parameters = query::parameters(&request, usage, omitted, self.schemas);
        // The server derives a missing update mask from the body.
        if binding.http_method == "PATCH" && binding.body != Body::None {
            let mut masks: Vec<_> = request
                .fields()
                .filter(|field| is_message(&field.kind(), "google.protobuf.FieldMask"))
                .collect();
            if self.schemas.forms == Forms::Portable {
                masks.retain(|mask| !mask.name().split('_').any(|word| word == "read"));
            }
            if let [mask] = masks.as_slice()
                && let Some(parameter) =
                    parameters.iter_mut().find(|one| one["name"] == mask.json_name())
            {
                parameter["required"] = false.into();
            }
        }
        parameters
    }

    fn request_body(&mut self, usage: Use) -> Option<Value> {
        let binding = self.binding;
        let request = self.binding.method.input();
        let omitted = path_fields(binding);
        let is_lenient = self.schemas.forms == Forms::Accepted;
        let (kind, schema, is_required) = match &binding.body {
            Body::None => return None,
            Body::Whole => {
                let object = self.schemas.object(&request, usage, &omitted);
                let is_required = object.get("required").is_some();
                let schema =
                    if omitted.is_empty() { self.schemas.message(&request, usage) } else { object };
                (Kind::Message(request), schema, is_required)
            }
            Body::Field(field) => {
                let below = paths_below(&omitted, field);
                let schema = match field.kind() {
                    Kind::Message(inner) if !below.is_empty() => {
                        let usage = self.schemas.inner_use(field, usage);
                        self.schemas.object(&inner, usage, &below)
                    }
                    _ => self.schemas.field(field, usage, Syntax::Json),
                };
                // A variable of the path sets the message around it, with or without a body.
                let is_required = if below.is_empty() {
                    self.schemas.is_required(field, usage)
                } else {
                    schema.get("required").is_some()
                };
                (
                    field.kind(),
                    if is_lenient && !is_required { nullable(schema) } else { schema },
                    is_required,
                )
            }
        };
        let media_type =
            if binding.method.is_client_streaming() { LINES } else { "application/json" };
        let content = raw_content(&kind).unwrap_or_else(|| content(media_type, schema));
        // A stream can have no messages, whatever each of them requires.
        let is_required = is_required && !binding.method.is_client_streaming();
        Some(json!({ "required": is_required || !is_lenient, "content": content }))
    }

    fn success(&mut self, method: &Method, errors: &Errors<'_>) -> Value {
        let binding = self.binding;
        let response = self.binding.method.output();
        let kind = binding
            .response_body
            .as_ref()
            .map_or_else(|| Kind::Message(response.clone()), FieldDescriptor::kind);
        let content = raw_content(&kind).unwrap_or_else(|| {
            let schema = match &binding.response_body {
                Some(field) => self.schemas.field(field, Use::Response, Syntax::Json),
                None => self.schemas.message(&response, Use::Response),
            };
            if !binding.method.is_server_streaming() {
                return content("application/json", schema);
            }
            let properties =
                json!({ "result": schema, "error": errors.union(method, self.schemas) });
            let about = "A message in `result`, or the `error` that ends the stream.";
            content(
                LINES,
                json!({ "type": "object", "description": about, "properties": properties }),
            )
        });
        json!({ "description": format!("`{}`", response.name()), "content": content })
    }
}

fn path_fields(binding: &Binding) -> Vec<&[FieldDescriptor]> {
    binding.path_fields.iter().map(Vec::as_slice).collect()
}

/// A `google.api.HttpBody` is sent as its bytes, with its own media type.
fn raw_content(kind: &Kind) -> Option<Value> {
    let is_raw = is_message(kind, "google.api.HttpBody");
    is_raw.then(|| content("*/*", json!({ "type": "string", "format": "binary" })))
}
