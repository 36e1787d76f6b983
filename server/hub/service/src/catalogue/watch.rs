//! The watches that feed the catalogue. A failure never removes anything from it.

use super::Catalogue;
use super::mirror::{Key, Mirror, WatchState};
use crate::monitor::{WatchReport, Watches};
use crate::platform::{CATALOGUE_EXPORT, CONTROLLERS, PROVIDER_OBJECTS};
use counterpart_hub_protocol::{ControlPlane, VirtualWorkspace, watch_config, watch_objects};
use futures::StreamExt;
use hub_crds::CatalogEntry;
use hub_crds::counterpart_kube::Violation;
use kube::Api;
use kube::runtime::watcher::{self, Event};

/// Follows the Provider objects. Runs until the future is dropped.
pub(crate) async fn watch_providers(plane: ControlPlane, catalogue: Catalogue, watches: Watches) {
    let mut report = watches.report("providers");
    let mut events = watch_objects(plane.objects(PROVIDER_OBJECTS), watch_config()).boxed();
    while let Some(item) = events.next().await {
        match report.observe(item) {
            Some(event) => catalogue.change(|content| content.providers.apply(event)),
            None => {
                catalogue.change(|content| content.providers.state = state_after_failure(&report));
            }
        }
    }
}

/// Follows the entries in all providers' workspaces, on every shard. Runs until the future is
/// dropped.
pub(crate) async fn watch_entries(plane: ControlPlane, catalogue: Catalogue, watches: Watches) {
    let mut report = watches.report("endpoints");
    let observe = |update: Result<Vec<VirtualWorkspace>, watcher::Error>| match update {
        Ok(shards) => {
            report.works();
            let urls = shards.iter().map(|shard| shard.url().to_owned());
            catalogue.change(|content| content.entries.set_endpoints(urls));
        }
        Err(error) => {
            report.fails(&error);
            catalogue.change(|content| content.entries.slice = state_after_failure(&report));
        }
    };
    let follow = |shard: VirtualWorkspace| watch_shard(shard, catalogue.clone(), watches.clone());
    plane.follow_endpoints(CONTROLLERS, CATALOGUE_EXPORT, observe, follow).await;
}

async fn watch_shard(shard: VirtualWorkspace, catalogue: Catalogue, watches: Watches) {
    let mut report = watches.report("entries").at(shard.url());
    let entries = Api::<CatalogEntry>::all(shard.client("*"));
    let mut events = watch_objects(entries, watch_config()).boxed();
    while let Some(item) = events.next().await {
        let event = report.observe(item);
        catalogue.change(|content| match (content.entries.shard(shard.url()), event) {
            (Some(entries), Some(event)) => apply(entries, event),
            (Some(entries), None) => entries.state = state_after_failure(&report),
            (None, _) => {}
        });
    }
}

fn state_after_failure(report: &WatchReport) -> WatchState {
    if report.is_broken() { WatchState::Broken } else { WatchState::Listing }
}

/// An entry that has become invalid leaves the catalogue, rather than staying there with its former
/// content.
fn apply(entries: &mut Mirror<CatalogEntry>, event: Event<CatalogEntry>) {
    let (entry, event): (_, fn(_) -> _) = match event {
        Event::Apply(entry) => (entry, Event::Apply),
        Event::Delete(entry) => (entry, Event::Delete),
        Event::InitApply(entry) => (entry, Event::InitApply),
        Event::Init => return entries.apply(Event::Init),
        Event::InitDone => return entries.apply(Event::InitDone),
    };
    match spec_violation(&entry) {
        None => entries.apply(event(entry)),
        Some(error) => {
            let key = Key::of(&entry);
            tracing::warn!(name = key.name, %error, "a catalogue entry is invalid and ignored");
            entries.remove(&key);
        }
    }
}

/// The status doesn't count: another release may have written it, and this hub replaces it.
fn spec_violation(entry: &CatalogEntry) -> Option<Violation> {
    let violations = entry.validate().err()?;
    violations.iter().find(|violation| !violation.path().starts_with("status")).cloned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    fn entry(spec: &Value, status: &Value) -> CatalogEntry {
        let entry = json!({ "metadata": { "name": "shop" }, "spec": spec, "status": status });
        serde_json::from_value(entry).unwrap()
    }

    #[test]
    fn an_entry_with_an_invalid_spec_leaves_the_catalogue() {
        let valid = json!({ "displayName": "Shop", "addedLater": true });
        let newer_status = json!({ "conditions": [{ "type": "Ready", "reason": "AddedLater" }] });
        for invalid in [json!({}), json!({ "displayName": "Shop", "backend": { "url": 7 } })] {
            let mut entries = Mirror::default();
            apply(&mut entries, Event::Apply(entry(&valid, &newer_status)));
            assert_eq!(entries.values().count(), 1);

            apply(&mut entries, Event::Apply(entry(&invalid, &Value::Null)));
            assert_eq!(entries.values().count(), 0, "{invalid}");

            apply(&mut entries, Event::InitApply(entry(&invalid, &Value::Null)));
            apply(&mut entries, Event::InitDone);
            assert_eq!(entries.values().count(), 0, "{invalid}");
        }
    }
}
