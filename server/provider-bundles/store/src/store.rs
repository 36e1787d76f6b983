//! The traits for reading and changing bundles and Clouds.

use crate::error::StoreError;
use crate::records::{
    Bundle, BundleCloud, BundlePatch, Cloud, CloudPatch, NewBundle, NewCloud, Page, Version,
};
use counterpart::server::Transaction;
use provider_bundles::types::{CloudId, ProviderBundleId, Slug, VersionNumber};
use std::future::Future;

/// Reads bundles and Clouds, and begins changes. Reads see all committed changes.
pub trait Store: Clone + Send + Sync + 'static {
    type Change: Change;

    fn bundle(
        &self,
        id: ProviderBundleId,
    ) -> impl Future<Output = Result<Option<Bundle>, StoreError>> + Send;

    /// Bundles after a slug, sorted by the bytes of their slugs.
    fn bundles(
        &self,
        after: Option<Slug>,
        limit: u32,
    ) -> impl Future<Output = Result<Page<Bundle>, StoreError>> + Send;

    /// Versions of a bundle before a number, newest first.
    fn versions(
        &self,
        bundle: ProviderBundleId,
        before: Option<VersionNumber>,
        limit: u32,
    ) -> impl Future<Output = Result<Page<Version>, StoreError>> + Send;

    /// Clouds that use a bundle, after an id, sorted by id.
    fn bundle_clouds(
        &self,
        bundle: ProviderBundleId,
        after: Option<CloudId>,
        limit: u32,
    ) -> impl Future<Output = Result<Page<BundleCloud>, StoreError>> + Send;

    fn cloud(&self, id: CloudId) -> impl Future<Output = Result<Option<Cloud>, StoreError>> + Send;

    /// Clouds after a slug, sorted by the bytes of their slugs.
    fn clouds(
        &self,
        after: Option<Slug>,
        limit: u32,
    ) -> impl Future<Output = Result<Page<Cloud>, StoreError>> + Send;

    /// Begins a change. With SQLite it waits until no other change is running.
    fn begin(&self) -> impl Future<Output = Result<Self::Change, StoreError>> + Send;
}

/// A transaction. If it is dropped without [`commit`](Self::commit), nothing is written.
pub trait Change: Transaction<Error = StoreError> + Send {
    /// Inserts a bundle with its version 1.
    fn insert_bundle(
        &mut self,
        bundle: NewBundle,
    ) -> impl Future<Output = Result<InsertOutcome<Bundle>, StoreError>> + Send;

    /// Changes a bundle, provided that it still has this revision.
    fn update_bundle(
        &mut self,
        id: ProviderBundleId,
        revision: i64,
        patch: BundlePatch,
    ) -> impl Future<Output = Result<UpdateOutcome<Bundle>, StoreError>> + Send;

    /// Deletes a bundle, provided that no Cloud uses it.
    fn delete_bundle(
        &mut self,
        id: ProviderBundleId,
    ) -> impl Future<Output = Result<DeleteOutcome, StoreError>> + Send;

    fn insert_cloud(
        &mut self,
        cloud: NewCloud,
    ) -> impl Future<Output = Result<InsertOutcome<Cloud>, StoreError>> + Send;

    /// Changes a Cloud, provided that it still has this revision.
    fn update_cloud(
        &mut self,
        id: CloudId,
        revision: i64,
        patch: CloudPatch,
    ) -> impl Future<Output = Result<UpdateOutcome<Cloud>, StoreError>> + Send;

    fn delete_cloud(
        &mut self,
        id: CloudId,
    ) -> impl Future<Output = Result<DeleteOutcome, StoreError>> + Send;

    /// Makes the change durable. Once this returns, it survives a crash.
    fn commit(self) -> impl Future<Output = Result<(), StoreError>> + Send;
}

#[derive(Debug, Clone, PartialEq)]
pub enum InsertOutcome<T> {
    Done(T),
    /// Another record has the same slug.
    SlugTaken,
    /// Another record has the same id.
    Conflict,
    /// The bundle that the Cloud refers to does not exist.
    NoBundle,
    /// The bundle is for another provider than the Cloud.
    OtherProvider,
    /// The bundle has no version with this number.
    NoVersion,
}

#[derive(Debug, Clone, PartialEq)]
pub enum UpdateOutcome<T> {
    Done(T),
    /// The record was changed or deleted since it was read.
    Stale,
    /// The new version number is already used.
    Conflict,
    /// The bundle that the Cloud refers to does not exist.
    NoBundle,
    /// The bundle is for another provider than the Cloud.
    OtherProvider,
    /// The bundle has no version with this number.
    NoVersion,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeleteOutcome {
    Done,
    Missing,
    /// Clouds use the bundle. Their number is unknown if the first one was added during the
    /// deletion.
    Referenced(Option<u64>),
}
