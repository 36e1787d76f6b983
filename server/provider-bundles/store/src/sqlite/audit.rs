//! The audit log on SQLite.

use super::Sqlite;
use crate::audit::{Actor, AuditHead, AuditLog, AuditRow, Verdict};
use crate::error::StoreError;
use crate::queries::relationships::BATCH;
use crate::queries::{Arg, Session, anchors, audit};
use sqlx::SqliteConnection;

impl AuditLog for Sqlite {
    async fn append(&self, row: AuditRow) -> Result<(), StoreError> {
        match &self.0.writer {
            Some(writer) => writer.group.append(row).await,
            None => Err(super::read_only()),
        }
    }

    async fn rows(&self, after: i64, limit: u32) -> Result<Vec<AuditRow>, StoreError> {
        audit::rows(&mut self.0.readers.get().await?, after, limit).await
    }

    async fn head(&self) -> Result<AuditHead, StoreError> {
        audit::head(&mut self.0.readers.get().await?).await
    }

    async fn verify(&self) -> Result<Verdict, StoreError> {
        audit::verify(&mut self.0.readers.get().await?).await
    }
}

impl Sqlite {
    pub(crate) async fn audit_anchor(&self) -> Result<AuditHead, StoreError> {
        anchors::newest(&mut self.0.readers.get().await?).await
    }

    pub(crate) async fn record_archive(
        &self,
        start: &AuditHead,
        end: &AuditHead,
        actor: &Actor,
    ) -> Result<(), StoreError> {
        let mut change = self.change().await?;
        anchors::record(change.session()?, start, end, actor).await?;
        change.commit_change().await
    }

    pub(crate) async fn delete_some_archived_rows(&self) -> Result<u64, StoreError> {
        let mut change = self.change().await?;
        let deleted = anchors::delete_some_rows(change.session()?).await?;
        change.commit_change().await?;
        Ok(deleted)
    }
}

/// Appends the row once for each object. A statement for each would keep requests waiting during a
/// large import.
pub(super) async fn append_for_each(
    session: &mut SqliteConnection,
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
