//! What operators change. Each change has its audit rows in the same transaction.

use super::Database;
use crate::audit::{Actor, AuditHead};
use crate::error::StoreError;
use crate::relationships::{AccessChange, AccessReport};
use std::time::Duration;

/// Lets a server get the write lock of a file between two deletions.
const PAUSE: Duration = Duration::from_millis(25);

impl Database {
    /// Grants or revokes, with an audit row for each relationship that
    /// [changes](AccessReport::changed).
    pub async fn change_access(
        &self,
        change: AccessChange<'_>,
        actor: &Actor,
    ) -> Result<AccessReport, StoreError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.change_access(change, actor).await,
            Self::Postgres(postgres) => postgres.change_access(change, actor).await,
        }
    }

    /// The last archived row of the audit log, from which the chain continues; [`AuditHead::EMPTY`]
    /// without one.
    pub async fn audit_anchor(&self) -> Result<AuditHead, StoreError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.audit_anchor().await,
            Self::Postgres(postgres) => postgres.audit_anchor().await,
        }
    }

    /// Records that the rows after `start` and up to `end` are durable elsewhere. Fails unless
    /// `start` is the [anchor](Self::audit_anchor) and `end` is a row of the chain.
    pub async fn record_archive(
        &self,
        start: &AuditHead,
        end: &AuditHead,
        actor: &Actor,
    ) -> Result<(), StoreError> {
        match self {
            Self::Sqlite(sqlite) => sqlite.record_archive(start, end, actor).await,
            Self::Postgres(postgres) => postgres.record_archive(start, end, actor).await,
        }
    }

    /// Deletes the audit rows up to the anchor, in short transactions. The log verifies after each
    /// of them.
    pub async fn delete_archived_rows(&self) -> Result<(), StoreError> {
        loop {
            let deleted = match self {
                Self::Sqlite(sqlite) => sqlite.delete_some_archived_rows().await?,
                Self::Postgres(postgres) => postgres.delete_some_archived_rows().await?,
            };
            if deleted == 0 {
                return Ok(());
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}
