//! Tenants' workspaces, and what users may do in them.
//!
//! The hub has no list of members and reads no roles. It asks the control plane with a
//! SubjectAccessReview, so a user has the same rights here as with `kubectl`.

mod accounts;
mod directory;
mod reserved;
mod right;
mod user;
mod user_name;

pub(crate) use self::directory::Directory;
pub(crate) use self::reserved::{Objection, TokenGate, allows_reserved_names};
pub(crate) use self::right::Right;
pub(crate) use self::user::Groups;
pub(crate) use self::user_name::UserNameRule;

use self::accounts::Accounts;
use self::reserved::is_reserved_user;
use self::user::User;
use crate::platform::TENANTS;
use crate::recent::Recent;
use counterpart::server::Caller;
use counterpart_hub_protocol::kinds::Workspace;
use counterpart_hub_protocol::token::Tenant;
use counterpart_hub_protocol::{ControlPlane, is_unavailable};
use futures::{StreamExt, TryStreamExt, stream};
use hub::types::WorkspaceName;
use k8s_openapi::api::authorization::v1::{SubjectAccessReview, SubjectAccessReviewSpec};
use kube::api::PostParams;
use std::sync::Arc;
use std::time::Duration;

/// How long an answer of the control plane is used for requests of which there are many. Access
/// ends this much later.
pub(crate) const MEMORY: Duration = Duration::from_secs(5);
/// Requests to the control plane that one request to the hub may have open.
const CONCURRENCY: usize = 8;

/// A workspace within an organization, as a caller names it.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct TenantName {
    pub(crate) org: String,
    pub(crate) workspace: String,
}

impl TenantName {
    pub(crate) fn new(org: &WorkspaceName, workspace: &WorkspaceName) -> Self {
        Self { org: org.as_str().to_owned(), workspace: workspace.as_str().to_owned() }
    }

    /// Returns `None` for names that no workspace can have.
    pub(crate) fn parse(org: &str, workspace: &str) -> Option<Self> {
        let name = |text: &str| WorkspaceName::new(text).ok().map(WorkspaceName::into_inner);
        Some(Self { org: name(org)?, workspace: name(workspace)? })
    }

    /// Parses `root:kedge:tenants:acme:shop`.
    pub(crate) fn from_path(path: &str) -> Option<Self> {
        let (org, workspace) = path.strip_prefix(TENANTS)?.strip_prefix(':')?.split_once(':')?;
        Self::parse(org, workspace)
    }
}

/// Whether a caller has a right in a workspace.
#[derive(Debug, Clone)]
pub(crate) enum Verdict {
    Allowed(Tenant),
    /// The caller may enter the workspace, but lacks the right.
    Denied,
    /// The caller may not enter the workspace, or it is missing. Callers must not learn which ones
    /// exist.
    Stranger,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Usage {
    user: User,
    workspace: TenantName,
    provider: String,
}

/// Asks the control plane about callers. Clones share their memory.
#[derive(Clone)]
pub(crate) struct Tenants {
    plane: ControlPlane,
    accounts: Accounts,
    groups_prefix: Arc<str>,
    usages: Recent<Usage, Verdict>,
}

impl Tenants {
    pub(crate) fn new(plane: ControlPlane, groups_prefix: &str) -> Self {
        Self {
            accounts: Accounts::new(plane.clone()),
            plane,
            groups_prefix: groups_prefix.into(),
            usages: Recent::new(MEMORY, 10_000),
        }
    }

    /// The groups by which role bindings can refer to a caller.
    pub(crate) fn groups(&self, caller: &Caller) -> Vec<String> {
        caller.get::<Groups>().cloned().unwrap_or_default().on_control_plane(&self.groups_prefix)
    }

    pub(crate) async fn authorize(
        &self,
        caller: &Caller,
        name: &TenantName,
        right: Right<'_>,
    ) -> Result<Verdict, kube::Error> {
        let verdict = self.review(caller, name, right).await?;
        if !matches!(verdict, Verdict::Allowed(_)) {
            self.require_started().await?;
        }
        Ok(verdict)
    }

    /// A starting kcp denies everything until it has read its workspaces and roles, which is no
    /// answer about the caller.
    async fn require_started(&self) -> Result<(), kube::Error> {
        match self.plane.check_ready().await {
            Err(error) if is_unavailable(&error) => Err(error),
            _ => Ok(()),
        }
    }

    async fn review(
        &self,
        caller: &Caller,
        name: &TenantName,
        right: Right<'_>,
    ) -> Result<Verdict, kube::Error> {
        let TenantName { org, workspace } = name;
        let found = if_present(
            self.plane.objects::<Workspace>(&format!("{TENANTS}:{org}")).get(workspace).await,
        )?;
        let Some(cluster) = found.as_ref().and_then(Workspace::ready_cluster) else {
            return Ok(Verdict::Stranger);
        };
        let tenant =
            Tenant { org: org.clone(), workspace: workspace.clone(), cluster: cluster.to_owned() };
        if self.allows(caller, &tenant, right).await? {
            return Ok(Verdict::Allowed(tenant));
        }
        let is_member = right != Right::Enter && self.allows(caller, &tenant, Right::Enter).await?;
        Ok(if is_member { Verdict::Denied } else { Verdict::Stranger })
    }

    /// Like [`authorize`](Self::authorize) for [`Right::Use`], but the right may have ended up to
    /// [`MEMORY`] ago.
    pub(crate) async fn authorize_use(
        &self,
        caller: &Caller,
        name: &TenantName,
        provider: &str,
    ) -> Result<Verdict, kube::Error> {
        let Some(user) = User::from_caller(caller) else { return Ok(Verdict::Stranger) };
        let usage = Usage { user, workspace: name.clone(), provider: provider.to_owned() };
        let load = Box::pin(self.authorize(caller, name, Right::Use { provider }));
        self.usages
            .get_or_confirm(usage, |verdict| matches!(verdict, Verdict::Allowed(_)), load)
            .await
    }

    pub(crate) async fn allows(
        &self,
        caller: &Caller,
        tenant: &Tenant,
        right: Right<'_>,
    ) -> Result<bool, kube::Error> {
        let Some(user) = User::from_caller(caller) else { return Ok(false) };
        if is_reserved_user(&user.name, self.accounts.own_name().await?.as_deref()) {
            return Ok(false);
        }

        let reviews = self.plane.objects::<SubjectAccessReview>(&tenant.cluster);
        for spec in right.reviews() {
            let groups = user.groups.on_control_plane(&self.groups_prefix);
            let spec = SubjectAccessReviewSpec {
                user: Some(user.name.clone()),
                groups: Some(groups),
                ..spec
            };
            let review = SubjectAccessReview { spec, ..Default::default() };
            let answer =
                if_present(Box::pin(reviews.create(&PostParams::default(), &review)).await)?;
            if answer.and_then(|review| review.status).is_some_and(|status| status.allowed) {
                return Ok(true);
            }
        }
        Ok(false)
    }
}

/// Like `if_found`, for workspaces that may not exist: kcp denies access to those.
fn if_present<T>(result: Result<T, kube::Error>) -> Result<Option<T>, kube::Error> {
    match result {
        Err(kube::Error::Api(status)) if matches!(status.code, 403 | 404) => Ok(None),
        result => result.map(Some),
    }
}

/// Asks a few questions at a time, and returns the items for which the answer is yes. `answers` has
/// one for each item.
pub(crate) async fn keep_allowed<T: Clone>(
    items: &[T],
    answers: Vec<impl Future<Output = Result<bool, kube::Error>>>,
) -> Result<Vec<T>, kube::Error> {
    let answers: Vec<bool> = stream::iter(answers).buffered(CONCURRENCY).try_collect().await?;
    Ok(items
        .iter()
        .zip(answers)
        .filter(|(_, is_allowed)| *is_allowed)
        .map(|(item, _)| item.clone())
        .collect())
}
