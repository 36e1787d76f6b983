//! The commands of `counterpart-provisioner`. The doc comments of flags and commands are the texts
//! of `--help`.

mod adopt;
mod backend;
mod check;
mod maintenance;
mod modules;
mod serve;

use std::process::ExitCode;

use clap::{Parser, Subcommand};
use counterpart_process::command::{CommandResult, exit_code, print};
use counterpart_process::settings::ConfigFlag;
use counterpart_provisioner_kit::{RULES, Rule};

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
    /// Run the provisioner until SIGTERM or SIGINT. Unfinished work continues after the next start
    ///
    /// In the file of `--config`, repeatable flags take arrays.
    Serve(Box<serve::Flags>),
    /// Make an existing PostgreSQL database, such as a restored one, that of a resource
    ///
    /// The password file is kept, or created if it is missing.
    Adopt(Box<adopt::Flags>),
    /// Give a module's resource the state of plain OpenTofu, so that nothing is created anew
    ///
    /// The import is refused if the resource has a state already, or if another resource of the
    /// type has a version of the same state.
    ImportState(Box<maintenance::ImportFlags>),
    /// Write the OpenTofu state of a module's resource, for plain OpenTofu
    ExportState(Box<maintenance::ExportFlags>),
    /// Download the newest modules and providers that the modules allow, like `tofu init -upgrade`
    ///
    /// The commits and versions in use are in `pins.json` in the type's folder in
    /// `--module-states`.
    UpgradeModules(Box<maintenance::UpgradeFlags>),
    /// Check whether a provisioner, in any language, keeps to the provisioner API
    ///
    /// Each run has its own application ids and names.
    ///
    /// Each failure has its request as a `curl` command. The run's resources are gone by then: for
    /// a rule about repetition, run the command twice. Large or unprintable bodies are in temporary
    /// files.
    ///
    /// Reports hide the token, and values of `--header` and of settings whose names contain a word
    /// such as `password`, `secret`, `token`, `credential` or `key`.
    Check(check::Flags),
    /// Print a rule that `check` checks, or all of them
    Explain {
        /// For example `P-30`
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
    Rule::find(id)
        .ok_or("there is no such rule; `counterpart-provisioner explain` lists all of them")
}
