//! Complete lists.

use crate::{Portal, PortalError};
use provider_bundles::operations::{
    ListCloudsRequest, ListProviderBundleCloudsRequest, ListProviderBundleVersionsRequest,
    ListProviderBundlesRequest,
};
use provider_bundles::types::{
    CloudResponse, ProviderBundleCloudRef, ProviderBundleId, ProviderBundleResponse,
    ProviderBundleVersion,
};

/// The maximum page size of the contract.
const PAGE: u32 = 200;

/// Collects all pages. If one fails, the result is an error, since an incomplete list looks like a
/// complete one.
macro_rules! gather {
    ($pages:expr) => {{
        let mut pages = $pages;
        let mut all = Vec::new();
        while let Some(item) = pages.next().await {
            all.push(item?);
        }
        Ok(all)
    }};
}

impl Portal {
    /// All bundles that the caller may observe, by slug.
    pub async fn bundles(&self) -> Result<Vec<ProviderBundleResponse>, PortalError> {
        let request = ListProviderBundlesRequest { limit: Some(PAGE), cursor: None };
        gather!(self.client.list_provider_bundles_pages(request))
    }

    /// All Clouds that the caller may observe, by slug.
    pub async fn clouds(&self) -> Result<Vec<CloudResponse>, PortalError> {
        let request = ListCloudsRequest { limit: Some(PAGE), cursor: None };
        gather!(self.client.list_clouds_pages(request))
    }

    /// All versions of a bundle, newest first.
    pub async fn versions(
        &self,
        id: ProviderBundleId,
    ) -> Result<Vec<ProviderBundleVersion>, PortalError> {
        let request = ListProviderBundleVersionsRequest { id, limit: Some(PAGE), cursor: None };
        gather!(self.client.list_provider_bundle_versions_pages(request))
    }

    /// All Clouds that use a bundle, by id.
    pub async fn bundle_clouds(
        &self,
        id: ProviderBundleId,
    ) -> Result<Vec<ProviderBundleCloudRef>, PortalError> {
        let request = ListProviderBundleCloudsRequest { id, limit: Some(PAGE), cursor: None };
        gather!(self.client.list_provider_bundle_clouds_pages(request))
    }
}
