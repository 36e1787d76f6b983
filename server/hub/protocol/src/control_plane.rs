//! Access to the workspaces of a control plane.

use crate::connection::{Connection, Target};
use crate::endpoints::Hosts;
use crate::kubeconfig::InvalidKubeconfig;
use k8s_openapi::{ClusterResourceScope, NamespaceResourceScope};
use kube::api::PostParams;
use kube::{Api, Client, Config, Resource};
use secrecy::SecretString;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Debug;
use std::path::Path;
use std::sync::Arc;

/// A kcp control plane. A workspace is a path below its URL, so that all of them share one pool of
/// connections.
#[derive(Clone)]
pub struct ControlPlane {
    pub(crate) connection: Arc<Connection>,
    pub(crate) hosts: Arc<Hosts>,
    url: String,
}

impl ControlPlane {
    /// Prepares clients for an account whose credentials never change. This makes no request.
    pub fn new(config: Config) -> Result<Self, kube::Error> {
        Connection::fixed(config).map(Self::with_connection)
    }

    /// Prepares clients that follow a kubeconfig file. This makes no request, but needs a Tokio
    /// runtime.
    ///
    /// A replaced token, client certificate, authority or server takes effect within a second, also
    /// in clients that exist already. A request that fails with 401 or in TLS is repeated once if
    /// the file has changed. While the file is missing or incomplete, its former content stays in
    /// use.
    pub fn open(kubeconfig: &Path) -> Result<Self, InvalidKubeconfig> {
        Connection::following(kubeconfig).map(Self::with_connection)
    }

    fn with_connection(connection: Connection) -> Self {
        let first = connection.present();
        Self { connection: Arc::new(connection), hosts: Arc::default(), url: first.url() }
    }

    /// The URL at the start, without the path of a workspace.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The certificates that verify the control plane now, in DER.
    pub fn present_certificate_authority(&self) -> Option<Vec<Vec<u8>>> {
        self.connection.present().config.root_cert.clone()
    }

    /// The token that the kubeconfig has now; `None` if its user has other credentials.
    pub fn token(&self) -> Option<SecretString> {
        self.connection.present().config.auth_info.token.clone()
    }

    /// The workspace that the server of the kubeconfig names now, after `/clusters/`.
    pub fn kubeconfig_workspace(&self) -> Option<String> {
        let present = self.connection.present();
        let (_, workspace) = present.config.cluster_url.path().split_once("/clusters/")?;
        Some(workspace.trim_end_matches('/').to_owned())
    }

    /// Asks the server whether it is ready. A starting kcp responds to other requests before it is.
    pub async fn check_ready(&self) -> Result<(), kube::Error> {
        let request =
            http::Request::get("/readyz").body(Vec::new()).map_err(kube::Error::HttpError)?;
        self.connection.client(Target::Server, String::new()).request_text(request).await.map(drop)
    }

    /// A client for the server as the kubeconfig names it now, with its workspace if it has one.
    /// This also fits a plain Kubernetes cluster.
    pub fn client(&self) -> Client {
        let prefix = self.kubeconfig_workspace().map(|workspace| format!("/clusters/{workspace}"));
        self.connection.client(Target::Server, prefix.unwrap_or_default())
    }

    /// A client for a workspace, which is given by its path or the id of its logical cluster.
    pub fn workspace(&self, workspace: &str) -> Client {
        self.connection.client(Target::Server, format!("/clusters/{workspace}"))
    }

    /// The objects of a kind without namespaces.
    pub fn objects<K>(&self, workspace: &str) -> Api<K>
    where
        K: Resource<DynamicType = (), Scope = ClusterResourceScope>,
    {
        Api::all(self.workspace(workspace))
    }

    /// The objects of a kind in the namespace `default`.
    pub fn namespaced<K>(&self, workspace: &str) -> Api<K>
    where
        K: Resource<DynamicType = (), Scope = NamespaceResourceScope>,
    {
        Api::default_namespaced(self.workspace(workspace))
    }

    /// Reads a path in a workspace with the token of another account.
    pub async fn get_as(
        &self,
        token: &str,
        workspace: &str,
        path: &str,
    ) -> Result<String, kube::Error> {
        self.send_as(token, workspace, http::Request::get(path), Vec::new()).await
    }

    /// Posts JSON to a path in a workspace with the token of another account.
    pub async fn post_as(
        &self,
        token: &str,
        workspace: &str,
        path: &str,
        json: &str,
    ) -> Result<String, kube::Error> {
        let request =
            http::Request::post(path).header(http::header::CONTENT_TYPE, "application/json");
        self.send_as(token, workspace, request, json.into()).await
    }

    async fn send_as(
        &self,
        token: &str,
        workspace: &str,
        request: http::request::Builder,
        body: Vec<u8>,
    ) -> Result<String, kube::Error> {
        let request = request.header(http::header::AUTHORIZATION, format!("Bearer {token}"));
        let request = request.body(body).map_err(kube::Error::HttpError)?;
        self.connection
            .client(Target::Anonymous, format!("/clusters/{workspace}"))
            .request_text(request)
            .await
    }
}

/// Turns the absence of an object, or of its whole workspace, into `None`.
pub fn if_found<T>(result: Result<T, kube::Error>) -> Result<Option<T>, kube::Error> {
    match result {
        Ok(found) => Ok(Some(found)),
        Err(kube::Error::Api(status)) if status.is_not_found() => Ok(None),
        Err(error) => Err(error),
    }
}

/// Creates an object, unless there is one of this name. Returns the present object.
pub async fn create_if_missing<K>(api: &Api<K>, object: &K) -> Result<K, kube::Error>
where
    K: Resource<DynamicType = ()> + Clone + Debug + Serialize + DeserializeOwned,
{
    let name = object.meta().name.as_deref().unwrap_or_default();
    if let Some(found) = api.get_opt(name).await? {
        return Ok(found);
    }
    match api.create(&PostParams::default(), object).await {
        Err(kube::Error::Api(status)) if status.is_already_exists() => api.get(name).await,
        created => created,
    }
}
