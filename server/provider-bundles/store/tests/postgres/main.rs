//! Runs the shared suite on a real PostgreSQL server, and tests what is specific to it.

#![expect(clippy::unwrap_used, reason = "a test that cannot go on fails")]

#[path = "../suite/mod.rs"]
mod suite;

mod audit;
mod copy;
mod cost;
mod locks;
mod open;
mod outages;
mod outbox;
mod pooler;
mod races;
mod server;
mod spans;

use counterpart_store::Database;
use server::ReusedDatabase;
use suite::world::TestClock;

async fn open_database(clock: &TestClock) -> Option<(Database, ReusedDatabase)> {
    let reused = ReusedDatabase::take()?;
    let database = &reused.0;
    let store = database.open_with(|options| options.clock(clock.clock())).await;
    database.follow(clock);
    Some((store, reused))
}

suite! { open_database }
