//! What operators change. Each change has its audit rows in the same transaction.

use super::Database;
use crate::audit::{Actor, AuditHead};
use crate::error::StoreError;
use crate::postgres::{self, Purpose};
use crate::queries::access::{self, AuditRows};
use crate::queries::anchors;
use crate::relationships::{AccessChange, AccessReport};
use crate::sqlite;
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
        let mut session = self.write(Purpose::Background).await?;
        let report = access::apply(&mut session, change).await?;
        for AuditRows { template, objects } in access::audit_rows(change, &report, actor) {
            match self {
                Self::Sqlite(_) => {
                    sqlite::audit::append_for_each(&mut session, template, &objects).await?;
                }
                Self::Postgres(_) => {
                    postgres::audit::append_for_each(&mut session, &template, &objects).await?;
                }
            }
        }
        session.commit().await?;
        Ok(report)
    }

    /// The last archived row of the audit log, from which the chain continues; [`AuditHead::EMPTY`]
    /// without one.
    pub async fn audit_anchor(&self) -> Result<AuditHead, StoreError> {
        anchors::newest(&mut self.read(Purpose::Background).await?).await
    }

    /// Records that the rows after `start` and up to `end` are durable elsewhere. Fails unless
    /// `start` is the [anchor](Self::audit_anchor) and `end` is a row of the chain.
    pub async fn record_archive(
        &self,
        start: &AuditHead,
        end: &AuditHead,
        actor: &Actor,
    ) -> Result<(), StoreError> {
        let mut session = self.write(Purpose::Background).await?;
        anchors::record(&mut session, start, end, actor).await?;
        session.commit().await
    }

    /// Deletes the audit rows up to the anchor, in short transactions. The log verifies after each
    /// of them.
    pub async fn delete_archived_rows(&self) -> Result<(), StoreError> {
        loop {
            let mut session = self.write_autocommit().await?;
            let deleted = anchors::delete_some_rows(&mut session).await?;
            session.commit().await?;
            if deleted == 0 {
                return Ok(());
            }
            tokio::time::sleep(PAUSE).await;
        }
    }
}
