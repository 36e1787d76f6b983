//! The fingerprints with which a saved plan is bound to the module and to OpenTofu's plan.
//!
//! The description of a planned change names the arguments that a saved plan cannot compare, with
//! or without `--out`. All parts of all fingerprints are compared before the first change. The
//! provisioner compares each fingerprint once more when it makes that change. If the plan has
//! several changes, this second comparison omits the part `values`. The reason is that an earlier
//! change may alter the values of a later one, or write into the folder of a called module.

use counterpart_provisioner_starter::{Failure, Target};
use counterpart_tofu::{Fingerprint, Plan, Variables, Workspace};

use super::Module;
use super::instance::Instance;

impl Module {
    pub(super) fn plan_fingerprint(
        &self,
        workspace: &Workspace,
        plan: &Plan,
    ) -> Result<String, Failure> {
        Ok(workspace.fingerprint(plan)?.with_key(self.instances.key()))
    }

    /// Covers the module and the operator's values. The control plane knows the user's settings.
    pub(super) async fn module_fingerprint(
        &self,
        workspace: &mut Workspace,
        instance: &Instance,
        known: &Variables,
    ) -> Result<String, Failure> {
        let fixed = self.declaration.fixed(&instance.name);
        Ok(workspace.module_fingerprint(known, &fixed).await?.with_key(self.instances.key()))
    }

    /// If the request is for a saved plan, fails unless `plan` is still that one.
    pub(super) async fn require_saved(
        &self,
        workspace: &mut Workspace,
        instance: &Instance,
        target: &Target,
        (plan, variables): (&Plan, &Variables),
    ) -> Result<(), Failure> {
        let Some(saved) = target.saved_fingerprint() else { return Ok(()) };
        let present = if Fingerprint::is_of_module(saved) {
            self.module_fingerprint(workspace, instance, variables).await?
        } else {
            self.plan_fingerprint(workspace, plan)?
        };

        // The control plane does not send the values if its other changes could alter them.
        let parts = Fingerprint::changed_parts(saved, &present);
        if parts.is_empty() {
            return Ok(());
        }
        Err(Failure::new(format!(
            "the plan is stale: its inputs have changed ({}); plan again",
            parts.join(", ")
        )))
    }
}
