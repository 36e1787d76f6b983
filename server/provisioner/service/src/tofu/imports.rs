//! Refuses to import an object that another resource already manages.
//!
//! All resources of a type share the module, and so its `import` blocks. Without this check, a new
//! resource would take over the imported object, and removing that resource would delete it.

use counterpart_provisioner_starter::{Failure, Target};
use counterpart_tofu::{ImportedObject, Plan};

use super::Module;
use super::instance::Instance;
use super::record::Record;
use super::recovery::{LIKE_SERVE, quote};

impl Module {
    pub(super) async fn check_import_blocks(
        &self,
        instance: &Instance,
        target: &Target,
        plan: &Plan,
    ) -> Result<(), Failure> {
        let allowed = Record::read(instance).await?.allowed_duplicates;
        for object in plan.imports().iter().filter(|it| !allowed.contains(it.address())) {
            if let Some(conflict) = self.find_conflict(instance, object).await? {
                return Err(Failure::new(format!(
                    "{conflict}; if you're moving the object, apply again once the other resource \
                     has forgotten it; if it's a different object, run `{} \
                     --allow-duplicate-id={}` {LIKE_SERVE}; otherwise, remove the `import` block \
                     from the module",
                    self.recovery_command_line(target),
                    quote(object.address())
                )));
            }
        }
        Ok(())
    }

    /// Describes the other resource that records an object's type and ID, if there is one.
    pub(super) async fn find_conflict(
        &self,
        instance: &Instance,
        object: &ImportedObject,
    ) -> Result<Option<String>, Failure> {
        let Some(owner) = self.instances.find_owner(object, instance)? else { return Ok(None) };
        let folder = owner.directory().parent().unwrap_or(owner.directory());
        // Releases up to 0.1.8 didn't store the name.
        let name = Record::read_from(folder).await.ok().and_then(|record| record.owner);
        let name = name.unwrap_or_else(|| format!("the resource in `{}`", folder.display()));
        Ok(Some(owner.refusal(&name)))
    }

    /// Names a resource for the operators of other applications.
    pub(super) fn describe(&self, target: &Target) -> String {
        let environment = target.environment().map_or_default(|name| format!("{name}/"));
        format!(
            "`{environment}{}` (type `{}`, application {})",
            target.id(),
            self.declaration.name,
            target.application()
        )
    }
}
