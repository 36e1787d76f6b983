//! Decides whether a provider is ready. The list of providers, the proxies and the condition
//! `Ready` all use this.

use super::address::AddressPolicy;
use hub_crds::CatalogEntry;
use hub_crds::catalog_entry::Reason;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// Time after which a provider needs another heartbeat. Providers send one every 30 seconds.
const HEARTBEAT_LIFETIME: Duration = Duration::from_secs(90);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Readiness {
    pub(crate) is_ready: bool,
    pub(crate) reason: Reason,
    pub(crate) message: String,
}

impl Readiness {
    pub(super) fn not(reason: Reason, message: impl Into<String>) -> Self {
        Self { is_ready: false, reason, message: message.into() }
    }
}

/// A provider that has never sent a heartbeat counts as alive.
pub(super) fn readiness(
    entry: &CatalogEntry,
    policy: &AddressPolicy,
    now: SystemTime,
) -> Readiness {
    let spec = &entry.spec;
    let urls = [
        ("user interface", spec.ui.as_ref().map(|ui| &ui.url)),
        ("backend", spec.backend.as_ref().map(|backend| &backend.url)),
    ];
    for (part, url) in urls {
        if let Some(Err(mistake)) = url.map(|url| policy.parse(url)) {
            return Readiness::not(
                Reason::InvalidEndpoint,
                format!("the address of the {part} {mistake}"),
            );
        }
    }
    if spec.ui.is_none() && spec.backend.is_none() && spec.api_export.is_none() {
        return Readiness::not(
            Reason::NoEndpoint,
            "the entry has neither an API nor a user interface nor a backend",
        );
    }
    let last = entry.status.as_ref().and_then(|status| status.last_heartbeat.as_ref());
    let seconds = last.and_then(|last| u64::try_from(last.0.as_second()).ok());
    // A heartbeat far in the future was recorded with a wrong clock, so its age is unknown.
    let now = now.duration_since(UNIX_EPOCH).unwrap_or_default();
    if seconds.is_some_and(|last| now.abs_diff(Duration::from_secs(last)) >= HEARTBEAT_LIFETIME) {
        return Readiness::not(
            Reason::HeartbeatMissing,
            "the provider has not sent a heartbeat for 90 seconds",
        );
    }
    if entry.status.as_ref().is_some_and(|status| status.backend_healthy == Some(false)) {
        return Readiness::not(
            Reason::BackendUnhealthy,
            "the backend failed its health check at the last heartbeat",
        );
    }
    let message = "the provider can be used".to_owned();
    Readiness { is_ready: true, reason: Reason::EndpointsResolved, message }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    const NOW: u64 = 1_800_000_000;

    fn reason(spec: &Value, heartbeat: Option<&str>) -> Reason {
        let entry = json!({
            "apiVersion": "providers.kedge.faros.sh/v1alpha1",
            "kind": "CatalogEntry",
            "metadata": { "name": "quickstart" },
            "spec": spec,
            "status": heartbeat.map(|time| json!({ "lastHeartbeat": time })),
        });
        let entry: CatalogEntry = serde_json::from_value(entry).unwrap();
        let policy = AddressPolicy::new(["localhost".to_owned()]);
        readiness(&entry, &policy, UNIX_EPOCH + Duration::from_secs(NOW)).reason
    }

    #[test]
    fn a_provider_must_keep_sending_heartbeats_once_it_has_begun() {
        let spec = json!({ "displayName": "Q", "backend": { "url": "http://localhost:1" } });
        assert_eq!(reason(&spec, None), Reason::EndpointsResolved);
        // 2027-01-15T08:00:00Z is `NOW`.
        assert_eq!(reason(&spec, Some("2027-01-15T07:58:31Z")), Reason::EndpointsResolved);
        assert_eq!(reason(&spec, Some("2027-01-15T07:58:30Z")), Reason::HeartbeatMissing);
        assert_eq!(
            reason(&spec, Some("2027-01-15T08:00:05Z")),
            Reason::EndpointsResolved,
            "another clock is ahead"
        );
        assert_eq!(reason(&spec, Some("2027-01-15T09:00:00Z")), Reason::HeartbeatMissing);
    }

    #[test]
    fn addresses_must_be_valid() {
        assert_eq!(reason(&json!({ "displayName": "Q" }), None), Reason::NoEndpoint);
        assert_eq!(
            reason(&json!({ "displayName": "Q", "apiExport": { "name": "q" } }), None),
            Reason::EndpointsResolved
        );
        let elsewhere = json!({ "displayName": "Q", "ui": { "url": "http://elsewhere" } });
        assert_eq!(reason(&elsewhere, None), Reason::InvalidEndpoint);
    }
}
