//! Options for the connections.

use super::options::Options;
use counterpart_database::connect_options;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode};

/// For the first connection, which identifies and migrates the file. It leaves the journal mode
/// unchanged, since the file may belong to another program.
pub(crate) fn to_migrate(options: &Options) -> SqliteConnectOptions {
    let connect = common(options);
    match options.max_pages {
        Some(pages) => connect.pragma("max_page_count", pages.to_string()),
        None => connect,
    }
}

pub(crate) fn to_write(options: &Options) -> SqliteConnectOptions {
    // Shrinks the write-ahead log to 64 MiB after a large change.
    to_migrate(options)
        .journal_mode(SqliteJournalMode::Wal)
        .pragma("journal_size_limit", "67108864")
}

pub(crate) fn to_read(options: &Options) -> SqliteConnectOptions {
    common(options).read_only(true)
}

fn common(options: &Options) -> SqliteConnectOptions {
    connect_options(&options.path).busy_timeout(options.timeout).row_buffer_size(256)
}
