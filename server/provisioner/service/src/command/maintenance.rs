//! `counterpart-provisioner import-state`, `export-state` and `upgrade-modules`

use std::path::{Path, PathBuf};

use counterpart::Uuid;
use counterpart_process::command::{CommandError, CommandResult, print};
use counterpart_provisioner_starter::{Failure, Kind, Target, default_database};
use counterpart_tofu::State;

use super::backend::BackendFlags;
use super::modules::{ModuleFlags, Surroundings};
use super::{checked, runtime};
use crate::file_errors::InFile;
use crate::tofu::{Export, Module};

pub(super) const HELP: &str = "Use the same settings and the same working directory as for \
                               `serve`, which can keep running.";

#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub(super) struct ImportFlags {
    /// A `terraform.tfstate` file, or the output of `tofu state pull`
    file: PathBuf,
    #[command(flatten)]
    resource: ResourceFlags,
    /// Existing value of the module's `name_variable`, which the resource will keep
    ///
    /// Omit this if the type doesn't have such a variable.
    #[arg(long, value_name = "TEXT")]
    name: Option<String>,
    #[command(flatten)]
    served: ServedFlags,
}

#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub(super) struct ExportFlags {
    /// File to create for the state, which contains secrets
    file: PathBuf,
    #[command(flatten)]
    resource: ResourceFlags,
    /// File to create for the variables from the last apply, such as `terraform.tfvars.json`
    #[arg(long, value_name = "PATH")]
    variables_file: Option<PathBuf>,
    /// After exporting, delete the provisioner's copy of the state and the sensitive output files.
    /// Anything the module created is left in place
    #[arg(long)]
    release: bool,
    #[command(flatten)]
    served: ServedFlags,
}

#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub(super) struct UpgradeFlags {
    /// Only upgrade the module with this `type`
    #[arg(long = "type", value_name = "TYPE")]
    resource_type: Option<String>,
    #[command(flatten)]
    served: ServedFlags,
}

/// A resource, by the names that the provisioner gets from the control plane.
#[derive(Debug, clap::Args)]
pub(super) struct ResourceFlags {
    /// Module's `type`
    #[arg(long = "type", value_name = "TYPE")]
    resource_type: String,
    /// Application ID
    #[arg(long, value_name = "UUID")]
    application: Uuid,
    /// Resource's environment, such as `prod`. Omit this for tools
    #[arg(long, value_name = "NAME")]
    environment: Option<String>,
    /// Resource ID, such as `shop-db`
    ///
    /// For a resource that was moved, pass the ID and environment that `counterpart-control status`
    /// shows after "known as".
    #[arg(long, value_name = "ID")]
    id: String,
}

/// The flags of `serve` that tell where the modules have their files.
#[derive(Debug, clap::Args)]
pub(super) struct ServedFlags {
    #[command(flatten)]
    modules: ModuleFlags,
    /// Database used by `serve`. The list of resources that have state is stored next to it
    #[arg(long, env = "COUNTERPART_DATABASE", hide_env_values = true, value_name = "FILE")]
    database: Option<PathBuf>,
    #[command(flatten)]
    backend: BackendFlags,
}

pub(super) fn import(flags: &ImportFlags, settings_file: Option<&Path>) -> CommandResult {
    let (module, target) = flags.resource.find(&flags.served, settings_file)?;
    let bytes = std::fs::read(&flags.file).in_file(&flags.file)?;
    let state = State::from_foreign(&bytes).in_file(&flags.file)?;

    runtime()?.block_on(module.import_state(&target, &state, flags.name.as_deref()))?;
    print(&format!(
        "imported {} OpenTofu resource(s); stop using the old state, declare `{}`, and run \
         `counterpart-control apply --take-over`\n",
        state.resources().len(),
        target.id()
    ))
}

pub(super) fn export(flags: &ExportFlags, settings_file: Option<&Path>) -> CommandResult {
    let (module, target) = flags.resource.find(&flags.served, settings_file)?;
    let export = Export {
        state_file: &flags.file,
        variables_file: flags.variables_file.as_deref(),
        releases: flags.release,
    };

    let count = runtime()?.block_on(module.export_state(&target, &export))?;
    let owner = if flags.release { "no longer manages" } else { "still manages" };
    print(&format!(
        "exported {count} OpenTofu resource(s) to {}; the provisioner {owner} them\n",
        flags.file.display()
    ))
}

pub(super) fn upgrade(flags: &UpgradeFlags, settings_file: Option<&Path>) -> CommandResult {
    let runtime = runtime()?;
    for module in flags.served.open(flags.resource_type.as_deref(), settings_file)? {
        let name = &module.declaration.name;
        let upgraded = runtime.block_on(module.upgrade());
        let changes = upgraded.map_err(|failure| Failure::new(format!("{name}: {failure}")))?;
        _ = print(&format!("{name}: now using the latest allowed module and provider versions\n"))?;
        for change in changes {
            _ = print(&format!("    {change}\n"))?;
        }
    }
    print(
        "no resources were changed; run `counterpart-control plan` to preview the upgrade's \
         effects\n",
    )
}

impl ResourceFlags {
    pub(super) fn find(
        &self,
        served: &ServedFlags,
        settings_file: Option<&Path>,
    ) -> Result<(Module, Target), CommandError> {
        let module = served.open(Some(&self.resource_type), settings_file)?.pop();
        let module = module.filter(|module| {
            let is_tool = module.declaration.kind == Kind::Tool;
            is_tool == self.environment.is_none()
        });

        let wrong = || "`--environment` is required for every resource except tools".to_owned();
        let module = checked(module.ok_or_else(wrong))?;
        let target = Target::new(self.application, self.environment.as_deref(), &self.id);
        Ok((module, target))
    }
}

impl ServedFlags {
    /// The module of a type, or all of them. There is at least one.
    fn open(
        &self,
        resource_type: Option<&str>,
        settings_file: Option<&Path>,
    ) -> Result<Vec<Module>, CommandError> {
        let secrets = self.backend.open()?.secrets;
        let mut modules = self.modules.open(&Surroundings {
            settings_file,
            database: self.database.as_deref().unwrap_or_else(|| default_database()),
            secrets: secrets.as_ref(),
            directories: None,
            built_in: &[],
        })?;
        modules.retain(|module| resource_type.is_none_or(|name| module.declaration.name == name));

        if modules.is_empty() {
            let named = resource_type.map(|name| format!(" with type `{}`", name.escape_debug()));
            let named = named.unwrap_or_default();
            checked::<()>(Err(format!("there is no `[[module]]`{named}; check `--config`")))?;
        }
        Ok(modules)
    }
}
