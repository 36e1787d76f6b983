//! `counterpart-server backup`

use super::read_database;
use crate::settings::DatabaseFlag;
use counterpart_process::command::{CommandResult, print};
use std::path::PathBuf;

#[derive(Debug, clap::Args)]
pub(super) struct Flags {
    #[command(flatten)]
    database: DatabaseFlag,
    /// File to write; it must not exist yet
    file: PathBuf,
}

pub(super) fn run(Flags { database, file }: Flags) -> CommandResult {
    read_database(database, async |store| {
        store.backup(&file).await?;
        print(&format!("backup written to `{}`\n", file.display()))
    })
}
