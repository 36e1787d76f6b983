//! `counterpart-server relationships`
//!
//! The commands only write to the database. Servers look there before each check, so nothing has to reach them or
//! SpiceDB.

use super::{change_database, read_database, runtime};
use crate::relationships_text::{RelationshipsText, refuse};
use crate::settings::DatabaseFlag;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_store::{Database, Location, RelationshipLog, Relationships};
use std::collections::{BTreeSet, HashSet};
use std::io::{Read, Write};
use std::path::{Path, PathBuf};

#[derive(Debug, clap::Subcommand)]
pub(super) enum Command {
    /// Grant the relationships of a file, even if they were revoked
    Touch(FileFlags),
    /// Revoke the relationships of a file, at once and on all servers. Only `touch` grants them again
    Delete(FileFlags),
    /// Print all relationships, in the format that `touch` reads
    Export(DatabaseFlag),
    /// Print the revoked relationships, in the same format
    Revoked(DatabaseFlag),
}

#[derive(Debug, clap::Args)]
pub(super) struct FileFlags {
    #[command(flatten)]
    database: DatabaseFlag,
    /// Relationships file (SpiceDB YAML, or one relationship per line); `-` reads standard input
    file: PathBuf,
}

pub(super) fn run(command: Command) -> CommandResult {
    match command {
        Command::Touch(FileFlags { database, file }) => grant(&database.into_database()?, &file),
        Command::Delete(FileFlags { database, file }) => revoke(&database.into_database()?, &file),
        Command::Export(database) => read_database(database, async |store| print_document(&store.load().await?)),
        Command::Revoked(database) => read_database(database, async |store| print_document(&store.revoked().await?)),
    }
}

fn grant(location: &Location, file: &Path) -> CommandResult {
    let content = read_relationships(file)?;
    refuse(file, &content.ineffective)?;
    change_database(location, async |store| {
        let restored = store.grant(content.effective.iter().map(ToString::to_string).collect()).await?;
        let restored: Vec<_> = restored.iter().map(|text| format!("no longer revoked: {text}\n")).collect();
        print(&format!("{}relationships added or already present: {}\n", restored.concat(), content.effective.len()))
    })
}

fn revoke(location: &Location, file: &Path) -> CommandResult {
    let RelationshipsText { effective, respelled, ineffective } = read_relationships(file)?;
    // A mistake in the URL or in an id must not look like a revocation, so this creates no file and no tables.
    runtime()?.block_on(async {
        Database::open_to_read(location).await?.close().await;
        Ok::<_, Failure>(())
    })?;
    change_database(location, async |store| {
        let mut relationships: BTreeSet<_> = effective.iter().map(ToString::to_string).collect();
        if !respelled.is_empty() || !ineffective.is_empty() {
            // Earlier versions stored such ids as they were written.
            let stored: HashSet<_> = store.load().await?.into_iter().chain(store.revoked().await?).collect();
            refuse(file, ineffective.iter().filter(|line| !stored.contains(&line.relationship.to_string())))?;
            let as_written = respelled.iter().chain(ineffective.iter().map(|line| &line.relationship));
            relationships.extend(as_written.map(ToString::to_string).filter(|text| stored.contains(text)));
        }
        let relationships = Vec::from_iter(relationships);
        let absent = store.absent(&relationships).await?;
        store.revoke(relationships).await?;
        warn_of_absent(location, &absent);
        print(&format!("relationships deleted or already absent: {}\n", effective.len() + ineffective.len()))
    })
}

/// This is no error, since a revocation can be repeated, or precede the event that would grant the relationship.
fn warn_of_absent(location: &Location, absent: &[String]) {
    let help = "compare its spelling with `relationships export`";
    for relationship in absent {
        // The revocation is stored, whether or not this can be written.
        let _ = writeln!(std::io::stderr(), "warning: `{relationship}` was not granted in `{location}`; {help}");
    }
}

fn print_document(relationships: &[String]) -> CommandResult {
    let mut text = "relationships: |-\n".to_owned();
    relationships.iter().for_each(|relationship| text.push_str(&format!("  {relationship}\n")));
    print(&text)
}

fn read_relationships(file: &Path) -> Result<RelationshipsText, Failure> {
    if file != Path::new("-") {
        return RelationshipsText::read(file);
    }
    let mut text = String::new();
    std::io::stdin().read_to_string(&mut text).map_err(|error| Failure::in_file(file, &error))?;
    if text.trim().is_empty() {
        return Err(Failure::new("standard input contains no relationships"));
    }
    RelationshipsText::parse(file, &text)
}
