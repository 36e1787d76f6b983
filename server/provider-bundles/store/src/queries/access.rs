//! Applies an operator's change of access, and tells what it has really changed.

use super::relationships::{self, State};
use super::{Session, announcements};
use crate::audit::{Actor, AuditRow};
use crate::error::StoreError;
use crate::relationships::{AccessChange, AccessReport};
use std::borrow::Cow;

/// Audit rows that differ only in their object.
pub(crate) struct AuditRows<'a> {
    pub(crate) template: AuditRow,
    pub(crate) objects: Cow<'a, [String]>,
}

/// Runs within a transaction. The head is locked first, so concurrent changes report each
/// relationship once.
pub(crate) async fn apply(
    session: &mut impl Session,
    change: AccessChange<'_>,
) -> Result<AccessReport, StoreError> {
    const NOT_REVOKED: &[State] = &[State::Absent, State::Present];
    relationships::lock_head(session).await?;
    let mut report = AccessReport::default();
    match change {
        AccessChange::LoadFile([]) => {}
        AccessChange::LoadFile(given) => {
            let removed = relationships::replace_file(session, given).await?;
            report.withdrawn =
                relationships::in_states(session, &removed, &[State::Present]).await?;
            relationships::withdraw(session, &report.withdrawn).await?;
            report.changed = relationships::in_states(session, given, &[State::Absent]).await?;
            relationships::touch(session, &report.changed).await?;
        }
        AccessChange::Grant(given) => {
            report.changed =
                relationships::in_states(session, given, &[State::Absent, State::Revoked]).await?;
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
        AccessChange::TakeOver { marker, .. } => announcements::insert(session, marker).await?,
    }
    Ok(report)
}

/// All rows have the same time and request id.
pub(crate) fn audit_rows<'a>(
    change: AccessChange<'a>,
    report: &'a AccessReport,
    actor: &Actor,
) -> Vec<AuditRows<'a>> {
    const GRANT: &str = "relationship.grant";
    const REVOKE: &str = "relationship.revoke";
    let shared = actor.row("");
    let rows = |relation: &str, objects: Cow<'a, [String]>| AuditRows {
        template: AuditRow { relation: relation.to_owned(), ..shared.clone() },
        objects,
    };
    let changed = Cow::Borrowed(report.changed.as_slice());
    match change {
        AccessChange::LoadFile(_) => vec![
            rows("relationship.withdraw", Cow::Borrowed(&report.withdrawn)),
            rows(GRANT, changed),
        ],
        AccessChange::Grant(_) => vec![rows(GRANT, changed)],
        AccessChange::Revoke(_) | AccessChange::RemoveSubject { .. } => vec![rows(REVOKE, changed)],
        // Even without differences, a take-over stops the servers of other copies.
        AccessChange::TakeOver { deleted, added, .. } => vec![
            rows("relationship.take_over", Cow::Owned(vec!["spicedb".to_owned()])),
            rows(REVOKE, Cow::Borrowed(deleted)),
            rows(GRANT, Cow::Borrowed(added)),
        ],
    }
}
