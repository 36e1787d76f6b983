//! Deletes everything that belongs to a provider.

use super::status::Obstacle;
use super::usage::{Unreadable, find_use};
use super::{FINALIZER, PROGRESS, Provisioner, RETRY, pause_after_failure};
use counterpart_hub_protocol::kinds::Workspace;
use counterpart_hub_protocol::{error_text, if_found};
use hub_crds::Provider;
use hub_crds::provider::Reason;
use kube::ResourceExt;
use kube::api::{DeleteParams, ListParams, Patch, PatchParams, Preconditions};
use kube::runtime::controller::Action;
use serde_json::json;
use std::time::Instant;

/// Allows the deletion of a provider whose API is in use, or whose Secret in the cluster of the
/// pods cannot be deleted.
const FORCE: &str = "admin.kedge.faros.sh/delete-with-tenants";
/// The paths of workspaces, separated by commas, that do not hold up the deletion while they cannot
/// be read.
const SKIP: &str = "admin.kedge.faros.sh/skip-unreadable";
/// An annotation of a workspace, which changes only to make kcp reconcile it.
const REMINDER: &str = "admin.kedge.faros.sh/deletion-reminder";

impl Provisioner {
    /// The workspace goes first, because the Secrets are useless without it. The object stays until
    /// everything is gone.
    pub(super) async fn tear_down(&self, provider: &Provider) -> Result<Action, kube::Error> {
        // A starting kcp responds with 404 for the whole kind, so only a list shows that the
        // workspace is gone.
        let named = ListParams::default().fields(&format!("metadata.name={}", provider.name_any()));
        if let Some(workspace) = self.workspaces().list(&named).await?.items.first() {
            return self.delete_workspace(provider, workspace).await;
        }
        if let Err(obstacle) = self.delete_secrets(provider).await {
            self.report(provider, Err(obstacle)).await?;
            return Ok(Action::requeue(pause_after_failure(provider)));
        }
        let finalizers =
            provider.finalizers().iter().filter(|name| *name != FINALIZER).cloned().collect();
        self.set_finalizers(provider, finalizers).await?;
        Ok(Action::await_change())
    }

    async fn delete_workspace(
        &self,
        provider: &Provider,
        workspace: &Workspace,
    ) -> Result<Action, kube::Error> {
        if workspace.metadata.deletion_timestamp.is_none() {
            let started = Instant::now();
            if !is_forced(provider)
                && let Err(obstacle) = self.require_unused(provider, workspace).await
            {
                self.report(provider, Err(obstacle)).await?;
                // The search grows with the platform, and must not keep the control plane busy.
                return Ok(Action::requeue(RETRY.max(started.elapsed() * 10)));
            }
            match if_found(
                self.workspaces().delete(&provider.name_any(), &deletion_of(workspace)).await,
            ) {
                Err(kube::Error::Api(status)) if status.code == 409 => {
                    return Ok(Action::requeue(PROGRESS));
                }
                result => result?,
            };
        }
        self.report(
            provider,
            Err(Obstacle::waiting("the control plane is deleting the workspace")),
        )
        .await?;
        if workspace.metadata.deletion_timestamp.is_some() && workspace.spec.cluster.is_none() {
            self.remind_of_deletion(workspace).await?;
            return Ok(Action::requeue(RETRY));
        }
        Ok(Action::requeue(PROGRESS))
    }

    /// When a logical cluster is gone, kcp 0.32 finds its workspace by `spec.cluster`. A workspace
    /// that was deleted before it got that field therefore keeps its finalizer until its next
    /// change.
    async fn remind_of_deletion(&self, workspace: &Workspace) -> Result<(), kube::Error> {
        let patch = Patch::Merge(
            json!({ "metadata": { "annotations": { REMINDER: workspace.resource_version() } } }),
        );
        if_found(
            self.workspaces().patch(&workspace.name_any(), &PatchParams::default(), &patch).await,
        )
        .map(drop)
    }

    async fn require_unused(
        &self,
        provider: &Provider,
        workspace: &Workspace,
    ) -> Result<(), Obstacle> {
        let skippable = skippable_workspaces(provider);
        match find_use(&self.plane, workspace, &skippable).await {
            Ok(None) => Ok(()),
            Ok(Some(usage)) => {
                Err(Obstacle::new(Reason::InUse, format!("{usage}; objects would be lost"))
                    .with_advice(&how_to_force()))
            }
            Err(Unreadable { path, error }) => {
                tracing::warn!(
                    workspace = path,
                    error = error_text(&*error),
                    "the bindings of a workspace are unknown"
                );
                let message = format!(
                    "the workspace `{path}` cannot be read, and may use the provider's API"
                );
                Err(Obstacle::new(Reason::WorkspaceError, message)
                    .with_advice(&how_to_skip(&skippable, &path)))
            }
        }
    }

    async fn delete_secrets(&self, provider: &Provider) -> Result<(), Obstacle> {
        self.originals.delete_all(provider).await?;
        let Some(pods) = &self.pods else { return Ok(()) };
        match pods.delete_all(provider).await {
            // That cluster may be gone for good, and the token in the Secret has ended with the
            // workspace.
            Err(obstacle) if is_forced(provider) => {
                tracing::warn!(
                    provider = provider.name_any(),
                    reason = obstacle.message,
                    "a Secret may be left behind"
                );
                Ok(())
            }
            result => result.map_err(|obstacle| obstacle.with_advice(&how_to_force())),
        }
    }
}

/// kcp adds its finalizer while it schedules a workspace. A deletion that began just before would
/// ignore the finalizer, and leave the logical cluster behind, so it has to fail if the workspace
/// changes.
fn deletion_of(workspace: &Workspace) -> DeleteParams {
    let unchanged = Preconditions { uid: None, resource_version: workspace.resource_version() };
    DeleteParams {
        preconditions: workspace.spec.cluster.is_none().then_some(unchanged),
        ..DeleteParams::default()
    }
}

fn is_forced(provider: &Provider) -> bool {
    provider.annotations().get(FORCE).is_some_and(|value| value == "true")
}

fn skippable_workspaces(provider: &Provider) -> Vec<&str> {
    let paths = provider.annotations().get(SKIP).into_iter().flat_map(|paths| paths.split(','));
    paths.map(str::trim).filter(|path| !path.is_empty()).collect()
}

fn how_to_skip(skippable: &[&str], path: &str) -> String {
    let paths = [skippable, &[path]].concat().join(",");
    format!(
        "if neither it nor a workspace inside it does, annotate the Provider with `{SKIP}={paths}`"
    )
}

fn how_to_force() -> String {
    format!("annotate the Provider with `{FORCE}=true` to delete it nevertheless")
}
