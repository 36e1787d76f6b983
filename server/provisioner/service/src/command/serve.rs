//! `counterpart-provisioner serve`

use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_process::command::{CommandError, CommandResult};
use counterpart_provisioner_kit::Rule;
use counterpart_provisioner_starter::{Provisioner, Resource, ServerFlags};

use super::backend::{Backend, BackendFlags};
use super::modules::{ModuleFlags, Surroundings};
use crate::broken;
use crate::directory::Directory;
use crate::postgres::Postgres;

#[derive(Debug, clap::Args)]
pub(super) struct Flags {
    #[command(flatten)]
    server: ServerFlags,
    /// Directory for `managed-resource/directory` resources. Created if missing
    #[arg(long, env = "COUNTERPART_DIRECTORIES", hide_env_values = true, value_name = "FOLDER")]
    #[arg(default_value = Directory::DEFAULT_ROOT)]
    directories: PathBuf,
    #[command(flatten)]
    backend: BackendFlags,
    #[command(flatten)]
    modules: ModuleFlags,
    /// Run every change set as an operation, and make each directory change take this long
    /// [default: 100ms]
    #[arg(long, value_name = "DURATION", num_args = 0..=1, require_equals = true, default_missing_value = "100ms")]
    slow: Option<humantime::Duration>,
    /// Deliberately violate this rule, to test the conformance kit. The rule determines whether
    /// change sets run as operations
    ///
    /// Violations of P-59 and P-68 are only detected with hooks, and detecting P-55 takes as long
    /// as `check --operation-limit`.
    #[arg(long, value_name = "RULE", value_parser = super::parse_rule)]
    broken: Option<&'static Rule>,
}

/// Declares every variable that `serve` reads, so that none is reported as unknown. It's never
/// parsed.
#[derive(clap::Args)]
struct KnownVariables {
    #[command(flatten)]
    _flags: Flags,
    #[arg(long, env = "COUNTERPART_TOFU")]
    _tofu: Option<String>,
}

pub(super) fn run(flags: &Flags, settings_file: Option<&Path>) -> CommandResult {
    let provisioner = flags.provisioner(settings_file)?;
    let readiness = provisioner.readiness();
    flags.server.block_on_with_flags::<KnownVariables>(async |server| {
        let service = provisioner.into_service(server.operations().await?).await?;
        let service = match &flags.broken {
            Some(rule) => broken::plant(service, rule),
            None => service,
        };
        server.serve_with_readiness(service, readiness).await
    })
}

impl Flags {
    fn provisioner(&self, settings_file: Option<&Path>) -> Result<Provisioner, CommandError> {
        let Backend { secrets, postgres } = self.backend.open()?;
        let modules = self.modules.open(&Surroundings {
            settings_file,
            database: self.server.database(),
            secrets: secrets.as_ref(),
            directories: Some(&self.directories),
            built_in: if postgres.is_some() {
                &[Directory::TYPE, Postgres::TYPE]
            } else {
                &[Directory::TYPE]
            },
        })?;
        let is_slow = self.broken.map_or(self.slow.is_some(), Rule::is_about_operations);
        let pause = if is_slow {
            self.slow.map_or(Duration::from_millis(100), Into::into)
        } else {
            Duration::ZERO
        };
        let provisioner =
            Provisioner::new().with(Directory::open(&self.directories, secrets, pause)?);
        let provisioner = match postgres {
            Some(postgres) => provisioner.with(postgres),
            None => provisioner,
        };
        let provisioner = modules.into_iter().fold(provisioner, Provisioner::with_dynamic);
        Ok(if is_slow { provisioner.with_patience(Duration::ZERO) } else { provisioner })
    }
}
