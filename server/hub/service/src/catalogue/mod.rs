//! The catalogue: all providers with their entries, as the control plane has them.
//!
//! Every replica of the hub has a copy, which two watches keep up to date. Heartbeats are part of the objects, so that all
//! replicas agree on them, also after a restart.

mod address;
mod mirror;
mod readiness;
mod status;
mod watch;

pub use self::address::AddressPolicy;
pub(crate) use self::readiness::Readiness;
pub(crate) use self::status::publish;
pub(crate) use self::watch::{watch_entries, watch_providers};

use self::address::Address;
use self::mirror::{Key, Mirror};
use hub_crds::{CatalogEntry, Provider};
use std::sync::{Arc, PoisonError, RwLock};
use tokio::sync::Notify;

/// Clones share their content.
#[derive(Debug, Clone)]
pub(crate) struct Catalogue(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    content: RwLock<Content>,
    changed: Notify,
    policy: AddressPolicy,
}

#[derive(Debug, Default)]
struct Content {
    providers: Mirror<Provider>,
    entries: Mirror<CatalogEntry>,
}

/// The catalogue has not been read yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Loading;

impl std::fmt::Display for Loading {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("the catalogue has not been read yet")
    }
}
impl std::error::Error for Loading {}

/// A provider that has an entry in the catalogue.
#[derive(Debug, Clone)]
pub(crate) struct Listing {
    pub(crate) name: String,
    /// The path of the provider's workspace.
    pub(crate) path: String,
    /// The id of its logical cluster.
    pub(crate) cluster: String,
    pub(crate) entry: Arc<CatalogEntry>,
}

impl Catalogue {
    pub(crate) fn new(policy: AddressPolicy) -> Self {
        Self(Arc::new(Shared { content: RwLock::default(), changed: Notify::new(), policy }))
    }

    /// All providers, sorted by name.
    pub(crate) fn list(&self) -> Result<Vec<Listing>, Loading> {
        self.read(|content| content.providers.values().filter_map(|provider| content.listing(provider)).collect())
    }

    pub(crate) fn find(&self, name: &str) -> Result<Option<Listing>, Loading> {
        self.read(|content| content.listing(content.providers.named(name)?))
    }

    /// Finds a provider by the id of its logical cluster. Unlike [`find`](Self::find), this visits all providers.
    pub(crate) fn find_by_cluster(&self, cluster: &str) -> Result<Option<Listing>, Loading> {
        let has_cluster = |provider: &&Arc<Provider>| {
            provider.status.as_ref().and_then(|status| status.workspace_cluster.as_deref()) == Some(cluster)
        };
        self.read(|content| content.listing(content.providers.values().find(has_cluster)?))
    }

    pub(crate) fn is_loaded(&self) -> bool {
        self.read(|_| ()).is_ok()
    }

    /// Whether a provider is ready now.
    pub(crate) fn readiness(&self, entry: &CatalogEntry) -> Readiness {
        readiness::readiness(entry, &self.0.policy, std::time::SystemTime::now())
    }

    /// The parsed address of a user interface or a backend; `None` if it is invalid.
    pub(crate) fn address(&self, url: &str) -> Option<Address> {
        self.0.policy.parse(url).ok()
    }

    /// The URL of a path at the backend of a provider; `None` without a backend, or if its address is invalid.
    pub(crate) fn backend_url(&self, provider: &Listing, path: &str) -> Option<http::Uri> {
        self.address(&provider.entry.spec.backend.as_ref()?.url)?.url(path, None).ok()
    }

    fn read<T>(&self, read: impl FnOnce(&Content) -> T) -> Result<T, Loading> {
        let content = self.0.content.read().unwrap_or_else(PoisonError::into_inner);
        if content.providers.is_loaded() && content.entries.is_loaded() { Ok(read(&content)) } else { Err(Loading) }
    }

    fn change(&self, change: impl FnOnce(&mut Content)) {
        change(&mut self.0.content.write().unwrap_or_else(PoisonError::into_inner));
        self.0.changed.notify_one();
    }
}

impl Content {
    /// The entry of a provider. Only the one in its own workspace counts, so that no provider can take the name of
    /// another.
    fn listing(&self, provider: &Provider) -> Option<Listing> {
        let name = provider.metadata.name.clone()?;
        let status = provider.status.as_ref()?;
        let (path, cluster) = (status.workspace_path.clone()?, status.workspace_cluster.clone()?);
        let entry = self.entries.get(&Key { cluster: cluster.clone(), name: name.clone() })?.clone();
        Some(Listing { name, path, cluster, entry })
    }
}
