//! Statements that remove an archived beginning of the audit log.
//!
//! An anchor is the last row of an archive. The chain continues from the newest anchor, and
//! triggers allow deleting the rows up to it. A row of the chain names each anchor, so one that is
//! forged to hide a deletion does not verify.

use super::audit::{self, hash};
use super::{Columns, Dialects, Session};
use crate::audit::{Actor, AuditHead, AuditRow};
use crate::error::StoreError;

const RELATION: &str = "audit.archive";

/// [`AuditHead::EMPTY`] if nothing is archived.
pub(crate) async fn newest(session: &mut impl Session) -> Result<AuditHead, StoreError> {
    // Readers do not migrate. On SQLite, a view stands in for the table.
    const HAS_TABLE: Dialects = Dialects {
        sqlite: "SELECT 1",
        postgres: "SELECT 1 WHERE to_regclass('audit_anchors') IS NOT NULL",
    };
    const SQL: &str = "SELECT sequence, hash FROM audit_anchors ORDER BY sequence DESC LIMIT 1";
    if session.row(session.dialect(&HAS_TABLE), &[]).await?.is_none() {
        return Ok(AuditHead::EMPTY);
    }
    let Some(row) = session.row(SQL, &[]).await? else { return Ok(AuditHead::EMPTY) };
    Ok(AuditHead { sequence: row.integer(0)?, hash: hash(&row, 1)? })
}

/// Moves the anchor from `start` to `end`, within a transaction.
pub(crate) async fn record(
    session: &mut impl Session,
    start: &AuditHead,
    end: &AuditHead,
    actor: &Actor,
) -> Result<(), StoreError> {
    const SQL: &str = "INSERT INTO audit_anchors SELECT sequence, hash FROM audit WHERE sequence \
                       = $1 AND hash = $2";
    let count = Some(end.sequence - start.sequence);
    // This locks the head, so concurrent archives take turns.
    audit::append(
        session,
        &mut [AuditRow { object: object(end), item_count: count, ..actor.row(RELATION) }],
    )
    .await?;
    if newest(session).await? != *start {
        return Err(StoreError::Failed("another archive was made at the same time".to_owned()));
    }
    if session.execute(SQL, &[end.sequence.into(), end.hash.as_slice().into()]).await? != 1 {
        return Err(StoreError::Failed("the archive does not match the audit log".to_owned()));
    }
    Ok(())
}

/// Deletes some archived rows, few enough that no request waits long. Returns their number.
pub(crate) async fn delete_some_rows(session: &mut impl Session) -> Result<u64, StoreError> {
    const SQL: &str = "DELETE FROM audit WHERE sequence IN (SELECT sequence FROM audit WHERE \
                       sequence <= (SELECT max(sequence) FROM audit_anchors) ORDER BY sequence \
                       LIMIT 5000)";
    Ok(session.execute(SQL, &[]).await?)
}

pub(crate) fn is_recorded_by(anchor: &AuditHead, row: &AuditRow) -> bool {
    row.relation == RELATION && row.object == object(anchor)
}

fn object(anchor: &AuditHead) -> String {
    format!("audit:{}:{}", anchor.sequence, anchor.hash_text())
}
