//! Finds the objects that no one can manage after a revocation, and tells how to hand them over.
//!
//! That concerns the platform and Clouds. The administrators of the platform manage every bundle,
//! but have no right on a Cloud.

use counterpart_relationships::Relationship;
use counterpart_store::{Database, Relationships, StoreError};
use std::collections::{BTreeSet, HashMap};

const GROUP: &str = "group";

/// The objects whose last administrator was among these relationships, which have just been
/// revoked. A group is no administrator unless it has a user or a service at some depth.
pub(super) async fn orphans(
    store: &Database,
    revoked: &[String],
) -> Result<Vec<String>, StoreError> {
    let revoked = relevant(revoked);
    if revoked.is_empty() {
        return Ok(Vec::new());
    }

    let remaining = relevant(&store.load().await?);
    let now = administered(&remaining);
    let before = administered(&[remaining, revoked].concat());
    Ok(before.difference(&now).cloned().collect())
}

/// The advice for an object such as `cloud:ID`; `None` if its type has no administrators.
pub(super) fn hand_over_help(object: &str) -> Option<String> {
    let relation = admin_relation(object.split_once(':')?.0)?;
    Some(format!(
        "to add one, run `relationships touch` on a file containing \
         `{object}#{relation}@user:NAME`"
    ))
}

fn admin_relation(object_type: &str) -> Option<&'static str> {
    match object_type {
        "platform" => Some("admin"),
        "provider_bundle" => Some("bundle_admin"),
        "cloud" => Some("cloud_admin"),
        _ => None,
    }
}

/// The memberships of groups, and the administrators of the platform and of Clouds.
fn relevant(texts: &[String]) -> Vec<Relationship> {
    let is_relevant = |relationship: &Relationship| match relationship.object().object_type() {
        GROUP => true,
        "provider_bundle" => false,
        other => admin_relation(other) == Some(relationship.relation()),
    };
    texts.iter().filter_map(|text| text.parse().ok()).filter(is_relevant).collect()
}

/// Goes from each user and service through its groups, and returns the other objects that it
/// reaches.
fn administered(relationships: &[Relationship]) -> BTreeSet<String> {
    let mut reached = Vec::new();
    let mut reached_by_group: HashMap<_, Vec<_>> = HashMap::new();
    for relationship in relationships {
        let subject = relationship.subject();
        if subject.object_type() == GROUP {
            reached_by_group.entry(subject.id()).or_default().push(relationship.object());
        } else {
            reached.push(relationship.object());
        }
    }

    let mut objects = BTreeSet::new();
    while let Some(object) = reached.pop() {
        if object.object_type() == GROUP {
            // Each group is followed only once, so a cycle ends.
            reached.extend(reached_by_group.remove(object.id()).unwrap_or_default());
        } else {
            objects.insert(object.to_string());
        }
    }
    objects
}
