//! Opens the database, and creates the tables that it lacks.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_database::{FileLock, OpenError, Schema, connect_options, with_suffix};
use counterpart_files::{directory, sync_directory};
use sqlx::{Connection, SqliteConnection};

use crate::journal::{Journal, JournalError, entry};
use crate::private_directory;

/// The size of the smallest page of SQLite, in bytes.
const SMALLEST_PAGE: u64 = 512;

impl Journal {
    /// Opens a journal, and creates the file and its folder if they are missing. Only their owner
    /// can read them.
    ///
    /// `tables` are the scripts that create the program's own tables. Each runs once for a
    /// database, in this order. Later versions of the program change tables by adding scripts.
    pub(super) async fn open(path: &Path, tables: &[&'static str]) -> Result<Self, JournalError> {
        let path = &follow_link(path)?;
        private_directory::create(directory(path))
            .map_err(|error| OpenError::from_io(path, &error))?;
        // SQLite does not wait for other processes when it enables the write-ahead log.
        let _opening = FileLock::wait(path, "-lock")?;
        if !path.exists() {
            create(path, tables).await?;
        }
        check_length(path)?;
        let connection = connect(path, tables).await?;
        Ok(Self { path: path.to_owned(), connection })
    }
}

/// Lock files are named after the database, so all its names must lead to the same ones. A link to
/// a missing file, as on a share that is not mounted, must not be replaced by an empty state.
fn follow_link(path: &Path) -> Result<PathBuf, OpenError> {
    if !path.is_symlink() {
        return Ok(path.to_owned());
    }
    let broken = |error| {
        OpenError::Unreadable(path.to_owned(), format!("failed to follow the link: {error}"))
    };
    fs::canonicalize(path).map_err(broken)
}

/// SQLite takes a file of zero bytes or one byte for a new database, and the program would forget
/// everything without a word.
fn check_length(path: &Path) -> Result<(), OpenError> {
    let reason = match fs::metadata(path).ok().filter(fs::Metadata::is_file).map(|file| file.len())
    {
        Some(0) => "it is empty; you can delete it if nothing was ever applied",
        Some(1..SMALLEST_PAGE) => "it is truncated",
        _ => return Ok(()),
    };
    Err(OpenError::Corrupt(path.to_owned(), reason.to_owned()))
}

async fn connect(path: &Path, tables: &[&'static str]) -> Result<SqliteConnection, OpenError> {
    let migrations = [&[entry::TABLE], tables].concat();
    let options = connect_options(path).busy_timeout(Duration::from_secs(30));
    Schema::new(*b"CPJ1", &migrations).open(&options).await
}

/// The file gets its name when it is complete, so that a kill cannot leave an empty one.
async fn create(path: &Path, tables: &[&'static str]) -> Result<(), JournalError> {
    let new = with_suffix(path, "-new");
    // SQLite would apply the log of a deleted database to its successor.
    for suffix in ["-wal", "-shm", "-new", "-new-journal", "-new-wal", "-new-shm"] {
        let _ = fs::remove_file(with_suffix(path, suffix));
    }
    connect(&new, tables).await?.close().await?;
    let renamed = fs::rename(&new, path).and_then(|()| sync_directory(path));
    Ok(renamed.map_err(|error| OpenError::from_io(path, &error))?)
}
