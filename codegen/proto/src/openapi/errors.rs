//! The error responses of a method.
//!
//! Each error has a schema that requires what identifies it: the code, and a reason, detail or
//! message. Errors that share an HTTP status are an `anyOf`, from which clients take the first
//! match, so the most specific one is listed first.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use counterpart_model::Docs;
use counterpart_model::rpc::{DeclaredError, Input, Method, Output, StatusCode};
use serde_json::{Map, Value, json};

use super::schemas::{Schemas, Use};
use super::{any_of, content, described};
use crate::Model;

/// The codes that a generated server or its authenticator sends, whether or not a method declares
/// them.
const EVERYWHERE: [&str; 7] = [
    "INVALID_ARGUMENT",
    "DEADLINE_EXCEEDED",
    "PERMISSION_DENIED",
    "OUT_OF_RANGE",
    "UNIMPLEMENTED",
    "INTERNAL",
    "UNAUTHENTICATED",
];

/// The HTTP status for each of [`StatusCode::ALL`], as `google/rpc/code.proto` specifies it.
const HTTP_STATUSES: [u16; 16] =
    [499, 500, 400, 504, 404, 409, 403, 429, 400, 409, 400, 501, 500, 503, 500, 401];

pub(super) struct Errors<'a> {
    model: &'a Model,
    /// The responses that have only plain codes, which most methods have in common.
    shared: Map<String, Value>,
}

impl<'a> Errors<'a> {
    pub(super) fn new(model: &'a Model) -> Self {
        Self { model, shared: Map::new() }
    }

    pub(super) fn responses(
        &mut self,
        method: &Method,
        schemas: &mut Schemas<'_>,
    ) -> Map<String, Value> {
        let mut by_status: BTreeMap<u16, Vec<DeclaredError>> = BTreeMap::new();
        for error in self.of_method(method) {
            let status = HTTP_STATUSES.get(index(error.status)).copied().unwrap_or(500);
            by_status.entry(status).or_default().push(error);
        }
        let is_stream = matches!(method.output, Output::Stream(_));
        let response = |(status, errors): (u16, Vec<DeclaredError>)| {
            let response = if is_stream {
                self.stream_response(&errors, schemas)
            } else {
                self.response(&errors, schemas)
            };
            (status.to_string(), response)
        };
        by_status.into_iter().map(response).collect()
    }

    /// The schema of all errors of a method, for the end of a stream.
    pub(super) fn union(&self, method: &Method, schemas: &mut Schemas<'_>) -> Value {
        self.any_of(&self.of_method(method), schemas)
    }

    pub(super) fn into_shared(self) -> Map<String, Value> {
        self.shared
    }

    fn of_method(&self, method: &Method) -> Vec<DeclaredError> {
        let all = &self.model.contract().errors;
        let mut errors: Vec<_> =
            method.errors.iter().flatten().filter_map(|at| all.get(*at)).cloned().collect();
        for status in StatusCode::ALL {
            let can_be_cut_off =
                status.wire == "ABORTED" && matches!(method.input, Input::Stream(_));
            let is_possible =
                method.errors.is_none() || EVERYWHERE.contains(&status.wire) || can_be_cut_off;
            if is_possible && !errors.iter().any(|error| error.status == status && is_plain(error))
            {
                let name = status.rust.to_owned();
                let docs = Docs::default();
                errors.push(DeclaredError {
                    name,
                    status,
                    reason: None,
                    domain: None,
                    detail: None,
                    message: None,
                    docs,
                });
            }
        }
        errors.sort_by_key(|error| (Reverse(specificity(error)), index(error.status)));
        errors
    }

    fn response(&mut self, errors: &[DeclaredError], schemas: &mut Schemas<'_>) -> Value {
        let schema = self.any_of(errors, schemas);
        self.share(errors, schema, "")
    }

    /// An error before the first message of a stream has the same form as a later one.
    fn stream_response(&mut self, errors: &[DeclaredError], schemas: &mut Schemas<'_>) -> Value {
        let properties = json!({ "error": self.any_of(errors, schemas) });
        self.share(
            errors,
            json!({ "type": "object", "required": ["error"], "properties": properties }),
            "OfStream",
        )
    }

    fn any_of(&self, errors: &[DeclaredError], schemas: &mut Schemas<'_>) -> Value {
        any_of(errors.iter().map(|error| self.schema(error, schemas)).collect())
    }

    /// Returns the response with this schema, or a reference to it if other methods can have the
    /// same.
    fn share(&mut self, errors: &[DeclaredError], schema: Value, suffix: &str) -> Value {
        let names: Vec<&str> = errors.iter().map(|error| error.name.as_str()).collect();
        let description = format!("`{}`", names.join("`, `"));
        let response =
            json!({ "description": description, "content": content("application/json", schema) });
        if errors.iter().any(|error| error.name != error.status.rust) {
            return response;
        }
        let name = names.join("Or") + suffix;
        let reference = json!({ "$ref": format!("#/components/responses/{name}") });
        self.shared.insert(name, response);
        reference
    }

    fn schema(&self, error: &DeclaredError, schemas: &mut Schemas<'_>) -> Value {
        let mut demands = Vec::new();
        let mut example = Vec::new();
        if let Some(reason) = &error.reason {
            let info = [("reason", Some(reason)), ("domain", error.domain.as_ref())];
            let info = info.into_iter().filter_map(|(name, value)| Some((name, value?.clone())));
            let values = with_type("google.rpc.ErrorInfo", info.collect());
            demands.push(object_with(&values));
            example.push(values.into_iter().collect::<Value>());
        }
        if let Some(detail) = &error.detail {
            let mut demand = object_with(&with_type(&detail.wire, Vec::new()));
            if let Some(message) = self.model.compiled.pool.get_message_by_name(&detail.wire)
                && message.package_name() != "google.protobuf"
            {
                demand["allOf"] = json!([schemas.message(&message, Use::Response)]);
            }
            demands.push(demand);
        }
        let mut details = json!({ "type": "array", "items": schemas.any() });
        // Without an example, mocks invent details. That of a declared detail would need a value
        // for each of its fields.
        if error.detail.is_none() {
            details["examples"] = json!([example]);
        }
        for demand in demands {
            super::keywords::add(&mut details, "contains", demand);
        }
        let mut message = json!({ "type": "string" });
        if let Some(text) = &error.message {
            message["const"] = text.as_str().into();
        }
        let code = json!({ "type": "integer", "const": index(error.status) + 1, "description": error.status.wire });
        let schema = json!({
            "type": "object",
            "required": ["code", "message", "details"],
            "properties": { "code": code, "message": message, "details": details },
        });
        schemas.error(&error.name, described(schema, error.docs.description.as_deref()))
    }
}

/// The properties of a detail with this type and these values.
fn with_type(
    full_name: &str,
    mut values: Vec<(&'static str, String)>,
) -> Vec<(&'static str, String)> {
    values.insert(0, ("@type", format!("type.googleapis.com/{full_name}")));
    values
}

/// The schema of an object with these values.
fn object_with(values: &[(&str, String)]) -> Value {
    let required: Vec<&str> = values.iter().map(|(name, _)| *name).collect();
    let properties: Value =
        values.iter().map(|(name, value)| (*name, json!({ "const": value }))).collect();
    json!({ "type": "object", "required": required, "properties": properties })
}

fn index(status: StatusCode) -> usize {
    StatusCode::ALL.iter().position(|known| *known == status).unwrap_or_default()
}

/// The order is that in which gRPC clients choose an error.
fn specificity(error: &DeclaredError) -> [bool; 4] {
    [
        error.reason.is_some(),
        error.detail.is_some(),
        error.message.is_some(),
        error.domain.is_some(),
    ]
}

fn is_plain(error: &DeclaredError) -> bool {
    !specificity(error).contains(&true)
}
