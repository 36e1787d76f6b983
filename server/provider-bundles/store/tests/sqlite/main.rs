//! Runs the shared suite on SQLite, and tests what is specific to it.

#[path = "../suite/mod.rs"]
mod suite;

mod backup;
mod crash;
mod disk;
mod file;
mod open;
mod racing;
mod sharing;
mod tampering;

use counterpart_store::{Clock, Database, Options, Sqlite};
use std::path::Path;
use tempfile::TempDir;

async fn open(clock: Clock) -> (Database, TempDir) {
    let directory = file::directory();
    let options = Options { clock, ..Options::new(directory.path().join("store.db")) };
    (open_file(options).await, directory)
}

async fn open_file(options: impl Into<Options>) -> Database {
    Sqlite::open(options).await.expect("open").into()
}

async fn open_reader(path: &Path) -> Database {
    Sqlite::open_to_read(path).await.expect("open to read").into()
}

fn engine(store: &Database) -> &Sqlite {
    let Database::Sqlite(sqlite) = store else { unreachable!("{store:?}") };
    sqlite
}

async fn open_database(clock: &suite::world::TestClock) -> Option<(Database, TempDir)> {
    Some(open(clock.clock()).await)
}

suite! { open_database }
