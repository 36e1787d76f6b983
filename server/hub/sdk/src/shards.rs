//! Finds the shard of a tenant.
//!
//! The endpoint slice of an export has one endpoint for each shard with tenants. An endpoint only
//! serves the tenants of its own shard, and kcp does not tell which these are, so the provider asks
//! all endpoints for the tenant's binding.

use crate::provider::lock;
use crate::{Error, Provider};
use counterpart_hub_protocol::VirtualWorkspace;
use counterpart_hub_protocol::kinds::APIBinding;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use kube::api::ListParams;
use kube::{Api, Client};
use std::collections::HashMap;
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// Requests read the slice again when it is older than this.
const SLICE_LIFETIME: Duration = Duration::from_secs(2);
/// All tenants are looked for again after this time, which also forgets those that have left.
const HOME_LIFETIME: Duration = Duration::from_mins(1);

#[derive(Default)]
pub(crate) struct Shards(Mutex<State>);

#[derive(Default)]
struct State {
    /// The endpoints of the last slice that had any. A slice is briefly empty or missing when it is
    /// replaced.
    endpoints: Vec<VirtualWorkspace>,
    endpoints_expire: Option<Instant>,
    /// The endpoints of tenants, by the ids of their logical clusters.
    homes: HashMap<String, VirtualWorkspace>,
    homes_expire: Option<Instant>,
}

impl Shards {
    /// Takes the present endpoints of the slice.
    pub(crate) fn update(&self, endpoints: Vec<VirtualWorkspace>) {
        let mut state = lock(&self.0);
        if !endpoints.is_empty() {
            state.endpoints = endpoints;
            state.endpoints_expire = Some(Instant::now() + SLICE_LIFETIME);
        }
    }

    /// Whether the caller should read the slice. Other callers use the known endpoints meanwhile.
    fn begin_refresh(&self) -> bool {
        let mut state = lock(&self.0);
        renew(&mut state.endpoints_expire, SLICE_LIFETIME) || state.endpoints.is_empty()
    }

    fn known_home(&self, cluster: &str) -> Option<VirtualWorkspace> {
        let mut state = lock(&self.0);
        if renew(&mut state.homes_expire, HOME_LIFETIME) {
            state.homes.clear();
        }
        state.homes.get(cluster).filter(|home| state.endpoints.contains(home)).cloned()
    }
}

/// Moves a time of expiry that has passed, and returns whether it did.
fn renew(expiry: &mut Option<Instant>, lifetime: Duration) -> bool {
    let now = Instant::now();
    let has_passed = expiry.is_none_or(|expiry| expiry <= now);
    if has_passed {
        *expiry = Some(now + lifetime);
    }
    has_passed
}

impl Provider {
    /// A client for the provider's kinds, and for those of accepted claims, in the logical cluster
    /// of a tenant.
    ///
    /// The client is for the shard that has the tenant now, so get a new one for each task.
    pub async fn tenant_workspace(&self, cluster: &str) -> Result<Client, Error> {
        match self.endpoints().await?.as_slice() {
            [] => Err(Error::NotEnabled),
            [only] => Ok(only.client(cluster)),
            _ if cluster == "*" => {
                Err(Error::invalid("the cluster `*`", "the tenants are on several shards"))
            }
            several => {
                if let Some(home) = self.0.shards.known_home(cluster) {
                    return Ok(home.client(cluster));
                }
                let home = find_home(several, cluster).await?;
                lock(&self.0.shards.0).homes.insert(cluster.to_owned(), home.clone());
                Ok(home.client(cluster))
            }
        }
    }

    async fn endpoints(&self) -> Result<Vec<VirtualWorkspace>, Error> {
        let plane = self.plane()?;
        let shards = &self.0.shards;
        if shards.begin_refresh() {
            match self.slices().get_opt(self.export_name()?).await {
                Ok(Some(slice)) => shards.update(plane.virtual_workspaces(&slice).await),
                Err(error) if lock(&shards.0).endpoints.is_empty() => return Err(error.into()),
                // The shards of tenants may work although that of the provider does not.
                Ok(None) | Err(_) => {}
            }
        }
        Ok(lock(&shards.0).endpoints.clone())
    }
}

/// Asks all endpoints at once, so that a shard that is down does not delay the tenants of the
/// others.
async fn find_home<'e>(
    endpoints: &'e [VirtualWorkspace],
    cluster: &str,
) -> Result<&'e VirtualWorkspace, Error> {
    let mut responses = FuturesUnordered::new();
    for endpoint in endpoints {
        let bindings = Api::<APIBinding>::all(endpoint.client(cluster));
        responses
            .push(async move { bindings.list(&ListParams::default()).await.map(|_| endpoint) });
    }
    let mut failure = Error::NotEnabled;
    while let Some(response) = responses.next().await {
        match response {
            Ok(home) => return Ok(home),
            Err(kube::Error::Api(status)) if matches!(status.code, 403 | 404) => {}
            Err(error) => failure = error.into(),
        }
    }
    Err(failure)
}
