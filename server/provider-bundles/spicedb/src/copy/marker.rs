//! The one relationship in SpiceDB that names the last write of the copy.

use spicedb::types::authzed::api::v1 as api;

use crate::client::{Client, Error};
use crate::{messages, owner};

pub(crate) const TYPE: &str = "counterpart_copy";
const ID: &str = "relationships";
const RELATION: &str = "last_write";
const PARTIAL: &str = "partial_";

pub(crate) fn definition() -> String {
    format!(
        "definition {TYPE} {{\n\trelation {RELATION}: {TYPE}\n\trelation {}: {TYPE}\n}}",
        owner::RELATION
    )
}

/// A random name of a write, a hyphen, and the name of the write before it. It is empty before the
/// first write.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Marker(pub(crate) String);

impl Marker {
    pub(crate) async fn read(client: &Client) -> Result<Self, Error> {
        let request = api::ReadRequest {
            freshness: Some(messages::newest()),
            filter: Some(filter(RELATION, None)),
            limit: 1,
        };
        let found = client.read(request).await?.pop().and_then(messages::target);
        Ok(Self(found.unwrap_or_default().id))
    }

    pub(crate) fn next(&self) -> Self {
        Self(format!("{:016x}-{}", fastrand::u64(..), self.name()))
    }

    /// The next marker of a take-over that has found SpiceDB emptied or restored.
    pub(crate) fn next_partial(&self) -> Self {
        Self(format!("{PARTIAL}{}", self.next().0))
    }

    /// Whether SpiceDB can lack relationships that were never revoked.
    pub(crate) fn is_partial(&self) -> bool {
        self.0.starts_with(PARTIAL)
    }

    pub(crate) fn follows(&self, other: &Self) -> bool {
        self.0.split_once('-').is_some_and(|(_, previous)| previous == other.name())
    }

    /// A write that puts `next` in the place of this marker, and fails if SpiceDB has another one.
    pub(crate) fn replace(&self, next: &Self, mut updates: Vec<api::Update>) -> api::WriteRequest {
        updates.push(next.update(api::Action::Touch));
        let (expectation, subject) = if self.0.is_empty() {
            (api::Expectation::None, None)
        } else {
            updates.push(self.update(api::Action::Delete));
            (
                api::Expectation::Some,
                Some(api::SubjectFilter { object_type: TYPE.to_owned(), id: self.0.clone() }),
            )
        };
        let condition = api::Condition {
            expectation: expectation.into(),
            filter: Some(filter(RELATION, subject)),
        };
        api::WriteRequest { updates, conditions: vec![condition] }
    }

    /// A check that is granted at exactly those revisions at which SpiceDB has this marker.
    pub(crate) fn check(&self) -> api::Check {
        let api::Relationship { object, relation, subject } = relationship(RELATION, &self.0);
        api::Check { object, permission: relation, subject }
    }

    fn name(&self) -> &str {
        self.0.split('-').next().unwrap_or_default()
    }

    fn update(&self, action: api::Action) -> api::Update {
        api::Update { action: action.into(), relationship: Some(relationship(RELATION, &self.0)) }
    }
}

/// A relationship from the copy's object to the subject with the ID `subject_id`.
pub(crate) fn relationship(relation: &str, subject_id: &str) -> api::Relationship {
    let object = |id: &str| Some(api::Object { object_type: TYPE.to_owned(), id: id.to_owned() });
    let subject = Some(api::Subject { object: object(subject_id), relation: String::new() });
    api::Relationship { object: object(ID), relation: relation.to_owned(), subject }
}

/// Selects the relationships of the copy's object that have `relation`.
pub(crate) fn filter(relation: &str, subject: Option<api::SubjectFilter>) -> api::Filter {
    api::Filter {
        object_type: TYPE.to_owned(),
        object_id: ID.to_owned(),
        relation: relation.to_owned(),
        subject,
    }
}
