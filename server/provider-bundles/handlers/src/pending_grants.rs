//! The grants that creators are going to get.

use counterpart_relationships::{Relationship, Subject};
use counterpart_store::{Outbox, StoreError};

use crate::graph_change::{GraphChange, graph_change};

/// The relationships of a subject that undelivered events add, including the dead ones.
pub async fn pending_grants(
    outbox: &impl Outbox,
    subject: &Subject,
) -> Result<Vec<Relationship>, StoreError> {
    let mut pending = Vec::new();
    for event in outbox.events(None, u32::MAX).await? {
        // An invalid event adds nothing.
        if let Ok(GraphChange::Touch(relationships)) = graph_change(&event) {
            pending.extend(
                relationships.into_iter().filter(|relationship| relationship.subject() == subject),
            );
        }
    }
    Ok(pending)
}
