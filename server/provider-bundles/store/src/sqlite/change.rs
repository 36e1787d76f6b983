//! Write transactions on SQLite.

use super::Inner;
use super::writer::WriteTransaction;
use crate::error::StoreError;
use crate::queries::{audit, bundles, clouds, outbox};
use crate::records::{Bundle, BundlePatch, Cloud, CloudPatch, NewBundle, NewCloud};
use crate::store::{Change, DeleteOutcome, InsertOutcome, UpdateOutcome};
use counterpart::server::{AuditEntry, EventEntry, Transaction};
use provider_bundles::types::{CloudId, ProviderBundleId};
use sqlx::SqliteConnection;
use std::sync::Arc;

/// A write transaction. Only one exists at a time.
pub struct SqliteChange {
    pub(super) transaction: WriteTransaction,
    /// Keeps the file locked until the transaction ends.
    pub(super) inner: Arc<Inner>,
}

impl SqliteChange {
    pub(super) fn session(&mut self) -> Result<&mut SqliteConnection, StoreError> {
        self.transaction.session()
    }

    pub(super) async fn commit_change(self) -> Result<(), StoreError> {
        self.transaction.commit().await
    }
}

impl Change for SqliteChange {
    async fn insert_bundle(
        &mut self,
        bundle: NewBundle,
    ) -> Result<InsertOutcome<Bundle>, StoreError> {
        let now = self.inner.clock.micros();
        bundles::insert(self.session()?, bundle, now).await
    }

    async fn update_bundle(
        &mut self,
        id: ProviderBundleId,
        revision: i64,
        patch: BundlePatch,
    ) -> Result<UpdateOutcome<Bundle>, StoreError> {
        let now = self.inner.clock.micros();
        bundles::update(self.session()?, id, revision, patch, now).await
    }

    async fn delete_bundle(&mut self, id: ProviderBundleId) -> Result<DeleteOutcome, StoreError> {
        let now = self.inner.clock.micros();
        match bundles::references(self.session()?, id).await? {
            0 => {}
            references => return Ok(DeleteOutcome::Referenced(Some(references))),
        }
        #[cfg(feature = "failpoints")]
        if let Some(cloud) = self.inner.failpoint.take() {
            clouds::insert(self.session()?, cloud, now).await?;
        }
        bundles::delete(self.session()?, id, now).await
    }

    async fn insert_cloud(&mut self, cloud: NewCloud) -> Result<InsertOutcome<Cloud>, StoreError> {
        let now = self.inner.clock.micros();
        clouds::insert(self.session()?, cloud, now).await
    }

    async fn update_cloud(
        &mut self,
        id: CloudId,
        revision: i64,
        patch: CloudPatch,
    ) -> Result<UpdateOutcome<Cloud>, StoreError> {
        let now = self.inner.clock.micros();
        clouds::update(self.session()?, id, revision, patch, now).await
    }

    async fn delete_cloud(&mut self, id: CloudId) -> Result<DeleteOutcome, StoreError> {
        let now = self.inner.clock.micros();
        clouds::delete(self.session()?, id, now).await
    }

    async fn commit(self) -> Result<(), StoreError> {
        self.commit_change().await
    }
}

impl Transaction for SqliteChange {
    type Error = StoreError;

    async fn append(
        &mut self,
        audit: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), StoreError> {
        if let Some(entry) = audit {
            audit::append(self.session()?, &mut [entry.into()]).await?;
        }
        if let Some(event) = event {
            let now = self.inner.clock.micros();
            outbox::append(self.session()?, &event, now).await?;
        }
        Ok(())
    }
}

#[cfg(feature = "failpoints")]
impl super::Sqlite {
    /// Inserts a Cloud during the next deletion of a bundle, between counting references and
    /// deleting. With a single writer, no real race can produce this order.
    pub fn attach_in_next_delete(&self, cloud: NewCloud) {
        self.0.failpoint.set(cloud);
    }
}
