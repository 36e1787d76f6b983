//! The command line. The doc comments of flags and commands are the texts of `--help`.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Parser, Subcommand};
use control_plane::{Files, OnFailure, Polling, Scope};
use counterpart_clients::console::{
    AllowedLosses, Failure, ImportFlags, JsonFlag, LockFlag, RiskFlags, YesFlag,
};
use counterpart_clients::journal::Location;

/// Plans and applies the resources of an application through provisioners
///
/// The exit code is 0 for success, 1 if the work has failed or the state of a resource is unknown,
/// 2 if the command line or a file is wrong, or a confirmation is needed, and 3 if
/// `drift --exit-code` finds drift.
#[derive(Debug, Parser)]
#[command(name = "counterpart-control", version, max_term_width = 110)]
pub(super) struct CommandLine {
    #[command(flatten)]
    pub(super) files: FileFlags,
    #[command(flatten)]
    pub(super) polling: PollingFlags,
    #[command(flatten)]
    pub(super) json: JsonFlag,
    #[command(flatten)]
    pub(super) lock: LockFlag,
    #[command(subcommand)]
    pub(super) command: Command,
}

#[derive(Debug, Subcommand)]
pub(super) enum Command {
    /// Ask the provisioners for the present state, and show the changes that `apply` would make
    Plan {
        #[command(flatten)]
        planning: PlanningFlags,
        /// Save the plan for `apply FILE`, unless it has an error
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    /// Make the changes; ask before data is deleted
    ///
    /// If an earlier `apply` was killed, its operations are continued first.
    Apply(ApplyFlags),
    /// Show resources that were changed or removed by others
    Drift {
        #[command(flatten)]
        environment: EnvironmentFlag,
        /// End with the exit code 3 if a resource has drifted
        #[arg(long)]
        exit_code: bool,
    },
    /// Show the recorded resources with their outputs, without asking the provisioners
    Status(EnvironmentFlag),
    /// Show the latest changes with their outcomes
    History {
        /// The number of changes
        #[arg(long, default_value_t = 50)]
        limit: u32,
    },
    /// Record a declared resource that exists already, without changing it
    Import {
        #[arg(value_name = "ENVIRONMENT/ID")]
        resource: String,
        /// The name by which the provisioner knows it, if that is another one
        #[arg(long, value_name = "[ENVIRONMENT/]ID")]
        known_as: Option<String>,
    },
    /// Delete the record of a resource, and leave the resource and its data as they are
    Forget {
        /// The name as `status` shows it
        #[arg(value_name = "ENVIRONMENT/ID")]
        resource: String,
        #[command(flatten)]
        yes: YesFlag,
    },
    /// Copy the state of the application, for a backup or to move it, or return to an earlier one
    #[command(subcommand)]
    State(StateCommand),
}

#[derive(Debug, Subcommand)]
pub(super) enum StateCommand {
    /// Write the records and the history as JSON; they can contain secrets
    Export {
        /// A new file; standard output by default
        file: Option<PathBuf>,
    },
    /// Read the output of `state export`
    Import {
        /// The file, or `-` for standard input
        file: PathBuf,
        /// Overwrite the records that the state has for the application, after saving them in
        /// `.counterpart`
        #[arg(long)]
        replace: bool,
        #[command(flatten)]
        flags: ImportFlags,
    },
    /// List the earlier states that are kept
    Versions,
    /// Return to an earlier state, and leave the resources as they are
    Rollback {
        /// The number as `state versions` shows it
        #[arg(value_name = "VERSION")]
        number: i64,
        #[command(flatten)]
        yes: YesFlag,
    },
}

#[derive(Debug, Args)]
pub(super) struct ApplyFlags {
    /// A file of `plan --out`; it is applied without a question, or refused if anything has changed
    /// since
    #[arg(value_name = "PLAN", conflicts_with_all = ["environment", "refresh"])]
    pub(super) saved: Option<PathBuf>,
    #[command(flatten)]
    pub(super) planning: PlanningFlags,
    #[command(flatten)]
    pub(super) yes: YesFlag,
    /// Accept a plan that looks like a rename: it removes a resource and creates an empty one of
    /// the same type
    #[arg(long)]
    pub(super) allow_delete: bool,
    /// Manage resources that exist already, although the state does not know them
    #[arg(long)]
    pub(super) take_over: bool,
}

#[derive(Debug, Args)]
pub(super) struct PlanningFlags {
    #[command(flatten)]
    environment: EnvironmentFlag,
    /// Also update the resources without a difference, to renew their outputs
    #[arg(long)]
    refresh: bool,
    #[command(flatten)]
    risks: RiskFlags,
    #[command(flatten)]
    losses: AllowedLosses,
}

#[derive(Debug, Args)]
pub(super) struct EnvironmentFlag {
    /// Only this environment, and the tools that it refers to
    #[arg(long, value_name = "NAME")]
    environment: Option<String>,
}

#[derive(Debug, Args)]
pub(super) struct FileFlags {
    /// The application: its resources and their settings
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_APPLICATION",
        default_value = "application.yaml",
        value_name = "FILE"
    )]
    pub(super) application: PathBuf,
    /// The catalogue: the known types and their provisioners
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_CATALOGUE",
        default_value = "catalogue.yaml",
        value_name = "FILE"
    )]
    pub(super) catalogue: PathBuf,
    /// The record of what was applied: a file, or a `postgres://` URL for a team; `apply` creates
    /// it [default: `state` in the application file, or .counterpart/control.db]
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_STATE",
        hide_env_values = true,
        value_name = "FILE|URL"
    )]
    state: Option<OsString>,
}

#[derive(Debug, Args)]
pub(super) struct PollingFlags {
    /// The time between two requests for the progress of an operation
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_POLL_INTERVAL",
        default_value = "10s",
        value_name = "TIME"
    )]
    poll_interval: humantime::Duration,
    /// The longest time that an operation may take
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_OPERATION_LIMIT",
        default_value = "30m",
        value_name = "TIME"
    )]
    operation_limit: humantime::Duration,
    /// Keep polling if a provisioner does not respond properly, instead of giving up its operation
    #[arg(long, global = true)]
    keep_polling: bool,
}

impl FileFlags {
    pub(super) fn state(&self, files: &Files) -> Result<Location, Failure> {
        let Some(state) = &self.state else {
            return Ok(files
                .state()
                .unwrap_or_else(|| Location::File(".counterpart/control.db".into())));
        };
        let Some(text) = state.to_str() else { return Ok(Location::File(state.into())) };
        text.parse().map_err(|reason| Failure::usage(format!("`--state` is invalid: {reason}")))
    }
}

impl EnvironmentFlag {
    pub(super) fn scope(&self) -> Scope {
        self.environment.as_ref().map(Scope::environment).unwrap_or_default()
    }
}

impl PlanningFlags {
    pub(super) fn scope(&self) -> Scope {
        let scope = self.accept_risks(self.environment.scope());
        if self.refresh { scope.with_refresh() } else { scope }
    }

    pub(super) fn accept_risks(&self, scope: Scope) -> Scope {
        scope.with_risks(self.risks).with_allowed_losses(self.losses.clone())
    }
}

impl From<PollingFlags> for Polling {
    fn from(flags: PollingFlags) -> Self {
        let interval: Duration = flags.poll_interval.into();
        let limit: Duration = flags.operation_limit.into();
        let on_failure = if flags.keep_polling { OnFailure::Continue } else { OnFailure::Fail };
        Self { interval, limit, on_failure }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_consistent() {
        CommandLine::command().debug_assert();
    }
}
