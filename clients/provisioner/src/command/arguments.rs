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
/// The exit code is 0 for success, also with pending changes or drift. It is 1 if the work has
/// failed, a change is not possible, the state of a resource is unknown, or you have answered no.
/// It is 2 if the command line or a file is wrong, a saved plan is stale, or a confirmation is
/// needed; nothing was changed then. It is 3 if `drift --exit-code` finds drift.
///
/// `drift`, `status` and `history` end with 2 if the state does not know the application, since
/// `--state` may be mistyped.
///
/// A missing value of `!env` or `!file` stops only the commands that need it.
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
    ///
    /// The earlier value of a changed secret cannot be found, since only its digest is stored. The
    /// provisioner's text of the plan is then left out, unless the provisioner has named that
    /// setting in `x-sensitive`.
    ///
    /// If the state has no record of a resource, the provisioner is also asked for its earlier
    /// names from `moved`, unless another resource uses them.
    ///
    /// If an inspection fails, the resource is unknown. The effect of its update is unknown too,
    /// and a successful change makes it known. If the inspection of a new resource fails, nothing
    /// shows whether it exists already. So its creation is "not possible", even without protection.
    /// Try again when the provisioner can inspect it, or pass `--allow-unknown-effect`.
    ///
    /// If a provisioner has no `inspect`, its resources are planned from the state alone. `plan`
    /// and `apply` report that they were not checked and end with 0, while `drift` ends with 1.
    /// Tools cannot be inspected, and are only counted.
    Plan {
        #[command(flatten)]
        planning: PlanningFlags,
        /// Save the plan for `apply FILE`, unless it has an error
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    /// Make the changes; ask before data is deleted
    ///
    /// Every change is written to the state before it is sent, so a kill or a power failure loses
    /// nothing. The next `apply` first continues accepted operations, and repeats the changes
    /// without a response; provisioners must accept that.
    ///
    /// An `apply` that has waited for your answer to a question checks the provisioners'
    /// fingerprints as for a saved plan. With `--yes` or without a question, it does not.
    ///
    /// An update that refers to the output of another resource is planned again once that output is
    /// known. If its effect is then worse than the one that the plan has shown, it is not sent.
    ///
    /// `--allow-loss` covers neither a removal, nor a resource that has vanished as a whole, nor a
    /// type with `updates: may-delete-data`. A saved plan needs it again.
    Apply(ApplyFlags),
    /// Show resources that were changed or removed by others
    ///
    /// A failed change is listed as unfinished, not as drift.
    ///
    /// Besides a changed setting, a provisioner can report another defect, such as a role that
    /// cannot log in. That is drift too, and `apply` sends an update.
    Drift {
        #[command(flatten)]
        environment: EnvironmentFlag,
        /// End with the exit code 3 if a resource has drifted
        #[arg(long)]
        exit_code: bool,
    },
    /// Show the recorded resources with their outputs, without asking the provisioners
    ///
    /// `status --json` hides the settings that a provisioner names as sensitive once a change of
    /// the resource has been sent, such as by `apply --refresh`.
    Status(EnvironmentFlag),
    /// Show the latest changes with their outcomes
    ///
    /// Each has its author (`COUNTERPART_AUTHOR`, or `user@machine`), and the reason if it has
    /// `failed`, was `refused` unsent, or was `blocked` by another.
    History {
        /// The number of changes
        #[arg(long, default_value_t = 50)]
        limit: u32,
    },
    /// Record a declared resource that exists already, without changing it
    ///
    /// The provisioner has to find it. The next `apply` updates it.
    Import {
        #[arg(value_name = "ENVIRONMENT/ID")]
        resource: String,
        /// The name by which the provisioner knows it, if that is another one
        #[arg(long, value_name = "[ENVIRONMENT/]ID")]
        known_as: Option<String>,
    },
    /// Delete the record of a resource, and leave the resource and its data as they are
    ///
    /// Delete it from the file too, or `apply` demands `--take-over`.
    Forget {
        /// The name as `status` shows it
        #[arg(value_name = "ENVIRONMENT/ID")]
        resource: String,
        #[command(flatten)]
        yes: YesFlag,
    },
    /// Copy the state of the application, for a backup or to move it, or return to an earlier one
    ///
    /// `export` and `import` copy the records and history of one application; a state can hold
    /// several.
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
        ///
        /// If the state has changes that are newer than the export, it lists them and asks, as for
        /// an unknown effect. If the import would end the protection of a resource, it also needs
        /// `--end-protection`.
        #[arg(long)]
        replace: bool,
        #[command(flatten)]
        flags: ImportFlags,
    },
    /// List the earlier states that are kept
    Versions,
    /// Return to an earlier state, and leave the resources as they are
    ///
    /// A rollback first lists the changes that are newer than the copy, and asks. A protected
    /// resource stays protected. If the copy lacks a protected resource, the rollback is refused,
    /// since the state would forget that resource.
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
    ///
    /// `apply` refuses the plan for another state, or if files, settings, state, resources or
    /// effects have changed; the provisioners' wording may differ. With `plan --environment`, only
    /// the state of that environment and of its tools counts, so the plan can wait while others are
    /// applied. An edit of the application file still makes it stale, also one for another
    /// environment.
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
    ///
    /// Without it, if a request for the progress fails, the change has failed, although the
    /// provisioner may still complete it. The flag is for provisioners that restart often.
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
