//! Translates events into changes of the authorization graph.
//!
//! Whoever creates a bundle or a Cloud becomes its administrator, and its relationships are deleted
//! together with it.

use counterpart_relationships::{Object, Relationship, Subject, SyntaxError};
use counterpart_store::Event;
use provider_bundles::types::{
    CloudCreated, CloudDeleted, ProviderBundleCreated, ProviderBundleDeleted, Subject as Principal,
};

use crate::names::{BUNDLE, BUNDLE_ADMIN, CLOUD, CLOUD_ADMIN, PARENT, PLATFORM, PLEXSPHERE};

/// A change of the graph. Applying it twice has the same result as once, since events can be
/// delivered again.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum GraphChange {
    /// Add relationships.
    Touch(Vec<Relationship>),
    /// Delete all relationships of an object.
    DeleteObject(Object),
    Nothing,
}

/// Why an event cannot be applied.
#[derive(Debug, thiserror::Error)]
pub(crate) enum InvalidEvent {
    #[error("unknown event `{0}`")]
    UnknownName(String),
    /// The content does not match the schema of the event.
    #[error("invalid event: {0}")]
    Data(String),
    /// An id is not valid in relationships.
    #[error("invalid event: {0}")]
    Id(SyntaxError),
}

impl From<SyntaxError> for InvalidEvent {
    fn from(error: SyntaxError) -> Self {
        Self::Id(error)
    }
}

/// Returns the change that an event requires.
pub(crate) fn graph_change(event: &Event) -> Result<GraphChange, InvalidEvent> {
    match &*event.name {
        "ProviderBundleCreated" => {
            let ProviderBundleCreated { id, created_by, slug: _, provider: _, latest_version: _ } =
                parse_data(event)?;
            let bundle = Object::new(BUNDLE, &id.get().to_string())?;
            let platform = Subject::new(PLATFORM, PLEXSPHERE)?;
            let parent = Relationship::new(bundle.clone(), PARENT, platform)?;
            Ok(GraphChange::Touch(vec![
                parent,
                Relationship::new(bundle, BUNDLE_ADMIN, creator(&created_by)?)?,
            ]))
        }
        "CloudCreated" => {
            let CloudCreated {
                id,
                created_by,
                slug: _,
                provider: _,
                provider_bundle_id: _,
                provider_bundle_version: _,
            } = parse_data(event)?;
            let cloud = Object::new(CLOUD, &id.get().to_string())?;
            Ok(GraphChange::Touch(vec![Relationship::new(
                cloud,
                CLOUD_ADMIN,
                creator(&created_by)?,
            )?]))
        }
        "ProviderBundleDeleted" => {
            let ProviderBundleDeleted { id } = parse_data(event)?;
            Ok(GraphChange::DeleteObject(Object::new(BUNDLE, &id.get().to_string())?))
        }
        "CloudDeleted" => {
            let CloudDeleted { id } = parse_data(event)?;
            Ok(GraphChange::DeleteObject(Object::new(CLOUD, &id.get().to_string())?))
        }
        "ProviderBundleUpdated" | "CloudUpdated" => Ok(GraphChange::Nothing),
        name => Err(InvalidEvent::UnknownName(name.to_owned())),
    }
}

fn parse_data<T: counterpart::Decode>(event: &Event) -> Result<T, InvalidEvent> {
    event.data.read().map_err(|error| InvalidEvent::Data(error.to_string()))
}

fn creator(principal: &Principal) -> Result<Subject, SyntaxError> {
    principal.as_str().parse()
}

#[cfg(test)]
mod tests {
    use super::*;
    use counterpart_store::EventState;
    use std::time::SystemTime;

    const ID: &str = "0198c2f4-7a10-7c3e-9b2a-4f1d2e3c5a60";

    fn changes(name: &str, data: &str) -> Result<Vec<String>, String> {
        let event = Event {
            id: 1,
            name: name.to_owned(),
            aggregate: ID.to_owned(),
            data: data.replace("ID", ID).parse().unwrap(),
            request_id: String::new(),
            at: SystemTime::UNIX_EPOCH,
            attempts: 0,
            state: EventState::Pending,
            last_error: None,
        };
        match graph_change(&event).map_err(|error| error.to_string())? {
            GraphChange::Touch(relationships) => {
                Ok(relationships.iter().map(Relationship::to_string).collect())
            }
            GraphChange::DeleteObject(object) => Ok(vec![format!("-{object}")]),
            GraphChange::Nothing => Ok(Vec::new()),
        }
    }

    #[test]
    fn events_become_relationships() {
        let created = r#"{"id":"ID","slug":"a","provider":"aws","latest_version":1,"created_by":"service_identity:a/b"}"#;
        let parent = format!("provider_bundle:{ID}#parent@platform:plexsphere");
        let admin = format!("provider_bundle:{ID}#bundle_admin@service_identity:a/b");
        assert_eq!(changes("ProviderBundleCreated", created), Ok(vec![parent, admin]));
        let created = r#"{"id":"ID","slug":"a","provider":"aws","created_by":"user:ada"}"#;
        assert_eq!(
            changes("CloudCreated", created),
            Ok(vec![format!("cloud:{ID}#cloud_admin@user:ada")])
        );
        assert_eq!(
            changes("ProviderBundleDeleted", r#"{"id":"ID"}"#),
            Ok(vec![format!("-provider_bundle:{ID}")])
        );
        assert_eq!(changes("CloudDeleted", r#"{"id":"ID"}"#), Ok(vec![format!("-cloud:{ID}")]));
        for name in ["ProviderBundleUpdated", "CloudUpdated"] {
            assert_eq!(changes(name, r#"{"id":"ID"}"#), Ok(Vec::new()));
        }
    }

    #[test]
    fn invalid_events_are_rejected() {
        assert_eq!(changes("Renamed", "{}"), Err("unknown event `Renamed`".to_owned()));
        let refused = changes(
            "CloudCreated",
            r#"{"id":"ID","slug":"a","provider":"aws","created_by":"group:all"}"#,
        );
        assert!(refused.is_err_and(|reason| reason.starts_with("invalid event: ")));
    }
}
