//! The commands of `counterpart-hub`. The doc comments of flags and commands are the texts of
//! `--help`.

mod kubeconfig;
mod serve;

use crate::settings::{ControlPlaneFlag, Hub, ServeFlags};
use clap::{Parser, Subcommand};
use counterpart_identity::PrincipalType;
use counterpart_identity::flags::{GrantFlags, TokenFlags};
use counterpart_process::command::{CommandResult, exit_code};
use counterpart_process::settings::{self, ConfigFlag};
use std::process::ExitCode;

/// The hub for a platform whose APIs come from independent providers
#[derive(Debug, Parser)]
#[command(name = "counterpart-hub", version, max_term_width = 110)]
struct CommandLine {
    #[command(flatten)]
    config: ConfigFlag,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run the hub until SIGTERM or SIGINT, then give in-flight requests up to 30 seconds to finish
    Serve(Box<ServeFlags>),
    /// Print a provider's kubeconfig, which its pods need as a Secret
    Kubeconfig {
        #[command(flatten)]
        control_plane: ControlPlaneFlag,
        /// Provider name
        provider: String,
    },
    /// Print a user token signed with the development secret
    ///
    /// To try the hub without an issuer, pass `--jwt-secret-file` to `serve`, and get tokens from
    /// this command.
    ///
    /// kcp does not accept these tokens, so they do not work with `kubectl`.
    Token {
        #[command(flatten)]
        flags: TokenFlags<Hub>,
        #[command(flatten)]
        grant: GrantFlags,
    },
}

/// Runs the command of this process. The exit status is 2 for invalid settings and 1 for other
/// errors.
pub fn run() -> ExitCode {
    exit_code(settings::parse().map_err(Into::into).and_then(run_command))
}

fn run_command(CommandLine { config: _, command }: CommandLine) -> CommandResult {
    match command {
        Command::Serve(flags) => serve::run(*flags),
        Command::Kubeconfig { control_plane, provider } => {
            kubeconfig::run(control_plane, &provider)
        }
        Command::Token { flags, grant } => flags.print_token(&grant, PrincipalType::User),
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
