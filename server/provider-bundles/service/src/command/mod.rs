//! The commands of `counterpart-server`. The doc comments of flags and commands are the texts of
//! `--help`.

mod administrators;
mod archive;
mod archive_file;
mod audit;
mod author;
mod backup;
mod logged_heads;
mod migrate_data;
mod moved;
mod new_file;
mod outbox;
mod relationships;
mod serve;
mod spicedb;

pub(crate) use self::audit::format_head as audit_head;

use crate::settings::{DatabaseFlag, ProviderBundles, ServeFlags};
use clap::{CommandFactory, Parser, Subcommand};
use clap_complete::Shell;
use counterpart_identity::flags::{GrantFlags, TokenFlags};
use counterpart_identity::{PrincipalType, decode_subject, encode_subject};
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, exit_code, print};
use counterpart_process::settings::{self, ConfigFlag};
use counterpart_store::{Database, Location, OpenError};
use std::io::Write;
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
    /// Run the server until SIGTERM or SIGINT, then give in-flight requests up to 30 seconds to
    /// finish
    ///
    /// The server prints its address once it's listening, and logs to stderr. If it fails to start,
    /// it exits with 2 for invalid settings, or 1 for anything else. After SIGTERM or SIGINT, it
    /// exits with 0.
    ///
    /// SIGHUP reloads the relationships file. SIGUSR1 retries dead events.
    ///
    /// Behind PgBouncer, a killed server's lock lingers for up to 15 seconds. Replicas share that
    /// lock, so a new replica starts immediately. The embedded checker requires a single server, so
    /// if either the killed or the new server uses it, the new server waits for the lock to expire.
    /// It logs `waiting until the lock of a silent server expires`, and then starts automatically.
    Serve(Box<ServeFlags>),
    /// Print a token for a user or a service
    Token {
        #[command(flatten)]
        flags: TokenFlags<ProviderBundles>,
        #[command(flatten)]
        grant: GrantFlags,
        /// Subject type: `user` or `service_identity`
        #[arg(long, value_name = "TYPE", default_value = "user", value_parser = parse_principal_type)]
        principal_type: PrincipalType,
    },
    /// Print the ID used for a token's subject in relationships and the audit log
    ///
    /// IDs in relationships can only contain the characters `A-Z a-z 0-9 / _ | = + -`. A subject
    /// that meets this rule is used as is. Any other subject is prefixed with `==`, and each
    /// disallowed byte is encoded as `=` followed by two hexadecimal digits. A subject that's
    /// already in this encoded form is encoded again, so no two subjects share an ID.
    Subject {
        /// Value of the `sub` claim, such as `ada@example.com`
        text: String,
        /// Convert an ID back to its subject
        #[arg(long)]
        decode: bool,
    },
    /// Grant, revoke or print relationships; works while a server is running
    #[command(subcommand)]
    Relationships(relationships::Command),
    /// Create the database, or migrate its schema to the current version
    Migrate(DatabaseFlag),
    /// Atomically copy a SQLite database to an empty PostgreSQL database. Stop the server first
    ///
    /// Everything is copied in one transaction, including the cursor keys. Row counts and the audit
    /// chain are verified before committing.
    ///
    /// This leaves a `.moved` file next to the SQLite file. Until you delete that marker, `serve`
    /// and the other commands refuse to use the file.
    ///
    /// The copy fails if a server has already used the PostgreSQL database. In that case, recreate
    /// the database and copy the data before starting a server.
    MigrateData(migrate_data::Flags),
    /// Print, verify or archive the audit log; works while a server is running
    #[command(subcommand)]
    Audit(audit::Command),
    /// Print undelivered events, or retry dead ones
    #[command(subcommand)]
    Outbox(outbox::Command),
    /// Copy a SQLite database to a file; works while a server is running. For PostgreSQL, use
    /// `pg_dump`
    Backup(backup::Flags),
    /// Print shell completions
    Completions { shell: Shell },
}

/// Runs the command of this process. The exit status is 2 for invalid settings and 1 for other
/// errors; the commands that verify the audit log have their own.
pub fn run() -> ExitCode {
    exit_code(settings::parse().map_err(Into::into).and_then(run_command))
}

fn run_command(CommandLine { config: _, command }: CommandLine) -> CommandResult {
    match command {
        Command::Serve(flags) => serve::run(*flags),
        Command::Token { flags, grant, principal_type } => {
            flags.print_token(&grant, principal_type)
        }
        Command::Subject { text, decode: true } => print(&format!("{}\n", decode_subject(&text))),
        Command::Subject { text, decode: false } => print_subject_id(&text),
        Command::Relationships(command) => relationships::run(command),
        Command::Migrate(flag) => migrate(flag),
        Command::MigrateData(flags) => migrate_data::run(&flags),
        Command::Audit(command) => audit::run(command),
        Command::Outbox(command) => outbox::run(command),
        Command::Backup(flags) => backup::run(flags),
        Command::Completions { shell } => completions(shell),
    }
}

fn parse_principal_type(text: &str) -> Result<PrincipalType, String> {
    PrincipalType::from_name(text).ok_or_else(|| "use `user` or `service_identity`".to_owned())
}

fn print_subject_id(subject: &str) -> CommandResult {
    let invalid =
        || Failure::new("invalid subject: it is empty, too long, or contains control characters");
    print(&format!("{}\n", encode_subject(subject).ok_or_else(invalid)?))
}

fn migrate(flag: DatabaseFlag) -> CommandResult {
    let location = flag.into_database()?;
    moved::refuse_if_moved(&location)?;
    runtime()?.block_on(async {
        Database::open(&location).await?.close().await;
        print(&format!("the schema of `{location}` is up to date\n"))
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
fn read_database(
    flag: DatabaseFlag,
    command: impl AsyncFnOnce(Database) -> CommandResult,
) -> CommandResult {
    let location = flag.into_database()?;
    moved::refuse_if_moved(&location)?;
    runtime()?.block_on(async { command(Database::open_to_read(&location).await?).await })
}

/// Runs a command that changes the database. A server may have it open at the same time.
fn change_database(
    location: &Location,
    command: impl AsyncFnOnce(&Database) -> CommandResult,
) -> CommandResult {
    moved::refuse_if_moved(location)?;
    runtime()?.block_on(async {
        let store = Database::open_shared(location).await?;
        let result = command(&store).await;
        store.close().await;
        result
    })
}

/// Fails without creating a file or tables, so that a mistake in the URL does not look like a
/// success.
fn require_database(location: &Location) -> Result<(), Failure> {
    runtime()?.block_on(async {
        Database::open_to_read(location).await?.close().await;
        Ok(())
    })
}

/// Without a server, opening has migrated the database, so the usual advice to migrate would not
/// help.
async fn require_latest_schema(store: &Database) -> Result<(), Failure> {
    match store.check_schema().await {
        Err(OpenError::Older { .. }) => Err(Failure::new(
            "a server from an earlier release has the database open; upgrade or stop it first",
        )),
        checked => Ok(checked?),
    }
}

fn warn(text: &str) {
    // A closed terminal is no reason to fail.
    let _ = writeln!(std::io::stderr(), "warning: {text}");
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
            "DATABASE_CONNECTIONS",
            "SPICEDB_URL",
            "SPICEDB_TOKEN_FILE",
            "SPICEDB_CA_FILE",
            "SPICEDB_TIMEOUT",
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
