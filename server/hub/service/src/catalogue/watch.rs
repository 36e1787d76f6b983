//! The watches that feed the catalogue.

use super::Catalogue;
use super::mirror::{Key, Mirror};
use crate::platform::{CATALOGUE_EXPORT, CONTROLLERS, PROVIDER_OBJECTS};
use counterpart_hub_protocol::kinds::APIExportEndpointSlice;
use counterpart_hub_protocol::{ControlPlane, if_found};
use futures::StreamExt;
use hub_crds::CatalogEntry;
use kube::core::DeserializeGuard;
use kube::runtime::watcher::{self, Event};
use kube::runtime::{WatchStreamExt, watcher as watch};
use kube::{Api, Client};
use std::time::Duration;

/// Pause before the next look for an endpoint. Until the first provider is provisioned, there is none.
const ENDPOINT_INTERVAL: Duration = Duration::from_secs(1);

/// Follows the Provider objects. Runs until the future is dropped.
pub(crate) async fn watch_providers(plane: ControlPlane, catalogue: Catalogue) {
    let objects = watch(plane.objects(PROVIDER_OBJECTS), watcher::Config::default());
    let mut events = Box::pin(objects.default_backoff());
    while let Some(event) = events.next().await {
        match event {
            Ok(event) => catalogue.change(|content| content.providers.apply(event)),
            Err(error) => log(&error, "the watch for providers was interrupted"),
        }
    }
}

/// Follows the entries in all providers' workspaces. Runs until the future is dropped.
pub(crate) async fn watch_entries(plane: ControlPlane, catalogue: Catalogue) {
    loop {
        match endpoint(&plane).await {
            Ok(Some(client)) => follow(client, &catalogue).await,
            Ok(None) => catalogue.change(|content| {
                content.entries.apply(Event::Init);
                content.entries.apply(Event::InitDone);
            }),
            Err(error) => log(&error, "the endpoint of the catalogue cannot be read"),
        }
        tokio::time::sleep(ENDPOINT_INTERVAL).await;
    }
}

async fn endpoint(plane: &ControlPlane) -> Result<Option<Client>, kube::Error> {
    let slice = plane.objects::<APIExportEndpointSlice>(CONTROLLERS).get(CATALOGUE_EXPORT).await;
    let Some(slice) = if_found(slice)? else { return Ok(None) };
    let endpoints = slice.endpoints();
    if endpoints.len() > 1 {
        tracing::warn!("the control plane has several shards; only the providers of the first one are listed");
    }
    endpoints.first().map(|endpoint| plane.virtual_workspace(endpoint, "*")).transpose()
}

/// Ends at the first error, because the endpoint may no longer exist.
async fn follow(client: Client, catalogue: &Catalogue) {
    // An invalid entry must not hide those of other providers.
    let entries = Api::<DeserializeGuard<CatalogEntry>>::all(client);
    let mut events = Box::pin(watch(entries, watcher::Config::default()));
    while let Some(event) = events.next().await {
        match event {
            Ok(event) => catalogue.change(|content| apply(&mut content.entries, event)),
            Err(error) => return log(&error, "the watch for catalogue entries was interrupted"),
        }
    }
}

/// An entry that has become invalid leaves the catalogue, rather than staying there with its former content.
fn apply(entries: &mut Mirror<CatalogEntry>, event: Event<DeserializeGuard<CatalogEntry>>) {
    let (entry, event): (_, fn(_) -> _) = match event {
        Event::Apply(entry) => (entry, Event::Apply),
        Event::Delete(entry) => (entry, Event::Delete),
        Event::InitApply(entry) => (entry, Event::InitApply),
        Event::Init => return entries.apply(Event::Init),
        Event::InitDone => return entries.apply(Event::InitDone),
    };
    let key = Key::of(&entry);
    match entry.0 {
        Ok(entry) => entries.apply(event(entry)),
        Err(error) => {
            tracing::warn!(name = key.name, %error, "a catalogue entry is invalid and ignored");
            entries.remove(&key);
        }
    }
}

fn log(error: &(dyn std::error::Error + 'static), message: &'static str) {
    tracing::warn!(error, "{message}");
}
