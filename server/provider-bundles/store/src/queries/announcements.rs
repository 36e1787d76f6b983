//! Statements for the markers of the writes that this database has meant to send to an external
//! checker.

use super::{Dialects, Session};
use crate::error::StoreError;

/// Old markers identify a checker that was restored from its own backup.
const KEPT_SECONDS: i64 = 30 * 24 * 60 * 60;

/// Also deletes up to two old markers, so a backlog shrinks without a long statement.
pub(crate) async fn insert(session: &mut impl Session, marker: &str) -> Result<(), StoreError> {
    const DELETE: Dialects = Dialects {
        sqlite: "DELETE FROM announcements WHERE marker IN (SELECT marker FROM announcements \
                 WHERE at < unixepoch() - $1 ORDER BY at LIMIT 2)",
        postgres: "DELETE FROM announcements WHERE marker = ANY (ARRAY (SELECT marker FROM \
                   announcements WHERE at < extract(epoch FROM now())::bigint - $1 ORDER BY at \
                   LIMIT 2))",
    };
    const INSERT: Dialects = Dialects {
        sqlite: "INSERT INTO announcements (marker, at) VALUES ($1, unixepoch())",
        postgres: "INSERT INTO announcements (marker, at) VALUES ($1, extract(epoch FROM \
                   now())::bigint)",
    };
    session.execute(session.dialect(&DELETE), &[KEPT_SECONDS.into()]).await?;
    session.execute(session.dialect(&INSERT), &[marker.into()]).await?;
    Ok(())
}

pub(crate) async fn contains(session: &mut impl Session, marker: &str) -> Result<bool, StoreError> {
    // `relationships compare` does not migrate. On SQLite, a view stands in for the table.
    const HAS_TABLE: Dialects = Dialects {
        sqlite: "SELECT 1",
        postgres: "SELECT 1 WHERE to_regclass('announcements') IS NOT NULL",
    };
    if session.row(session.dialect(&HAS_TABLE), &[]).await?.is_none() {
        return Ok(false);
    }
    Ok(session
        .row("SELECT at FROM announcements WHERE marker = $1", &[marker.into()])
        .await?
        .is_some())
}
