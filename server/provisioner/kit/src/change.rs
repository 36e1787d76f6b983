//! Changes that the kit requests, and their outcomes.

use counterpart_conform::http::Request;
use serde_json::{Map, Value, json};

/// A change of a resource.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Change {
    pub(crate) id: String,
    pub(crate) environment: Option<String>,
    pub(crate) action: &'static str,
    pub(crate) spec: Option<Map<String, Value>>,
    pub(crate) unresolved: Vec<String>,
}

impl Change {
    pub(crate) fn key(&self) -> (String, Option<String>) {
        (self.id.clone(), self.environment.clone())
    }

    pub(crate) fn with(&self, action: &'static str, spec: Option<&Map<String, Value>>) -> Self {
        Self { action, spec: spec.cloned(), ..self.clone() }
    }

    pub(crate) fn json(&self) -> Value {
        json!({
            "id": self.id,
            "environment": self.environment,
            "action": self.action,
            "description": format!("Conformance check: {}", self.action),
            "spec": self.spec,
            "unresolvedFields": self.unresolved,
        })
    }
}

/// The outcome of a plan or an apply.
#[derive(Debug, Clone)]
pub(crate) struct Work {
    pub(crate) request: Request,
    pub(crate) body: Value,
}

impl Work {
    pub(crate) fn results(&self) -> &[Value] {
        self.body["results"].as_array().map_or(&[], Vec::as_slice)
    }

    pub(crate) fn succeeded(&self) -> bool {
        self.body["outcome"] == "succeeded" && !self.results().iter().any(|result| result["outcome"] == "failed")
    }

    /// `None` if the change has no result.
    pub(crate) fn change_succeeded(&self, change: &Change) -> Option<bool> {
        let environment = json!(change.environment);
        let result = self.results().iter().find(|one| one["id"] == *change.id && one["environment"] == environment);
        Some(result?["outcome"] == "succeeded")
    }

    /// The description of the failure.
    pub(crate) fn reason(&self) -> String {
        self.body["description"].as_str().unwrap_or("no description").chars().take(300).collect()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Call {
    Plan,
    Apply,
}

impl Call {
    pub(crate) const BOTH: [Self; 2] = [Self::Plan, Self::Apply];

    pub(crate) fn path(self) -> &'static str {
        match self {
            Self::Plan => "/plan",
            Self::Apply => "/apply",
        }
    }
}
