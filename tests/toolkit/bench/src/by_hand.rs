//! Handwritten counterpart of the generated code: types with serde's derive.

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Kind {
    Target,
    Tool,
    Deployment,
    ManagedResource,
    ConsumedResource,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Action {
    Created,
    Updated,
    Removed,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ChangeSet {
    pub(crate) application_id: String,
    pub(crate) kind: Kind,
    pub(crate) resource_type: String,
    pub(crate) changes: Vec<Change>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Change {
    pub(crate) id: String,
    pub(crate) environment: Option<String>,
    pub(crate) action: Action,
    pub(crate) description: String,
    pub(crate) spec: Option<Map<String, Value>>,
    pub(crate) unresolved_fields: Vec<String>,
}
