//! The operations of the store's traits, each in a span.

use super::{Database, DatabaseChange};
use crate::audit::{AuditHead, AuditLog, AuditRow, Verdict};
use crate::error::StoreError;
use crate::outbox::{Event, EventState, Lag, Outbox};
use crate::postgres;
use crate::postgres::Purpose::{Background, Request};
use crate::queries::{Session, announcements, audit, bundles, clouds, relationships};
use crate::records::{
    Bundle, BundleCloud, BundlePatch, Cloud, CloudPatch, NewBundle, NewCloud, Page, Version,
};
use crate::relationships::{
    CopyProgress, LogState, RelationshipChange, RelationshipLog, Relationships,
};
use crate::store::{Change, DeleteOutcome, InsertOutcome, Store, UpdateOutcome};
use counterpart::server::{AuditEntry, EventEntry, Transaction};
use provider_bundles::types::{CloudId, ProviderBundleId, Slug, VersionNumber};
use std::time::Duration;
use tracing::{Instrument, Span};

impl Database {
    fn span(&self, operation: &'static str) -> Span {
        // The engines' names in OpenTelemetry.
        let system = match self {
            Self::Sqlite(_) => "sqlite",
            Self::Postgres(_) => "postgresql",
        };
        tracing::debug_span!(
            "database",
            otel.kind = "client",
            db.system.name = system,
            db.operation.name = operation
        )
    }

    fn now(&self) -> i64 {
        match self {
            Self::Sqlite(sqlite) => sqlite.clock().micros(),
            Self::Postgres(postgres) => postgres.clock().micros(),
        }
    }
}

/// Passes an operation that differs between the engines to the engine, in a span.
macro_rules! traced {
    ($database:expr, $operation:literal, $method:ident($($argument:expr),*)) => {
        match $database {
            Self::Sqlite(engine) => engine.$method($($argument),*).instrument($database.span($operation)).await,
            Self::Postgres(engine) => engine.$method($($argument),*).instrument($database.span($operation)).await,
        }
    };
}

impl Store for Database {
    type Change = DatabaseChange;

    async fn bundle(&self, id: ProviderBundleId) -> Result<Option<Bundle>, StoreError> {
        let query = async { bundles::get(&mut self.read(Request).await?, id).await };
        query.instrument(self.span("get_bundle")).await
    }

    async fn bundles(&self, after: Option<Slug>, limit: u32) -> Result<Page<Bundle>, StoreError> {
        let query =
            async { bundles::list(&mut self.read(Request).await?, after.as_ref(), limit).await };
        query.instrument(self.span("list_bundles")).await
    }

    async fn versions(
        &self,
        bundle: ProviderBundleId,
        before: Option<VersionNumber>,
        limit: u32,
    ) -> Result<Page<Version>, StoreError> {
        let query = async {
            bundles::versions(&mut self.read(Request).await?, bundle, before, limit).await
        };
        query.instrument(self.span("list_versions")).await
    }

    async fn bundle_clouds(
        &self,
        bundle: ProviderBundleId,
        after: Option<CloudId>,
        limit: u32,
    ) -> Result<Page<BundleCloud>, StoreError> {
        let query =
            async { clouds::of_bundle(&mut self.read(Request).await?, bundle, after, limit).await };
        query.instrument(self.span("list_bundle_clouds")).await
    }

    async fn cloud(&self, id: CloudId) -> Result<Option<Cloud>, StoreError> {
        let query = async { clouds::get(&mut self.read(Request).await?, id).await };
        query.instrument(self.span("get_cloud")).await
    }

    async fn clouds(&self, after: Option<Slug>, limit: u32) -> Result<Page<Cloud>, StoreError> {
        let query =
            async { clouds::list(&mut self.read(Request).await?, after.as_ref(), limit).await };
        query.instrument(self.span("list_clouds")).await
    }

    async fn begin(&self) -> Result<DatabaseChange, StoreError> {
        let session = self.write(Request).instrument(self.span("begin")).await?;
        Ok(DatabaseChange { session, database: self.clone() })
    }
}

impl Change for DatabaseChange {
    async fn insert_bundle(
        &mut self,
        bundle: NewBundle,
    ) -> Result<InsertOutcome<Bundle>, StoreError> {
        bundles::insert(&mut self.session, bundle, self.database.now())
            .instrument(self.database.span("insert_bundle"))
            .await
    }

    async fn update_bundle(
        &mut self,
        id: ProviderBundleId,
        revision: i64,
        patch: BundlePatch,
    ) -> Result<UpdateOutcome<Bundle>, StoreError> {
        bundles::update(&mut self.session, id, revision, patch, self.database.now())
            .instrument(self.database.span("update_bundle"))
            .await
    }

    async fn delete_bundle(&mut self, id: ProviderBundleId) -> Result<DeleteOutcome, StoreError> {
        // Waits for Clouds that are being added, so the next statement counts them.
        const LOCK: &str = "SELECT FROM bundles WHERE id = $1 FOR UPDATE";
        let Self { session, database } = self;
        let query = async {
            if matches!(database, Database::Postgres(_))
                && session.row(LOCK, &[id.into_inner().into()]).await?.is_none()
            {
                return Ok(DeleteOutcome::Missing);
            }
            match bundles::references(session, id).await? {
                0 => {}
                references => return Ok(DeleteOutcome::Referenced(Some(references))),
            }
            let now = database.now();
            #[cfg(feature = "failpoints")]
            if let Some(cloud) = database.failpoint().take() {
                clouds::insert(session, cloud, now).await?;
            }
            bundles::delete(session, id, now).await
        };
        query.instrument(database.span("delete_bundle")).await
    }

    async fn insert_cloud(&mut self, cloud: NewCloud) -> Result<InsertOutcome<Cloud>, StoreError> {
        clouds::insert(&mut self.session, cloud, self.database.now())
            .instrument(self.database.span("insert_cloud"))
            .await
    }

    async fn update_cloud(
        &mut self,
        id: CloudId,
        revision: i64,
        patch: CloudPatch,
    ) -> Result<UpdateOutcome<Cloud>, StoreError> {
        clouds::update(&mut self.session, id, revision, patch, self.database.now())
            .instrument(self.database.span("update_cloud"))
            .await
    }

    async fn delete_cloud(&mut self, id: CloudId) -> Result<DeleteOutcome, StoreError> {
        clouds::delete(&mut self.session, id, self.database.now())
            .instrument(self.database.span("delete_cloud"))
            .await
    }

    async fn commit(self) -> Result<(), StoreError> {
        self.session.commit().instrument(self.database.span("commit")).await
    }
}

impl Transaction for DatabaseChange {
    type Error = StoreError;

    async fn append(
        &mut self,
        audit: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), StoreError> {
        let Self { session, database } = self;
        let span = database.span("record_change");
        match database {
            Database::Sqlite(sqlite) => {
                sqlite.record_change(session, audit, event).instrument(span).await
            }
            Database::Postgres(_) => {
                postgres::audit::record_change(session, audit, event).instrument(span).await
            }
        }
    }
}

impl AuditLog for Database {
    async fn append(&self, row: AuditRow) -> Result<(), StoreError> {
        traced!(self, "append_audit_row", append(row))
    }

    async fn rows(&self, after: i64, limit: u32) -> Result<Vec<AuditRow>, StoreError> {
        let query = async { audit::rows(&mut self.read_sealed().await?, after, limit).await };
        query.instrument(self.span("list_audit_rows")).await
    }

    async fn head(&self) -> Result<AuditHead, StoreError> {
        let query = async { audit::head(&mut self.read_sealed().await?).await };
        query.instrument(self.span("get_audit_head")).await
    }

    async fn verify(&self) -> Result<Verdict, StoreError> {
        let query = async { audit::verify(&mut self.read_sealed().await?).await };
        query.instrument(self.span("verify_audit_log")).await
    }
}

impl Outbox for Database {
    async fn claim(&self, limit: u32) -> Result<Vec<Event>, StoreError> {
        traced!(self, "claim_events", claim(limit))
    }

    async fn delivered(&self, ids: &[i64]) -> Result<(), StoreError> {
        traced!(self, "mark_delivered", delivered(ids))
    }

    async fn refused(
        &self,
        id: i64,
        reason: &str,
        retry_after: Option<Duration>,
    ) -> Result<(), StoreError> {
        traced!(self, "mark_refused", refused(id, reason, retry_after))
    }

    async fn events(
        &self,
        state: Option<EventState>,
        limit: u32,
    ) -> Result<Vec<Event>, StoreError> {
        traced!(self, "list_events", events(state, limit))
    }

    async fn redrive(&self, id: Option<i64>) -> Result<u64, StoreError> {
        traced!(self, "redrive_events", redrive(id))
    }

    async fn lag(&self) -> Result<Lag, StoreError> {
        traced!(self, "get_outbox_lag", lag())
    }
}

impl Relationships for Database {
    async fn load(&self) -> Result<Vec<String>, StoreError> {
        let query = async { relationships::load(&mut self.read(Background).await?).await };
        query.instrument(self.span("load_relationships")).await
    }

    async fn touch(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let query = async {
            let mut session = self.write(Background).await?;
            relationships::touch(&mut session, &relationships).await?;
            session.commit().await
        };
        query.instrument(self.span("touch_relationships")).await
    }

    async fn delete(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let query = async {
            let mut session = self.write(Background).await?;
            relationships::delete(&mut session, &relationships).await?;
            session.commit().await
        };
        query.instrument(self.span("delete_relationships")).await
    }

    async fn delete_object(&self, object: &str, id: &str) -> Result<(), StoreError> {
        let query = async {
            let mut session = self.write(Background).await?;
            relationships::delete_object(&mut session, &format!("{object}:{id}")).await?;
            session.commit().await
        };
        query.instrument(self.span("delete_object_relationships")).await
    }

    async fn revived(&self) -> Result<Vec<(String, String)>, StoreError> {
        let query = async { relationships::revived(&mut self.read(Background).await?).await };
        query.instrument(self.span("list_revived_objects")).await
    }
}

impl RelationshipLog for Database {
    async fn revoked(&self) -> Result<Vec<String>, StoreError> {
        let query = async { relationships::revoked(&mut self.read(Background).await?).await };
        query.instrument(self.span("list_revoked_relationships")).await
    }

    async fn changes(&self, after: i64, limit: u32) -> Result<Vec<RelationshipChange>, StoreError> {
        let query =
            async { relationships::changes(&mut self.read(Request).await?, after, limit).await };
        query.instrument(self.span("list_relationship_changes")).await
    }

    async fn log_state(&self) -> Result<LogState, StoreError> {
        let query = async { relationships::log_state(&mut self.read(Request).await?).await };
        query.instrument(self.span("get_relationship_head")).await
    }

    async fn announce(&self, marker: &str) -> Result<(), StoreError> {
        let query = async {
            let mut session = self.write_autocommit().await?;
            announcements::insert(&mut session, marker).await?;
            session.commit().await
        };
        query.instrument(self.span("announce_relationship_copy")).await
    }

    async fn is_announced(&self, marker: &str) -> Result<bool, StoreError> {
        let query = async { announcements::contains(&mut self.read(Request).await?, marker).await };
        query.instrument(self.span("find_announcement")).await
    }

    async fn record_copy(
        &self,
        expected_marker: &str,
        progress: &CopyProgress,
    ) -> Result<bool, StoreError> {
        let query = async {
            let mut session = self.write_autocommit().await?;
            let is_recorded =
                relationships::record_copy(&mut session, expected_marker, progress).await?;
            session.commit().await?;
            Ok(is_recorded)
        };
        query.instrument(self.span("record_relationship_copy")).await
    }
}
