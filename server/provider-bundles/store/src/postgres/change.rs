//! Write transactions on PostgreSQL.

use super::{PooledSession, Postgres};
use crate::audit::AuditRow;
use crate::error::StoreError;
use crate::queries::chain::fields_text;
use crate::queries::{Arg, Session, audit, bundles, clouds};
use crate::records::{Bundle, BundlePatch, Cloud, CloudPatch, NewBundle, NewCloud};
use crate::store::{Change, DeleteOutcome, InsertOutcome, UpdateOutcome};
use counterpart::server::{AuditEntry, EventEntry, Transaction};
use provider_bundles::types::{CloudId, ProviderBundleId};

/// A write transaction. It waits only for those that change the same record or use the same slug.
pub struct PostgresChange {
    pub(super) session: PooledSession,
    pub(super) store: Postgres,
}

impl PostgresChange {
    fn now(&self) -> i64 {
        self.store.pool.options.clock.micros()
    }
}

impl Change for PostgresChange {
    async fn insert_bundle(
        &mut self,
        bundle: NewBundle,
    ) -> Result<InsertOutcome<Bundle>, StoreError> {
        let now = self.now();
        bundles::insert(&mut self.session, bundle, now).await
    }

    async fn update_bundle(
        &mut self,
        id: ProviderBundleId,
        revision: i64,
        patch: BundlePatch,
    ) -> Result<UpdateOutcome<Bundle>, StoreError> {
        let now = self.now();
        bundles::update(&mut self.session, id, revision, patch, now).await
    }

    async fn delete_bundle(&mut self, id: ProviderBundleId) -> Result<DeleteOutcome, StoreError> {
        // Waits for Clouds that are being added, so the next statement counts them.
        const LOCK: &str = "SELECT FROM bundles WHERE id = $1 FOR UPDATE";
        if self.session.row(LOCK, &[id.into_inner().into()]).await?.is_none() {
            return Ok(DeleteOutcome::Missing);
        }
        match bundles::references(&mut self.session, id).await? {
            0 => {}
            references => return Ok(DeleteOutcome::Referenced(Some(references))),
        }
        let now = self.now();
        #[cfg(feature = "failpoints")]
        if let Some(cloud) = self.store.failpoint.take() {
            clouds::insert(&mut self.session, cloud, now).await?;
        }
        bundles::delete(&mut self.session, id, now).await
    }

    async fn insert_cloud(&mut self, cloud: NewCloud) -> Result<InsertOutcome<Cloud>, StoreError> {
        let now = self.now();
        clouds::insert(&mut self.session, cloud, now).await
    }

    async fn update_cloud(
        &mut self,
        id: CloudId,
        revision: i64,
        patch: CloudPatch,
    ) -> Result<UpdateOutcome<Cloud>, StoreError> {
        let now = self.now();
        clouds::update(&mut self.session, id, revision, patch, now).await
    }

    async fn delete_cloud(&mut self, id: CloudId) -> Result<DeleteOutcome, StoreError> {
        let now = self.now();
        clouds::delete(&mut self.session, id, now).await
    }

    async fn commit(mut self) -> Result<(), StoreError> {
        self.session.commit().await
    }
}

impl Transaction for PostgresChange {
    type Error = StoreError;

    async fn append(
        &mut self,
        entry: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), StoreError> {
        const EVENT: &str =
            "INSERT INTO outbox (name, aggregate, body, request_id) VALUES ($1, $2, $3, $4)";
        const BOTH: &str = concat!(
            "WITH event AS (INSERT INTO outbox (name, aggregate, body, request_id) VALUES ($11, \
             $12, $13, $14)) ",
            super::audit::insert_unsealed!()
        );
        match (entry.map(AuditRow::from), event) {
            (Some(row), Some(event)) => {
                let fields = fields_text(&row.fields);
                let args =
                    [audit::content(&row, &fields).as_slice(), &event_columns(&event)].concat();
                self.session.execute(BOTH, &args).await?;
            }
            (Some(row), None) => super::audit::append(&mut self.session, &row).await?,
            (None, Some(event)) => drop(self.session.execute(EVENT, &event_columns(&event)).await?),
            (None, None) => {}
        }
        Ok(())
    }
}

fn event_columns(event: &EventEntry) -> [Arg<'_>; 4] {
    [
        event.name.into(),
        (&event.aggregate).into(),
        event.event.as_raw().into(),
        (&event.request_id).into(),
    ]
}

#[cfg(feature = "failpoints")]
impl Postgres {
    /// Inserts a Cloud during the next deletion of a bundle, between counting references and
    /// deleting. The lock on the bundle keeps real races from producing this order.
    pub fn attach_in_next_delete(&self, cloud: NewCloud) {
        self.failpoint.set(cloud);
    }
}
