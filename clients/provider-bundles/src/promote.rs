//! Moves Clouds to another version of their bundle.

use crate::report::{CloudResult, Progress, Promotion, Report};
use crate::{Portal, PortalError};
use provider_bundles::prelude::*;
use provider_bundles::types::{
    CloudId, CloudPatchRequest, ProviderBundleCloudRef, ProviderBundleId, VersionNumber,
};
use std::collections::HashMap;
use tokio::task::JoinSet;

/// The version to move Clouds to. It can be older than the current one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TargetVersion {
    /// The latest version at the time of the call.
    Latest,
    Version(VersionNumber),
}

/// The version of a bundle that a Cloud uses.
struct PinnedVersion {
    cloud: CloudId,
    bundle: ProviderBundleId,
    version: VersionNumber,
}

impl Portal {
    /// Moves a Cloud to another version of its bundle. A Cloud that already uses it is not changed.
    ///
    /// If another change of the Cloud is faster, the call is repeated with its current state.
    pub async fn promote(
        &self,
        cloud: CloudId,
        to: TargetVersion,
    ) -> Result<Promotion, PortalError> {
        let Some(pinned) = self.pinned_version(cloud).await? else {
            return Err(PortalError::BundleChanged);
        };
        let version = self.resolve(pinned.bundle, to).await?;
        self.move_pin(pinned, version).await
    }

    /// Moves all Clouds of a bundle to another version, and reports the result for each.
    ///
    /// A failure does not stop the others. `progress` is called once at the start, and after each
    /// Cloud.
    pub async fn promote_all(
        &self,
        bundle: ProviderBundleId,
        to: TargetVersion,
        mut progress: impl FnMut(Progress),
    ) -> Result<Report, PortalError> {
        let version = self.resolve(bundle, to).await?;
        let mut clouds = self.bundle_clouds(bundle).await?.into_iter();
        let all = clouds.len();
        let mut results = Vec::new();
        progress(Progress { done: 0, all });
        let mut tasks = JoinSet::new();
        let mut under_way = HashMap::new();
        loop {
            while tasks.len() < self.concurrency
                && let Some(row) = clouds.next()
            {
                let names = (row.cloud_id, row.slug.clone());
                under_way.insert(
                    tasks.spawn(self.clone().promote_row(bundle, row, version)).id(),
                    names,
                );
            }
            let Some(joined) = tasks.join_next_with_id().await else {
                return Ok(Report { bundle, version, results });
            };
            let (id, outcome) = match joined {
                Ok((id, outcome)) => (id, outcome),
                Err(panicked) => (panicked.id(), Err(PortalError::Panicked)),
            };
            results.extend(under_way.remove(&id).map(|(cloud, slug)| CloudResult {
                cloud,
                slug,
                outcome,
            }));
            progress(Progress { done: results.len(), all });
        }
    }

    async fn promote_row(
        self,
        bundle: ProviderBundleId,
        row: ProviderBundleCloudRef,
        to: VersionNumber,
    ) -> Result<Promotion, PortalError> {
        let ProviderBundleCloudRef {
            cloud_id: cloud,
            slug: _,
            display_name: _,
            provider_bundle_version: version,
        } = row;
        self.move_pin(PinnedVersion { cloud, bundle, version }, to).await
    }

    async fn move_pin(
        &self,
        mut pinned: PinnedVersion,
        to: VersionNumber,
    ) -> Result<Promotion, PortalError> {
        let mut wait = self.retry.begin();
        loop {
            let from = pinned.version;
            if from == to {
                return Ok(Promotion::Unchanged(to));
            }
            // Naming the bundle makes the request fail if the Cloud has moved to another one.
            let patch = CloudPatchRequest::new()
                .with_provider_bundle_id(pinned.bundle)
                .with_provider_bundle_version(to);
            let Err(error) = self.client.patch_cloud(pinned.cloud, patch).await else {
                return Ok(Promotion::Moved { from, to });
            };
            let is_stale = matches!(error.problem(), Some(PatchCloudError::CloudStale(_)));
            if !is_stale || !wait.pause().await {
                return Err(error.into());
            }

            match self.pinned_version(pinned.cloud).await? {
                Some(now) if now.bundle == pinned.bundle => pinned = now,
                _ => return Err(PortalError::BundleChanged),
            }
        }
    }

    /// The current version of a Cloud, or `None` if it has its own declaration.
    async fn pinned_version(&self, cloud: CloudId) -> Result<Option<PinnedVersion>, PortalError> {
        let current = self.client.get_cloud(cloud).await?;
        let pin = current.provider_bundle_id.zip(current.provider_bundle_version);
        Ok(pin.map(|(bundle, version)| PinnedVersion { cloud, bundle, version }))
    }

    async fn resolve(
        &self,
        bundle: ProviderBundleId,
        to: TargetVersion,
    ) -> Result<VersionNumber, PortalError> {
        match to {
            TargetVersion::Version(version) => Ok(version),
            TargetVersion::Latest => {
                Ok(self.client.get_provider_bundle(bundle).await?.latest_version)
            }
        }
    }
}
