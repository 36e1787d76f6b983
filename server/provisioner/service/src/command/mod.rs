//! The commands of `counterpart-provisioner`. The doc comments of flags and commands are the texts
//! of `--help`.

mod adopt;
mod backend;
mod check;
mod maintenance;
mod modules;
mod recover;
mod serve;

use std::process::ExitCode;

use clap::{Parser, Subcommand};
use counterpart_process::command::{CommandResult, exit_code, print};
use counterpart_process::settings::{ConfigFlag, InvalidSettings, SettingsCheck};
use counterpart_provisioner_kit::{RULES, Rule};
use tokio::runtime::{Builder, Runtime};

/// A provisioner for directories, PostgreSQL databases and OpenTofu modules, and a conformance
/// check for any provisioner
#[derive(Debug, Parser)]
#[command(name = "counterpart-provisioner", version, max_term_width = 110)]
struct CommandLine {
    #[command(flatten)]
    config: ConfigFlag,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run the provisioner until SIGTERM or SIGINT. Unfinished work resumes on the next start
    ///
    /// In the `--config` file, use arrays for repeatable flags.
    Serve(Box<serve::Flags>),
    /// Adopt an existing PostgreSQL database, such as a restored backup, as a resource
    ///
    /// An existing password file is kept. Otherwise, one is created.
    Adopt(Box<adopt::Flags>),
    /// Import existing OpenTofu state into a module resource, so that nothing is recreated
    ///
    /// Fails if the resource already has state, or if another resource of the same type uses a
    /// version of the same state.
    ImportState(Box<maintenance::ImportFlags>),
    /// Export a module resource's state for use with standalone OpenTofu
    ExportState(Box<maintenance::ExportFlags>),
    /// List and resolve what an interrupted apply left unrecorded in a module resource
    ///
    /// Without `--import` or `--absent`, this prints each unrecorded address, a tab, and what's
    /// known about it. Check whether each object exists, then import it or declare it absent.
    /// Changes to the resource are refused until the list is empty.
    ///
    /// This command only edits the state. It never creates, changes or deletes anything else.
    Recover(Box<recover::Flags>),
    /// Download the newest allowed module and provider versions, like `tofu init -upgrade`
    ///
    /// The commits and versions in use are recorded in `pins.json`, in the type's subdirectory of
    /// `--module-states`.
    UpgradeModules(Box<maintenance::UpgradeFlags>),
    /// Check whether a provisioner, written in any language, conforms to the provisioner API
    ///
    /// Each run uses its own application IDs and names.
    ///
    /// Each failure includes its request as a `curl` command. The run's resources are already
    /// deleted by then, so to reproduce a rule about repeated requests, run the command twice.
    /// Large or unprintable bodies are saved to temporary files.
    ///
    /// Reports redact the token, `--header` values, and any settings whose names contain a word
    /// such as `password`, `secret`, `token`, `credential` or `key`.
    Check(check::Flags),
    /// Explain one or all of the rules used by `check`
    Explain {
        /// Rule ID, such as `P-30`
        #[arg(value_parser = parse_rule)]
        rule: Option<&'static Rule>,
    },
}

/// Runs the command of this process. The exit status is 2 for invalid settings and 1 for other
/// errors.
pub(crate) fn run() -> ExitCode {
    exit_code(counterpart_provisioner_starter::parse().map_err(Into::into).and_then(run_command))
}

fn run_command(CommandLine { config, command }: CommandLine) -> CommandResult {
    match command {
        Command::Serve(flags) => serve::run(&flags, config.config.as_deref()),
        Command::Adopt(flags) => adopt::run(&flags),
        Command::ImportState(flags) => maintenance::import(&flags, config.config.as_deref()),
        Command::ExportState(flags) => maintenance::export(&flags, config.config.as_deref()),
        Command::Recover(flags) => recover::run(&flags, config.config.as_deref()),
        Command::UpgradeModules(flags) => maintenance::upgrade(&flags, config.config.as_deref()),
        Command::Check(flags) => check::run(flags),
        Command::Explain { rule } => {
            let line = |rule: &Rule| {
                format!("{}  {:6}  {}\n", rule.id, rule.level.as_str(), rule.sentence)
            };
            print(&rule.map_or_else(|| RULES.iter().map(line).collect(), line))
        }
    }
}

fn parse_rule(id: &str) -> Result<&'static Rule, &'static str> {
    Rule::find(id).ok_or("no such rule; run `counterpart-provisioner explain` to list the rules")
}

/// Checks a single setting, so that a mistake ends the command like other invalid settings.
fn checked<T>(parsed: Result<T, String>) -> Result<T, InvalidSettings> {
    let mut check = SettingsCheck::default();
    let setting = check.take(parsed);
    check.finish(setting)
}

/// A runtime on the calling thread.
fn runtime() -> std::io::Result<Runtime> {
    Builder::new_current_thread().enable_all().build()
}
