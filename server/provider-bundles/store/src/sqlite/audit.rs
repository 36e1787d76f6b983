//! The audit log on SQLite.

use super::Sqlite;
use crate::audit::AuditRow;
use crate::error::StoreError;
use crate::queries::relationships::BATCH;
use crate::queries::{Arg, Session, audit, outbox};
use counterpart::server::{AuditEntry, EventEntry};

impl Sqlite {
    pub(crate) async fn append(&self, row: AuditRow) -> Result<(), StoreError> {
        match &self.0.writer {
            Some(writer) => writer.group.append(row).await,
            None => Err(super::read_only()),
        }
    }

    /// Writes a change's audit row and event in its transaction.
    pub(crate) async fn record_change(
        &self,
        session: &mut impl Session,
        entry: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), StoreError> {
        if let Some(entry) = entry {
            audit::append(session, &mut [entry.into()]).await?;
        }
        if let Some(event) = event {
            outbox::append(session, &event, self.0.clock.micros()).await?;
        }
        Ok(())
    }
}

/// Appends the row once for each object. A statement for each would keep requests waiting during a
/// large import.
pub(crate) async fn append_for_each(
    session: &mut impl Session,
    mut row: AuditRow,
    objects: &[String],
) -> Result<(), StoreError> {
    const SQL: &str = "INSERT INTO audit SELECT $11 + key, $1, $2, $3, $4, value, $6, $7, $8, $9, \
                       $10, substr($12, key * 32 + 1, 32) FROM json_each($5)";
    let objects: Vec<_> = objects.iter().map(String::as_str).collect();
    for batch in objects.chunks(BATCH as usize) {
        let mut head = audit::reserve(session, batch.len()).await?;
        let first = head.sequence + 1;
        let mut hashes = Vec::new();
        for &object in batch {
            row.sequence = head.sequence + 1;
            object.clone_into(&mut row.object);
            head = head.followed_by(&row);
            hashes.extend(head.hash);
        }
        let mut args = audit::content_for_each(&row, batch).to_vec();
        args.extend([Arg::from(first), Arg::Bytes(&hashes)]);
        session.execute(SQL, &args).await?;
        audit::store_hash(session, &head).await?;
    }
    Ok(())
}
