//! Converts between relationships and the messages of SpiceDB.

use counterpart_relationships::{Object, Relationship, Subject};
use spicedb::types::authzed::api::v1 as api;

pub(crate) fn object(object: &Object) -> api::Object {
    api::Object { object_type: object.object_type().to_owned(), id: object.id().to_owned() }
}

pub(crate) fn subject(subject: &Subject) -> api::Subject {
    let object =
        api::Object { object_type: subject.object_type().to_owned(), id: subject.id().to_owned() };
    api::Subject {
        object: Some(object),
        relation: subject.relation().unwrap_or_default().to_owned(),
    }
}

pub(crate) fn relationship(relationship: &Relationship) -> api::Relationship {
    api::Relationship {
        object: Some(object(relationship.object())),
        relation: relationship.relation().to_owned(),
        subject: Some(subject(relationship.subject())),
    }
}

/// The form that the database stores. It also exists for what the embedded checker would not parse.
pub(crate) fn text(relationship: &api::Relationship) -> String {
    let api::Relationship { object, relation, subject } = relationship.clone();
    let object = object.unwrap_or_default();
    let subject = subject.unwrap_or_default();
    let target = subject.object.unwrap_or_default();
    let text = format!(
        "{}:{}#{relation}@{}:{}",
        object.object_type, object.id, target.object_type, target.id
    );
    if subject.relation.is_empty() { text } else { format!("{text}#{}", subject.relation) }
}

/// The object that a relationship leads to.
pub(crate) fn target(relationship: api::Relationship) -> Option<api::Object> {
    relationship.subject?.object
}

pub(crate) fn newest() -> api::Freshness {
    api::Freshness { bound: Some(api::freshness::Bound::Newest(true)) }
}

/// Without a token, only the newest revision is sure to contain every write.
pub(crate) fn at_least(token: String) -> api::Freshness {
    if token.is_empty() {
        return newest();
    }
    api::Freshness { bound: Some(api::freshness::Bound::AtLeast(api::Revision { token })) }
}
