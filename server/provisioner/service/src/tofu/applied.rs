//! Inspections and removals, which have no settings and so use the variables of the last apply.
//!
//! These variables fit the module as it was then, so that is used too. The edited module only tells
//! what an apply would change, and helps out if the applied one no longer works.
//!
//! An edit such as `prevent_destroy` changes no resource, but must reach later removals. So it is
//! reported as drift, for which the control plane sends an update.

use counterpart_provisioner_starter::{Failure, Inspected, Target};
use counterpart_tofu::{Error, Pins, Plan, Variables, Workspace};
use serde_json::Map;

use super::instance::Instance;
use super::record::Record;
use super::{Module, declarations, review};

/// The damage of such an edit. Keep the words: the control plane skips this very text for the plans
/// of earlier releases, which have not reported it.
const EDITED: &str = "the module has changed since the last apply";

/// What a plan with the variables of the last apply is for.
#[derive(Clone, Copy)]
pub(super) enum Purpose {
    Inspection,
    Removal,
}

/// A plan, with the workspace that can apply it.
pub(super) struct Replanned {
    pub(super) workspace: Workspace,
    pub(super) variables: Variables,
    pub(super) plan: Plan,
    /// Set if a removal needs an apply to see the module as it is now.
    needs_snapshot: bool,
}

impl Module {
    pub(super) async fn inspect_instance(
        &self,
        instance: &Instance,
        target: &Target,
    ) -> Result<Option<Inspected>, Failure> {
        if instance.is_imported {
            let damage = "its state was imported, and has not been applied since".to_owned();
            return Ok(Some(Inspected::new(Map::new(), vec![damage])));
        }

        // Unlike a mere refresh, a plan tells the drift that matters from attributes that the
        // module leaves open.
        let Replanned { mut workspace, mut variables, plan, mut needs_snapshot } =
            self.plan_applied(instance, target, Purpose::Inspection).await?;
        if plan.resources().is_empty() && !plan.changes().is_empty() {
            return Ok(None);
        }
        let declared = workspace.variables().await?;
        let pins = workspace.pins(&plan)?;
        let is_outdated = workspace.is_edited() || self.has_other_pins(&pins)?;
        let record = Record::read(instance).await?;
        let secrets = self.damaged_secrets(target, workspace.outputs()?, &record).await?;
        drop(workspace);

        let mut damage = review::damage(&plan);
        if is_outdated {
            match self.plan_edited(instance, target, Purpose::Inspection).await {
                Ok(edited) => {
                    damage = review::damage(&edited.plan);
                    needs_snapshot |= edited.workspace.pins(&edited.plan)? != pins;
                }
                Err(failure) => damage.push(format!(
                    "the module has changed, and has no plan for the applied settings: {failure}"
                )),
            }
        }
        damage.extend(secrets);
        if !damage.is_empty() {
            // No variable can be read from a resource, so it is unknown which of them still hold.
            return Ok(Some(Inspected::new(Map::new(), damage)));
        }

        let is_public = |name: &str| {
            declared.iter().any(|variable| variable.name == name && !variable.sensitive)
        };
        variables.retain(|name, _| is_public(name) && !self.declaration.fixes(name));
        if needs_snapshot {
            damage.push(EDITED.to_owned());
        }
        Ok(Some(Inspected::new(variables, damage)))
    }

    pub(super) async fn plan_applied(
        &self,
        instance: &Instance,
        target: &Target,
        purpose: Purpose,
    ) -> Result<Replanned, Failure> {
        let workspace = self.open_applied(instance, target).await?;
        let is_edited = workspace.is_edited();
        let needs_snapshot = workspace.is_removal_edited();
        let error = match self.plan_again(workspace, instance, purpose).await {
            Err(error) if is_edited => error,
            result => return Ok(result?),
        };

        if matches!(purpose, Purpose::Removal) {
            refuse_protected(&error)?;
            // A failed refresh ends a plan before it comes to `prevent_destroy`.
            let mut workspace = self.open_applied(instance, target).await?;
            workspace.skip_refresh();
            if let Err(error) = self.plan_again(workspace, instance, purpose).await {
                refuse_protected(&error)?;
            }
        }

        // The edit may be the repair, as for a data source that cannot be read any more.
        let edited = self.plan_edited(instance, target, purpose).await.map_err(|_| error)?;
        Ok(Replanned { needs_snapshot, ..edited })
    }

    /// The operator's values, such as a password, may have changed since the last apply. The module
    /// need not know all of them, nor all earlier settings.
    pub(super) async fn last_variables(
        &self,
        workspace: &mut Workspace,
        instance: &Instance,
    ) -> Result<Variables, Error> {
        let mut variables = workspace.applied_variables()?.unwrap_or_default();
        variables.extend(self.declaration.fixed(&instance.name));
        // A resource that was never applied has no values, but must still be removable.
        let Some(declared) = declarations(workspace, &variables).await? else {
            return Ok(variables);
        };
        variables.retain(|name, _| declared.iter().any(|variable| variable.name == *name));
        Ok(variables)
    }

    async fn plan_edited(
        &self,
        instance: &Instance,
        target: &Target,
        purpose: Purpose,
    ) -> Result<Replanned, Failure> {
        let (workspace, _) = self.open(instance, &instance.workspace(), target).await?;
        Ok(self.plan_again(workspace, instance, purpose).await?)
    }

    async fn plan_again(
        &self,
        mut workspace: Workspace,
        instance: &Instance,
        purpose: Purpose,
    ) -> Result<Replanned, Error> {
        let variables = self.last_variables(&mut workspace, instance).await?;
        let plan = match purpose {
            Purpose::Inspection => workspace.plan(&variables).await?,
            Purpose::Removal => workspace.plan_destroy(&variables).await?,
        };
        let needs_snapshot = workspace.is_removal_edited();
        Ok(Replanned { workspace, variables, plan, needs_snapshot })
    }

    /// Returns true if the type has gone on to other downloads than these.
    fn has_other_pins(&self, pins: &Pins) -> Result<bool, Failure> {
        let Some(shared) = self.instances.pins.read()? else { return Ok(false) };
        Ok(!shared.is_empty() && shared != *pins)
    }
}

/// An edit that was never applied does not lift `prevent_destroy`.
fn refuse_protected(error: &Error) -> Result<(), Failure> {
    if !error.is_prevented_destroy() {
        return Ok(());
    }
    Err(Failure::new(format!(
        "the applied module has `prevent_destroy`; to lift it, declare the resource again, apply \
         the module without it, and then remove the resource: {error}"
    )))
}
