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
    Serve(Box<serve::Flags>),
    /// Make an existing PostgreSQL database, such as a restored one, that of a resource
    Adopt(Box<adopt::Flags>),
    /// Give a module's resource the state of plain OpenTofu, so that nothing is created anew
    ImportState(Box<maintenance::ImportFlags>),
    /// Write the OpenTofu state of a module's resource, for plain OpenTofu
    ExportState(Box<maintenance::ExportFlags>),
    /// Download the newest modules and providers that the modules allow, like `tofu init -upgrade`
    UpgradeModules(Box<maintenance::UpgradeFlags>),
    /// Check whether a provisioner, in any language, keeps to the provisioner API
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
