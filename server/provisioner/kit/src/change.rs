//! Changes that the kit requests, and their outcomes.

use std::fmt;

use counterpart_conform::http::Request;
use serde_json::{Map, Value, json};

pub(crate) type Settings = Map<String, Value>;

/// What tells a resource from all others of its type.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Identity {
    pub(crate) application: String,
    pub(crate) environment: Option<String>,
    pub(crate) id: String,
}

/// A change of a resource.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Change {
    pub(crate) application: String,
    pub(crate) id: String,
    pub(crate) environment: Option<String>,
    pub(crate) action: &'static str,
    pub(crate) spec: Option<Settings>,
    pub(crate) unresolved: Vec<String>,
}

impl Change {
    pub(crate) fn removal_of(Identity { application, environment, id }: Identity) -> Self {
        Self { application, id, environment, action: "removed", spec: None, unresolved: Vec::new() }
    }

    pub(crate) fn identity(&self) -> Identity {
        Identity {
            application: self.application.clone(),
            environment: self.environment.clone(),
            id: self.id.clone(),
        }
    }

    pub(crate) fn is_removal(&self) -> bool {
        self.action == "removed"
    }

    pub(crate) fn removed(&self) -> Self {
        self.with("removed", None)
    }

    pub(crate) fn updated(&self, spec: &Settings) -> Self {
        self.with("updated", Some(spec))
    }

    /// The same change for another resource.
    pub(crate) fn at(&self, environment: Option<&str>, id: impl Into<String>) -> Self {
        Self { id: id.into(), environment: environment.map(str::to_owned), ..self.clone() }
    }

    pub(crate) fn with(&self, action: &'static str, spec: Option<&Settings>) -> Self {
        Self { action, spec: spec.cloned(), ..self.clone() }
    }

    /// The same change, while the value of a setting is not known yet.
    pub(crate) fn with_placeholder(mut self, name: &str) -> Self {
        self.spec.get_or_insert_default().insert(name.to_owned(), json!("${{ shop-db.password }}"));
        self.unresolved.push(name.to_owned());
        self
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

impl fmt::Display for Identity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} (environment {}, application {})",
            json!(self.id),
            json!(self.environment),
            self.application
        )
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
        self.body["results"].as_array().map_or_default(Vec::as_slice)
    }

    pub(crate) fn succeeded(&self) -> bool {
        self.body["outcome"] == "succeeded"
            && !self.results().iter().any(|result| result["outcome"] == "failed")
    }

    /// `None` if the change has no result.
    pub(crate) fn change_succeeded(&self, change: &Change) -> Option<bool> {
        Some(self.result(change)?["outcome"] == "succeeded")
    }

    /// Empty if the change has none.
    pub(crate) fn outputs(&self, change: &Change) -> Settings {
        self.result(change)
            .and_then(|result| result["outputs"].as_object())
            .cloned()
            .unwrap_or_default()
    }

    fn result(&self, change: &Change) -> Option<&Value> {
        let environment = json!(change.environment);
        self.results()
            .iter()
            .find(|one| one["id"] == *change.id && one["environment"] == environment)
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
