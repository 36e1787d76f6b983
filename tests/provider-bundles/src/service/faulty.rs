//! A database that fails on command, for problems that no request can cause.

use std::future::Future;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};

use counterpart::server::{AuditEntry, EventEntry, Transaction};
use counterpart_store::{
    AuditHead, AuditLog, AuditRow, Bundle, BundleCloud, BundlePatch, Change, Cloud, CloudPatch,
    DeleteOutcome, InsertOutcome, NewBundle, NewCloud, Page, Store, StoreError, UpdateOutcome,
    Verdict, Version,
};
use provider_bundles::types::{CloudId, ProviderBundleId, Slug, VersionNumber};

/// The step that fails.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    /// All reads.
    Read,
    /// The begin of transactions.
    Begin,
    /// Writes violate a uniqueness constraint other than the slug's.
    Conflict,
    /// Updated rows have been changed by another transaction.
    Stale,
    /// Writing the audit entry and the event in a transaction.
    Append,
    /// Commits.
    Commit,
    /// Writing to the audit log outside of transactions.
    Log,
    /// Marking an event as delivered.
    Delivered,
}

type Meanwhile = Box<dyn FnOnce() -> Pin<Box<dyn Future<Output = ()> + Send>> + Send>;

/// A database that fails on command. Clones share their state.
#[derive(Clone)]
pub struct Faulty<S> {
    inner: S,
    fault: Arc<Mutex<Option<Fault>>>,
    meanwhile: Arc<Mutex<Option<Meanwhile>>>,
    calls: Arc<Mutex<Vec<&'static str>>>,
}

fn locked<T>(mutex: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl<S> Faulty<S> {
    pub fn new(inner: S) -> Self {
        Self { inner, fault: Arc::default(), meanwhile: Arc::default(), calls: Arc::default() }
    }

    /// The database that does not fail.
    pub fn inner(&self) -> &S {
        &self.inner
    }

    /// Sets the step that fails from now on.
    pub fn set(&self, fault: Option<Fault>) {
        *locked(&self.fault) = fault;
    }

    /// Runs a future before the next transaction begins, which is between the read and the write of
    /// a patch, or before the next page of a bundle's versions or Clouds is read.
    pub fn before_change<F: Future<Output = ()> + Send + 'static>(&self, meanwhile: F) {
        *locked(&self.meanwhile) = Some(Box::new(move || Box::pin(meanwhile)));
    }

    /// The methods that were called since the last call of this one.
    pub fn taken(&self) -> Vec<&'static str> {
        std::mem::take(&mut *locked(&self.calls))
    }

    async fn run_meanwhile(&self) {
        let meanwhile = locked(&self.meanwhile).take();
        if let Some(meanwhile) = meanwhile {
            meanwhile().await;
        }
    }

    fn has(&self, fault: Fault) -> bool {
        *locked(&self.fault) == Some(fault)
    }

    pub(crate) fn check(&self, fault: Fault) -> Result<(), StoreError> {
        if self.has(fault) {
            Err(StoreError::Unavailable(format!("a test wants {fault:?} to fail")))
        } else {
            Ok(())
        }
    }

    fn called(&self, call: &'static str, fault: Fault) -> Result<(), StoreError> {
        locked(&self.calls).push(call);
        self.check(fault)
    }
}

impl<S> std::fmt::Debug for Faulty<S> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Faulty({:?})", *locked(&self.fault))
    }
}

impl<S: Store> Store for Faulty<S> {
    type Change = FaultyChange<S>;

    async fn bundle(&self, id: ProviderBundleId) -> Result<Option<Bundle>, StoreError> {
        self.called("bundle", Fault::Read)?;
        self.inner.bundle(id).await
    }

    async fn bundles(&self, after: Option<Slug>, limit: u32) -> Result<Page<Bundle>, StoreError> {
        self.called("bundles", Fault::Read)?;
        self.inner.bundles(after, limit).await
    }

    async fn versions(
        &self,
        bundle: ProviderBundleId,
        before: Option<VersionNumber>,
        limit: u32,
    ) -> Result<Page<Version>, StoreError> {
        self.called("versions", Fault::Read)?;
        self.run_meanwhile().await;
        self.inner.versions(bundle, before, limit).await
    }

    async fn bundle_clouds(
        &self,
        bundle: ProviderBundleId,
        after: Option<CloudId>,
        limit: u32,
    ) -> Result<Page<BundleCloud>, StoreError> {
        self.called("bundle_clouds", Fault::Read)?;
        self.run_meanwhile().await;
        self.inner.bundle_clouds(bundle, after, limit).await
    }

    async fn cloud(&self, id: CloudId) -> Result<Option<Cloud>, StoreError> {
        self.called("cloud", Fault::Read)?;
        self.inner.cloud(id).await
    }

    async fn clouds(&self, after: Option<Slug>, limit: u32) -> Result<Page<Cloud>, StoreError> {
        self.called("clouds", Fault::Read)?;
        self.inner.clouds(after, limit).await
    }

    async fn begin(&self) -> Result<Self::Change, StoreError> {
        self.called("begin", Fault::Begin)?;
        self.run_meanwhile().await;
        Ok(FaultyChange { inner: self.inner.begin().await?, store: self.clone() })
    }
}

impl<S: AuditLog> AuditLog for Faulty<S> {
    async fn append(&self, row: AuditRow) -> Result<(), StoreError> {
        self.check(Fault::Log)?;
        self.inner.append(row).await
    }

    async fn rows(&self, after: i64, limit: u32) -> Result<Vec<AuditRow>, StoreError> {
        self.inner.rows(after, limit).await
    }

    async fn head(&self) -> Result<AuditHead, StoreError> {
        self.inner.head().await
    }

    async fn verify(&self) -> Result<Verdict, StoreError> {
        self.inner.verify().await
    }
}

/// A transaction of a [`Faulty`] database.
pub struct FaultyChange<S: Store> {
    inner: S::Change,
    store: Faulty<S>,
}

impl<S: Store> Transaction for FaultyChange<S> {
    type Error = StoreError;

    async fn append(
        &mut self,
        audit: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), StoreError> {
        self.store.check(Fault::Append)?;
        self.inner.append(audit, event).await
    }
}

impl<S: Store> FaultyChange<S> {
    fn inserted<T>(&self) -> Option<InsertOutcome<T>> {
        self.store.has(Fault::Conflict).then_some(InsertOutcome::Conflict)
    }

    fn updated<T>(&self) -> Option<UpdateOutcome<T>> {
        if self.store.has(Fault::Stale) {
            return Some(UpdateOutcome::Stale);
        }
        self.store.has(Fault::Conflict).then_some(UpdateOutcome::Conflict)
    }
}

impl<S: Store> Change for FaultyChange<S> {
    async fn insert_bundle(
        &mut self,
        bundle: NewBundle,
    ) -> Result<InsertOutcome<Bundle>, StoreError> {
        if let Some(outcome) = self.inserted() {
            return Ok(outcome);
        }
        self.inner.insert_bundle(bundle).await
    }

    async fn update_bundle(
        &mut self,
        id: ProviderBundleId,
        revision: i64,
        patch: BundlePatch,
    ) -> Result<UpdateOutcome<Bundle>, StoreError> {
        if let Some(outcome) = self.updated() {
            return Ok(outcome);
        }
        self.inner.update_bundle(id, revision, patch).await
    }

    async fn delete_bundle(&mut self, id: ProviderBundleId) -> Result<DeleteOutcome, StoreError> {
        self.inner.delete_bundle(id).await
    }

    async fn insert_cloud(&mut self, cloud: NewCloud) -> Result<InsertOutcome<Cloud>, StoreError> {
        if let Some(outcome) = self.inserted() {
            return Ok(outcome);
        }
        self.inner.insert_cloud(cloud).await
    }

    async fn update_cloud(
        &mut self,
        id: CloudId,
        revision: i64,
        patch: CloudPatch,
    ) -> Result<UpdateOutcome<Cloud>, StoreError> {
        if let Some(outcome) = self.updated() {
            return Ok(outcome);
        }
        self.inner.update_cloud(id, revision, patch).await
    }

    async fn delete_cloud(&mut self, id: CloudId) -> Result<DeleteOutcome, StoreError> {
        self.inner.delete_cloud(id).await
    }

    async fn commit(self) -> Result<(), StoreError> {
        self.store.check(Fault::Commit)?;
        self.inner.commit().await
    }
}

impl<S: Store> std::fmt::Debug for FaultyChange<S> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "FaultyChange({:?})", self.store)
    }
}
