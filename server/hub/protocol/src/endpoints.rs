//! The virtual workspaces of an export: one for each shard on which a workspace binds it.
//!
//! The endpoints of shards differ only by their host. kcp's front proxy passes everything below
//! `/services` to one fixed backend, so it cannot stand in for them, and each shard has to be
//! reached at the host that it announces.
//!
//! A kcp with a single shard, however, often announces an address that is useless to its clients,
//! such as that of its pod. The only endpoint of a slice is therefore reached through the server of
//! the kubeconfig in two cases:
//!
//! - Its host cannot be reached, or rejects the credentials. It is tried again after
//!   [`RECHECK_INTERVAL`].
//! - The server of the kubeconfig uses no TLS. That is not kcp itself, but a proxy that the
//!   operator has chosen.
//!
//! A host that has responded once, or that is known to be one of several, is never bypassed: the
//! other server would show the objects of another shard, or none, where the truth is that this
//! shard is down.
//!
//! If the server of the kubeconfig is a hub, none of this applies: it has each shard below
//! `/shards/<host and port>`.

use crate::connection::{Connection, Target, lock, origin};
use crate::errors::error_text;
use crate::kinds::{APIExportEndpointSlice, Endpoint};
use crate::{ControlPlane, watch_config, watch_objects};
use futures::future::{AbortHandle, abortable};
use futures::stream::{BoxStream, FuturesUnordered};
use futures::{Stream, StreamExt};
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams};
use kube::runtime::watcher::{self, Event};
use kube::{Api, Client};
use std::collections::HashMap;
use std::fmt;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tokio::time::timeout;

const PROBE_TIMEOUT: Duration = Duration::from_secs(3);
const RECHECK_INTERVAL: Duration = Duration::from_secs(30);

/// The objects of an export on one shard. Two are equal if they have the same endpoint and reach it
/// in the same way.
#[derive(Clone)]
pub struct VirtualWorkspace {
    connection: Arc<Connection>,
    url: String,
    pub(crate) target: Target,
    path: String,
}

/// What is known about the hosts that endpoints have named, by their scheme and authority.
#[derive(Default)]
pub(crate) struct Hosts(Mutex<HashMap<String, Host>>);

#[derive(Clone, Copy)]
enum Host {
    Direct,
    Bypassed { since: Instant },
}

impl VirtualWorkspace {
    /// The URL in the endpoint slice.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// A client for the objects in one logical cluster of this shard, or in all that bind the
    /// export if `cluster` is `*`.
    pub fn client(&self, cluster: &str) -> Client {
        self.connection.client(self.target.clone(), format!("{}/clusters/{cluster}", self.path))
    }

    fn through_hub(self) -> Self {
        let Target::Shard(origin) = &self.target else { return self };
        let Some((_, authority)) = origin.split_once("://") else { return self };
        let path = self.path.find("/services/apiexport/").and_then(|start| self.path.get(start..));
        let path = format!("/shards/{authority}{}", path.unwrap_or(&self.path));
        Self { target: Target::Server, path, ..self }
    }

    /// Any response except 401 shows that the host is there, has a valid certificate, and knows the
    /// account.
    async fn probe(&self) -> Result<(), kube::Error> {
        let request =
            http::Request::get("/version").body(Vec::new()).map_err(kube::Error::HttpError)?;
        match timeout(PROBE_TIMEOUT, self.client("*").request_text(request)).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(kube::Error::Api(status))) if status.code != 401 => Ok(()),
            Ok(Err(error)) => Err(error),
            Err(elapsed) => Err(kube::Error::Service(elapsed.into())),
        }
    }
}

impl PartialEq for VirtualWorkspace {
    fn eq(&self, other: &Self) -> bool {
        self.url == other.url && self.target == other.target && self.path == other.path
    }
}

impl fmt::Debug for VirtualWorkspace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("VirtualWorkspace").field(&self.url).finish()
    }
}

impl ControlPlane {
    /// The virtual workspaces of all endpoints of a slice, in its order.
    ///
    /// Their hosts receive the credentials of the kubeconfig, so only pass slices that no less
    /// trusted account can write. They are verified with the authority of the kubeconfig. An
    /// endpoint that is invalid, or that lacks TLS where the kubeconfig has it, gets clients that
    /// fail with this reason.
    pub async fn virtual_workspaces(
        &self,
        slice: &APIExportEndpointSlice,
    ) -> Vec<VirtualWorkspace> {
        self.reach(slice.endpoints()).await
    }

    /// Runs `work` for each endpoint of a slice, and drops its future when the endpoint leaves the
    /// slice. Never returns.
    ///
    /// `observe` receives the present endpoints before their work starts, possibly more than once.
    /// It also receives the reason whenever the slice cannot be read; the work on the known
    /// endpoints goes on meanwhile. A missing slice has no endpoints. See
    /// [`virtual_workspaces`](Self::virtual_workspaces) for which slices to trust.
    pub async fn follow_endpoints<F: Future<Output = ()>>(
        &self,
        workspace: &str,
        slice_name: &str,
        mut observe: impl FnMut(Result<Vec<VirtualWorkspace>, watcher::Error>),
        work: impl Fn(VirtualWorkspace) -> F,
    ) {
        let mut updates = self.watch_endpoints(workspace, slice_name).boxed();
        let mut running: Vec<(VirtualWorkspace, AbortHandle)> = Vec::new();
        let mut futures = FuturesUnordered::new();
        loop {
            let update = tokio::select! {
                Some(update) = updates.next() => update,
                Some(_) = futures.next() => continue,
            };
            let present = match update {
                Ok(present) => present,
                Err(error) => {
                    observe(Err(error));
                    continue;
                }
            };
            running
                .extract_if(.., |(endpoint, _)| !present.contains(endpoint))
                .for_each(|(_, work)| work.abort());
            observe(Ok(present.clone()));
            for endpoint in present {
                if running.iter().all(|(known, _)| *known != endpoint) {
                    let (future, handle) = abortable(work(endpoint.clone()));
                    futures.push(future);
                    running.push((endpoint, handle));
                }
            }
        }
    }

    /// Reports the endpoints after each change, and also regularly, so that a bypassed host is
    /// tried again.
    fn watch_endpoints(
        &self,
        workspace: &str,
        name: &str,
    ) -> impl Stream<Item = Result<Vec<VirtualWorkspace>, watcher::Error>> + Send + use<> {
        let config = watch_config().fields(&format!("metadata.name={name}"));
        let events =
            watch_objects(self.objects::<APIExportEndpointSlice>(workspace), config).boxed();
        let state = (self.clone(), SliceWatch { events, endpoints: Vec::new(), is_current: false });
        futures::stream::unfold(state, |(plane, mut slice)| async move {
            let update = match slice.wait().await {
                Ok(()) => Ok(plane.reach(&slice.endpoints).await),
                Err(error) => Err(error),
            };
            Some((update, (plane, slice)))
        })
    }

    async fn reach(&self, endpoints: &[Endpoint]) -> Vec<VirtualWorkspace> {
        let clients = self.connection.present();
        let server = clients.url();
        let mut workspaces: Vec<_> =
            endpoints.iter().map(|endpoint| self.as_announced(endpoint, &server)).collect();
        if clients.is_hub() {
            return workspaces.into_iter().map(VirtualWorkspace::through_hub).collect();
        }
        if let [only] = &mut workspaces[..] {
            if self.is_bypassed(only, &server).await {
                only.target = Target::Server;
            }
            return workspaces;
        }
        for workspace in &workspaces {
            if let Target::Shard(host) = &workspace.target {
                lock(&self.hosts.0).insert(host.clone(), Host::Direct);
            }
        }
        workspaces
    }

    fn as_announced(&self, endpoint: &Endpoint, server: &str) -> VirtualWorkspace {
        let url = endpoint.url.trim_end_matches('/');
        let (target, path) = match (url.strip_prefix(server), url.parse::<http::Uri>()) {
            (Some(path), _) if path.starts_with('/') => (Target::Server, path.to_owned()),
            (_, Ok(url)) => (Target::Shard(origin(&url)), url.path().to_owned()),
            // Each request then fails with the error of the parser.
            (_, Err(_)) => (Target::Shard(url.to_owned()), url.to_owned()),
        };
        VirtualWorkspace {
            connection: self.connection.clone(),
            url: endpoint.url.clone(),
            target,
            path,
        }
    }

    async fn is_bypassed(&self, only: &VirtualWorkspace, server: &str) -> bool {
        let Target::Shard(host) = &only.target else { return false };
        let known = lock(&self.hosts.0).get(host).copied();
        // Behind a proxy that adds a path, kcp announces the right host without that path.
        let is_same_host = server.starts_with(&format!("{host}/"));
        match known {
            Some(Host::Direct) => return false,
            Some(Host::Bypassed { since }) if since.elapsed() < RECHECK_INTERVAL => return true,
            _ if server.starts_with("http://") || is_same_host => return true,
            _ => {}
        }
        let probed = match only.probe().await {
            Err(_) if self.has_several_shards().await => Ok(()),
            probed => probed,
        };
        if let (Err(error), None) = (&probed, known) {
            let reason = error_text(error);
            tracing::info!(
                host,
                reason,
                "the only endpoint is reached through the server of the kubeconfig instead"
            );
        }
        let mut hosts = lock(&self.hosts.0);
        let state = hosts.entry(host.clone()).or_insert(Host::Bypassed { since: Instant::now() });
        // Another probe may have succeeded in the meantime.
        if let Host::Bypassed { .. } = state {
            *state = if probed.is_ok() {
                Host::Direct
            } else {
                Host::Bypassed { since: Instant::now() }
            };
        }
        matches!(state, Host::Bypassed { .. })
    }

    /// A slice only names the shards that bind its export. Only an administrator may list all, so
    /// others get `false`.
    async fn has_several_shards(&self) -> bool {
        let kind =
            ApiResource::from_gvk(&GroupVersionKind::gvk("core.kcp.io", "v1alpha1", "Shard"));
        let shards = Api::<DynamicObject>::all_with(self.workspace("root"), &kind);
        shards.list(&ListParams::default()).await.is_ok_and(|shards| shards.items.len() > 1)
    }
}

struct SliceWatch {
    events: BoxStream<'static, Result<Event<APIExportEndpointSlice>, watcher::Error>>,
    endpoints: Vec<Endpoint>,
    /// Whether `endpoints` comes from a complete list, and the watch has not failed since.
    is_current: bool,
}

impl SliceWatch {
    /// Waits until the endpoints are known and may have changed, or have been the same for
    /// [`RECHECK_INTERVAL`].
    async fn wait(&mut self) -> Result<(), watcher::Error> {
        loop {
            match timeout(RECHECK_INTERVAL, self.events.next()).await.ok().flatten() {
                Some(Ok(Event::Init)) => (self.endpoints, self.is_current) = (Vec::new(), false),
                Some(Ok(Event::InitApply(slice) | Event::Apply(slice))) => {
                    self.endpoints = slice.endpoints().to_vec();
                }
                Some(Ok(Event::InitDone)) => self.is_current = true,
                Some(Ok(Event::Delete(_))) => self.endpoints.clear(),
                Some(Err(error)) => {
                    self.is_current = false;
                    return Err(error);
                }
                None => {}
            }
            if self.is_current {
                return Ok(());
            }
        }
    }
}
