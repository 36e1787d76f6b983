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
use tempfile::TempDir;

async fn open(clock: Clock) -> (Sqlite, TempDir) {
    let directory = file::directory();
    let options = Options { clock, ..Options::new(directory.path().join("store.db")) };
    (Sqlite::open(options).await.expect("open"), directory)
}

async fn open_database(clock: &suite::world::TestClock) -> Option<(Database, TempDir)> {
    let (store, directory) = open(clock.clock()).await;
    Some((store.into(), directory))
}

suite! { open_database }
