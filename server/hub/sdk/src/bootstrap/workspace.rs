//! Keeps `init` from writing with the kubeconfig of an administrator, or of another provider.

use super::PATH;
use crate::{Error, Provider};
use counterpart_hub_protocol::is_unavailable;
use counterpart_hub_protocol::kinds::{APIExport, APIExportSpec};
use kube::api::PostParams;
use kube::{Api, ResourceExt};

/// The parent of the workspaces of all providers.
const PROVIDERS: &str = "root:kedge:providers";

impl Provider {
    /// Fails if the kubeconfig is known to be that of another workspace.
    pub(super) async fn check_workspace(&self) -> Result<(), Error> {
        let name = self.name();
        let expected = format!("{PROVIDERS}:{name}");
        let Some(found) = self.workspace_path().await?.filter(|found| *found != expected) else {
            return Ok(());
        };
        Err(Error::Configuration(format!(
            "the kubeconfig is for the workspace `{found}`, but the provider `{name}` belongs in \
             `{expected}`; nothing was changed; {}, or select another provider with \
             `--catalog-entry` or `--name`",
            self.kubeconfig_advice()
        )))
    }

    pub(super) fn kubeconfig_advice(&self) -> String {
        format!(
            "fetch the provider's kubeconfig with `counterpart-hub kubeconfig --kubeconfig ADMIN \
             {}`",
            self.name()
        )
    }

    /// A kubeconfig only has the id of its workspace. kcp writes the path into each export, also in
    /// a dry run.
    async fn workspace_path(&self) -> Result<Option<String>, Error> {
        let probe = APIExport::new("counterpart-workspace-check", APIExportSpec::default());
        let dry_run = PostParams { dry_run: true, ..PostParams::default() };
        match Api::<APIExport>::all(self.own_workspace()).create(&dry_run, &probe).await {
            Ok(export) => Ok(export.annotations().get(PATH).cloned()),
            Err(error) if is_unavailable(&error) => Err(error.into()),
            // A provider without an API needs no right to create exports. For others, the next step
            // reports the cause.
            Err(_) => Ok(None),
        }
    }
}
