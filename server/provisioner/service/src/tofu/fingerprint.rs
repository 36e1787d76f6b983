//! The fingerprints with which a saved plan is bound to the module and to OpenTofu's plan.

use counterpart_provisioner_starter::{Failure, Target};
use counterpart_tofu::{Plan, Variables, Workspace};
use serde_json::json;

use super::Module;

/// Begins the fingerprint of a change that OpenTofu could not plan, since a setting was not known.
const MODULE_ONLY: &str = "module.";

impl Module {
    pub(super) async fn plan_fingerprint(
        &self,
        workspace: &Workspace,
        plan: &Plan,
    ) -> Result<String, Failure> {
        Ok(workspace.fingerprint(plan).await?.with_key(self.instances.key()))
    }

    /// Covers the module and the operator's values. The control plane knows the user's settings.
    pub(super) async fn module_fingerprint(
        &self,
        workspace: &mut Workspace,
        target: &Target,
        known: &Variables,
    ) -> Result<String, Failure> {
        let mut fixed = json!(self.declaration.fixed(&target.safe_name()));
        fixed.sort_all_objects();
        let key = [self.instances.key(), fixed.to_string().as_bytes()].concat();
        let digest = workspace.module_fingerprint(known).await?.with_key(&key);
        Ok(format!("{MODULE_ONLY}{digest}"))
    }

    /// If the request is for a saved plan, fails unless `plan` is still that one.
    pub(super) async fn require_saved(
        &self,
        workspace: &mut Workspace,
        target: &Target,
        plan: &Plan,
        variables: &Variables,
    ) -> Result<(), Failure> {
        let Some(saved) = target.saved_fingerprint() else { return Ok(()) };
        let present = if saved.starts_with(MODULE_ONLY) {
            self.module_fingerprint(workspace, target, variables).await?
        } else {
            self.plan_fingerprint(workspace, plan).await?
        };
        if present == saved {
            return Ok(());
        }
        Err(Failure::new(
            "the saved plan is stale: the module, its variables, its resources or the data that it \
             reads have changed; plan again",
        ))
    }
}
