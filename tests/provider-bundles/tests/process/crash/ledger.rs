//! Records requests and their outcome.

use serde_json::Value;
use std::collections::BTreeMap;

/// A request that changes something.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Deed {
    CreateBundle,
    /// Publishes a version with this content.
    Publish(usize),
    DeleteBundle,
    CreateCloud,
    Pin(u64),
    DeleteCloud,
}

impl Deed {
    /// The object type.
    pub(super) fn kind(&self) -> &'static str {
        self.relation().split_once('.').unwrap().0
    }

    /// The relation in the audit log.
    pub(super) fn relation(&self) -> &'static str {
        match self {
            Self::CreateBundle => "provider_bundle.create",
            Self::Publish(_) => "provider_bundle.update",
            Self::DeleteBundle => "provider_bundle.delete",
            Self::CreateCloud => "cloud.create",
            Self::Pin(_) => "cloud.update",
            Self::DeleteCloud => "cloud.delete",
        }
    }
}

/// The outcome of a request, as far as the client knows.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Fate {
    /// The request succeeded with this response, or null for a deletion.
    Acknowledged(Value),
    Refused,
    /// There was no response.
    Unknown,
}

#[derive(Debug, Clone)]
pub(super) struct Entry {
    /// The request ID.
    pub(super) request: String,
    /// The user who sent the request.
    pub(super) subject: &'static str,
    pub(super) deed: Deed,
    /// The ID of the object, or its slug if the request creates it.
    pub(super) object: String,
    pub(super) fate: Fate,
}

impl Entry {
    /// The object as it is named in the graph. If a creation had no response, its ID is looked up
    /// by slug.
    pub(super) fn object(&self, ids: &BTreeMap<String, String>) -> String {
        let id = match (&self.deed, &self.fate) {
            (Deed::CreateBundle | Deed::CreateCloud, Fate::Acknowledged(answer)) => {
                answer["id"].as_str().unwrap()
            }
            (Deed::CreateBundle | Deed::CreateCloud, _) => {
                &ids[&format!("{}:{}", self.deed.kind(), self.object)]
            }
            _ => &self.object,
        };
        format!("{}:{id}", self.deed.kind())
    }
}
