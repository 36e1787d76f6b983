//! `counterpart-server relationships compare` and `take-over`

use super::author::AuthorFlag;
use super::{change_database, read_database, require_database, require_latest_schema};
use crate::serve::schema;
use crate::settings::{DatabaseFlag, SpiceDbFlags};
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_process::settings::{InvalidSettings, SettingsCheck};
use counterpart_spicedb::{Comparison, Options, SpiceDb};
use counterpart_store::Database;
use std::io::{IsTerminal, Write};
use std::process::ExitCode;

/// The exit status of `compare` if there are differences. Errors have 1 and 2.
const DIFFERENT: u8 = 3;

#[derive(Debug, clap::Args)]
pub(super) struct Flags {
    #[command(flatten)]
    database: DatabaseFlag,
    #[command(flatten)]
    spicedb: SpiceDbFlags,
}

#[derive(Debug, clap::Args)]
pub(super) struct TakeOverFlags {
    #[command(flatten)]
    engines: Flags,
    #[command(flatten)]
    author: AuthorFlag,
    /// Do not ask for confirmation
    #[arg(long, short = 'y')]
    yes: bool,
}

pub(super) fn compare(Flags { database, spicedb }: Flags) -> CommandResult {
    let options = required_options(spicedb)?;
    read_database(database, async |store| {
        let comparison = client(&options, &store).await?.compare().await?;
        print(&describe(&comparison))?;
        Ok(if comparison.has_differences() { ExitCode::from(DIFFERENT) } else { ExitCode::SUCCESS })
    })
}

pub(super) fn take_over(TakeOverFlags { engines, author, yes }: TakeOverFlags) -> CommandResult {
    let options = required_options(engines.spicedb)?;
    let location = engines.database.into_database()?;
    let actor = author.into_actor("TakeOverSpiceDb");
    // A mistake in the URL must not create an empty database that SpiceDB then follows.
    require_database(&location)?;
    change_database(&location, async |store| {
        require_latest_schema(store).await?;
        let spicedb = client(&options, store).await?;
        let comparison = spicedb.compare().await?;
        print(&describe(&comparison))?;
        if !comparison.has_differences() {
            return Ok(ExitCode::SUCCESS);
        }
        if !yes {
            // Connections have to answer their peers while the operator reads.
            tokio::task::spawn_blocking(confirm).await??;
        }
        spicedb.take_over(&comparison, &actor).await.map_err(|error| {
            Failure::new(format!("the take-over is not complete, and has to be run again: {error}"))
        })?;
        print(&format!("SpiceDB now follows `{location}`\n"))
    })
}

fn required_options(flags: SpiceDbFlags) -> Result<Options, InvalidSettings> {
    let missing = || "COUNTERPART_SPICEDB_URL (--spicedb-url) is required".to_owned();
    let mut check = SettingsCheck::default();
    let options = check.take(flags.into_options().and_then(|options| options.ok_or_else(missing)));
    check.finish(options)
}

async fn client(options: &Options, store: &Database) -> Result<SpiceDb<Database>, Failure> {
    let options = options.clone().installation(&store.installation().await?);
    Ok(SpiceDb::new(&options, store.clone(), schema()?)?)
}

fn describe(comparison: &Comparison) -> String {
    if !comparison.has_differences() {
        return "the database and SpiceDB agree\n".to_owned();
    }
    let surplus = &comparison.only_in_spicedb;
    let missing = &comparison.only_in_database;
    let mut text = String::new();
    surplus
        .iter()
        .for_each(|relationship| text.push_str(&format!("only in SpiceDB: {relationship}\n")));
    missing
        .iter()
        .for_each(|relationship| text.push_str(&format!("only in the database: {relationship}\n")));
    if comparison.is_behind {
        text.push_str("the database is behind SpiceDB, so its servers do not serve\n");
    }
    format!("{text}a take-over deletes {} and adds {} in SpiceDB\n", surplus.len(), missing.len())
}

fn confirm() -> Result<(), Failure> {
    let input = std::io::stdin();
    let mut output = std::io::stderr();
    if !input.is_terminal() {
        return Err(Failure::new(
            "nothing was changed, since there is no terminal to ask on; confirm with `--yes`",
        ));
    }
    write!(
        output,
        "Servers on any other copy of this database will stop serving. Take SpiceDB over? [y/N] "
    )?;
    let mut answer = String::new();
    input.read_line(&mut answer)?;
    let agrees = matches!(answer.trim().to_ascii_lowercase().as_str(), "y" | "yes");
    if agrees { Ok(()) } else { Err(Failure::new("nothing was changed")) }
}
