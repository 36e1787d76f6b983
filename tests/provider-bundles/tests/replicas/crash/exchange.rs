//! Requests, and what became of them.

use std::time::Instant;

use counterpart_provider_bundles_tests::process::Answer;
use serde_json::Value;

/// The size of a page of versions.
pub(super) const VERSIONS: usize = 50;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Bundle,
    Cloud,
}

impl Kind {
    /// The type in relationships and in the audit log.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Bundle => "provider_bundle",
            Self::Cloud => "cloud",
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Action {
    Create,
    Patch,
    Delete,
    Read,
    List,
    Versions,
}

impl Action {
    pub(super) fn is_change(self) -> bool {
        matches!(self, Self::Create | Self::Patch | Self::Delete)
    }
}

#[derive(Debug, Clone)]
pub(super) struct Request {
    pub(super) subject: &'static str,
    pub(super) action: Action,
    pub(super) kind: Kind,
    /// The id in the path, or the bundle of a new Cloud.
    pub(super) target: Option<String>,
    pub(super) body: Value,
}

impl Request {
    /// A request of Ada, who administers the platform and creates all objects.
    pub(super) fn new(action: Action, kind: Kind, target: Option<&str>) -> Self {
        Self { subject: "ada", action, kind, target: target.map(str::to_owned), body: Value::Null }
    }

    pub(super) fn with_body(self, body: Value) -> Self {
        Self { body, ..self }
    }

    pub(super) fn method(&self) -> &'static str {
        match self.action {
            Action::Create => "POST",
            Action::Patch => "PATCH",
            Action::Delete => "DELETE",
            Action::Read | Action::List | Action::Versions => "GET",
        }
    }

    pub(super) fn path(&self) -> String {
        let collection =
            if self.kind == Kind::Bundle { "/v1/provider-bundles" } else { "/v1/clouds" };
        let id = self.target.as_deref().unwrap_or_default();
        match self.action {
            Action::Create => collection.to_owned(),
            Action::List => format!("{collection}?limit=5"),
            Action::Versions => format!("{collection}/{id}/versions?limit={VERSIONS}"),
            Action::Patch | Action::Delete | Action::Read => format!("{collection}/{id}"),
        }
    }

    /// The `operationId` in the contract.
    pub(super) fn operation(&self) -> String {
        let noun = if self.kind == Kind::Bundle { "ProviderBundle" } else { "Cloud" };
        match self.action {
            Action::Create => format!("Create{noun}"),
            Action::Patch => format!("Patch{noun}"),
            Action::Delete => format!("Delete{noun}"),
            Action::Read => format!("Get{noun}"),
            Action::List => format!("List{noun}s"),
            Action::Versions => format!("List{noun}Versions"),
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Outcome {
    Success,
    Denied,
    /// Any other 4xx response.
    Refused,
    /// A 5xx response. A change may have been committed nevertheless.
    Failed,
    /// There was no response.
    Lost,
}

#[derive(Debug, Clone)]
pub(super) struct Response {
    pub(super) status: u16,
    pub(super) body: Value,
}

impl From<Answer> for Response {
    fn from(answer: Answer) -> Self {
        Self { status: answer.status, body: answer.json() }
    }
}

#[derive(Debug, Clone)]
pub(super) struct Exchange {
    /// The value of `X-Request-Id`, which the audit log repeats.
    pub(super) id: String,
    pub(super) replica: usize,
    pub(super) request: Request,
    pub(super) start: Instant,
    pub(super) end: Instant,
    pub(super) response: Option<Response>,
}

impl Exchange {
    pub(super) fn status(&self) -> Option<u16> {
        self.response.as_ref().map(|response| response.status)
    }

    pub(super) fn outcome(&self) -> Outcome {
        match self.status() {
            Some(..400) => Outcome::Success,
            Some(403) => Outcome::Denied,
            Some(400..500) => Outcome::Refused,
            Some(500..) => Outcome::Failed,
            None => Outcome::Lost,
        }
    }

    pub(super) fn succeeded(&self) -> bool {
        self.outcome() == Outcome::Success
    }

    /// The body of the response, or null.
    pub(super) fn body(&self) -> &Value {
        self.response.as_ref().map_or(&Value::Null, |response| &response.body)
    }

    /// The rows of a page.
    pub(super) fn items(&self) -> &[Value] {
        self.body()["items"].as_array().map_or(&[], Vec::as_slice)
    }

    /// The id of the object in the response.
    pub(super) fn object(&self) -> Option<&str> {
        self.body()["id"].as_str()
    }
}
