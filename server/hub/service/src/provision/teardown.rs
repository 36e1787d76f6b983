//! Deletes everything that belongs to a provider.

use super::status::Obstacle;
use super::usage::{Unreadable, find_use};
use super::{FINALIZER, PROGRESS, Provisioner, RETRY, secret};
use counterpart_hub_protocol::if_found;
use counterpart_hub_protocol::kinds::Workspace;
use hub_crds::Provider;
use hub_crds::provider::ProviderStatusConditionReason as Reason;
use kube::ResourceExt;
use kube::api::DeleteParams;
use kube::runtime::controller::Action;
use std::time::Instant;

/// Allows the deletion of a provider whose API is in use.
const FORCE: &str = "admin.kedge.faros.sh/delete-with-tenants";

impl Provisioner {
    /// The workspace goes first, because the Secret is useless without it. The object stays until everything is gone.
    pub(super) async fn tear_down(&self, provider: &Provider) -> Result<Action, kube::Error> {
        let workspaces = self.workspaces();
        if let Some(workspace) = workspaces.get_opt(&provider.name_any()).await? {
            let is_forced = provider.annotations().get(FORCE).is_some_and(|value| value == "true");
            if workspace.metadata.deletion_timestamp.is_none() {
                let started = Instant::now();
                if !is_forced && let Err(obstacle) = self.require_unused(&workspace).await {
                    self.report(provider, Err(obstacle)).await?;
                    // The search grows with the platform, and must not keep the control plane busy.
                    return Ok(Action::requeue(RETRY.max(started.elapsed() * 10)));
                }
                if_found(workspaces.delete(&provider.name_any(), &DeleteParams::default()).await)?;
            }
            return Ok(Action::requeue(PROGRESS));
        }
        secret::delete_all(&self.secrets(), provider).await?;
        let finalizers = provider.finalizers().iter().filter(|name| *name != FINALIZER).cloned().collect();
        self.set_finalizers(provider, finalizers).await?;
        Ok(Action::await_change())
    }

    async fn require_unused(&self, workspace: &Workspace) -> Result<(), Obstacle> {
        let (reason, cause) = match find_use(&self.plane, workspace).await {
            Ok(None) => return Ok(()),
            Ok(Some(usage)) => (Reason::InUse, format!("{usage}, and its objects would be lost")),
            Err(Unreadable { path, error }) => {
                tracing::warn!(workspace = path, %error, "the bindings of a workspace are unknown");
                (
                    Reason::WorkspaceError,
                    format!("the workspace `{path}` cannot be read, and may use the provider's API"),
                )
            }
        };
        Err(Obstacle::new(
            reason,
            format!("{cause}; annotate the Provider with `{FORCE}=true` to delete it nevertheless"),
        ))
    }
}
