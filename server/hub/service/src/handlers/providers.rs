//! The catalogue, and heartbeats.

use super::authenticator::ProviderToken;
use super::{Handlers, failure, loading};
use crate::catalogue::Listing;
use crate::enablement::{claims_digest, listed_claims};
use crate::provider_tokens::Access;
use counterpart_hub_protocol::error_text;
use hub::prelude::*;
use hub::problem::{ControlPlaneUnavailable, NotThisProvider, Unauthenticated};
use hub::types::{Heartbeat, HeartbeatReceipt, Provider, ProviderList, ProviderName, ProviderPage};
use hub_crds::CatalogEntry;
use k8s_openapi::jiff::Timestamp;
use kube::api::{Patch, PatchParams};
use serde_json::json;

/// Seconds between two writes of a provider's heartbeat. Providers send one every 30 seconds, so
/// that all of those are written, but a provider that sends more cannot burden the control plane.
const WRITE_INTERVAL: u64 = 20;

impl Providers for Handlers {
    async fn list_providers(&self, _: Call, _: ListProvidersRequest) -> ListProvidersResult {
        let listings = self.catalogue.list().map_err(loading)?;
        let items = listings.iter().filter_map(|listing| self.provider(listing)).collect();
        Ok(ProviderList { items })
    }

    async fn heartbeat_provider(
        &self,
        call: Call,
        request: HeartbeatProviderRequest,
    ) -> HeartbeatProviderResult {
        let listing = self.find_provider(&request.name)?;
        let ProviderToken(token) =
            call.caller().get().ok_or_else(|| Unauthenticated::because("the token is missing"))?;
        let access = self
            .provider_tokens
            .access(token.reveal(), &listing.cluster, &listing.name, call.request_id())
            .await;
        match access.map_err(heartbeat_failure)? {
            Access::Granted => {}
            Access::Denied => {
                return Err(NotThisProvider::because("the token belongs to another account").into());
            }
            Access::Invalid => {
                return Err(Unauthenticated::because("the control plane rejects the token").into());
            }
        }
        self.record_heartbeat(&listing, &request.body).await.map_err(heartbeat_failure)?;
        Ok(HeartbeatReceipt::new())
    }
}

impl Handlers {
    /// Writes the heartbeat to the catalogue entry, where all replicas of the hub see it.
    async fn record_heartbeat(
        &self,
        listing: &Listing,
        heartbeat: &Heartbeat,
    ) -> Result<(), kube::Error> {
        let healthy = self.health.check(listing).await;
        let now = Timestamp::now();
        if let Some(status) = &listing.entry.status {
            let last = status.last_heartbeat.as_ref().map_or(i64::MIN, |time| time.0.as_second());
            let is_same = (&status.reported_version, &status.reported_status)
                == (&heartbeat.version, &heartbeat.status);
            // After a clock correction, the stored heartbeat can be in the future.
            if is_same
                && status.backend_healthy == healthy
                && now.as_second().abs_diff(last) < WRITE_INTERVAL
            {
                return Ok(());
            }
        }
        let status = json!({
            "lastHeartbeat": now.to_string(),
            "backendHealthy": healthy,
            "reportedVersion": heartbeat.version,
            "reportedStatus": heartbeat.status,
        });
        let entries = self.plane.objects::<CatalogEntry>(&listing.cluster);
        let patch = Patch::Merge(json!({ "status": status }));
        entries.patch_status(&listing.name, &PatchParams::default(), &patch).await.map(drop)
    }

    /// The response body for a provider; `None` if its name is not valid in the contract.
    fn provider(&self, listing: &Listing) -> Option<Provider> {
        let readiness = self.catalogue.readiness(&listing.entry);
        let spec = &listing.entry.spec;
        let status = listing.entry.status.as_ref();
        let reported = status.and_then(|status| status.reported_version.clone());
        let children = spec.ui.as_ref().and_then(|ui| ui.children.as_ref()).map(|children| {
            let page = children.iter().map(|child| ProviderPage {
                display_name: child.display_name.clone(),
                builtin_route: child.builtin_route.clone(),
            });
            page.collect()
        });
        let dependencies = spec.dependencies.iter().flatten();
        let claims = listed_claims(listing);
        let default_icon =
            spec.ui.as_ref().map(|_| format!("/ui/providers/{}/icon.svg", listing.name));
        Some(Provider {
            name: ProviderName::new(listing.name.as_str()).ok()?,
            display_name: spec.display_name.clone(),
            description: spec.description.clone(),
            vendor: spec.vendor.clone(),
            version: reported.or_else(|| spec.version.clone()),
            category: spec.category.clone(),
            icon_url: spec.icon_url.clone().or(default_icon),
            ready: readiness.is_ready,
            not_ready_reason: (!readiness.is_ready).then_some(readiness.message),
            has_ui: spec.ui.is_some(),
            has_backend: spec.backend.is_some(),
            builtin_route: spec.ui.as_ref().and_then(|ui| ui.builtin_route.clone()),
            children,
            dependencies: dependencies
                .filter_map(|other| ProviderName::new(other.name.as_str()).ok())
                .collect(),
            api_export: spec.api_export.as_ref().map(|export| export.name.clone()),
            claims_digest: Some(claims_digest(&[&claims])),
            permission_claims: claims,
        })
    }
}

/// The catalogue has the entry, so a control plane that refuses it to the hub is still starting, or
/// ahead of the watch.
fn heartbeat_failure(error: kube::Error) -> Failure<HeartbeatProviderError> {
    if matches!(&error, kube::Error::Api(status) if matches!(status.code, 403 | 404)) {
        tracing::warn!(error = error_text(&error), "a catalogue entry cannot be reached");
        return ControlPlaneUnavailable::because(
            "the control plane does not serve the entry; repeat the request",
        )
        .into();
    }
    failure(error)
}
