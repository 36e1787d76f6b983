//! Deletes everything that belongs to a provider.

use super::status::Obstacle;
use super::{FINALIZER, PROGRESS, Provisioner, RETRY, secret};
use counterpart_hub_protocol::if_found;
use counterpart_hub_protocol::kinds::{APIExportEndpointSlice, Workspace};
use hub_crds::Provider;
use hub_crds::provider::ProviderStatusConditionReason as Reason;
use kube::ResourceExt;
use kube::api::{DeleteParams, ListParams};
use kube::runtime::controller::Action;

/// Allows the deletion of a provider whose API is in use.
const FORCE: &str = "admin.kedge.faros.sh/delete-with-tenants";

impl Provisioner {
    /// The workspace goes first, because the Secret is useless without it. The object stays until everything is gone.
    pub(super) async fn tear_down(&self, provider: &Provider) -> Result<Action, kube::Error> {
        let workspaces = self.workspaces();
        if let Some(workspace) = workspaces.get_opt(&provider.name_any()).await? {
            let is_forced = provider.annotations().get(FORCE).is_some_and(|value| value == "true");
            if workspace.metadata.deletion_timestamp.is_none() {
                if !is_forced && self.has_tenants(&workspace).await? {
                    let message = format!(
                        "workspaces still use the provider's API, whose objects would be lost; annotate the Provider with `{FORCE}=true` to delete it nevertheless"
                    );
                    self.report(provider, Err(Obstacle::new(Reason::InUse, message))).await?;
                    return Ok(Action::requeue(RETRY));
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

    /// An export has an endpoint as long as there is a binding to it.
    async fn has_tenants(&self, workspace: &Workspace) -> Result<bool, kube::Error> {
        let Some(cluster) = workspace.ready_cluster() else { return Ok(false) };
        let slices = self.plane.objects::<APIExportEndpointSlice>(cluster).list(&ListParams::default()).await;
        let slices = if_found(slices)?.map(|list| list.items).unwrap_or_default();
        Ok(slices.iter().any(|slice| !slice.endpoints().is_empty()))
    }
}
