//! The shards that callers may name.
//!
//! A provider can write any address into its own endpoint slice. So the list only comes from
//! objects that no provider or tenant can write: the `Shard` objects of kcp, and the slice of the
//! hub's own export.

use super::request::EXPORTS;
use crate::platform::{CATALOGUE_EXPORT, CONTROLLERS};
use crate::recent::Recent;
use counterpart_hub_protocol::kinds::{APIExportEndpointSlice, Endpoint, EndpointSliceStatus};
use counterpart_hub_protocol::{ControlPlane, VirtualWorkspace, error_text};
use http::Uri;
use kube::Api;
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, ListParams};
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

/// A removed shard is reached this much longer. A new one is found at once.
const MEMORY: Duration = Duration::from_secs(30);

#[derive(Clone)]
pub(super) struct Shard {
    /// Host and port, as in endpoint slices.
    authority: String,
    /// `None` if the hub reaches it through the server of its kubeconfig.
    pub(super) direct_url: Option<Uri>,
}

pub(super) struct ShardList {
    plane: ControlPlane,
    recent: Recent<(), Arc<[Shard]>>,
    last_read: Mutex<Option<Arc<[Shard]>>>,
}

impl ShardList {
    pub(super) fn new(plane: ControlPlane) -> Self {
        Self { plane, recent: Recent::new(MEMORY, 2), last_read: Mutex::default() }
    }

    pub(super) async fn find(&self, authority: &str) -> Result<Option<Shard>, kube::Error> {
        let is_named = |shard: &Shard| shard.authority.eq_ignore_ascii_case(authority);
        let has_shard = |shards: &Arc<[Shard]>| shards.iter().any(is_named);
        let shards =
            self.recent.get_or_confirm((), has_shard, Box::pin(self.read_or_keep())).await?;
        Ok(shards.iter().find(|shard| is_named(shard)).cloned())
    }

    /// The list is stored on some of the shards, and the others must stay reachable while those are
    /// down.
    async fn read_or_keep(&self) -> Result<Arc<[Shard]>, kube::Error> {
        let result = self.read().await;
        let mut last_read = self.last_read.lock();
        match result {
            Ok(shards) => Ok(last_read.insert(shards).clone()),
            Err(error) => {
                tracing::warn!(error = error_text(&error), "the list of shards cannot be read");
                last_read.clone().ok_or(error)
            }
        }
    }

    /// Completes the hub's slice to all shards, so that each is reached in the same way as for the
    /// hub's own watches.
    async fn read(&self) -> Result<Arc<[Shard]>, kube::Error> {
        let mut slice =
            self.plane.objects::<APIExportEndpointSlice>(CONTROLLERS).get(CATALOGUE_EXPORT).await?;
        let mut urls = self.urls_of_shard_objects().await?;
        urls.extend(slice.endpoints().iter().map(|endpoint| base_url(&endpoint.url).to_owned()));
        let endpoint = |url: &String| Endpoint {
            url: format!("{url}{EXPORTS}{CONTROLLERS}/{CATALOGUE_EXPORT}"),
        };
        slice.status = Some(EndpointSliceStatus { endpoints: urls.iter().map(endpoint).collect() });
        Ok(self.plane.virtual_workspaces(&slice).await.iter().filter_map(Shard::serving).collect())
    }

    /// The slice lacks shards that only have tenants.
    async fn urls_of_shard_objects(&self) -> Result<BTreeSet<String>, kube::Error> {
        let kind =
            ApiResource::from_gvk(&GroupVersionKind::gvk("core.kcp.io", "v1alpha1", "Shard"));
        let objects = Api::<DynamicObject>::all_with(self.plane.workspace("root"), &kind);
        let shards = match objects.list(&ListParams::default()).await {
            // The embedded control plane lacks the kind, and the hub's account may only administer
            // `root:kedge`.
            Err(kube::Error::Api(status)) if matches!(status.code, 403 | 404) => Vec::new(),
            list => list?.items,
        };
        let urls =
            shards.iter().filter_map(|shard| shard.data["spec"]["virtualWorkspaceURL"].as_str());
        Ok(urls.map(|url| base_url(url).to_owned()).collect())
    }
}

impl Shard {
    fn serving(workspace: &VirtualWorkspace) -> Option<Self> {
        let url: Uri = base_url(workspace.url()).parse().ok()?;
        let authority = url.authority()?.to_string();
        Some(Self { authority, direct_url: workspace.shard().map(|_| url) })
    }
}

fn base_url(url: &str) -> &str {
    url.split_once(EXPORTS).map_or(url, |(base, _)| base).trim_end_matches('/')
}
