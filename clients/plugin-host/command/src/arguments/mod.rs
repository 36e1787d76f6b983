//! The command line.

pub(crate) mod providers;

use std::path::PathBuf;

use clap::{ArgMatches, Args, CommandFactory, FromArgMatches, Parser, Subcommand, ValueEnum};
use counterpart_console::YesFlag;
use plugin::types::DataClass;

use self::providers::ProviderCommand;

/// Installs provider plugins, and manages stacks with them.
#[derive(Debug, Parser)]
#[command(name = "counterpart-plugins", version, disable_help_subcommand = true)]
pub(crate) struct Arguments {
    #[command(flatten)]
    pub(crate) common: Common,
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Clone, Args)]
pub(crate) struct Common {
    /// Configuration file. The lock file of the providers and the folder `.counterpart` are next to it
    #[arg(long, global = true, value_name = "FILE", default_value = "counterpart.yaml")]
    pub(crate) file: PathBuf,
    /// Trusted certificate authorities and logs, as in Sigstore's `trusted_root.json` [default: those of Sigstore]
    #[arg(long, global = true, value_name = "FILE")]
    pub(crate) trust_root: Option<PathBuf>,
    /// Print events and the result as JSON, one object per line
    #[arg(long, global = true)]
    pub(crate) json: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    #[command(flatten)]
    Providers(ProviderCommand),
    /// Check the configuration
    Validate {
        /// Only this environment
        environment: Option<String>,
    },
    /// Plan a stack, without changing anything
    Plan(Stack),
    /// Show what `apply` would change
    Preview(Stack),
    /// List the expected items of the cloud's bill
    Cost(Stack),
    /// Create a stack, or change it to match the configuration
    Apply(Stack),
    /// Read the present state of a stack from the cloud
    Refresh(Stack),
    /// Delete all resources of a stack
    Destroy(Destroy),
    /// Delete what remains after a stack was destroyed
    Teardown(Teardown),
    /// Show the health of a stack
    Status(Stack),
    /// Show the logs of a stack
    Logs(Logs),
    /// Run a command in a workload
    Exec(Exec),
    /// Show the outputs of a stack, such as its URL
    Outputs(Outputs),
    /// Create short-lived credentials
    Credentials(Credentials),
    /// Back up the data of a stack
    Backup(Backup),
    /// Replace the data of a stack by that of backups
    Restore(Restore),
    /// List the operations on a stack
    History(History),
}

#[derive(Debug, Args)]
pub(crate) struct Stack {
    /// Environment, as named in the configuration file
    pub(crate) environment: String,
}

#[derive(Debug, Args)]
pub(crate) struct Destroy {
    #[command(flatten)]
    pub(crate) stack: Stack,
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
    /// Delete a stack that has not been destroyed, with its live data
    #[arg(long)]
    pub(crate) without_destroy: bool,
    /// Only list what would be deleted
    #[arg(long)]
    pub(crate) dry_run: bool,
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
    #[arg(long, value_name = "DURATION", default_value = "10m")]
    pub(crate) timeout: humantime::Duration,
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
pub(crate) struct Backup {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Data to back up
    #[arg(value_enum, default_value = "database")]
    pub(crate) classes: Vec<Class>,
    /// Time after which the backups can be deleted
    #[arg(long, value_name = "DURATION", default_value = "30d")]
    pub(crate) keep: humantime::Duration,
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
    /// IDs of the backups, as printed by `backup`
    #[arg(required = true)]
    pub(crate) backups: Vec<String>,
    /// Only check that the backups are complete
    #[arg(long)]
    pub(crate) verify_only: bool,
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
    ("Changes", &["apply", "refresh", "destroy", "teardown"]),
    ("Running stacks", &["status", "logs", "exec", "outputs", "credentials", "backup", "restore", "history"]),
];

impl Arguments {
    /// Reads the command line. Prints help or an error and ends the process, if there is nothing to do.
    pub(crate) fn read() -> Self {
        let read = |matches: ArgMatches| Self::from_arg_matches(&matches);
        read(command().get_matches()).unwrap_or_else(|error| error.exit())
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
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        let mut all: Vec<&str> = command.get_subcommands().map(clap::Command::get_name).collect();
        grouped.sort_unstable();
        all.sort_unstable();
        assert_eq!(grouped, all);
    }
}
