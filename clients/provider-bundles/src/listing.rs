//! Complete lists.

use crate::{Portal, PortalError};
use provider_bundles::types::{
    CloudResponse, ProviderBundleCloudRef, ProviderBundleId, ProviderBundleResponse,
    ProviderBundleVersion,
};

/// The maximum page size of the contract.
const PAGE: i32 = 200;

/// The service removes rows from a page if the caller may not see them, so any number of pages in a
/// row can be empty.
const EMPTY_PAGES: u32 = u32::MAX;

impl Portal {
    /// All bundles that the caller may observe, by slug.
    pub async fn bundles(&self) -> Result<Vec<ProviderBundleResponse>, PortalError> {
        let items = self.client.list_provider_bundles().limit(PAGE).items();
        Ok(items.with_empty_page_limit(EMPTY_PAGES).collect_all().await?)
    }

    /// All Clouds that the caller may observe, by slug.
    pub async fn clouds(&self) -> Result<Vec<CloudResponse>, PortalError> {
        let items = self.client.list_clouds().limit(PAGE).items();
        Ok(items.with_empty_page_limit(EMPTY_PAGES).collect_all().await?)
    }

    /// All versions of a bundle, newest first.
    pub async fn versions(
        &self,
        id: ProviderBundleId,
    ) -> Result<Vec<ProviderBundleVersion>, PortalError> {
        let items = self.client.list_provider_bundle_versions(id).limit(PAGE).items();
        Ok(items.collect_all().await?)
    }

    /// All Clouds that use a bundle, by id.
    pub async fn bundle_clouds(
        &self,
        id: ProviderBundleId,
    ) -> Result<Vec<ProviderBundleCloudRef>, PortalError> {
        let items = self.client.list_provider_bundle_clouds(id).limit(PAGE).items();
        Ok(items.collect_all().await?)
    }
}
