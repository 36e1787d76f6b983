//! The commands of `counterpart-server`. The doc comments of flags and commands are the texts of `--help`.

mod audit;
mod backup;
mod outbox;
mod relationships;
mod serve;

pub(crate) use self::audit::format_head as audit_head;

use crate::settings::{DatabaseFlag, ProviderBundles, ServeFlags};
use clap::{CommandFactory, Parser, Subcommand};
use clap_complete::Shell;
use counterpart_identity::PrincipalType;
use counterpart_identity::flags::{GrantFlags, TokenFlags};
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, exit_code, print};
use counterpart_process::settings::{self, ConfigFlag};
use counterpart_store::{OpenError, Sqlite};
use std::process::ExitCode;

/// The provider-bundle service
#[derive(Debug, Parser)]
#[command(name = "counterpart-server", version, max_term_width = 110)]
struct CommandLine {
    #[command(flatten)]
    config: ConfigFlag,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run the server until SIGTERM or SIGINT, then complete running requests for up to 30 seconds
    Serve(Box<ServeFlags>),
    /// Print a token for a user or a service
    Token {
        #[command(flatten)]
        flags: TokenFlags<ProviderBundles>,
        #[command(flatten)]
        grant: GrantFlags,
        /// Kind of the subject: `user` or `service_identity`
        #[arg(long, value_name = "TYPE", default_value = "user", value_parser = parse_principal_type)]
        principal_type: PrincipalType,
    },
    /// Add, delete or print relationships
    #[command(subcommand)]
    Relationships(relationships::Command),
    /// Create the database, or update its schema to this version of the program
    Migrate(DatabaseFlag),
    /// Print or verify the audit log; works while a server is running
    #[command(subcommand)]
    Audit(audit::Command),
    /// Print undelivered events, or retry dead ones
    #[command(subcommand)]
    Outbox(outbox::Command),
    /// Copy the database to a file; works while a server is running
    Backup(backup::Flags),
    /// Print completions for a shell
    Completions { shell: Shell },
}

/// Runs the command of this process. The exit status is 2 for invalid settings and 1 for other errors; `audit verify` has
/// its own.
pub fn run() -> ExitCode {
    exit_code(settings::parse().map_err(Into::into).and_then(run_command))
}

fn run_command(CommandLine { config: _, command }: CommandLine) -> CommandResult {
    match command {
        Command::Serve(flags) => serve::run(*flags),
        Command::Token { flags, grant, principal_type } => flags.print_token(&grant, principal_type),
        Command::Relationships(command) => relationships::run(command),
        Command::Migrate(flag) => migrate(flag),
        Command::Audit(command) => audit::run(command),
        Command::Outbox(command) => outbox::run(command),
        Command::Backup(flags) => backup::run(flags),
        Command::Completions { shell } => completions(shell),
    }
}

fn parse_principal_type(text: &str) -> Result<PrincipalType, String> {
    PrincipalType::from_name(text).ok_or_else(|| "use `user` or `service_identity`".to_owned())
}

fn migrate(flag: DatabaseFlag) -> CommandResult {
    let path = flag.into_database()?;
    runtime()?.block_on(async {
        Sqlite::open(&path).await?.close().await;
        print(&format!("`{}` has the current schema version\n", path.display()))
    })
}

fn completions(shell: Shell) -> CommandResult {
    let mut text = Vec::new();
    clap_complete::generate(shell, &mut CommandLine::command(), "counterpart-server", &mut text);
    print(&String::from_utf8_lossy(&text))
}

/// Commands other than `serve` have nothing to run in parallel.
fn runtime() -> Result<tokio::runtime::Runtime, Failure> {
    Ok(tokio::runtime::Builder::new_current_thread().enable_all().build()?)
}

/// Runs a command that only reads the database. A server may have it open at the same time.
fn read_database(flag: DatabaseFlag, command: impl AsyncFnOnce(Sqlite) -> CommandResult) -> CommandResult {
    let path = flag.into_database()?;
    runtime()?.block_on(async { command(Sqlite::open_to_read(&path).await?).await })
}

/// Runs a command that changes the database. If a server has it open, the command fails, and `alternative` tells the
/// operator how to achieve the same with the running server.
fn change_database(
    flag: DatabaseFlag,
    alternative: &str,
    command: impl AsyncFnOnce(&Sqlite) -> CommandResult,
) -> CommandResult {
    let path = flag.into_database()?;
    runtime()?.block_on(async {
        let store = Sqlite::open(&path).await.map_err(|error| match error {
            OpenError::InUse(_) => Failure::new(format!("{error}; {alternative}")),
            error => error.into(),
        })?;
        let result = command(&store).await;
        store.close().await;
        result
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_is_consistent() {
        CommandLine::command().debug_assert();
    }

    #[test]
    fn the_help_lists_every_setting() {
        let mut command = CommandLine::command();
        let serve = command.find_subcommand_mut("serve").unwrap().render_long_help().to_string();
        for name in [
            "LISTEN",
            "DATABASE_URL",
            "JWT_SECRET_FILE",
            "JWKS_FILE",
            "JWT_ISSUER",
            "JWT_AUDIENCE",
            "CURSOR_KEYS_FILE",
            "RELATIONSHIPS_FILE",
            "OUTBOX_INTERVAL",
            "PROVIDER_BUNDLES",
            "LOG",
        ] {
            assert!(serve.contains(&format!("COUNTERPART_{name}")), "{name}\n{serve}");
        }
    }
}
