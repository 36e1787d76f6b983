//! `counterpart-server backup`

use super::{new_file, read_database};
use crate::settings::DatabaseFlag;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_store::{Database, StoreError};
use std::path::PathBuf;

#[derive(Debug, clap::Args)]
pub(super) struct Flags {
    #[command(flatten)]
    database: DatabaseFlag,
    /// File to create. It must not already exist, and can't be `-` or a pipe
    #[arg(value_parser = new_file::parser())]
    file: PathBuf,
}

pub(super) fn run(Flags { database, file }: Flags) -> CommandResult {
    read_database(database, async |store| {
        let Database::Sqlite(store) = store else {
            return Err(Failure::new(
                "`backup` only copies SQLite files; back up PostgreSQL with `pg_dump`",
            )
            .into());
        };
        match store.backup(&file).await {
            // The reason is usually about the new file, so the message must not blame the database.
            Err(StoreError::Unavailable(reason)) => return Err(Failure::new(reason).into()),
            result => result?,
        }
        print(&format!("backup written to `{}`\n", file.display()))
    })
}
