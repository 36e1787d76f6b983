//! Health checks of providers' backends.
//!
//! Each heartbeat triggers a check. A new pod sends its first heartbeat before its Service routes
//! to it, so the leader retries failed checks instead of waiting for the next heartbeat.

use crate::catalogue::{Catalogue, Listing};
use crate::proxy::Forwarder;
use counterpart_hub_protocol::{ControlPlane, error_text, if_found};
use futures::future::join_all;
use http::Uri;
use hub_crds::CatalogEntry;
use hub_crds::catalog_entry::Reason;
use kube::api::{Patch, PatchParams};
use serde_json::json;
use std::time::Duration;
use tokio::time::{sleep, timeout};

/// The minimum time between the starts of two rounds of retries.
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// The maximum length of a round, so that a write to a stalled shard can't block other providers.
const ROUND_TIMEOUT: Duration = Duration::from_secs(4);

#[derive(Clone)]
pub(crate) struct HealthChecker {
    pub(crate) plane: ControlPlane,
    pub(crate) catalogue: Catalogue,
    pub(crate) forwarder: Forwarder,
}

impl HealthChecker {
    /// Returns the value of `backendHealthy`, which a provider without a backend does not have.
    pub(crate) async fn check(&self, provider: &Listing) -> Option<bool> {
        let outcome = self.forwarder.is_healthy(self.health_url(provider)?).await;
        if let Err(error) = &outcome {
            // The condition of the entry cannot tell a refused connection from an unknown
            // authority.
            tracing::warn!(
                error = error as &dyn std::error::Error,
                "the health check of a provider failed"
            );
        }
        Some(outcome.unwrap_or(false))
    }

    /// Retries each failed check until it passes or the provider's heartbeat expires. Runs until
    /// the future is dropped.
    pub(crate) async fn retry_failed_checks(&self) {
        loop {
            let mut providers = self.catalogue.survey().unwrap_or_default().current;
            providers.retain(|provider| {
                self.catalogue.readiness(&provider.entry).reason == Reason::BackendUnhealthy
            });

            let retries = join_all(providers.iter().map(|provider| self.retry(provider)));
            let _ = tokio::join!(timeout(ROUND_TIMEOUT, retries), sleep(RETRY_INTERVAL));
        }
    }

    /// Marks the backend as healthy if it passes. Heartbeats already log why it doesn't.
    async fn retry(&self, provider: &Listing) {
        let Some(url) = self.health_url(provider) else { return };
        if !self.forwarder.is_healthy(url).await.unwrap_or(false) {
            return;
        }

        let entries = self.plane.objects::<CatalogEntry>(&provider.cluster);
        let patch = Patch::Merge(json!({ "status": { "backendHealthy": true } }));
        let written = entries.patch_status(&provider.name, &PatchParams::default(), &patch).await;
        if let Err(error) = if_found(written) {
            tracing::warn!(
                provider = provider.name,
                error = error_text(&error),
                "cannot record that the backend has recovered"
            );
        }
    }

    fn health_url(&self, provider: &Listing) -> Option<Uri> {
        let backend = provider.entry.spec.backend.as_ref()?;
        self.catalogue.backend_url(provider, &backend.health_path_or_default())
    }
}
