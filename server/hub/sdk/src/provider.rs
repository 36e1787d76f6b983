//! A provider with its access to the control plane.

use crate::keys::Keys;
use crate::readiness::Readiness;
use crate::shards::Shards;
use crate::{Error, Manifest};
use axum::http::Request;
use counterpart_hub_protocol::ControlPlane;
use counterpart_hub_protocol::kinds::APIExportEndpointSlice;
use hub_crds::CatalogEntry;
use kube::client::Body;
use kube::{Api, Client};
use secrecy::SecretString;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

/// How often tasks look whether the kubeconfig has changed.
pub(crate) const KUBECONFIG_INTERVAL: Duration = Duration::from_secs(1);

/// A provider with access to its own workspace and to the objects of its tenants. Clones are cheap.
#[derive(Clone)]
pub struct Provider(pub(crate) Arc<Shared>);

pub(crate) struct Shared {
    pub(crate) manifest: Manifest,
    pub(crate) entry: CatalogEntry,
    pub(crate) keys: Keys,
    pub(crate) readiness: Readiness,
    pub(crate) shards: Shards,
    kubeconfig: PathBuf,
    /// Empty until the kubeconfig could be read.
    plane: OnceLock<ControlPlane>,
}

impl Provider {
    /// Reads the kubeconfig that the hub has created for the provider. This makes no request.
    ///
    /// When the file changes, the provider and all its clients use the new content.
    #[expect(clippy::unused_async, reason = "callers await it, and it needs their runtime")]
    pub async fn open(manifest: Manifest, kubeconfig: &Path) -> Result<Self, Error> {
        let entry = manifest.parse_entry()?.object;
        let provider = Self::new(manifest, entry, kubeconfig);
        provider.plane()?;
        Ok(provider)
    }

    /// The name in the catalogue entry.
    pub fn name(&self) -> &str {
        self.0.entry.metadata.name.as_deref().unwrap_or_default()
    }

    /// A client for the workspace of the provider itself, in which it may do everything.
    pub fn own_workspace(&self) -> Client {
        let provider = self.clone();
        // The kubeconfig may appear later, and names another workspace after the provider was
        // installed again.
        let service = tower::service_fn(move |request: Request<Body>| {
            let client = provider.plane().map(|plane| plane.workspace(&own_cluster(plane)));
            async move {
                client.map_err(|error| kube::Error::Service(error.into()))?.send(request).await
            }
        });
        Client::new(service, "default")
    }

    /// Creates a provider whose kubeconfig is read at its first use, and need not exist yet.
    pub(crate) fn new(manifest: Manifest, entry: CatalogEntry, kubeconfig: &Path) -> Self {
        Self(Arc::new(Shared {
            manifest,
            entry,
            keys: Keys::default(),
            readiness: Readiness::default(),
            shards: Shards::default(),
            kubeconfig: kubeconfig.to_owned(),
            plane: OnceLock::new(),
        }))
    }

    pub(crate) fn plane(&self) -> Result<&ControlPlane, Error> {
        if let Some(plane) = self.0.plane.get() {
            return Ok(plane);
        }
        let plane = ControlPlane::open(&self.0.kubeconfig)
            .map_err(|error| Error::Configuration(error.to_string()))?;
        if plane.token().is_none() || plane.kubeconfig_workspace().is_none() {
            let reason = "expected the file that `counterpart-hub kubeconfig PROVIDER` prints";
            return Err(Error::invalid(self.0.kubeconfig.display(), reason));
        }
        Ok(self.0.plane.get_or_init(|| plane))
    }

    /// The token that the kubeconfig has now.
    pub(crate) fn token(&self) -> Option<SecretString> {
        self.plane().ok()?.token()
    }

    pub(crate) fn slices(&self) -> Api<APIExportEndpointSlice> {
        Api::all(self.own_workspace())
    }

    pub(crate) fn export_name(&self) -> Result<&str, Error> {
        let export = self.0.entry.spec.api_export.as_ref();
        Ok(&export
            .ok_or_else(|| Error::invalid("the catalogue entry", "`spec.apiExport` is missing"))?
            .name)
    }
}

impl fmt::Debug for Provider {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Provider").field(&self.name()).finish()
    }
}

/// The id of the logical cluster that the kubeconfig names now.
pub(crate) fn own_cluster(plane: &ControlPlane) -> String {
    plane.kubeconfig_workspace().unwrap_or_default()
}

/// The state behind the locks of this crate is valid after each statement, so a panic elsewhere
/// does not matter.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
