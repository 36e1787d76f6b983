//! Finds the workspaces of a caller. kcp has no index of members, so this takes a review in each
//! workspace.
//!
//! Workspaces on a shard that is down are skipped, and the result is then marked as partial.

use super::user::User;
use super::{CONCURRENCY, MEMORY, Right, Tenants, if_present};
use crate::platform::TENANTS;
use crate::recent::Recent;
use counterpart::server::Caller;
use counterpart_hub_protocol::kinds::Workspace;
use counterpart_hub_protocol::token::Tenant;
use counterpart_hub_protocol::{error_text, is_unavailable};
use futures::{StreamExt, TryStreamExt, stream};
use kube::ResourceExt;
use kube::api::ListParams;
use std::collections::HashMap;
use std::sync::Arc;
use tokio::sync::Semaphore;

/// The number of organizations that one search reads, and of workspaces that it asks about.
const LIMIT: usize = 250;
/// Requests to the control plane that all searches together may have open.
const OPEN_REQUESTS: usize = 16;
/// The annotation with which kcp identifies the shard of a workspace.
const SHARD: &str = "internal.tenancy.kcp.io/shard";

/// Workspaces, sorted by organization and name.
#[derive(Debug, Clone, Default)]
pub(crate) struct Workspaces {
    pub(crate) tenants: Vec<Tenant>,
    /// The search has ended at its limit, or has skipped a workspace.
    pub(crate) is_partial: bool,
    /// The shards of the workspaces, by their logical clusters.
    shards: HashMap<String, String>,
}

/// The workspaces directly below another one that are ready, sorted by name.
#[derive(Default)]
struct Children {
    ready: Vec<Child>,
    is_partial: bool,
}

struct Child {
    name: String,
    cluster: String,
    shard: Option<String>,
}

/// Clones share their memory.
#[derive(Clone)]
pub(crate) struct Directory {
    tenants: Tenants,
    open_requests: Arc<Semaphore>,
    /// All workspaces, or those of one organization.
    existing: Recent<Option<String>, Arc<Workspaces>>,
    accessible: Recent<(User, Option<String>), Arc<Workspaces>>,
    /// Shards that have just failed to respond. Waiting for each of their workspaces would outlast
    /// the search.
    silent_shards: Recent<String, ()>,
}

impl Directory {
    pub(crate) fn new(tenants: Tenants) -> Self {
        let open_requests = Arc::new(Semaphore::new(OPEN_REQUESTS));
        Self {
            tenants,
            open_requests,
            existing: Recent::new(MEMORY, 1000),
            accessible: Recent::new(MEMORY, 1000),
            silent_shards: Recent::new(MEMORY, 1000),
        }
    }

    /// The workspaces that a caller could enter a few seconds ago, in one organization or in all.
    pub(crate) async fn accessible(
        &self,
        caller: &Caller,
        org: Option<&str>,
    ) -> Result<Arc<Workspaces>, kube::Error> {
        let Some(user) = User::from_caller(caller) else { return Ok(Arc::default()) };
        self.accessible
            .get_or_load((user, org.map(str::to_owned)), Box::pin(self.review_all(caller, org)))
            .await
    }

    async fn review_all(
        &self,
        caller: &Caller,
        org: Option<&str>,
    ) -> Result<Arc<Workspaces>, kube::Error> {
        self.tenants.require_started().await?;
        let all =
            self.existing.get_or_load(org.map(str::to_owned), Box::pin(self.read_all(org))).await?;
        let answers: Vec<_> =
            all.tenants.iter().map(|tenant| self.may_enter(caller, tenant, &all)).collect();
        let answers: Vec<Option<bool>> =
            stream::iter(answers).buffered(CONCURRENCY).try_collect().await?;
        let is_partial = all.is_partial || answers.contains(&None);
        let allowed = all.tenants.iter().zip(answers).filter(|(_, answer)| *answer == Some(true));
        let tenants = allowed.map(|(tenant, _)| tenant.clone()).collect();
        Ok(Arc::new(Workspaces { tenants, is_partial, ..Workspaces::default() }))
    }

    async fn may_enter(
        &self,
        caller: &Caller,
        tenant: &Tenant,
        all: &Workspaces,
    ) -> Result<Option<bool>, kube::Error> {
        let review = Box::pin(self.tenants.allows(caller, tenant, Right::Enter));
        self.if_available(all.shards.get(&tenant.cluster).cloned(), review).await
    }

    /// Sends a request to a workspace on this shard; `None` if it is unavailable.
    async fn if_available<T>(
        &self,
        shard: Option<String>,
        request: impl Future<Output = Result<T, kube::Error>>,
    ) -> Result<Option<T>, kube::Error> {
        let _permit = self.open_requests.acquire().await;
        if shard.as_ref().is_some_and(|shard| self.silent_shards.get(shard).is_some()) {
            return Ok(None);
        }
        let error = match request.await {
            Err(error) if is_unavailable(&error) => error,
            result => return result.map(Some),
        };
        tracing::warn!(
            error = error_text(&error),
            "the search for workspaces skips one that is unavailable"
        );
        if let (kube::Error::Service(_), Some(shard)) = (error, shard) {
            self.silent_shards.insert(shard, ());
        }
        Ok(None)
    }

    async fn read_all(&self, org: Option<&str>) -> Result<Arc<Workspaces>, kube::Error> {
        if let Some(org) = org {
            // Without this organization there is nothing to show, so the caller gets the failure
            // and tries again.
            let _permit = self.open_requests.acquire().await;
            return self.read_organization(org).await.map(Arc::new);
        }
        let orgs = self.children(TENANTS).await?;
        let mut all = Workspaces { is_partial: orgs.is_partial, ..Workspaces::default() };
        let reads: Vec<_> = orgs.ready.into_iter().map(|org| self.read_if_available(org)).collect();
        let mut reads = stream::iter(reads).buffered(CONCURRENCY);
        while let Some(own) = reads.try_next().await? {
            all.tenants.extend(own.tenants);
            all.shards.extend(own.shards);
            all.is_partial |= own.is_partial;
            if all.tenants.len() > LIMIT {
                all.tenants.truncate(LIMIT);
                all.is_partial = true;
                break;
            }
        }
        Ok(Arc::new(all))
    }

    async fn read_if_available(&self, org: Child) -> Result<Workspaces, kube::Error> {
        let found =
            self.if_available(org.shard, Box::pin(self.read_organization(&org.name))).await?;
        Ok(found.unwrap_or_else(|| Workspaces { is_partial: true, ..Workspaces::default() }))
    }

    async fn read_organization(&self, org: &str) -> Result<Workspaces, kube::Error> {
        let Children { ready, is_partial } = self.children(&format!("{TENANTS}:{org}")).await?;
        let shards = ready
            .iter()
            .filter_map(|child| Some((child.cluster.clone(), child.shard.clone()?)))
            .collect();
        let tenant = |child: Child| Tenant {
            org: org.to_owned(),
            workspace: child.name,
            cluster: child.cluster,
        };
        Ok(Workspaces { tenants: ready.into_iter().map(tenant).collect(), is_partial, shards })
    }

    async fn children(&self, parent: &str) -> Result<Children, kube::Error> {
        let first_page = ListParams { limit: u32::try_from(LIMIT).ok(), ..ListParams::default() };
        let list = self.tenants.plane.objects::<Workspace>(parent).list(&first_page).await;
        let Some(list) = if_present(list)? else { return Ok(Children::default()) };
        let child = |own: &Workspace| {
            let shard = own.annotations().get(SHARD).cloned();
            Some(Child { name: own.name_any(), cluster: own.ready_cluster()?.to_owned(), shard })
        };
        let mut ready: Vec<_> = list.items.iter().filter_map(child).collect();
        ready.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(Children {
            ready,
            is_partial: list.metadata.continue_.is_some_and(|token| !token.is_empty()),
        })
    }
}
