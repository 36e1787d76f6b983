//! The grants that creators are going to get.

use counterpart_relationships::Relationship;
use counterpart_store::{Outbox, StoreError};

use crate::graph_change::{GraphChange, graph_change};

/// The relationships that undelivered events add, including the dead ones.
pub async fn pending_grants(outbox: &impl Outbox) -> Result<Vec<Relationship>, StoreError> {
    let mut pending = Vec::new();
    for event in outbox.events(None, u32::MAX).await? {
        // An invalid event adds nothing.
        if let Ok(GraphChange::Touch(relationships)) = graph_change(&event) {
            pending.extend(relationships);
        }
    }
    Ok(pending)
}
