//! The catalogue: all providers with their entries, as the control plane has them.
//!
//! Every replica of the hub has a copy, which watches keep up to date. Heartbeats are part of the
//! objects, so that all replicas agree on them, also after a restart.
//!
//! While a watch is broken, the copy keeps its last content. It then still finds the providers that
//! it knows, but no longer claims that others do not exist. A broken shard thus concerns only the
//! providers on it, and never the readiness of the hub.

mod address;
mod entries;
mod mirror;
mod readiness;
mod status;
mod watch;

pub(crate) use self::address::Address;
pub use self::address::AddressPolicy;
pub(crate) use self::readiness::Readiness;
pub(crate) use self::status::publish;
pub(crate) use self::watch::{watch_entries, watch_providers};

use self::entries::Entries;
use self::mirror::{Key, Mirror, WatchState};
use counterpart_hub_protocol::PUBLIC_PATHS;
use hub_crds::{CatalogEntry, Provider};
use kube::ResourceExt;
use parking_lot::RwLock;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Instant;

/// Clones share their content.
#[derive(Debug, Clone)]
pub(crate) struct Catalogue(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    content: RwLock<Content>,
    changed: tokio::sync::watch::Sender<()>,
    policy: AddressPolicy,
}

#[derive(Debug, Default)]
struct Content {
    providers: Mirror<Provider>,
    entries: Entries,
    /// Whether the providers, and the entries of all shards that respond, have been read at some
    /// time.
    is_loaded: bool,
}

/// The catalogue has not been read yet, or may lack the provider because a watch is broken.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the catalogue cannot be read from the control plane at present; repeat the request")]
pub(crate) struct Loading;

/// A provider that has an entry in the catalogue.
#[derive(Debug, Clone)]
pub(crate) struct Listing {
    pub(crate) name: String,
    /// The path of the provider's workspace.
    pub(crate) path: String,
    /// The id of its logical cluster.
    pub(crate) cluster: String,
    pub(crate) entry: Arc<CatalogEntry>,
    is_being_deleted: bool,
}

impl Listing {
    /// Whether the Provider object has been deleted, and only waits for its teardown.
    pub(crate) fn is_being_deleted(&self) -> bool {
        self.is_being_deleted
    }

    /// The comma-separated prefixes of the backend's paths that need no token.
    pub(crate) fn public_paths(&self) -> &str {
        self.entry.annotations().get(PUBLIC_PATHS).map_or_default(String::as_str)
    }
}

/// The providers as a controller needs them, which must not act on an entry that is missing or out
/// of date.
#[derive(Debug, Default)]
pub(crate) struct Survey {
    /// Sorted by name.
    pub(crate) current: Vec<Listing>,
    /// The names of the providers whose entry may be on a shard that cannot be read.
    pub(crate) unknown: BTreeSet<String>,
}

/// Wakes one listener when the catalogue changes.
#[derive(Debug)]
pub(crate) struct Changes(tokio::sync::watch::Receiver<()>);

impl Changes {
    /// Waits for a change since the last call, or since the creation of this value. Cancelling it
    /// loses no change.
    pub(crate) async fn next(&mut self) {
        if self.0.changed().await.is_err() {
            // The catalogue is gone.
            std::future::pending::<()>().await;
        }
    }
}

impl Catalogue {
    pub(crate) fn new(policy: AddressPolicy) -> Self {
        let changed = tokio::sync::watch::Sender::new(());
        Self(Arc::new(Shared { content: RwLock::default(), changed, policy }))
    }

    /// All providers whose entry is known, sorted by name. Fails if there is none only because
    /// shards cannot be read.
    pub(crate) fn list(&self) -> Result<Vec<Listing>, Loading> {
        self.read(|content| {
            let known: Vec<_> = content
                .providers
                .values()
                .filter_map(|provider| content.listing(provider))
                .collect();
            let has_workspaces =
                content.providers.values().any(|provider| cluster_of(provider).is_some());
            let is_hidden =
                known.is_empty() && has_workspaces && content.entries.unreadable_shards() > 0;
            if is_hidden { Err(Loading) } else { Ok(known) }
        })?
    }

    pub(crate) fn survey(&self) -> Result<Survey, Loading> {
        self.read(|content| {
            let mut survey = Survey::default();
            for provider in content.providers.values() {
                match content.certain_listing(Some(provider)) {
                    Ok(None) => {}
                    Ok(Some(own)) if content.entries.is_current(&Key::of(&*own.entry)) => {
                        survey.current.push(own);
                    }
                    Ok(Some(_)) | Err(Loading) => {
                        survey.unknown.insert(provider.name_any());
                    }
                }
            }
            survey
        })
    }

    pub(crate) fn find(&self, name: &str) -> Result<Option<Listing>, Loading> {
        self.read(|content| content.certain_listing(content.providers.named(name)))?
    }

    /// The name of the provider with this logical cluster. Unlike [`find`](Self::find), this visits
    /// all providers.
    pub(crate) fn name_of_cluster(&self, cluster: &str) -> Result<Option<String>, Loading> {
        self.read(|content| {
            match content.providers.values().find(|provider| cluster_of(provider) == Some(cluster))
            {
                Some(provider) => Ok(Some(provider.name_any())),
                None if content.providers.state == WatchState::Working => Ok(None),
                None => Err(Loading),
            }
        })?
    }

    /// Call this before the first read, so that no change is missed.
    pub(crate) fn changed(&self) -> Changes {
        Changes(self.0.changed.subscribe())
    }

    pub(crate) fn unreadable_shards(&self) -> usize {
        self.0.content.read().entries.unreadable_shards()
    }

    /// Fails with the reason why the content is out of date for all providers.
    pub(crate) fn check(&self) -> Result<(), &'static str> {
        let content = self.0.content.read();
        let faults = [
            (content.providers.state == WatchState::Broken, "the watch for providers is broken"),
            (
                content.entries.slice == WatchState::Broken,
                "the watch for the endpoints of shards is broken",
            ),
            (!content.is_loaded, "the catalogue has not been read yet"),
        ];
        faults.into_iter().find(|(applies, _)| *applies).map_or(Ok(()), |(_, reason)| Err(reason))
    }

    /// Whether a provider is ready now.
    pub(crate) fn readiness(&self, entry: &CatalogEntry) -> Readiness {
        readiness::readiness(entry, &self.0.policy, std::time::SystemTime::now())
    }

    /// The parsed address of a user interface or a backend; `None` if it is invalid.
    pub(crate) fn address(&self, url: &str) -> Option<Address> {
        self.0.policy.parse(url).ok()
    }

    /// The URL of a path at the backend of a provider; `None` without a backend, or if its address
    /// is invalid.
    pub(crate) fn backend_url(&self, provider: &Listing, path: &str) -> Option<http::Uri> {
        self.address(&provider.entry.spec.backend.as_ref()?.url)?.url(path, None).ok()
    }

    fn read<T>(&self, read: impl FnOnce(&Content) -> T) -> Result<T, Loading> {
        let content = self.0.content.read();
        if content.is_loaded { Ok(read(&content)) } else { Err(Loading) }
    }

    fn change(&self, change: impl FnOnce(&mut Content)) {
        let mut content = self.0.content.write();
        change(&mut content);
        content.settle();
        drop(content);
        self.0.changed.send_replace(());
    }
}

impl Content {
    fn settle(&mut self) {
        self.entries.settle(
            self.providers.values().filter_map(|provider| cluster_of(provider)),
            Instant::now(),
        );
        self.is_loaded |=
            self.providers.state == WatchState::Working && self.entries.has_tried_all();
    }

    /// Returns `Ok(None)` only if the watch that would have shown the missing object works.
    fn certain_listing(
        &self,
        provider: Option<&Arc<Provider>>,
    ) -> Result<Option<Listing>, Loading> {
        let listing = provider.and_then(|provider| self.listing(provider));
        let has_workspace = provider.is_some_and(|provider| cluster_of(provider).is_some());
        let is_certain = if has_workspace {
            self.entries.is_complete()
        } else {
            self.providers.state == WatchState::Working
        };
        if listing.is_some() || is_certain { Ok(listing) } else { Err(Loading) }
    }

    /// The entry of a provider. Only the one in its own workspace counts, so that no provider can
    /// take the name of another.
    fn listing(&self, provider: &Provider) -> Option<Listing> {
        let name = provider.metadata.name.clone()?;
        let status = provider.status.as_ref()?;
        let path = status.workspace_path.clone()?;
        let cluster = status.workspace_cluster.clone()?;
        let entry =
            self.entries.get(&Key { cluster: cluster.clone(), name: name.clone() })?.clone();
        Some(Listing {
            name,
            path,
            cluster,
            entry,
            is_being_deleted: provider.metadata.deletion_timestamp.is_some(),
        })
    }
}

fn cluster_of(provider: &Provider) -> Option<&str> {
    provider.status.as_ref()?.workspace_cluster.as_deref()
}
