//! Plans inspections and removals with the module as it was last applied.
//!
//! The control plane requests an *inspection* to find drift: differences between a resource and
//! what was applied. A *removal* destroys the resource.
//!
//! For example, a database is applied with `size = 10`, and the operator then renames the module's
//! `size` variable to `disk_size`. Requests to inspect or remove the database have no settings, so
//! only the stored values are available, and the edited module doesn't accept `size = 10`.
//!
//! So each apply keeps a *snapshot* of the module, and inspections and removals plan the snapshot
//! with the stored variables. The edited module is only planned in three cases:
//!
//! - An inspection needs to report what the next apply would change.
//! - The snapshot fails to plan, for example because it reads a file that's gone.
//! - The edit adds a `prevent_destroy`, which must be able to stop a removal.
//!
//! Other edits, such as a new destroy-time command, don't affect removals until they're applied.
//! Since they change no resource, nothing would trigger that apply. An inspection therefore reports
//! the edit itself as drift, and the control plane responds with an update.

use counterpart_provisioner_starter::{Failure, Inspected, Target};
use counterpart_tofu::{Error, Pins, Plan, Variables, Workspace};
use serde_json::Map;

use super::instance::Instance;
use super::record::Record;
use super::{Module, declarations, review};

/// The drift message for an edit that changes no resource. Don't reword it: the control plane
/// matches this text to ignore it for plans that were saved by releases that didn't report it.
const EDITED: &str = "the module has changed since the last apply";

/// Selects a normal plan for an inspection, or a destroy plan for a removal.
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
    /// True if the module has an unapplied edit that could affect a removal.
    needs_snapshot: bool,
}

impl Module {
    /// Reports a resource's drift, which the API calls `damage`. Also reports its settings, unless
    /// there's drift other than [`EDITED`]. Returns `None` if the resource no longer exists.
    pub(super) async fn inspect_instance(
        &self,
        instance: &Instance,
        target: &Target,
    ) -> Result<Option<Inspected>, Failure> {
        if instance.is_imported {
            let damage = "its state was imported, and has not been applied since".to_owned();
            return Ok(Some(Inspected::new(Map::new(), vec![damage])));
        }

        // A refresh alone would also report attributes that the module doesn't set. A plan only
        // shows the drift that an apply would undo.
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
        // The plan still had their applied values.
        let released = record.fixed_variables.iter().filter(|name| !self.declaration.fixes(name));
        damage.extend(released.map(|name| format!("the provisioner no longer sets `{name}`")));
        if !damage.is_empty() {
            // Variables can't be read back from resources, so after drift, any of the stored
            // settings may be wrong. Report none.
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

    /// Plans the snapshot, and falls back to the edited module if that fails and there is an edit.
    /// If both fail, the error is the snapshot's.
    pub(super) async fn plan_applied(
        &self,
        instance: &Instance,
        target: &Target,
        purpose: Purpose,
    ) -> Result<Replanned, Failure> {
        let mut workspace = self.open_applied(instance, target).await?;
        if matches!(purpose, Purpose::Removal)
            && workspace.lacks_protection_in(&self.declaration.folder)
        {
            drop(workspace);
            Box::pin(self.check_new_protection(instance, target)).await?;
            workspace = self.open_applied(instance, target).await?;
        }

        let is_edited = workspace.is_edited();
        let needs_snapshot = workspace.is_removal_edited();
        let error = match self.plan_again(workspace, instance, purpose).await {
            Err(error) if is_edited => error,
            result => return Ok(result?),
        };

        if matches!(purpose, Purpose::Removal) {
            refuse_protected(&error)?;
            // A failed refresh stops a plan before it checks `prevent_destroy`, so check again
            // without refreshing.
            let mut workspace = self.open_applied(instance, target).await?;
            workspace.skip_refresh();
            if let Err(error) = self.plan_again(workspace, instance, purpose).await {
                refuse_protected(&error)?;
            }
        }

        // The edit may fix the failure, for example by removing a data source that's gone.
        let edited = self.plan_edited(instance, target, purpose).await.map_err(|_| error)?;
        Ok(Replanned { needs_snapshot, ..edited })
    }

    /// Returns the last apply's variables, overridden by the operator's current `variables`, such
    /// as a rotated password. Variables that the workspace's module doesn't declare are dropped.
    pub(super) async fn last_variables(
        &self,
        workspace: &mut Workspace,
        instance: &Instance,
    ) -> Result<Variables, Error> {
        let mut variables = workspace.applied_variables()?.unwrap_or_default();
        variables.extend(self.declaration.fixed(&instance.name));
        // Loading the module may need values that a resource doesn't have if it was never applied.
        // That mustn't prevent its removal.
        let Some(declared) = declarations(workspace, &variables).await? else {
            return Ok(variables);
        };
        variables.retain(|name, _| declared.iter().any(|variable| variable.name == *name));
        Ok(variables)
    }

    /// Fails unless the edited module allows the removal too.
    async fn check_new_protection(
        &self,
        instance: &Instance,
        target: &Target,
    ) -> Result<(), Failure> {
        let (mut workspace, _) = self.open(instance, &instance.workspace(), target).await?;
        // A failed refresh would stop the plan before it checks `prevent_destroy`.
        workspace.skip_refresh();
        let planned = self.plan_again(workspace, instance, Purpose::Removal).await;
        planned.map(drop).map_err(|error| Failure::new(error.for_new_protection().to_string()))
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

    /// Returns true if the resource type now pins other versions of providers or child modules, as
    /// it does after `upgrade-modules`.
    fn has_other_pins(&self, pins: &Pins) -> Result<bool, Failure> {
        let Some(shared) = self.instances.pins.read()? else { return Ok(false) };
        Ok(!shared.is_empty() && shared != *pins)
    }
}

/// Fails if `prevent_destroy` is why the snapshot's plan failed. Falling back to the edited module
/// would let an edit that was never applied lift that protection.
fn refuse_protected(error: &Error) -> Result<(), Failure> {
    if !error.is_prevented_destroy() {
        return Ok(());
    }
    Err(Failure::new(format!(
        "the applied module has `prevent_destroy`; to lift it, declare the resource again, apply \
         the module without it, and then remove the resource: {error}"
    )))
}
