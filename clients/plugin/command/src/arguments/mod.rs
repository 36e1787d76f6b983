//! The command line.

pub(crate) mod providers;
pub(crate) mod state;

use std::path::PathBuf;
use std::time::Duration;

use clap::{ArgMatches, Args, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use counterpart_clients::console::{AllowedLosses, LockFlag, RiskFlags, YesFlag};
use plugin::types::DataClass;

use self::providers::ProviderCommand;
use self::state::{ExportState, ImportState, Recover, StateCommand};

/// Install provider plugins and use them to manage stacks
#[derive(Parser)]
#[command(name = "counterpart-plugins", version, disable_help_subcommand = true)]
pub(crate) struct Arguments {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(subcommand)]
    pub(crate) command: Command,
}

// Without `Debug`, since `state` can contain a password.
#[derive(Clone, Args)]
pub(crate) struct Common {
    /// Configuration file. The provider lock file and `.counterpart` directory are stored next to
    /// it
    #[arg(long, global = true, value_name = "FILE", default_value = "counterpart.yaml")]
    pub(crate) file: PathBuf,
    /// Trusted certificate authorities and logs, in Sigstore's `trusted_root.json` format [default:
    /// the trust root in the lock file, or Sigstore's]
    #[arg(long, global = true, value_name = "FILE")]
    pub(crate) trust_root: Option<PathBuf>,
    /// State file, or a `postgres://` URL to share state with a team [default: `state` in the
    /// configuration, or .counterpart/stacks.db]
    #[arg(
        long,
        global = true,
        value_name = "FILE|URL",
        env = "COUNTERPART_STATE",
        hide_env_values = true
    )]
    pub(crate) state: Option<String>,
    #[command(flatten)]
    pub(crate) lock: LockFlag,
    /// Print events and the result as JSON, one object per line
    #[arg(long, global = true)]
    pub(crate) json: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    #[command(flatten)]
    Providers(ProviderCommand),
    #[command(flatten)]
    Project(ProjectCommand),
}

// The commands that need the configuration file. clap would show a doc comment in the help.
#[derive(Debug, Subcommand)]
pub(crate) enum ProjectCommand {
    /// Check the configuration
    ///
    /// Provider settings are checked too.
    ///
    /// `validate`, `plan`, `preview`, `cost` and `apply` need the `!env` and `!file` values for the
    /// selected environment. If you don't select one, `validate` needs them for all environments. A
    /// missing or empty variable or file is an error.
    Validate {
        /// Only check this environment
        environment: Option<String>,
    },
    /// Plan a stack without changing anything
    Plan(Plan),
    /// Show what `apply` would change
    ///
    /// For OpenTofu modules, changes can also be listed as `import`, `move` or `forget`. With
    /// `--json`, their `action` is `update`, and OpenTofu's own plan output is printed as events.
    Preview(Preview),
    /// List the expected line items on the cloud bill
    Cost(Stack),
    /// Create a stack, or update it to match the configuration
    ///
    /// An empty `--state` or `COUNTERPART_STATE` is an error, so a CI job that's missing its secret
    /// can't start over with an empty state. Only `apply` and `state import` create a new state.
    ///
    /// `--allow-loss` only works if the provider lists every lost or missing resource.
    ///
    /// If a live stack is no longer in the configuration, an interactive `apply` asks for
    /// confirmation before creating a new one. If the new stack would reuse the old stack's domain,
    /// scripts need `--yes` as well.
    ///
    /// State contains secrets, so it's only sent to the provider that created it. Before switching
    /// a stack to another provider, run `destroy` and `teardown --delete-backups`.
    Apply(Apply),
    /// Read a stack's current state from the cloud
    ///
    /// Asks for confirmation before removing missing resources from the state. If you decline,
    /// nothing changes.
    Refresh(Refresh),
    /// Delete all of a stack's resources
    ///
    /// Before asking for confirmation, this shows the regions, the number of resources, the
    /// resources found by a `teardown` dry run, and the latest backup of each kind of data.
    ///
    /// If an incomplete `apply` changed the region, runtime or `state_backend`, resources may exist
    /// in both the old and new locations. The host keeps the previous plan for this reason, and
    /// `destroy` and `teardown` clean up both locations. `teardown` also covers any regions with
    /// known backups.
    Destroy(Destroy),
    /// Delete anything left over after a stack is destroyed
    ///
    /// Before asking for confirmation, this does a dry run and shows which resources would be
    /// deleted or kept.
    Teardown(Teardown),
    /// Show a stack's health
    ///
    /// `status` exits with 0 whenever it can determine the health, even if the stack is unhealthy.
    /// With `--check`, it only exits with 0 if the stack is healthy.
    ///
    /// After a crash, every command that reads the stack reports the incomplete operation.
    /// `outputs` and `status` exit with 1, and the stack isn't reported as healthy.
    Status(Status),
    /// Show a stack's logs
    Logs(Logs),
    /// Run a command in a workload
    ///
    /// Each `exec` is recorded in the history, but the command itself isn't. Secrets in the output
    /// aren't redacted.
    ///
    /// `exec` exits with the command's exit code, or 128 plus the signal number if the command was
    /// killed by a signal.
    Exec(Exec),
    /// Run a deployment phase, such as a migration
    ///
    /// Locks the stack and runs a provider-defined step. There's no confirmation prompt, but
    /// protected stacks require `--allow-unknown-effect`.
    Deploy(Deploy),
    /// Show a stack's outputs, such as its URL
    ///
    /// The table shows each value on one line, without control characters. Use `--json` to get the
    /// exact values.
    Outputs(Outputs),
    /// Create short-lived credentials
    Credentials(Credentials),
    /// Back up a stack's data
    Backup(Backup),
    /// List a stack's backups
    Backups(Stack),
    /// Restore backups, replacing a stack's current data
    ///
    /// The provider verifies the backups first, and they're listed before you're asked to confirm.
    Restore(Restore),
    /// List the operations performed on a stack
    ///
    /// The author shown for locks and in `history` is `COUNTERPART_AUTHOR`, or `user@machine` if
    /// that's not set.
    History(History),
    /// List the stacks in the state
    Stacks,
    /// Export, import or edit the state
    #[command(subcommand)]
    State(StateCommand),
    /// Import an OpenTofu state file as a new stack
    ///
    /// This doesn't change any resources, and fails if the stack already exists.
    ImportState(ImportState),
    /// Export a stack as an OpenTofu state file
    ///
    /// The new file includes all secrets. It's built from the host's state, so you can run this on
    /// any machine.
    ExportState(ExportState),
    /// List and resolve the resources that an interrupted apply left unrecorded
    ///
    /// Without `--import` or `--absent`, this only prints the list. Check whether each resource
    /// exists, then import it or declare it absent. Every machine refuses changes to the stack
    /// until the list is empty.
    ///
    /// This works on any machine, but the one where the apply ran knows the most.
    ///
    /// This command only edits the state. It never creates, changes or deletes resources.
    Recover(Recover),
}

#[derive(Debug, Args)]
pub(crate) struct Stack {
    /// Environment name from the configuration file, or `PROJECT.ENVIRONMENT` as listed by `stacks`
    pub(crate) environment: String,
}

#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Limit {
    /// Timeout for each long-running provider call, such as `6h` [default: 10 to 60 minutes, as set
    /// by the contract]
    #[arg(long, value_name = "DURATION", value_parser = timeout)]
    pub(crate) timeout: Option<Duration>,
}

#[derive(Debug, Args)]
pub(crate) struct Plan {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Show the changes and save them for `apply ENVIRONMENT FILE`
    ///
    /// A plan saved with `--upgrade-modules` performs the upgrade when it's applied. It becomes
    /// stale if the upgraded modules would make different changes by then.
    #[arg(long, value_name = "FILE")]
    pub(crate) out: Option<PathBuf>,
    /// Use the newest module and provider versions that an OpenTofu module allows, instead of the
    /// last applied versions
    #[arg(long, requires = "out")]
    pub(crate) upgrade_modules: bool,
    #[command(flatten)]
    pub(crate) allowed_losses: AllowedLosses,
    #[command(flatten)]
    pub(crate) limit: Limit,
}

#[derive(Debug, Args)]
pub(crate) struct Preview {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Exit with 3 if the stack differs from the configuration
    ///
    /// If an edit to an OpenTofu module doesn't change any resources, such as a new
    /// destroy-time command, this prints a warning but exits with 0. The edit still needs an
    /// `apply` to take effect.
    #[arg(long)]
    pub(crate) exit_code: bool,
    /// Use the newest module and provider versions that an OpenTofu module allows, instead of the
    /// last applied versions
    #[arg(long)]
    pub(crate) upgrade_modules: bool,
    #[command(flatten)]
    pub(crate) limit: Limit,
}

#[derive(Debug, Args)]
pub(crate) struct Apply {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Plan file saved by `plan --out`. It's applied without confirmation, or rejected if anything
    /// has changed since
    ///
    /// `apply` rejects the plan if it was made for a different state, or if the state, settings,
    /// provider version or preview has changed.
    #[arg(value_name = "PLAN")]
    pub(crate) saved: Option<PathBuf>,
    /// Adopt existing resources for a stack that isn't in the state
    ///
    /// If the preview finds resources for a stack that isn't in the state, another checkout
    /// probably manages them with its own state, so `apply` fails even with `--yes`. Use the same
    /// state as that checkout, or pass `--take-over` if its state is lost.
    #[arg(long)]
    pub(crate) take_over: bool,
    /// Use the newest module and provider versions that an OpenTofu module allows, instead of the
    /// last applied versions
    #[arg(long, conflicts_with = "saved")]
    pub(crate) upgrade_modules: bool,
    #[command(flatten)]
    pub(crate) risks: RiskFlags,
    #[command(flatten)]
    pub(crate) allowed_losses: AllowedLosses,
    #[command(flatten)]
    pub(crate) limit: Limit,
    #[command(flatten)]
    pub(crate) yes: YesFlag,
}

#[derive(Debug, Args)]
pub(crate) struct Refresh {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Allow removing missing resources from the state, even if the stack is protected
    ///
    /// With this flag, scripts don't need `--yes` for these resources.
    #[arg(long)]
    pub(crate) allow_missing: bool,
    #[command(flatten)]
    pub(crate) allowed_losses: AllowedLosses,
    #[command(flatten)]
    pub(crate) limit: Limit,
    #[command(flatten)]
    pub(crate) yes: YesFlag,
}

#[derive(Debug, Args)]
pub(crate) struct Status {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Exit with 1 unless the stack is healthy
    #[arg(long)]
    pub(crate) check: bool,
    /// Timeout for the provider, such as `30m` [default: 1 minute, or 10 minutes for an OpenTofu
    /// module]
    #[arg(long, value_name = "DURATION", value_parser = timeout)]
    pub(crate) timeout: Option<Duration>,
}

#[derive(Debug, Args)]
pub(crate) struct Destroy {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Delete the resources in the state without refreshing first, for example when a data source
    /// no longer exists
    ///
    /// For OpenTofu modules, `destroy` normally reads all resources and data sources first, and
    /// fails if it can't. This happens when the file behind a `data "local_file"` is missing, for
    /// example.
    #[arg(long)]
    pub(crate) no_refresh: bool,
    #[command(flatten)]
    pub(crate) limit: Limit,
    #[command(flatten)]
    pub(crate) yes: YesFlag,
}

#[derive(Debug, Args)]
pub(crate) struct Teardown {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Delete backups as well
    #[arg(long)]
    pub(crate) delete_backups: bool,
    /// Delete the stack and its live data, even if it isn't known to have been destroyed
    ///
    /// With the OpenTofu provider, `teardown` doesn't delete resources: it only empties the stack's
    /// directory after `destroy`. `teardown --without-destroy` therefore fails on any machine while
    /// the stack still has resources. Run `destroy` first, or use `state forget` to leave the
    /// resources in place, unmanaged.
    #[arg(long)]
    pub(crate) without_destroy: bool,
    /// Only list what would be deleted
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Only search this region [default: all of the stack's regions in the state]
    ///
    /// An incomplete `apply` can leave resources in several locations. If one is unreachable, run
    /// `teardown --without-destroy --region REGION` for each of the others. Then remove the stack
    /// from the state with `state forget`.
    #[arg(long)]
    pub(crate) region: Option<String>,
    #[command(flatten)]
    pub(crate) limit: Limit,
    #[command(flatten)]
    pub(crate) yes: YesFlag,
}

#[derive(Debug, Args)]
pub(crate) struct Logs {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Only show logs for this workload
    pub(crate) workload: Option<String>,
    /// Only show entries newer than this
    #[arg(long, value_name = "DURATION", default_value = "1h")]
    pub(crate) since: humantime::Duration,
    /// Maximum number of entries
    #[arg(long, value_name = "NUMBER", default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub(crate) limit: u32,
    /// Filter expression, in the cloud provider's syntax
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    pub(crate) filter: String,
    /// Print new entries as they arrive
    #[arg(long, short)]
    pub(crate) follow: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Exec {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Workload to run the command in
    #[arg(long, short, default_value = "", hide_default_value = true)]
    pub(crate) workload: String,
    /// Container to run the command in
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) container: String,
    /// Timeout for the command
    #[arg(long, value_name = "DURATION", default_value = "10m", value_parser = timeout)]
    pub(crate) timeout: Duration,
    /// Allocate a terminal, for interactive programs such as shells and editors
    #[arg(long, short)]
    pub(crate) tty: bool,
    /// Command to run and its arguments, after `--`
    #[arg(last = true, required = true)]
    pub(crate) command: Vec<String>,
}

#[derive(Debug, Args)]
pub(crate) struct Outputs {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Only show these outputs. Without `--show-secrets`, this fails if one would be redacted
    pub(crate) names: Vec<String>,
    /// Print secret values
    ///
    /// Add `--json` to preserve multi-line values.
    #[arg(long)]
    pub(crate) show_secrets: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Credentials {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// What the credentials are for, such as a registry name
    #[arg(required = true)]
    pub(crate) audiences: Vec<String>,
    /// Print the credentials themselves
    #[arg(long)]
    pub(crate) show_secrets: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Deploy {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Phase name, as defined by the provider
    pub(crate) phase: String,
    /// File to pass to the provider unchanged, up to 16 MiB. Use `-` for stdin
    #[arg(long, value_name = "FILE")]
    pub(crate) inputs: Option<PathBuf>,
    /// Run the phase on a protected stack, even though it may delete data
    #[arg(long)]
    pub(crate) allow_unknown_effect: bool,
    #[command(flatten)]
    pub(crate) limit: Limit,
}

#[derive(Debug, Args)]
pub(crate) struct Backup {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Data to back up
    #[arg(value_enum, default_value = "database")]
    pub(crate) classes: Vec<Class>,
    /// How long to keep the backups before they can be deleted
    #[arg(long, value_name = "DURATION", default_value = "30d")]
    pub(crate) keep: humantime::Duration,
    #[command(flatten)]
    pub(crate) limit: Limit,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Class {
    StackState,
    Database,
    Media,
    Secrets,
}

impl From<Class> for DataClass {
    fn from(class: Class) -> Self {
        match class {
            Class::StackState => Self::StackState,
            Class::Database => Self::Database,
            Class::Media => Self::Media,
            Class::Secrets => Self::Secrets,
        }
    }
}

#[derive(Debug, Args)]
pub(crate) struct Restore {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Backup IDs, as listed by `backups`
    #[arg(required = true)]
    pub(crate) backups: Vec<String>,
    /// Only check that the backups are complete
    #[arg(long)]
    pub(crate) verify_only: bool,
    /// Replace the data even if the stack is protected
    #[arg(long)]
    pub(crate) despite_protection: bool,
    #[command(flatten)]
    pub(crate) limit: Limit,
    #[command(flatten)]
    pub(crate) yes: YesFlag,
}

#[derive(Debug, Args)]
pub(crate) struct History {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Maximum number of operations
    #[arg(long, value_name = "NUMBER", default_value_t = 20)]
    pub(crate) limit: u32,
}

/// The commands as `--help` lists them.
const GROUPS: &[(&str, &[&str])] = &[
    ("Providers", providers::COMMANDS),
    ("Before a change", &["validate", "plan", "preview", "cost"]),
    ("Changes", &["apply", "deploy", "refresh", "destroy", "teardown"]),
    (
        "Running stacks",
        &["status", "logs", "exec", "outputs", "credentials", "backup", "backups", "restore"],
    ),
    ("State", &["stacks", "history", "state", "import-state", "export-state", "recover"]),
];

impl Arguments {
    /// Reads the command line. Prints help or an error and ends the process, if there is nothing to
    /// do.
    pub(crate) fn read() -> Self {
        if state::has_stray_url(std::env::args_os()) {
            let message = "a `postgres://` URL is only valid as the value of `--state`";
            command().error(clap::error::ErrorKind::InvalidValue, message).exit();
        }
        let read = |matches: ArgMatches| Self::from_arg_matches(&matches);
        read(command().get_matches()).unwrap_or_else(|error| error.exit())
    }
}

/// The longest limit for a call. Much later deadlines cannot be computed.
pub(crate) const UNLIMITED: Duration = Duration::from_hours(24 * 365);

fn timeout(text: &str) -> Result<Duration, String> {
    match humantime::parse_duration(text) {
        Ok(Duration::ZERO) => Err("the timeout must be greater than zero".to_owned()),
        parsed => parsed.map(|limit| limit.min(UNLIMITED)).map_err(|error| error.to_string()),
    }
}

/// The command with grouped subcommands, which clap does not support itself.
fn command() -> clap::Command {
    let command = Arguments::command();
    let mut groups = String::new();
    for (title, names) in GROUPS {
        groups.push_str(&format!("{title}:\n"));
        for subcommand in names.iter().filter_map(|name| command.find_subcommand(name)) {
            let about = subcommand.get_about().map_or_default(ToString::to_string);
            groups.push_str(&format!("  {:12} {about}\n", subcommand.get_name()));
        }
        groups.push('\n');
    }
    let template = "{about}\n\n{usage-heading} {usage}\n\n{before-help}Options:\n{options}\n";
    command.before_help(groups.trim_end().to_owned()).help_template(template)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_command_is_in_one_group() {
        let command = command();
        command.clone().debug_assert();
        let mut grouped: Vec<&str> =
            GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        let mut all: Vec<&str> = command.get_subcommands().map(clap::Command::get_name).collect();
        grouped.sort_unstable();
        all.sort_unstable();
        assert_eq!(grouped, all);
    }
}
