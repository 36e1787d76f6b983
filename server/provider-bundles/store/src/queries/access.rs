//! Applies an operator's change of access, and tells what it has really changed.

use super::Session;
use super::relationships::{self, State};
use crate::error::StoreError;
use crate::relationships::{AccessChange, AccessReport};

/// Runs within a transaction. The head is locked first, so concurrent changes report each relationship once.
pub(crate) async fn apply(session: &mut impl Session, change: AccessChange<'_>) -> Result<AccessReport, StoreError> {
    const NOT_REVOKED: &[State] = &[State::Absent, State::Present];
    relationships::lock_head(session).await?;
    let mut report = AccessReport::default();
    match change {
        AccessChange::Add(given) => {
            report.changed = relationships::in_states(session, given, &[State::Absent]).await?;
            relationships::touch(session, &report.changed).await?;
        }
        AccessChange::Grant(given) => {
            report.changed = relationships::in_states(session, given, &[State::Absent, State::Revoked]).await?;
            report.restored = relationships::grant(session, given).await?;
        }
        AccessChange::Revoke(given) => {
            report.changed = relationships::in_states(session, given, NOT_REVOKED).await?;
            relationships::revoke(session, given).await?;
        }
        AccessChange::RemoveSubject { subject, pending } => {
            let mut all = relationships::of_subject(session, subject).await?;
            all.extend_from_slice(pending);
            report.changed = relationships::in_states(session, &all, NOT_REVOKED).await?;
            relationships::revoke(session, &report.changed).await?;
        }
    }
    Ok(report)
}

/// The relation of the audit rows.
pub(crate) fn relation(change: AccessChange<'_>) -> &'static str {
    match change {
        AccessChange::Add(_) | AccessChange::Grant(_) => "relationship.grant",
        AccessChange::Revoke(_) | AccessChange::RemoveSubject { .. } => "relationship.revoke",
    }
}
