//! `counterpart-server relationships`

use super::{change_database, read_database};
use crate::serve::schema;
use crate::settings::DatabaseFlag;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_provider_bundles::PersistentGraph;
use counterpart_relationships::{Relationship, Writer, document};
use std::io::Read;
use std::path::{Path, PathBuf};

#[derive(Debug, clap::Subcommand)]
pub(super) enum Command {
    /// Add the relationships of a file. A running server does this with its own relationships file on SIGHUP
    Touch(FileFlags),
    /// Delete the relationships of a file. No server may be running on the database
    Delete(FileFlags),
    /// Print all relationships, in the format that `touch` reads; works while a server is running
    Export(DatabaseFlag),
}

#[derive(Debug, clap::Args)]
pub(super) struct FileFlags {
    #[command(flatten)]
    database: DatabaseFlag,
    /// Relationships file (SpiceDB YAML); `-` reads standard input
    file: PathBuf,
}

pub(super) fn run(command: Command) -> CommandResult {
    let alternative = "to add relationships to a running server, add them to its relationships file and send it SIGHUP";
    match command {
        Command::Touch(FileFlags { database, file }) => {
            let relationships = read_relationships(&file)?;
            let count = relationships.len();
            change_database(database, alternative, async |store| {
                PersistentGraph::load(store.clone(), schema()?).await?.touch(relationships).await?;
                print(&format!("relationships added or already present: {count}\n"))
            })
        }
        Command::Delete(FileFlags { database, file }) => {
            let relationships = read_relationships(&file)?;
            let count = relationships.len();
            change_database(database, alternative, async |store| {
                PersistentGraph::load(store.clone(), schema()?).await?.delete(relationships).await?;
                print(&format!("relationships deleted or already absent: {count}\n"))
            })
        }
        Command::Export(database) => read_database(database, async |store| {
            let graph = PersistentGraph::load(store, schema()?).await?;
            let text = document::export(&graph.memory().read());
            print(&text)
        }),
    }
}

fn read_relationships(file: &Path) -> Result<Vec<Relationship>, Failure> {
    let text = if file == Path::new("-") {
        let mut text = String::new();
        std::io::stdin().read_to_string(&mut text).map(|_| text)
    } else {
        std::fs::read_to_string(file)
    };
    let text = text.map_err(|error| Failure::in_file(file, &error))?;
    document::parse(&text, &*schema()?).map_err(|error| Failure::in_file(file, &error))
}
