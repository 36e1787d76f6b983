//! Finds the workspaces of a caller. kcp has no index of members, so this takes a review in each workspace.

use super::user::User;
use super::{CONCURRENCY, MEMORY, Right, Tenants, if_present, keep_allowed};
use crate::platform::TENANTS;
use crate::recent::Recent;
use counterpart::server::Caller;
use counterpart_hub_protocol::kinds::Workspace;
use counterpart_hub_protocol::token::Tenant;
use futures::{StreamExt, TryStreamExt, stream};
use kube::ResourceExt;
use kube::api::ListParams;
use std::sync::Arc;
use tokio::sync::Semaphore;

/// The number of organizations that one search reads, and of workspaces that it asks about.
const LIMIT: usize = 250;
/// Requests to the control plane that all searches together may have open.
const OPEN_REQUESTS: usize = 16;

/// Workspaces, sorted by organization and name.
#[derive(Debug, Clone, Default)]
pub(crate) struct Workspaces {
    pub(crate) tenants: Vec<Tenant>,
    /// The search has ended at its limit.
    pub(crate) is_partial: bool,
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
}

/// Clones share their memory.
#[derive(Clone)]
pub(crate) struct Directory {
    tenants: Tenants,
    open_requests: Arc<Semaphore>,
    /// All workspaces, or those of one organization.
    existing: Recent<Option<String>, Arc<Workspaces>>,
    accessible: Recent<(User, Option<String>), Arc<Workspaces>>,
}

impl Directory {
    pub(crate) fn new(tenants: Tenants) -> Self {
        let open_requests = Arc::new(Semaphore::new(OPEN_REQUESTS));
        Self { tenants, open_requests, existing: Recent::new(MEMORY, 1000), accessible: Recent::new(MEMORY, 1000) }
    }

    /// The workspaces that a caller could enter a few seconds ago, in one organization or in all.
    pub(crate) async fn accessible(&self, caller: &Caller, org: Option<&str>) -> Result<Arc<Workspaces>, kube::Error> {
        let Some(user) = User::from_caller(caller) else { return Ok(Arc::default()) };
        self.accessible.get_or_load((user, org.map(str::to_owned)), Box::pin(self.review_all(caller, org))).await
    }

    async fn review_all(&self, caller: &Caller, org: Option<&str>) -> Result<Arc<Workspaces>, kube::Error> {
        self.tenants.require_started().await?;
        let all = self.existing.get_or_load(org.map(str::to_owned), Box::pin(self.read_all(org))).await?;
        let answers: Vec<_> = all.tenants.iter().map(|tenant| self.may_enter(caller, tenant)).collect();
        let tenants = keep_allowed(&all.tenants, answers).await?;
        Ok(Arc::new(Workspaces { tenants, is_partial: all.is_partial }))
    }

    async fn may_enter(&self, caller: &Caller, tenant: &Tenant) -> Result<bool, kube::Error> {
        let _permit = self.open_requests.acquire().await;
        self.tenants.allows(caller, tenant, Right::Enter).await
    }

    async fn read_all(&self, org: Option<&str>) -> Result<Arc<Workspaces>, kube::Error> {
        let mut all = Workspaces::default();
        let orgs = if let Some(org) = org {
            vec![org.to_owned()]
        } else {
            let orgs = self.children(TENANTS).await?;
            all.is_partial = orgs.is_partial;
            orgs.ready.into_iter().map(|org| org.name).collect()
        };
        let reads: Vec<_> = orgs.into_iter().map(|org| self.read_organization(org)).collect();
        let mut reads = stream::iter(reads).buffered(CONCURRENCY);
        while let Some(own) = reads.try_next().await? {
            all.tenants.extend(own.tenants);
            all.is_partial |= own.is_partial;
            if all.tenants.len() > LIMIT {
                all.tenants.truncate(LIMIT);
                all.is_partial = true;
                break;
            }
        }
        Ok(Arc::new(all))
    }

    async fn read_organization(&self, org: String) -> Result<Workspaces, kube::Error> {
        let Children { ready, is_partial } = self.children(&format!("{TENANTS}:{org}")).await?;
        let tenant = |child: Child| Tenant { org: org.clone(), workspace: child.name, cluster: child.cluster };
        Ok(Workspaces { tenants: ready.into_iter().map(tenant).collect(), is_partial })
    }

    async fn children(&self, parent: &str) -> Result<Children, kube::Error> {
        let _permit = self.open_requests.acquire().await;
        let first_page = ListParams { limit: u32::try_from(LIMIT).ok(), ..ListParams::default() };
        let list = self.tenants.plane.objects::<Workspace>(parent).list(&first_page).await;
        let Some(list) = if_present(list)? else { return Ok(Children::default()) };
        let child = |own: &Workspace| Some(Child { name: own.name_any(), cluster: own.ready_cluster()?.to_owned() });
        let mut ready: Vec<_> = list.items.iter().filter_map(child).collect();
        ready.sort_by(|one, other| one.name.cmp(&other.name));
        Ok(Children { ready, is_partial: list.metadata.continue_.is_some_and(|token| !token.is_empty()) })
    }
}
