//! A provider with its access to the control plane.

use crate::{Error, Manifest};
use counterpart_hub_protocol::ControlPlane;
use counterpart_hub_protocol::kinds::{APIExportEndpointSlice, Endpoint};
use hub_crds::CatalogEntry;
use kube::config::{Config, KubeConfigOptions, Kubeconfig};
use kube::{Api, Client};
use secrecy::SecretString;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

/// A provider with access to its own workspace and to the objects of its tenants. Clones are cheap.
#[derive(Clone)]
pub struct Provider(pub(crate) Arc<Shared>);

pub(crate) struct Shared {
    pub(crate) manifest: Manifest,
    pub(crate) entry: CatalogEntry,
    pub(crate) plane: ControlPlane,
    /// The id of the logical cluster of the provider.
    pub(crate) cluster: String,
    pub(crate) token: SecretString,
    pub(crate) kubeconfig: PathBuf,
    /// Only its path is used, which never changes.
    endpoint: OnceLock<Endpoint>,
}

impl Provider {
    /// Reads the kubeconfig that the hub has created for the provider. This makes no request.
    pub async fn open(manifest: Manifest, kubeconfig: &Path) -> Result<Self, Error> {
        let config = read_config(kubeconfig).await?;
        let foreign = || {
            Error::invalid(kubeconfig.display(), "expected the file that `counterpart-hub kubeconfig PROVIDER` prints")
        };
        let (_, cluster) = config.cluster_url.path().split_once("/clusters/").ok_or_else(foreign)?;
        Ok(Self(Arc::new(Shared {
            entry: manifest.parse_entry()?,
            manifest,
            cluster: cluster.trim_end_matches('/').to_owned(),
            token: config.auth_info.token.clone().ok_or_else(foreign)?,
            plane: ControlPlane::new(config)?,
            kubeconfig: kubeconfig.to_owned(),
            endpoint: OnceLock::new(),
        })))
    }

    /// The name in the catalogue entry.
    pub fn name(&self) -> &str {
        self.0.entry.metadata.name.as_deref().unwrap_or_default()
    }

    /// A client for the workspace of the provider itself, in which it may do everything.
    pub fn own_workspace(&self) -> Client {
        self.0.plane.workspace(&self.0.cluster)
    }

    /// A client for the provider's kinds, and for those of accepted claims, in the logical cluster of a tenant.
    pub async fn tenant_workspace(&self, cluster: &str) -> Result<Client, Error> {
        let endpoint = if let Some(known) = self.0.endpoint.get() {
            known
        } else {
            let found = self.endpoint().await?.ok_or(Error::NotEnabled)?;
            self.0.endpoint.get_or_init(|| found)
        };
        Ok(self.0.plane.virtual_workspace(endpoint, cluster)?)
    }

    /// The address of the tenants' objects; `None` while no workspace has enabled the provider.
    async fn endpoint(&self) -> Result<Option<Endpoint>, Error> {
        let slice = self.slices().get(self.export_name()?).await?;
        Ok(slice.endpoints().first().cloned())
    }

    pub(crate) fn slices(&self) -> Api<APIExportEndpointSlice> {
        Api::all(self.own_workspace())
    }

    pub(crate) fn export_name(&self) -> Result<&str, Error> {
        let export = self.0.entry.spec.api_export.as_ref();
        Ok(&export.ok_or_else(|| Error::invalid("the catalogue entry", "`spec.apiExport` is missing"))?.name)
    }
}

impl fmt::Debug for Provider {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Provider").field(&self.name()).finish()
    }
}

pub(crate) async fn read_config(path: &Path) -> Result<Config, Error> {
    let text = std::fs::read_to_string(path).map_err(|error| Error::invalid(path.display(), error))?;
    // The error of the parser would quote the file, which contains a token.
    let file = Kubeconfig::from_yaml(&text).map_err(|_| Error::invalid(path.display(), "this is not a kubeconfig"))?;
    let config = Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await;
    config.map_err(|error| Error::invalid(path.display(), error))
}
