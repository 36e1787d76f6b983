//! Passes each operation to the engine, in a span.

use super::{Database, DatabaseChange};
use crate::audit::{AuditHead, AuditLog, AuditRow, Verdict};
use crate::error::StoreError;
use crate::outbox::{Event, EventState, Lag, Outbox};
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

/// The names of the engines in OpenTelemetry.
const SQLITE: &str = "sqlite";
const POSTGRES: &str = "postgresql";

fn span(system: &'static str, operation: &'static str) -> Span {
    tracing::debug_span!(
        "database",
        otel.kind = "client",
        db.system.name = system,
        db.operation.name = operation
    )
}

macro_rules! traced {
    ($either:expr, $operation:literal, $method:ident($($argument:expr),*)) => {
        match $either {
            Self::Sqlite(engine) => engine.$method($($argument),*).instrument(span(SQLITE, $operation)).await,
            Self::Postgres(engine) => engine.$method($($argument),*).instrument(span(POSTGRES, $operation)).await,
        }
    };
}

impl Store for Database {
    type Change = DatabaseChange;

    async fn bundle(&self, id: ProviderBundleId) -> Result<Option<Bundle>, StoreError> {
        traced!(self, "get_bundle", bundle(id))
    }

    async fn bundles(&self, after: Option<Slug>, limit: u32) -> Result<Page<Bundle>, StoreError> {
        traced!(self, "list_bundles", bundles(after, limit))
    }

    async fn versions(
        &self,
        bundle: ProviderBundleId,
        before: Option<VersionNumber>,
        limit: u32,
    ) -> Result<Page<Version>, StoreError> {
        traced!(self, "list_versions", versions(bundle, before, limit))
    }

    async fn bundle_clouds(
        &self,
        bundle: ProviderBundleId,
        after: Option<CloudId>,
        limit: u32,
    ) -> Result<Page<BundleCloud>, StoreError> {
        traced!(self, "list_bundle_clouds", bundle_clouds(bundle, after, limit))
    }

    async fn cloud(&self, id: CloudId) -> Result<Option<Cloud>, StoreError> {
        traced!(self, "get_cloud", cloud(id))
    }

    async fn clouds(&self, after: Option<Slug>, limit: u32) -> Result<Page<Cloud>, StoreError> {
        traced!(self, "list_clouds", clouds(after, limit))
    }

    async fn begin(&self) -> Result<DatabaseChange, StoreError> {
        Ok(match self {
            Self::Sqlite(engine) => DatabaseChange::Sqlite(
                engine.begin().instrument(span(SQLITE, "begin")).await?.into(),
            ),
            Self::Postgres(engine) => DatabaseChange::Postgres(
                engine.begin().instrument(span(POSTGRES, "begin")).await?.into(),
            ),
        })
    }
}

impl Change for DatabaseChange {
    async fn insert_bundle(
        &mut self,
        bundle: NewBundle,
    ) -> Result<InsertOutcome<Bundle>, StoreError> {
        traced!(self, "insert_bundle", insert_bundle(bundle))
    }

    async fn update_bundle(
        &mut self,
        id: ProviderBundleId,
        revision: i64,
        patch: BundlePatch,
    ) -> Result<UpdateOutcome<Bundle>, StoreError> {
        traced!(self, "update_bundle", update_bundle(id, revision, patch))
    }

    async fn delete_bundle(&mut self, id: ProviderBundleId) -> Result<DeleteOutcome, StoreError> {
        traced!(self, "delete_bundle", delete_bundle(id))
    }

    async fn insert_cloud(&mut self, cloud: NewCloud) -> Result<InsertOutcome<Cloud>, StoreError> {
        traced!(self, "insert_cloud", insert_cloud(cloud))
    }

    async fn update_cloud(
        &mut self,
        id: CloudId,
        revision: i64,
        patch: CloudPatch,
    ) -> Result<UpdateOutcome<Cloud>, StoreError> {
        traced!(self, "update_cloud", update_cloud(id, revision, patch))
    }

    async fn delete_cloud(&mut self, id: CloudId) -> Result<DeleteOutcome, StoreError> {
        traced!(self, "delete_cloud", delete_cloud(id))
    }

    async fn commit(self) -> Result<(), StoreError> {
        traced!(self, "commit", commit())
    }
}

impl Transaction for DatabaseChange {
    type Error = StoreError;

    async fn append(
        &mut self,
        audit: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), StoreError> {
        traced!(self, "record_change", append(audit, event))
    }
}

impl AuditLog for Database {
    async fn append(&self, row: AuditRow) -> Result<(), StoreError> {
        traced!(self, "append_audit_row", append(row))
    }

    async fn rows(&self, after: i64, limit: u32) -> Result<Vec<AuditRow>, StoreError> {
        traced!(self, "list_audit_rows", rows(after, limit))
    }

    async fn head(&self) -> Result<AuditHead, StoreError> {
        traced!(self, "get_audit_head", head())
    }

    async fn verify(&self) -> Result<Verdict, StoreError> {
        traced!(self, "verify_audit_log", verify())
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
        traced!(self, "load_relationships", load())
    }

    async fn touch(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        traced!(self, "touch_relationships", touch(relationships))
    }

    async fn delete(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        traced!(self, "delete_relationships", delete(relationships))
    }

    async fn delete_object(&self, object: &str, id: &str) -> Result<(), StoreError> {
        traced!(self, "delete_object_relationships", delete_object(object, id))
    }

    async fn revived(&self) -> Result<Vec<(String, String)>, StoreError> {
        traced!(self, "list_revived_objects", revived())
    }
}

impl RelationshipLog for Database {
    async fn revoke(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        traced!(self, "revoke_relationships", revoke(relationships))
    }

    async fn grant(&self, relationships: Vec<String>) -> Result<Vec<String>, StoreError> {
        traced!(self, "grant_relationships", grant(relationships))
    }

    async fn revoked(&self) -> Result<Vec<String>, StoreError> {
        traced!(self, "list_revoked_relationships", revoked())
    }

    async fn changes(&self, after: i64, limit: u32) -> Result<Vec<RelationshipChange>, StoreError> {
        traced!(self, "list_relationship_changes", changes(after, limit))
    }

    async fn log_state(&self) -> Result<LogState, StoreError> {
        traced!(self, "get_relationship_head", log_state())
    }

    async fn announce(&self, marker: &str) -> Result<(), StoreError> {
        traced!(self, "announce_relationship_copy", announce(marker))
    }

    async fn is_announced(&self, marker: &str) -> Result<bool, StoreError> {
        traced!(self, "find_announcement", is_announced(marker))
    }

    async fn record_copy(
        &self,
        expected_marker: &str,
        progress: &CopyProgress,
    ) -> Result<bool, StoreError> {
        traced!(self, "record_relationship_copy", record_copy(expected_marker, progress))
    }
}
