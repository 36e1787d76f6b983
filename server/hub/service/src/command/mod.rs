//! The commands of `counterpart-hub`. The doc comments of flags and commands are the texts of `--help`.

mod kubeconfig;
mod serve;
mod token;

use crate::settings::{ControlPlaneFlag, ServeFlags, TokenFlags};
use clap::{Parser, Subcommand};
use counterpart_process::command::exit_code;
use counterpart_process::settings::ConfigFlag;
use std::process::ExitCode;

/// The hub of a platform whose APIs come from independent providers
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
    /// Run the hub until SIGTERM or SIGINT, then complete running requests for up to 30 seconds
    Serve(Box<ServeFlags>),
    /// Print the kubeconfig of a provider, which its pods need as a Secret
    Kubeconfig {
        #[command(flatten)]
        control_plane: ControlPlaneFlag,
        /// Name of the provider
        provider: String,
    },
    /// Print a token for a user, signed with the secret for development
    Token {
        #[command(flatten)]
        flags: TokenFlags,
        #[command(flatten)]
        grant: token::GrantFlags,
    },
}

/// Runs the command of this process. The exit status is 2 for invalid settings and 1 for other errors.
pub fn run() -> ExitCode {
    let CommandLine { config, command } = CommandLine::parse();
    exit_code(match command {
        Command::Serve(flags) => serve::run(&config, *flags),
        Command::Kubeconfig { control_plane, provider } => kubeconfig::run(&config, control_plane, &provider),
        Command::Token { flags, grant } => token::run(&config, flags, &grant),
    })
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
