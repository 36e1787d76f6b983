//! Bundles and Clouds on PostgreSQL.

use super::{Postgres, PostgresChange, Purpose};
use crate::error::StoreError;
use crate::queries::{bundles, clouds};
use crate::records::{Bundle, BundleCloud, Cloud, Page, Version};
use crate::store::Store;
use provider_bundles::types::{CloudId, ProviderBundleId, Slug, VersionNumber};

impl Store for Postgres {
    type Change = PostgresChange;

    async fn bundle(&self, id: ProviderBundleId) -> Result<Option<Bundle>, StoreError> {
        bundles::get(&mut self.session(Purpose::Request).await?, id).await
    }

    async fn bundles(&self, after: Option<Slug>, limit: u32) -> Result<Page<Bundle>, StoreError> {
        bundles::list(&mut self.session(Purpose::Request).await?, after.as_ref(), limit).await
    }

    async fn versions(
        &self,
        bundle: ProviderBundleId,
        before: Option<VersionNumber>,
        limit: u32,
    ) -> Result<Page<Version>, StoreError> {
        bundles::versions(&mut self.session(Purpose::Request).await?, bundle, before, limit).await
    }

    async fn bundle_clouds(
        &self,
        bundle: ProviderBundleId,
        after: Option<CloudId>,
        limit: u32,
    ) -> Result<Page<BundleCloud>, StoreError> {
        clouds::of_bundle(&mut self.session(Purpose::Request).await?, bundle, after, limit).await
    }

    async fn cloud(&self, id: CloudId) -> Result<Option<Cloud>, StoreError> {
        clouds::get(&mut self.session(Purpose::Request).await?, id).await
    }

    async fn clouds(&self, after: Option<Slug>, limit: u32) -> Result<Page<Cloud>, StoreError> {
        clouds::list(&mut self.session(Purpose::Request).await?, after.as_ref(), limit).await
    }

    async fn begin(&self) -> Result<PostgresChange, StoreError> {
        Ok(PostgresChange {
            session: self.transaction(Purpose::Request).await?,
            store: self.clone(),
        })
    }
}
