//! Error responses, with the reasons and details of Kubernetes.

use crate::json::ValueExt as _;
use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use itertools::Itertools;
use serde_json::{Value, json};

/// A `Status` object, or null for an unknown address, whose response is plain text.
#[derive(Debug)]
pub(crate) struct Failure(pub(crate) Value);

pub(crate) const PAGE_NOT_FOUND: Failure = Failure(Value::Null);

impl Failure {
    pub(crate) fn new(code: u16, reason: &str, message: &str) -> Self {
        Self(json!({
            "kind": "Status", "apiVersion": "v1", "metadata": {},
            "status": "Failure", "message": message, "reason": reason, "code": code,
        }))
    }

    pub(crate) fn bad_request(message: &str) -> Self {
        Self::new(400, "BadRequest", message)
    }

    pub(crate) fn method_not_allowed() -> Self {
        Self::new(405, "MethodNotAllowed", "the server does not allow this method on this resource")
    }

    /// Merges members into `details`. Null removes one.
    pub(crate) fn details(mut self, details: &Value) -> Self {
        json_patch::merge(&mut self.0["details"], details);
        self
    }

    /// Lists violations in the details and at the end of the message.
    pub(crate) fn causes(mut self, causes: &[Value]) -> Self {
        self.0["message"] = format!("{}: {}", self.0["message"].text(), describe(causes)).into();
        self.details(&json!({"causes": causes}))
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        match self.0["code"].to_string().parse::<StatusCode>() {
            Ok(code) => (code, Json(self.0)).into_response(),
            Err(_) => (StatusCode::NOT_FOUND, "404 page not found\n").into_response(),
        }
    }
}

/// One violation in an invalid object. The reason is given without its prefix `FieldValue`.
pub(crate) fn cause(reason: &str, field: &str, message: &str) -> Value {
    json!({"reason": format!("FieldValue{reason}"), "field": field, "message": message})
}

pub(crate) fn describe(causes: &[Value]) -> String {
    let mut list = causes
        .iter()
        .map(|cause| format!("{}: {}", cause["field"].text(), cause["message"].text()));
    list.join(", ")
}
