//! Resolves the parts of a resource that an interrupted apply left unrecorded.
//!
//! It takes the same lock as an apply, and uses the module and variables of the interrupted one.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::io::Write;

use counterpart_provisioner_starter::{Failure, Target};
use counterpart_tofu::{RecoveryCommand, Unrecorded, Workspace};

use super::Module;
use super::instance::Instance;
use super::record::Record;

/// Follows a recovery command, which only repeats `--config` out of all the server's settings.
pub(super) const LIKE_SERVE: &str = "with `serve`'s flags, environment and working directory";

/// An operator's decisions, by address.
pub(crate) struct Resolutions<'r> {
    /// Addresses with their import IDs.
    pub(crate) imports: &'r [[String; 2]],
    pub(crate) absent: &'r [String],
    /// The addresses that may be imported even if another resource records the same ID.
    pub(crate) allowed_duplicates: &'r [String],
}

/// What's left to resolve.
pub(crate) struct Remaining {
    /// The resource's name, type and application, for messages.
    pub(crate) resource: String,
    /// Whether the resource has no state, which can mean that its name is mistyped.
    pub(crate) is_new: bool,
    pub(crate) unrecorded: Vec<Unrecorded>,
    /// The `name_variable` and its generated value, which helps to find the objects.
    pub(crate) generated_name: Option<(String, String)>,
}

impl Module {
    /// Applies the decisions one by one. If an import fails, the earlier ones stay recorded.
    pub(crate) async fn recover(
        &self,
        target: &Target,
        resolutions: &Resolutions<'_>,
    ) -> Result<Remaining, Failure> {
        let instance = self.instances.find(target).await?;
        let for_blocks = resolutions.duplicates_for_import_blocks();
        // A resource whose `import` block was refused may never have been applied.
        if !instance.has_folder().await? && for_blocks.is_empty() {
            return Err(Failure::new(format!(
                "no state found for {} in `{}`; check these names, and run this {LIKE_SERVE}",
                self.describe(target),
                instance.workspace().display()
            )));
        }

        let mut workspace = self.open_applied(&instance, target).await?;
        resolutions.check(&mut workspace).await?;
        let mut record = Record::read(&instance).await?;
        record.owner = Some(self.describe(target));
        record.write(&instance).await?;

        for [address, id] in resolutions.imports {
            self.import(&mut workspace, &instance, (address, id), resolutions).await?;
        }
        for address in resolutions.absent {
            let draft = workspace.draft_absence(address).await?;
            workspace.finish_absence(&draft)?;
            if let Some(note) = draft.note() {
                report(&note);
            }
            if let Some(warning) = draft.warning() {
                warn(warning);
            }
        }
        // Last, so that a failed command doesn't leave a permission behind.
        record.allowed_duplicates.extend(for_blocks);
        record.write(&instance).await?;

        Ok(Remaining {
            resource: self.describe(target),
            is_new: workspace.state()?.is_none(),
            unrecorded: workspace.unrecorded().await?,
            generated_name: self.declaration.name_variable.clone().zip(Some(instance.name)),
        })
    }

    pub(super) fn recovery_command(&self, target: &Target) -> RecoveryCommand {
        RecoveryCommand::new(self.recovery_command_line(target)).with_advice(LIKE_SERVE)
    }

    pub(super) fn recovery_command_line(&self, target: &Target) -> String {
        let settings_file = self.settings_file.as_ref().map(|path| path.to_string_lossy());
        let application = target.application().to_string();
        let flags = [
            ("config", settings_file.as_deref()),
            ("type", Some(&self.declaration.name)),
            ("application", Some(&application)),
            ("environment", target.environment()),
            ("id", Some(target.id())),
        ];

        let mut line = "counterpart-provisioner recover".to_owned();
        for (flag, value) in flags {
            line.extend(value.map(|value| format!(" --{flag}={}", quote(value))));
        }
        line
    }

    async fn import(
        &self,
        workspace: &mut Workspace,
        instance: &Instance,
        (address, id): (&String, &str),
        resolutions: &Resolutions<'_>,
    ) -> Result<(), Failure> {
        let variables = self.last_variables(workspace, instance).await?;
        let draft = workspace.draft_import(&variables, address, id).await?;

        let _imports = self.instances.lock_imports(report).await?;
        if !resolutions.allowed_duplicates.contains(address)
            && let Some(conflict) = self.find_conflict(instance, draft.object()).await?
        {
            return Err(Failure::new(format!(
                "{conflict}; if it's a different object, add `--allow-duplicate-id={}`",
                quote(address)
            )));
        }
        workspace.finish_import(&draft)?;
        report(&draft.note());
        if let Some(warning) = draft.warning() {
            warn(warning);
        }
        instance.register().await
    }
}

impl Resolutions<'_> {
    /// The allowed duplicates that this command doesn't import itself.
    pub(crate) fn duplicates_for_import_blocks(&self) -> Vec<String> {
        let mut addresses = self.allowed_duplicates.to_vec();
        addresses.retain(|allowed| self.imports.iter().all(|[address, _]| address != allowed));
        addresses
    }

    /// Finds repeated addresses, and mistyped absent ones. OpenTofu checks an import's address.
    async fn check(&self, workspace: &mut Workspace) -> Result<(), Failure> {
        let refuse = |problem: String| Failure::new(format!("{problem}; nothing was changed"));
        let mut seen = BTreeSet::new();
        for address in self.imports.iter().map(|[address, _]| address).chain(self.absent) {
            if !seen.insert(address) {
                return Err(refuse(format!("`{address}` was given more than once")));
            }
        }
        for address in self.absent {
            workspace.draft_absence(address).await.map_err(|error| refuse(error.to_string()))?;
        }
        Ok(())
    }
}

/// Prints a note right away, since a later decision can fail.
fn report(note: &str) {
    _ = writeln!(std::io::stderr(), "{note}");
}

pub(super) fn warn(warning: &str) {
    report(&format!("warning: {warning}"));
}

/// Quotes a word for a shell. Only a NUL byte can't be quoted, and no argument can contain one.
pub(super) fn quote(word: &str) -> Cow<'_, str> {
    shlex::try_quote(word).unwrap_or(Cow::Borrowed(word))
}
