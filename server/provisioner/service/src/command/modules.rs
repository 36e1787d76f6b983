//! The flags for OpenTofu modules.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_database::with_suffix;
use counterpart_process::command::CommandError;
use counterpart_process::settings::SettingsCheck;
use counterpart_provisioner_starter::{Failure, Kind};
use counterpart_tofu::{Layout, Tofu};

use super::runtime;
use crate::secrets::Secrets;
use crate::tofu::{Declaration, Instances, LOCK_LIMIT, Module};

#[derive(Debug, clap::Args)]
pub(super) struct ModuleFlags {
    /// OpenTofu module to serve as a resource type. Use a `[[module]]` table in the settings file,
    /// or pass the same keys here as JSON. `type` and `folder` are required. The optional keys are
    /// `kind`, `variables` (which users can't override) and `name_variable` (which receives a
    /// unique name). Can be repeated. Runs the program in COUNTERPART_TOFU, or `tofu` by default
    #[arg(long, value_name = "TABLE")]
    module: Vec<Table>,
    /// Directory for module resources' OpenTofu state, created if missing. Be sure to back it up
    ///
    /// The fingerprint key is stored as `fingerprint.key` in each type's subdirectory.
    ///
    /// The `provisioner.db.modules` directory, next to `--database`, tracks which resources have
    /// state. If that state goes missing, the resource is reported as unknown and changes to it
    /// fail, until you restore the state or delete the file named in the error.
    #[arg(long, env = "COUNTERPART_MODULE_STATES", hide_env_values = true, value_name = "FOLDER")]
    #[arg(default_value = "module-states")]
    module_states: PathBuf,
    /// Total time limit for inspecting all module resources in one request. They're inspected eight
    /// at a time
    ///
    /// A resource is reported as unknown if inspecting it, along with the others of the same type
    /// and environment, takes longer than this. `counterpart-control` gets the limit from the
    /// provisioner.
    #[arg(long, env = "COUNTERPART_MODULE_INSPECTION_LIMIT", hide_env_values = true)]
    #[arg(value_name = "TIME", default_value = "5m", value_parser = parse_limit)]
    module_inspection_limit: Duration,
}

/// A table as JSON. It is parsed later, since the reasons of clap's errors about the settings file
/// are not shown.
#[derive(Debug, Clone)]
struct Table(String);

impl From<String> for Table {
    fn from(text: String) -> Self {
        Self(text)
    }
}

/// The other settings that modules depend on.
pub(super) struct Surroundings<'s> {
    pub(super) settings_file: Option<&'s Path>,
    pub(super) database: &'s Path,
    pub(super) secrets: Option<&'s Secrets>,
    pub(super) directories: Option<&'s Path>,
    /// The names of the managed resources that are served anyway.
    pub(super) built_in: &'s [&'s str],
}

impl ModuleFlags {
    pub(super) fn open(
        &self,
        surroundings: &Surroundings<'_>,
    ) -> Result<Vec<Module>, CommandError> {
        if self.module.is_empty() {
            return Ok(Vec::new());
        }
        let mut check = SettingsCheck::default();
        let declarations = self.declarations(surroundings, &mut check);
        let missing = || {
            "--module needs COUNTERPART_SECRETS_URL (--secrets-url), for sensitive outputs"
                .to_owned()
        };
        let secrets = check.take(surroundings.secrets.ok_or_else(missing));
        let tofu = check.take(Tofu::find().map_err(|error| error.to_string()));
        let (secrets, tofu) = check.finish(secrets.zip(tofu))?;
        let register = surroundings.database.with_added_extension("modules");
        let folders = [&register, &self.module_states, secrets.folder()];
        let tofu = tofu
            .with_own_files(folders.into_iter().chain(surroundings.directories).map(Path::to_owned))
            .with_own_files(database_files(surroundings.database))
            .with_layout(Layout::Checkout);

        let open = |declaration: Declaration| -> Result<Module, Failure> {
            let name = &declaration.name;
            let instances = Instances::open(self.module_states.join(name), register.join(name))?;
            Ok(Module {
                declaration,
                tofu: tofu.clone().wait_for_lock(LOCK_LIMIT),
                instances,
                secrets: secrets.clone(),
                inspection_limit: self.module_inspection_limit,
                settings_file: surroundings
                    .settings_file
                    .map(|path| std::path::absolute(path).unwrap_or_else(|_| path.to_owned())),
            })
        };
        let modules = declarations.into_iter().map(open).collect::<Result<Vec<_>, Failure>>()?;
        let runtime = runtime()?;
        let mut check = SettingsCheck::default();
        for module in &modules {
            check.take(runtime.block_on(module.check_declaration()));
        }
        Ok(check.finish(Some(modules))?)
    }

    fn declarations(
        &self,
        surroundings: &Surroundings<'_>,
        check: &mut SettingsCheck,
    ) -> Vec<Declaration> {
        let base = surroundings.settings_file.and_then(Path::parent).unwrap_or(Path::new(""));
        let mut names = BTreeSet::new();
        let mut parse = |Table(text): &Table| -> Result<Declaration, String> {
            let declaration = Declaration::parse(text, base)?;
            let name = declaration.name.as_str();
            let is_built_in =
                declaration.kind == Kind::ManagedResource && surroundings.built_in.contains(&name);
            if is_built_in || !names.insert(name.to_owned()) {
                return Err(format!(
                    "--module `{name}`: this provisioner already has a type with that name"
                ));
            }
            Ok(declaration)
        };
        self.module.iter().filter_map(|table| check.take(parse(table))).collect()
    }
}

/// SQLite writes further files next to the database.
fn database_files(database: &Path) -> [PathBuf; 4] {
    ["", "-wal", "-shm", "-journal"].map(|suffix| with_suffix(database, suffix))
}

fn parse_limit(text: &str) -> Result<Duration, String> {
    let limit = humantime::parse_duration(text).map_err(|error| error.to_string())?;
    if limit.is_zero() || limit > Duration::from_hours(24) {
        return Err("expected a duration greater than 0s and at most 24h".to_owned());
    }
    Ok(limit)
}
