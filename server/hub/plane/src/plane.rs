//! A running control plane.

use crate::http;
use crate::kind::BUILT_IN;
use crate::state::{State, random_text};
use crate::store::Store;
use crate::table;
use crate::watch::Changes;
use axum::serve::ListenerExt as _;
use parking_lot::{Mutex, MutexGuard};
use serde_json::json;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

/// Settings of a control plane. The defaults suit tests.
#[derive(Debug, Clone)]
pub struct Settings {
    /// By default a free port of the loopback interface.
    pub listen: SocketAddr,
    /// The address that clients use, if it is not `listen`, such as `http://plane.example:6443`.
    pub url: Option<String>,
    /// By default a random one.
    pub admin_token: Option<String>,
    /// Keeps all objects. Without a file they are lost at the end.
    pub data: Option<PathBuf>,
}

impl Default for Settings {
    fn default() -> Self {
        Self { listen: (Ipv4Addr::LOCALHOST, 0).into(), url: None, admin_token: None, data: None }
    }
}

/// A control plane that accepts requests until it is dropped.
#[derive(Debug)]
pub struct Plane {
    url: String,
    admin_token: String,
    shared: Shared,
    server: Option<JoinHandle<io::Result<()>>>,
    _stop_on_drop: oneshot::Sender<()>,
}

#[derive(Debug, Clone)]
pub(crate) struct Shared(Arc<Mutex<State>>);

impl Shared {
    pub(crate) fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock()
    }
}

impl Plane {
    /// Starts within the current Tokio runtime.
    pub async fn start(settings: Settings) -> io::Result<Self> {
        let listener = TcpListener::bind(settings.listen).await?;
        let address = listener.local_addr()?;
        let url = settings.url.map_or_else(
            || format!("http://{address}"),
            |url| url.trim_end_matches('/').to_owned(),
        );
        let store = settings.data.as_deref().map_or_else(|| Ok(Store::default()), Store::load)?;
        let admin_token = settings.admin_token.unwrap_or_else(|| random_text(40));
        // Bindings look for conflicts with other kinds, so those are defined first.
        let mut keys: Vec<_> = store.keys().cloned().collect();
        keys.sort_by_key(|key| key.table == table::BINDINGS);
        let mut state = State {
            queue: keys.into(),
            store,
            changes: Changes::new(),
            url: url.clone(),
            admin_token: admin_token.clone(),
            kinds: BUILT_IN.clone(),
            ..State::default()
        };
        state.create_root();
        state.settle()?;
        let shared = Shared(Arc::new(Mutex::new(state)));
        let (stop, stopped) = oneshot::channel();
        let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
        let server = axum::serve(listener, http::router(shared.clone()));
        let server = tokio::spawn(
            server
                .with_graceful_shutdown(async { stopped.await.unwrap_or_default() })
                .into_future(),
        );
        Ok(Self { url, admin_token, shared, server: Some(server), _stop_on_drop: stop })
    }

    /// Stops like a drop, and returns when the address is free for another control plane.
    ///
    /// To restart it, await this and start another with the same `listen` and `data`. As on kcp,
    /// the administrator then has a new token unless `admin_token` is set, and the tokens of
    /// service accounts stay valid.
    pub async fn stop(mut self) {
        if let Some(server) = self.server.take() {
            // A graceful end would wait for clients that do not read their responses.
            server.abort();
            drop(server.await);
        }
    }

    /// The base address, such as `http://127.0.0.1:6443`. The address of a workspace is
    /// `URL/clusters/ID`.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The token of the user `kcp-admin`, who may do everything.
    pub fn admin_token(&self) -> &str {
        &self.admin_token
    }

    /// A configuration for `kubectl` and client libraries, with the contexts `root` and `base` of a
    /// kcp.
    ///
    /// The address contains the token too, because `kubectl` sends tokens over TLS only.
    pub fn kubeconfig(&self) -> String {
        let url = self.url.replacen("://", &format!("://kcp-admin:{}@", self.admin_token), 1);
        let cluster = |name: &str, path: &str| json!({"name": name, "cluster": {"server": format!("{url}{path}")}});
        let context =
            |name: &str| json!({"name": name, "context": {"cluster": name, "user": "kcp-admin"}});
        let config = json!({
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "root",
            "clusters": [cluster("root", "/clusters/root"), cluster("base", "")],
            "contexts": [context("root"), context("base")],
            "users": [{"name": "kcp-admin", "user": {"token": self.admin_token}}],
        });
        format!("{config:#}\n")
    }

    /// The number of requests about objects so far.
    pub fn requests(&self) -> u64 {
        self.shared.lock().requests
    }

    /// The version of the latest change, which every write increases.
    pub fn version(&self) -> u64 {
        self.shared.lock().changes.version
    }
}

impl Drop for Plane {
    fn drop(&mut self) {
        // Ends all watches, and unlocks the data file.
        *self.shared.lock() = State::default();
    }
}
