//! Writes the status of catalogue entries, so that `kubectl get catalogentries` shows what the hub
//! uses.

use super::mirror::Key;
use super::{Catalogue, Readiness};
use counterpart_hub_protocol::{
    ControlPlane, INVALID_PREFIX, PUBLIC_PATHS, error_text, has_invalid_prefix, if_found,
};
use hub_crds::CatalogEntry;
use hub_crds::catalog_entry::{Condition, ConditionStatus, ConditionType, Reason};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::Time;
use k8s_openapi::jiff::Timestamp;
use kube::ResourceExt;
use kube::api::{Patch, PatchParams};
use serde::Serialize;
use serde_json::json;
use std::collections::BTreeMap;
use std::time::Duration;

/// A provider becomes unready by the passing of time, so entries are also checked without a change.
const CHECK_INTERVAL: Duration = Duration::from_secs(15);
/// Many changes at the same time lead to a single check.
const PAUSE: Duration = Duration::from_millis(500);

/// Writes each status that differs. Runs until the future is dropped.
pub(crate) async fn publish(plane: ControlPlane, catalogue: Catalogue) {
    let mut changes = catalogue.changed();
    loop {
        for (Key { cluster, name }, status) in catalogue.outdated() {
            let patch = Patch::Merge(json!({ "status": status }));
            let entries = plane.objects::<CatalogEntry>(&cluster);
            if let Err(error) =
                if_found(entries.patch_status(&name, &PatchParams::default(), &patch).await)
            {
                tracing::warn!(
                    error = error_text(&error),
                    "the status of an entry cannot be written"
                );
            }
        }
        tokio::time::sleep(PAUSE).await;
        let _ = tokio::time::timeout(CHECK_INTERVAL, changes.next()).await;
    }
}

/// The part of the status that depends on the spec and on time. Heartbeats write the rest.
#[derive(Debug, PartialEq, Serialize)]
struct OwnStatus {
    workspace: Option<String>,
    endpoints: Endpoints,
    conditions: Option<Vec<Condition>>,
}

/// Missing addresses are sent as `null`, which removes them.
#[derive(Debug, Default, PartialEq, Serialize)]
struct Endpoints {
    ui: Option<String>,
    backend: Option<String>,
}

impl Catalogue {
    /// The entries whose status differs from the present state, with the new one.
    fn outdated(&self) -> Vec<(Key, OwnStatus)> {
        let state = self.read(|content| {
            let providers = content.providers.values().filter_map(|provider| {
                let status = provider.status.as_ref()?;
                Some((
                    status.workspace_cluster.clone()?,
                    (provider.name_any(), status.workspace_path.clone()?),
                ))
            });
            let providers: BTreeMap<_, _> = providers.collect();
            // The copy of a broken shard lacks its latest heartbeats, and a write there would hold
            // up all others.
            let current = content
                .entries
                .values()
                .filter(|entry| content.entries.is_current(&Key::of(&***entry)));
            (providers, current.cloned().collect::<Vec<_>>())
        });
        let Ok((providers, entries)) = state else { return Vec::new() };
        let outdated = entries.iter().filter_map(|entry| {
            let key = Key::of(&**entry);
            let (name, path) = providers.get(&key.cluster)?;
            let readiness = if *name == key.name {
                self.readiness(entry)
            } else {
                Readiness::not(
                    Reason::ForeignName,
                    format!("the entry of this provider has to be named `{name}`"),
                )
            };
            let status = self.status(entry, path, readiness);
            (present_status(entry) != status).then_some((key, status))
        });
        outdated.collect()
    }

    fn status(&self, entry: &CatalogEntry, workspace: &str, mut readiness: Readiness) -> OwnStatus {
        // Providers from 0.1 can't parse a condition other than `Ready`, so these extend it.
        let public_paths = entry.annotations().get(PUBLIC_PATHS);
        if public_paths.is_some_and(|paths| has_invalid_prefix(paths)) {
            readiness.message = format!("{}; {INVALID_PREFIX}", readiness.message);
        } else if entry.spec.backend.is_some() && public_paths.is_none() {
            readiness.message = format!(
                "{}; every path of the backend needs a token, because the entry has no \
                 `{PUBLIC_PATHS}` annotation",
                readiness.message
            );
        }
        let address = |url: Option<&String>| {
            url.and_then(|url| self.address(url)).map(|address| address.to_string())
        };
        let endpoints = Endpoints {
            ui: address(entry.spec.ui.as_ref().map(|ui| &ui.url)),
            backend: address(entry.spec.backend.as_ref().map(|backend| &backend.url)),
        };
        let conditions = Some(vec![condition(entry, readiness)]);
        OwnStatus { workspace: Some(workspace.to_owned()), endpoints, conditions }
    }
}

fn present_status(entry: &CatalogEntry) -> OwnStatus {
    let Some(status) = entry.status.clone() else {
        return OwnStatus { workspace: None, endpoints: Endpoints::default(), conditions: None };
    };
    let endpoints = status.endpoints.map(|own| Endpoints { ui: own.ui, backend: own.backend });
    OwnStatus {
        workspace: status.workspace,
        endpoints: endpoints.unwrap_or_default(),
        conditions: status.conditions,
    }
}

fn condition(entry: &CatalogEntry, readiness: Readiness) -> Condition {
    let status = if readiness.is_ready { ConditionStatus::True } else { ConditionStatus::False };
    let conditions = entry.status.as_ref().and_then(|status| status.conditions.as_deref());
    let old = conditions.and_then(<[Condition]>::first).filter(|old| old.status == status);
    let fresh = || Condition { last_transition_time: Time(Timestamp::now()), ..Default::default() };
    // The old condition remembers how its time was spelled, so an unchanged one compares equal.
    let base = old.map_or_else(fresh, Clone::clone);
    Condition {
        r#type: ConditionType::Ready,
        status,
        reason: readiness.reason,
        message: readiness.message,
        observed_generation: entry.metadata.generation,
        ..base
    }
}
