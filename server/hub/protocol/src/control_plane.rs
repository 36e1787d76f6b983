//! Access to the workspaces of a control plane.

use crate::kinds::Endpoint;
use k8s_openapi::{ClusterResourceScope, NamespaceResourceScope};
use kube::api::PostParams;
use kube::client::Body;
use kube::config::AuthInfo;
use kube::{Api, Client, Config, Resource};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Debug;
use std::time::Duration;

/// Maximum time until the control plane begins to respond. A watch begins at once, too.
const TIMEOUT: Duration = Duration::from_secs(10);

/// A kcp control plane. A workspace is a path below its URL, so that all of them share one pool of connections.
#[derive(Clone)]
pub struct ControlPlane {
    /// Has the permissions of the kubeconfig.
    own: Client,
    /// Has no permissions, for requests with the token of another account.
    anonymous: Client,
    url: String,
    certificate_authority: Option<Vec<Vec<u8>>>,
}

impl ControlPlane {
    /// Prepares clients for the account of a kubeconfig. This makes no request.
    pub fn new(mut config: Config) -> Result<Self, kube::Error> {
        let url = base_url(&config.cluster_url);
        config.cluster_url = url.parse().map_err(invalid_uri)?;
        config.default_retry = false;
        let mut anonymous = config.clone();
        anonymous.auth_info = AuthInfo::default();
        Ok(Self {
            certificate_authority: config.root_cert.clone(),
            own: Client::try_from(config)?,
            anonymous: Client::try_from(anonymous)?,
            url,
        })
    }

    /// The URL, without the path of a workspace.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The certificates that verify the control plane, in DER.
    pub fn certificate_authority(&self) -> Option<&[Vec<u8>]> {
        self.certificate_authority.as_deref()
    }

    /// A client for a workspace, which is given by its path or the id of its logical cluster.
    pub fn workspace(&self, workspace: &str) -> Client {
        below(&self.own, format!("/clusters/{workspace}"))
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

    /// A client for the objects of an export in one logical cluster, or in all that bind it if `cluster` is `*`.
    ///
    /// The host of the endpoint is ignored: it is an address of the control plane, but not always one that this program
    /// can reach.
    pub fn virtual_workspace(&self, endpoint: &Endpoint, cluster: &str) -> Result<Client, kube::Error> {
        let url: http::Uri = endpoint.url.parse().map_err(invalid_uri)?;
        Ok(below(&self.own, format!("{}/clusters/{cluster}", url.path().trim_end_matches('/'))))
    }

    /// Reads a path in a workspace with the token of another account.
    pub async fn get_as(&self, token: &str, workspace: &str, path: &str) -> Result<String, kube::Error> {
        let request = http::Request::get(path).header(http::header::AUTHORIZATION, format!("Bearer {token}"));
        let request = request.body(Vec::new()).map_err(kube::Error::HttpError)?;
        below(&self.anonymous, format!("/clusters/{workspace}")).request_text(request).await
    }
}

fn invalid_uri(error: http::uri::InvalidUri) -> kube::Error {
    kube::Error::HttpError(error.into())
}

/// The URL without credentials, which must not reach providers, and without the path of a workspace, which administrators'
/// kubeconfigs often have.
fn base_url(url: &http::Uri) -> String {
    let authority = url.authority().map_or("", http::uri::Authority::as_str);
    let host = authority.rsplit_once('@').map_or(authority, |(_, host)| host);
    let path = url.path().split("/clusters/").next().unwrap_or_default().trim_end_matches('/');
    format!("{}://{host}{path}", url.scheme_str().unwrap_or("https"))
}

/// A client whose requests have a path in front of their own.
fn below(client: &Client, prefix: String) -> Client {
    let client = client.clone();
    let service = tower::service_fn(move |request: http::Request<Body>| {
        let (client, request) = (client.clone(), with_prefix(request, &prefix));
        async move {
            let response = tokio::time::timeout(TIMEOUT, client.send(request?));
            response.await.map_err(|elapsed| kube::Error::Service(elapsed.into()))?
        }
    });
    Client::new(service, "default")
}

fn with_prefix(mut request: http::Request<Body>, prefix: &str) -> Result<http::Request<Body>, kube::Error> {
    let target = request.uri().path_and_query().map_or("/", |target| target.as_str());
    *request.uri_mut() = format!("{prefix}{target}").parse().map_err(invalid_uri)?;
    Ok(request)
}

/// Whether the control plane is to blame for an error, and the same request may succeed later.
pub fn is_unavailable(error: &kube::Error) -> bool {
    match error {
        kube::Error::Api(status) => status.code >= 500 || status.code == 429,
        kube::Error::HyperError(_) | kube::Error::Service(_) | kube::Error::ReadEvents(_) => true,
        _ => false,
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

#[cfg(test)]
mod tests {
    use super::base_url;

    #[test]
    fn the_url_has_no_credentials_and_no_workspace() {
        for (url, expected) in [
            ("http://kcp-admin:secret@localhost:6443/clusters/root", "http://localhost:6443"),
            ("https://kcp.example/base/clusters/root:org", "https://kcp.example/base"),
            ("https://kcp.example/", "https://kcp.example"),
        ] {
            assert_eq!(base_url(&url.parse().unwrap()), expected);
        }
    }
}
