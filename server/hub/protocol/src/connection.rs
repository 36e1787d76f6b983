//! Sends requests with the present content of a kubeconfig.
//!
//! No task watches the file. It is read again before its content is used, at most once per
//! [`CHECK_INTERVAL`], and at once when a request fails in a way that other credentials could fix.
//! Each read starts from the path, so it makes no difference whether the file was overwritten,
//! renamed, or swapped by a symbolic link as in a pod.

use crate::errors::{invalid_uri, is_tls_failure, is_unsent};
use crate::kubeconfig::{InvalidKubeconfig, has_credentials, is_same_access, read_kubeconfig};
use crate::pace::WatchPace;
use crate::watch::is_watch;
use http::{Method, Request, Response, StatusCode};
use kube::client::Body;
use kube::config::AuthInfo;
use kube::{Client, Config};
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// Maximum time until the control plane begins to respond. A watch begins at once, too.
const TIMEOUT: Duration = Duration::from_secs(10);
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The header field with which a hub marks the responses that it passes on from the control plane.
const PASS_THROUGH: &str = "x-kedge-pass-through";

/// The receiver of a request, and the credentials that it gets.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Target {
    /// The server of the kubeconfig.
    Server,
    /// The same server without credentials, for requests with the token of another account.
    Anonymous,
    /// Another host of the control plane, given by scheme and authority.
    Shard(String),
}

pub(crate) struct Connection {
    /// `None` if the configuration does not come from a file.
    file: Option<PathBuf>,
    state: Mutex<State>,
}

struct State {
    clients: Arc<Clients>,
    checked: Instant,
    /// The fault of the last read, which has been logged.
    fault: Option<InvalidKubeconfig>,
}

/// The pools of connections for one version of the kubeconfig.
pub(crate) struct Clients {
    pub(crate) config: Config,
    by_target: Mutex<HashMap<Target, Client>>,
    is_hub: AtomicBool,
}

impl Connection {
    pub(crate) fn fixed(config: Config) -> Result<Self, kube::Error> {
        Ok(Self::new(None, Clients::new(config)?))
    }

    pub(crate) fn following(file: &Path) -> Result<Self, InvalidKubeconfig> {
        Ok(Self::new(Some(file.to_owned()), Clients::for_file(file, read_kubeconfig(file)?)?))
    }

    pub(crate) fn present(&self) -> Arc<Clients> {
        self.not_older_than(CHECK_INTERVAL)
    }

    /// A client whose requests have a path in front of their own.
    pub(crate) fn client(self: &Arc<Self>, target: Target, prefix: String) -> Client {
        let connection = self.clone();
        let pace = WatchPace::default();
        let service = tower::service_fn(move |request: Request<Body>| {
            let connection = connection.clone();
            let target = target.clone();
            let request = with_prefix(request, &prefix);
            let pace = pace.clone();
            async move {
                let request = request?;
                if is_watch(request.uri()) {
                    pace.wait_for_turn().await;
                }
                connection.send(&target, request).await
            }
        });
        Client::new(service, "default")
    }

    fn new(file: Option<PathBuf>, clients: Clients) -> Self {
        Self {
            file,
            state: Mutex::new(State {
                clients: Arc::new(clients),
                checked: Instant::now(),
                fault: None,
            }),
        }
    }

    /// Repeats the request once, if it failed because of credentials that have been replaced in the
    /// meantime.
    async fn send(
        &self,
        target: &Target,
        request: Request<Body>,
    ) -> Result<Response<Body>, kube::Error> {
        let clients = self.present();
        let copy = copy_request(&request);
        let is_read = request.method() == Method::GET;
        let result = clients.send(target, request).await;
        let may_be_outdated = match &result {
            Ok(response) => {
                response.status() == StatusCode::UNAUTHORIZED && *target != Target::Anonymous
            }
            // After another failure, a write may have taken effect.
            Err(error) => is_read || is_tls_failure(error) || is_unsent(error),
        };
        let Some(copy) = copy.filter(|_| may_be_outdated) else { return result };
        let newest = self.not_older_than(Duration::ZERO);
        if Arc::ptr_eq(&clients, &newest) {
            return result;
        }
        drop(result);
        newest.send(target, copy).await
    }

    fn not_older_than(&self, age: Duration) -> Arc<Clients> {
        let mut state = lock(&self.state);
        // New clients need a runtime.
        let is_due =
            state.checked.elapsed() >= age && tokio::runtime::Handle::try_current().is_ok();
        if let Some(file) = self.file.as_deref().filter(|_| is_due) {
            let fault = state.follow(file).err();
            if let Some(error) = fault.as_ref().filter(|_| fault != state.fault) {
                tracing::warn!(%error, "the former credentials stay in use");
            }
            (state.fault, state.checked) = (fault, Instant::now());
        }
        state.clients.clone()
    }
}

impl State {
    fn follow(&mut self, file: &Path) -> Result<(), InvalidKubeconfig> {
        let config = read_kubeconfig(file)?;
        if is_same_access(&config, &self.clients.config) {
            return Ok(());
        }
        // Users are the last part of a kubeconfig, so a half-written one can be valid without them.
        if has_credentials(&self.clients.config) && !has_credentials(&config) {
            return Err(InvalidKubeconfig::new(file, "has no credentials"));
        }
        let clients = Clients::for_file(file, config)?;
        // After a new token, endpoints must not be reached in another way until the next response.
        clients
            .is_hub
            .store(self.clients.is_hub() && clients.url() == self.clients.url(), Ordering::Relaxed);
        self.clients = Arc::new(clients);
        tracing::info!(file = %file.display(), "the kubeconfig has changed, and is used from now on");
        Ok(())
    }
}

impl Clients {
    /// The URL of the server, without the path of a workspace.
    pub(crate) fn url(&self) -> String {
        base_url(&self.config.cluster_url)
    }

    /// Whether a response has shown that the server is a hub, rather than the control plane itself.
    pub(crate) fn is_hub(&self) -> bool {
        self.is_hub.load(Ordering::Relaxed)
    }

    fn new(config: Config) -> Result<Self, kube::Error> {
        let clients = Self { config, by_target: Mutex::default(), is_hub: AtomicBool::new(false) };
        // This finds invalid certificates and keys before they replace valid ones.
        clients.client(&Target::Server)?;
        Ok(clients)
    }

    fn for_file(file: &Path, config: Config) -> Result<Self, InvalidKubeconfig> {
        Self::new(config).map_err(|error| {
            // The error itself can contain the output of a credential plugin.
            let fault = match error {
                kube::Error::Auth(_) => "has a user whose credentials cannot be loaded",
                kube::Error::InferKubeconfig(_) => {
                    "has an invalid certificate or key, or only one of them"
                }
                kube::Error::RustlsTls(_) => {
                    "has no usable certificate authority, or an invalid certificate or key"
                }
                _ => "has a `server` or `proxy-url` that is not supported",
            };
            InvalidKubeconfig::new(file, fault)
        })
    }

    async fn send(
        &self,
        target: &Target,
        request: Request<Body>,
    ) -> Result<Response<Body>, kube::Error> {
        let client = self.client(target)?;
        let response = tokio::time::timeout(TIMEOUT, client.send(request)).await;
        let silence = |_| {
            kube::Error::Service(format!("no response within {} seconds", TIMEOUT.as_secs()).into())
        };
        let response = response.map_err(silence)??;
        if *target == Target::Server && response.headers().contains_key(PASS_THROUGH) {
            self.is_hub.store(true, Ordering::Relaxed);
        }
        Ok(response)
    }

    fn client(&self, target: &Target) -> Result<Client, kube::Error> {
        let mut by_target = lock(&self.by_target);
        if let Some(client) = by_target.get(target) {
            return Ok(client.clone());
        }
        let mut config = self.config.clone();
        config.cluster_url = self.url().parse().map_err(invalid_uri)?;
        config.default_retry = false;
        match target {
            Target::Server => {}
            Target::Anonymous => config.auth_info = AuthInfo::default(),
            Target::Shard(origin) => {
                let shard = origin.parse().map_err(invalid_uri)?;
                if !is_as_safe(&shard, &config.cluster_url) {
                    let text = format!(
                        "the endpoint at {origin} does not use TLS, so it gets no credentials"
                    );
                    return Err(kube::Error::Service(text.into()));
                }
                (config.cluster_url, config.tls_server_name) = (shard, None);
            }
        }
        let client = Client::try_from(config)?;
        by_target.insert(target.clone(), client.clone());
        Ok(client)
    }
}

pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Scheme and authority, without credentials, which must not reach providers or the log.
pub(crate) fn origin(url: &http::Uri) -> String {
    let authority = url.authority().map_or("", http::uri::Authority::as_str);
    let host = authority.rsplit_once('@').map_or(authority, |(_, host)| host);
    format!("{}://{host}", url.scheme_str().unwrap_or("https"))
}

/// The URL without the path of a workspace, which administrators' kubeconfigs often have.
fn base_url(url: &http::Uri) -> String {
    let path = url.path().split("/clusters/").next().unwrap_or_default().trim_end_matches('/');
    format!("{}{path}", origin(url))
}

/// Credentials are only sent without TLS to the host to which the kubeconfig sends them that way.
fn is_as_safe(shard: &http::Uri, server: &http::Uri) -> bool {
    match (shard.scheme_str(), server.scheme_str()) {
        (Some("https"), _) => true,
        (Some("http"), Some("http")) => shard.host() == server.host(),
        _ => false,
    }
}

fn with_prefix(mut request: Request<Body>, prefix: &str) -> Result<Request<Body>, kube::Error> {
    let target = request.uri().path_and_query().map_or("/", |target| target.as_str());
    *request.uri_mut() = format!("{prefix}{target}").parse().map_err(invalid_uri)?;
    Ok(request)
}

/// `None` if the body is a stream.
fn copy_request(request: &Request<Body>) -> Option<Request<Body>> {
    let mut copy = Request::new(request.body().try_clone()?);
    *copy.method_mut() = request.method().clone();
    *copy.uri_mut() = request.uri().clone();
    *copy.headers_mut() = request.headers().clone();
    *copy.extensions_mut() = request.extensions().clone();
    Some(copy)
}

#[cfg(test)]
mod tests {
    use super::{base_url, is_as_safe};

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

    #[test]
    fn no_shard_gets_credentials_over_a_weaker_channel() {
        for (shard, server, expected) in [
            ("https://shard.example", "https://kcp.example", true),
            ("https://shard.example", "http://127.0.0.1:1", true),
            ("http://127.0.0.1:2", "http://127.0.0.1:1", true),
            ("http://shard.example", "http://127.0.0.1:1", false),
            ("http://kcp.example", "https://kcp.example", false),
            ("ftp://kcp.example", "http://kcp.example", false),
        ] {
            assert_eq!(
                is_as_safe(&shard.parse().unwrap(), &server.parse().unwrap()),
                expected,
                "{shard} {server}"
            );
        }
    }
}
