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

/// Plan and apply an application's resources through provisioners
///
/// Exits with 0 on success, even if there are pending changes or drift. Exits with 1 if an
/// operation failed, a change isn't possible, a resource's state is unknown, `apply` left a
/// resource stale, or you declined a prompt. Exits with 2, without changing anything, if the
/// command line or a file is invalid, a saved plan is stale, or confirmation is required. Exits
/// with 3 if `drift --exit-code` finds drift.
///
/// `drift`, `status` and `history` exit with 2 if the application isn't in the state, since
/// `--state` may be mistyped.
///
/// A missing `!env` or `!file` value only affects the commands that need it.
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
    /// Fetch the current state from the provisioners, and show what `apply` would change
    ///
    /// When a secret changes, its old value can't be redacted, because only a digest is stored. The
    /// provisioner's plan output is then omitted, unless the provisioner lists that setting in
    /// `x-sensitive`.
    ///
    /// If a resource isn't in the state, it's also looked up under its previous names from `moved`,
    /// unless another resource uses them.
    ///
    /// If inspecting a resource fails, both its state and the effect of updating it are unknown. A
    /// successful change makes its state known again. If inspecting a new resource fails, there's
    /// no way to tell whether it already exists, so creating it is reported as "not possible", even
    /// without protection. Try again once the provisioner can inspect it, or pass
    /// `--allow-unknown-effect`.
    ///
    /// If a provisioner doesn't implement `inspect`, its resources are planned from the state
    /// alone. `plan` and `apply` report them as unchecked and exit with 0, while `drift` exits
    /// with 1. Tools can't be inspected, so they're only counted.
    Plan {
        #[command(flatten)]
        planning: PlanningFlags,
        /// Save the plan for `apply FILE`, unless it contains errors
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    /// Apply the changes, asking for confirmation before deleting data
    ///
    /// Every change is recorded in the state before it's sent, so nothing is lost if the process is
    /// killed or the power fails. The next `apply` first resumes any accepted operations and
    /// retries changes that got no response, which provisioners must support.
    ///
    /// After waiting at a confirmation prompt, `apply` checks the provisioners' fingerprints, as it
    /// does for a saved plan. It skips this check with `--yes`, or if there was no prompt.
    ///
    /// An update that depends on another resource's output is replanned once that output is known.
    /// If it turns out to be more destructive than the plan showed, it isn't sent.
    ///
    /// `--allow-loss` doesn't cover removals, resources that are missing entirely, or types with
    /// `updates: may-delete-data`. You must pass it again when applying a saved plan.
    Apply(ApplyFlags),
    /// Show resources that were changed or removed externally
    ///
    /// A failed change is listed as unfinished, not as drift.
    ///
    /// Provisioners can also report problems other than changed settings, such as a role that can't
    /// log in. These count as drift too, and cause `apply` to send an update.
    Drift {
        #[command(flatten)]
        environment: EnvironmentFlag,
        /// Exit with 3 if any resource has drifted
        #[arg(long)]
        exit_code: bool,
    },
    /// Show the recorded resources and their outputs, without contacting the provisioners
    ///
    /// `status --json` hides settings that a provisioner marks as sensitive, but only after a
    /// change has been sent for that resource, for example by `apply --refresh`.
    Status {
        #[command(flatten)]
        environment: EnvironmentFlag,
        /// Print outputs in full. Otherwise, the secrets in them are shown as `(sensitive)`
        #[arg(long)]
        show_secrets: bool,
    },
    /// Show recent changes and their outcomes
    ///
    /// Each entry shows its author (`COUNTERPART_AUTHOR`, or `user@machine`). It also gives the
    /// reason if the change `failed`, was `refused` before being sent, or was `blocked` by another
    /// change.
    History {
        /// Number of changes to show
        #[arg(long, default_value_t = 50)]
        limit: u32,
    },
    /// Add a declared resource that already exists to the state, without changing it
    ///
    /// The provisioner must be able to find the resource. The next `apply` updates it.
    Import {
        #[arg(value_name = "ENVIRONMENT/ID")]
        resource: String,
        /// Name that the provisioner knows the resource by, if different
        #[arg(long, value_name = "[ENVIRONMENT/]ID")]
        known_as: Option<String>,
    },
    /// Remove a resource from the state, without touching the resource or its data
    ///
    /// Remove it from the application file too, or `apply` will require `--take-over`.
    Forget {
        /// Resource name, as shown by `status`
        #[arg(value_name = "ENVIRONMENT/ID")]
        resource: String,
        #[command(flatten)]
        yes: YesFlag,
    },
    /// Back up, move or roll back the application's state
    ///
    /// A state can hold several applications. `export` and `import` copy the records and history
    /// for just one.
    #[command(subcommand)]
    State(StateCommand),
}

#[derive(Debug, Subcommand)]
pub(super) enum StateCommand {
    /// Export the records and history as JSON, which may contain secrets
    Export {
        /// File to create [default: stdout]
        file: Option<PathBuf>,
    },
    /// Import the output of `state export`
    Import {
        /// File to import, or `-` for stdin
        file: PathBuf,
        /// Overwrite the application's existing records, after backing them up in `.counterpart`
        ///
        /// If the state has changed since the export, this lists the changes and requires the same
        /// confirmation as a change with unknown effects. If the import would remove a resource's
        /// protection, you also need `--end-protection`.
        #[arg(long)]
        replace: bool,
        #[command(flatten)]
        flags: ImportFlags,
    },
    /// List the saved versions of the state
    Versions,
    /// Roll back the state to an earlier version, without touching any resources
    ///
    /// Lists the changes made since that version and asks for confirmation. Protected resources
    /// stay protected. The rollback fails if a protected resource is missing from that version,
    /// since it would no longer be tracked.
    Rollback {
        /// Version number, as listed by `state versions`
        #[arg(value_name = "VERSION")]
        number: i64,
        #[command(flatten)]
        yes: YesFlag,
    },
}

#[derive(Debug, Args)]
pub(super) struct ApplyFlags {
    /// Plan file saved by `plan --out`. It's applied without confirmation, or rejected if anything
    /// has changed since
    ///
    /// `apply` rejects the plan if it was made for a different state, or if any files, settings,
    /// state, resources or effects have changed. Differences in the provisioners' wording are
    /// ignored. A plan made with `plan --environment` only depends on the state of that environment
    /// and its tools, so it stays valid while you apply other environments. Any edit to the
    /// application file still makes it stale, even if the edit is for another environment.
    ///
    /// In a terminal, a saved plan still prompts if a provisioner's `forgotten` list is malformed,
    /// since the plan can't show which parts will no longer be managed. `--yes` skips the prompt.
    #[arg(value_name = "PLAN", conflicts_with_all = ["environment", "refresh"])]
    pub(super) saved: Option<PathBuf>,
    #[command(flatten)]
    pub(super) planning: PlanningFlags,
    #[command(flatten)]
    pub(super) yes: YesFlag,
    /// Allow a plan that looks like a rename, because it removes a resource and creates an empty
    /// one of the same type
    #[arg(long)]
    pub(super) allow_delete: bool,
    /// Adopt existing resources that aren't in the state
    #[arg(long)]
    pub(super) take_over: bool,
}

#[derive(Debug, Args)]
pub(super) struct PlanningFlags {
    #[command(flatten)]
    environment: EnvironmentFlag,
    /// Also update unchanged resources, to refresh their outputs
    #[arg(long)]
    refresh: bool,
    #[command(flatten)]
    risks: RiskFlags,
    #[command(flatten)]
    losses: AllowedLosses,
}

#[derive(Debug, Args)]
pub(super) struct EnvironmentFlag {
    /// Only include this environment and the tools it references
    #[arg(long, value_name = "NAME")]
    environment: Option<String>,
}

#[derive(Debug, Args)]
pub(super) struct FileFlags {
    /// Application file, which declares the resources and their settings
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_APPLICATION",
        default_value = "application.yaml",
        value_name = "FILE"
    )]
    pub(super) application: PathBuf,
    /// Catalog file, which lists the known types and their provisioners
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_CATALOGUE",
        default_value = "catalogue.yaml",
        value_name = "FILE"
    )]
    pub(super) catalogue: PathBuf,
    /// State file, or a `postgres://` URL to share state with a team. Created by `apply` to record
    /// what was applied [default: `state` in the application file, or .counterpart/control.db]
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
    /// How often to poll an operation's progress
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_POLL_INTERVAL",
        default_value = "10s",
        value_name = "TIME"
    )]
    poll_interval: humantime::Duration,
    /// Timeout for each operation
    #[arg(
        long,
        global = true,
        env = "COUNTERPART_OPERATION_LIMIT",
        default_value = "30m",
        value_name = "TIME"
    )]
    operation_limit: humantime::Duration,
    /// Keep polling if a provisioner doesn't respond properly, instead of abandoning the operation
    ///
    /// Without this flag, the change is marked as failed after 30 consecutive connection errors,
    /// timeouts, 429 or 5xx responses, or after any other invalid response. The provisioner may
    /// still complete it.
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
        text.parse().map_err(|reason| Failure::usage(format!("invalid `--state`: {reason}")))
    }
}

impl EnvironmentFlag {
    pub(super) fn scope(&self) -> Scope {
        self.environment.as_ref().map_or_default(Scope::environment)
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
