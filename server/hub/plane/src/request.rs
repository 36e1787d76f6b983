//! The parts of a request. Texts that a request does not specify are empty.

use crate::access::User;
use crate::failure::Failure;
use crate::kind::resource_id;
use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Debug)]
pub(crate) struct Request {
    pub(crate) user: User,
    /// The verb of Kubernetes, such as `list`.
    pub(crate) verb: &'static str,
    pub(crate) address: Address,
    pub(crate) options: Options,
    pub(crate) content_type: String,
    /// The client's name for `managedFields`.
    pub(crate) manager: String,
    pub(crate) body: Value,
}

/// The parameters of the path.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Address {
    /// The id or the path of a workspace.
    pub(crate) cluster: String,
    pub(crate) export: String,
    /// At the endpoint of an export: the workspace of a tenant, or `*` for all.
    pub(crate) tenant: String,
    pub(crate) group: String,
    pub(crate) version: String,
    pub(crate) plural: String,
    pub(crate) namespace: String,
    pub(crate) name: String,
    pub(crate) subresource: String,
}

/// The parameters of the query.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(crate) struct Options {
    pub(crate) allow_watch_bookmarks: bool,
    pub(crate) r#continue: String,
    pub(crate) dry_run: Option<String>,
    pub(crate) field_manager: Option<String>,
    pub(crate) field_selector: String,
    pub(crate) field_validation: String,
    pub(crate) force: bool,
    pub(crate) label_selector: String,
    pub(crate) limit: usize,
    pub(crate) resource_version: String,
    pub(crate) send_initial_events: bool,
    pub(crate) timeout_seconds: Option<u32>,
    pub(crate) watch: String,
}

impl Address {
    /// An error about the addressed object. The message continues a sentence that begins with the
    /// object's name.
    pub(crate) fn failure(&self, code: u16, reason: &str, message: &str) -> Failure {
        let name = if self.name.is_empty() { String::new() } else { format!(" {:?}", self.name) };
        let message = format!("{}{name} {message}", resource_id(&self.group, &self.plural));
        Failure::new(code, reason, &message).details(&self.details())
    }

    pub(crate) fn forbidden(&self, why: &str) -> Failure {
        self.failure(403, "Forbidden", &format!("is forbidden: {why}"))
    }

    pub(crate) fn invalid(&self, kind: &str, causes: &[Value]) -> Failure {
        self.failure(422, "Invalid", "is invalid").details(&json!({"kind": kind})).causes(causes)
    }

    pub(crate) fn details(&self) -> Value {
        let parts = [("name", &*self.name), ("group", &self.group), ("kind", &self.plural)];
        parts.into_iter().filter(|(_, value)| !value.is_empty()).collect()
    }
}

pub(crate) fn not_found(group: &str, plural: &str, name: &str) -> Failure {
    let address = Address {
        group: group.into(),
        plural: plural.into(),
        name: name.into(),
        ..Address::default()
    };
    address.failure(404, "NotFound", "not found")
}
