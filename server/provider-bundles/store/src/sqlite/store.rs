//! Bundles and Clouds on SQLite.

use super::Sqlite;
use super::change::SqliteChange;
use crate::error::StoreError;
use crate::queries::{bundles, clouds};
use crate::records::{Bundle, BundleCloud, Cloud, Page, Version};
use crate::store::Store;
use provider_bundles::types::{CloudId, ProviderBundleId, Slug, VersionNumber};

impl Store for Sqlite {
    type Change = SqliteChange;

    async fn bundle(&self, id: ProviderBundleId) -> Result<Option<Bundle>, StoreError> {
        bundles::get(&mut self.0.readers.get().await?, id).await
    }

    async fn bundles(&self, after: Option<Slug>, limit: u32) -> Result<Page<Bundle>, StoreError> {
        bundles::list(&mut self.0.readers.get().await?, after.as_ref(), limit).await
    }

    async fn versions(
        &self,
        bundle: ProviderBundleId,
        before: Option<VersionNumber>,
        limit: u32,
    ) -> Result<Page<Version>, StoreError> {
        bundles::versions(&mut self.0.readers.get().await?, bundle, before, limit).await
    }

    async fn bundle_clouds(
        &self,
        bundle: ProviderBundleId,
        after: Option<CloudId>,
        limit: u32,
    ) -> Result<Page<BundleCloud>, StoreError> {
        clouds::of_bundle(&mut self.0.readers.get().await?, bundle, after, limit).await
    }

    async fn cloud(&self, id: CloudId) -> Result<Option<Cloud>, StoreError> {
        clouds::get(&mut self.0.readers.get().await?, id).await
    }

    async fn clouds(&self, after: Option<Slug>, limit: u32) -> Result<Page<Cloud>, StoreError> {
        clouds::list(&mut self.0.readers.get().await?, after.as_ref(), limit).await
    }

    async fn begin(&self) -> Result<SqliteChange, StoreError> {
        self.change().await
    }
}
