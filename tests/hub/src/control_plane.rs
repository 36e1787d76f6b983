//! Plain requests to the control plane.

use crate::eventually;
use http::{Method, Request};
use http_body_util::BodyExt;
use hyper_util::rt::TokioExecutor;
use kube::client::{Body, ConfigExt};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};
use serde_json::Value;
use tower::{BoxError, ServiceBuilder};

/// The root of an account's paths.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    Workspace,
    ControlPlane,
}

/// An account of the control plane.
#[derive(Clone)]
pub struct Account {
    client: Client,
}

impl Account {
    /// Reads a kubeconfig. Without its workspace, paths begin with `/clusters/`.
    pub async fn open(kubeconfig: &str, scope: Scope) -> Self {
        let config = read_config(kubeconfig, scope).await;
        Self { client: connect(config) }
    }

    /// Returns status and body. Like `kubectl`, it repeats a request after 429, which kcp sends for
    /// the first list of a new kind while it fills its cache. It also repeats a `GET` whose
    /// connection breaks, as when kcp deactivates the workspace during the request.
    pub async fn request(&self, method: Method, path: &str, body: Option<&Value>) -> (u16, Value) {
        let attempt = async || match self.send(method.clone(), path, body).await {
            Ok((429, _)) => None,
            Err(error) if method == Method::GET => {
                eprintln!("GET {path}: {error}");
                None
            }
            response => Some(response.unwrap()),
        };
        eventually("the control plane takes the request", attempt).await
    }

    async fn send(
        &self,
        method: Method,
        path: &str,
        body: Option<&Value>,
    ) -> Result<(u16, Value), kube::Error> {
        let media_type = if method == Method::PATCH {
            "application/merge-patch+json"
        } else {
            "application/json"
        };
        let request =
            Request::builder().method(method).uri(path).header("content-type", media_type);
        let body = body.map_or_else(Body::empty, |body| Body::from(body.to_string().into_bytes()));
        let response = self.client.send(request.body(body).unwrap()).await?;
        let status = response.status().as_u16();
        let bytes = response.into_body().collect().await?.to_bytes();
        Ok((status, serde_json::from_slice(&bytes).unwrap_or(Value::Null)))
    }

    pub async fn get(&self, path: &str) -> Option<Value> {
        let (status, body) = self.request(Method::GET, path, None).await;
        match status {
            200 => Some(body),
            404 | 403 => None,
            _ => panic!("GET {path}: {status} {body}"),
        }
    }

    /// The sorted names in a list; none if the list does not exist.
    pub async fn names(&self, list: &str) -> Vec<String> {
        let list = self.get(list).await.unwrap_or_default();
        let items = list["items"].as_array().into_iter().flatten();
        let mut names: Vec<_> =
            items.map(|item| item["metadata"]["name"].as_str().unwrap().to_owned()).collect();
        names.sort();
        names
    }

    /// Creates an object in a list, or leaves the present one.
    pub async fn create(&self, list: &str, object: &Value) {
        // kcp refuses a binding until its cache has the export.
        let is_early = |body: &Value| {
            body["message"].as_str().is_some_and(|text| text.contains("no permission to bind"))
        };
        let attempt = async || {
            Some(self.request(Method::POST, list, Some(object)).await)
                .filter(|(_, body)| !is_early(body))
        };
        let (status, body) = eventually("the export can be bound", attempt).await;
        assert!(matches!(status, 201 | 409), "POST {list}: {status} {body}");
    }

    pub async fn patch(&self, path: &str, changes: &Value) {
        let (status, body) = self.request(Method::PATCH, path, Some(changes)).await;
        assert_eq!(status, 200, "PATCH {path}: {body}");
    }

    pub async fn delete(&self, path: &str) {
        let (status, body) = self.request(Method::DELETE, path, None).await;
        assert!(matches!(status, 200 | 202 | 404), "DELETE {path}: {status} {body}");
    }
}

pub(crate) async fn read_config(kubeconfig: &str, scope: Scope) -> Config {
    let file = Kubeconfig::from_yaml(kubeconfig).unwrap();
    let mut config =
        Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await.unwrap();
    if scope == Scope::ControlPlane {
        let url = config.cluster_url.to_string();
        config.cluster_url = url.split("/clusters/").next().unwrap().parse().unwrap();
    }
    config.default_retry = false;
    config
}

pub(crate) fn connect(config: Config) -> Client {
    if config.cluster_url.scheme_str() != Some("http") {
        return Client::try_from(config).unwrap();
    }
    // Setting up TLS would take longer than all requests of most accounts.
    let plain = hyper_util::client::legacy::Client::builder(TokioExecutor::new()).build_http();
    let layers = ServiceBuilder::new()
        .layer(config.base_uri_layer())
        .option_layer(config.auth_layer().unwrap());
    Client::new(layers.map_err(BoxError::from).service(plain), "default")
}
