//! The command line.

pub(crate) mod providers;
pub(crate) mod state;

use std::path::PathBuf;
use std::time::Duration;

use clap::{ArgMatches, Args, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use counterpart_clients::console::{AllowedLosses, LockFlag, RiskFlags, YesFlag};
use plugin::types::DataClass;

use self::providers::ProviderCommand;
use self::state::{ExportState, ImportState, StateCommand};

/// Installs provider plugins, and manages stacks with them.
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
    /// Configuration file. The lock file of the providers and the folder `.counterpart` are next to
    /// it
    #[arg(long, global = true, value_name = "FILE", default_value = "counterpart.yaml")]
    pub(crate) file: PathBuf,
    /// Trusted certificate authorities and logs, as in Sigstore's `trusted_root.json` [default: the
    /// one in the lock file, or that of Sigstore]
    #[arg(long, global = true, value_name = "FILE")]
    pub(crate) trust_root: Option<PathBuf>,
    /// Where the state is kept: a file, or a `postgres://` URL for a team [default: `state` in the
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
    /// Check the configuration
    ///
    /// The check includes the settings of providers.
    ///
    /// `validate`, `plan`, `preview`, `cost` and `apply` need the values of `!env` and `!file` of
    /// the environment that they are called for, and `validate` without a name needs all. A
    /// variable or file that is missing or empty is an error.
    Validate {
        /// Only this environment
        environment: Option<String>,
    },
    /// Plan a stack, without changing anything
    Plan(Plan),
    /// Show what `apply` would change
    ///
    /// For an OpenTofu module, the list of changes also has the words `import`, `move` and
    /// `forget`. With `--json`, their `action` is `update`, and OpenTofu's text of the plan arrives
    /// as events.
    Preview(Preview),
    /// List the expected items of the cloud's bill
    Cost(Stack),
    /// Create a stack, or change it to match the configuration
    ///
    /// An empty value of `--state` or `COUNTERPART_STATE` is an error, so a CI job without its
    /// secret cannot start an empty state. Only `apply` and `state import` create a state.
    ///
    /// `--allow-loss` has no effect if the provider does not name all resources that are lost or
    /// missing.
    ///
    /// While there is a live stack that is no longer in the configuration, `apply` in a terminal
    /// asks before it creates a new one. If the new stack would use the domain of the old one, a
    /// script needs `--yes` too.
    ///
    /// A state contains secrets, so only the provider that made it receives it. Before you select
    /// another provider for a stack, run `destroy` and `teardown --delete-backups`.
    Apply(Apply),
    /// Read the present state of a stack from the cloud
    ///
    /// It asks before it forgets resources that are not found. If you decline, nothing changes.
    Refresh(Refresh),
    /// Delete all resources of a stack
    ///
    /// Before it asks, it shows the regions, the number of resources, those that a dry run of
    /// `teardown` finds, and the latest backup of each kind of data.
    ///
    /// If the plan of an incomplete `apply` has another region, runtime or `state_backend`,
    /// resources may exist in both the old and the new place. So the host keeps the previous plan
    /// too, and `destroy` and `teardown` delete in both places. `teardown` also covers the regions
    /// of known backups.
    Destroy(Destroy),
    /// Delete what remains after a stack was destroyed
    ///
    /// Before it asks, it shows the resources that its dry run deletes and keeps.
    Teardown(Teardown),
    /// Show the health of a stack
    ///
    /// `status` exits with 0 if the health is known, even if it is bad. With `--check`, it exits
    /// with 0 only if the stack is healthy.
    ///
    /// After a crash, each command that reads the stack tells which operation is incomplete.
    /// `outputs` and `status` exit with 1; the stack is not called healthy.
    Status(Status),
    /// Show the logs of a stack
    Logs(Logs),
    /// Run a command in a workload
    ///
    /// The history has each `exec`, but not its command. Secrets in the output of `exec` are not
    /// redacted.
    ///
    /// `exec` exits with the code of its command, or with 128 plus the number of the signal that
    /// ended it.
    Exec(Exec),
    /// Run a phase of a deployment, such as a migration
    ///
    /// It locks the stack and runs a step that the provider defines. It asks no question, but
    /// needs `--allow-unknown-effect` on a protected stack.
    Deploy(Deploy),
    /// Show the outputs of a stack, such as its URL
    ///
    /// A table shows each value on one line and without control characters; `--json` gives it
    /// exactly.
    Outputs(Outputs),
    /// Create short-lived credentials
    Credentials(Credentials),
    /// Back up the data of a stack
    Backup(Backup),
    /// List the backups of a stack
    Backups(Stack),
    /// Replace the data of a stack by that of backups
    ///
    /// Before it asks, it shows the backups, after the provider has verified them.
    Restore(Restore),
    /// List the operations on a stack
    ///
    /// Locks and `history` show `COUNTERPART_AUTHOR`, or else `user@machine`.
    History(History),
    /// List the stacks in the state
    Stacks,
    /// Export, import or edit the state
    #[command(subcommand)]
    State(StateCommand),
    /// Manage the resources in a state file of OpenTofu as a new stack
    ///
    /// It changes no resource, and is refused if the stack exists.
    ImportState(ImportState),
    /// Write the state file of OpenTofu for a stack
    ///
    /// It writes a new file with all secrets, from the host's state, so it works on any machine.
    ExportState(ExportState),
}

#[derive(Debug, Args)]
pub(crate) struct Stack {
    /// Environment, as named in the configuration file, or `PROJECT.ENVIRONMENT` as `stacks` lists
    /// it
    pub(crate) environment: String,
}

#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Limit {
    /// Limit for each long call of the provider, such as `6h` [default: that of the contract, 10 to
    /// 60 minutes]
    #[arg(long, value_name = "DURATION", value_parser = timeout)]
    pub(crate) timeout: Option<Duration>,
}

#[derive(Debug, Args)]
pub(crate) struct Plan {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Show the changes, and save them for `apply ENVIRONMENT FILE`
    ///
    /// A plan that was saved with `--upgrade-modules` upgrades them when it is applied, and is
    /// stale if they have other changes by then.
    #[arg(long, value_name = "FILE")]
    pub(crate) out: Option<PathBuf>,
    /// Take the newest modules and providers that an OpenTofu module allows, not the applied ones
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
    /// The exit code is 0 for an edit of an OpenTofu module that changes no resource, such as
    /// `prevent_destroy`, although only `apply` takes it in. A warning names such an edit.
    #[arg(long)]
    pub(crate) exit_code: bool,
    /// Take the newest modules and providers that an OpenTofu module allows, not the applied ones
    #[arg(long)]
    pub(crate) upgrade_modules: bool,
    #[command(flatten)]
    pub(crate) limit: Limit,
}

#[derive(Debug, Args)]
pub(crate) struct Apply {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// A file of `plan --out`; it is applied without a question, or refused if anything has changed
    /// since
    ///
    /// `apply` refuses it for another state, or if the state, the settings, the provider's version
    /// or the preview has changed.
    #[arg(value_name = "PLAN")]
    pub(crate) saved: Option<PathBuf>,
    /// Manage resources that exist already, although the state does not know the stack
    ///
    /// If the preview finds resources of a stack that the state does not know, another checkout
    /// probably manages them with its own state. `apply` is then refused, even with `--yes`. Use
    /// the same state as that checkout, or pass `--take-over` if its state is lost.
    #[arg(long)]
    pub(crate) take_over: bool,
    /// Take the newest modules and providers that an OpenTofu module allows, not the applied ones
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
    /// Accept that the state forgets resources which are not found, even if the stack is protected
    ///
    /// A script that passes it needs no `--yes` for these resources.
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
    /// Limit for the provider, such as `30m` [default: 1 minute, or 10 for an OpenTofu module]
    #[arg(long, value_name = "DURATION", value_parser = timeout)]
    pub(crate) timeout: Option<Duration>,
}

#[derive(Debug, Args)]
pub(crate) struct Destroy {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Delete what the state has without reading it first, as when a data source is gone
    ///
    /// For an OpenTofu module, `destroy` otherwise first reads all resources and data sources, and
    /// fails if it cannot, as when the file of a `data "local_file"` is gone.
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
    /// Delete a stack that is not known to be destroyed, with its live data
    ///
    /// The OpenTofu provider's `teardown` deletes no resources: it only empties the stack's folder
    /// after `destroy`. So `teardown --without-destroy` is refused, on every machine, while the
    /// stack has resources. Run `destroy` first, or use `state forget` to leave the resources where
    /// they are, unmanaged.
    #[arg(long)]
    pub(crate) without_destroy: bool,
    /// Only list what would be deleted
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Look only in this region [default: all regions in which the state knows the stack]
    ///
    /// An incomplete `apply` can leave resources in several places. If one of these places cannot
    /// be reached, run `teardown --without-destroy --region REGION` for each of the others. Then
    /// remove the stack from the state with `state forget`.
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
    /// Only this workload
    pub(crate) workload: Option<String>,
    /// Age of the oldest entry
    #[arg(long, value_name = "DURATION", default_value = "1h")]
    pub(crate) since: humantime::Duration,
    /// Maximum number of entries
    #[arg(long, value_name = "NUMBER", default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub(crate) limit: u32,
    /// Filter in the syntax of the cloud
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
    /// Container of the workload
    #[arg(long, default_value = "", hide_default_value = true)]
    pub(crate) container: String,
    /// Limit for the duration of the command
    #[arg(long, value_name = "DURATION", default_value = "10m", value_parser = timeout)]
    pub(crate) timeout: Duration,
    /// Give the command a terminal, as a shell or an editor needs it
    #[arg(long, short)]
    pub(crate) tty: bool,
    /// The command with its arguments, after `--`
    #[arg(last = true, required = true)]
    pub(crate) command: Vec<String>,
}

#[derive(Debug, Args)]
pub(crate) struct Outputs {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Only these outputs
    pub(crate) names: Vec<String>,
    /// Print secret values
    ///
    /// Add `--json` to get values with several lines unchanged.
    #[arg(long)]
    pub(crate) show_secrets: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Credentials {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// What the credentials are for, such as the name of a registry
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
    /// Name of the phase, which the provider defines
    pub(crate) phase: String,
    /// File that the provider receives unchanged, up to 16 MiB; `-` is the standard input
    #[arg(long, value_name = "FILE")]
    pub(crate) inputs: Option<PathBuf>,
    /// Run the phase on a protected stack, although it may delete data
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
    /// Time after which the backups can be deleted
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
    /// IDs of the backups, as `backups` lists them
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
    ("State", &["stacks", "history", "state", "import-state", "export-state"]),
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
        Ok(Duration::ZERO) => Err("the limit must be longer than zero".to_owned()),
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
            let about = subcommand.get_about().map(ToString::to_string).unwrap_or_default();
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
