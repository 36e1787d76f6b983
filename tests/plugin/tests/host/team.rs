//! A host whose lock on a shared state ends while its provider works.

use std::fs;

use counterpart_test_support::postgres::Postgres;

use crate::cloud::APPLY;
use crate::world::World;

#[test]
fn a_host_that_has_lost_its_lock_cancels_and_overwrites_nothing() {
    let Some(postgres) = Postgres::start() else { return };
    let sql = |sql: &str| postgres.query(&postgres.url(), sql).unwrap();
    let mut world = World::cloud();
    world.set("COUNTERPART_STATE", &postgres.url());
    // A rescued result must not end up in the real home folder.
    world.set("HOME", world.path("").to_str().unwrap());
    let host = world.pause(APPLY);
    // Another host would do this when it takes the lock.
    sql("UPDATE counterpart_plugins.subject SET generation = generation + 1");
    let stored = || sql("SELECT sha256 FROM counterpart_plugins.stack");
    let before = stored();
    sql("SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory'");

    // The provider is never told to resume, so only a cancellation ends the command.
    let finished = world.finish(host);
    let _ = fs::remove_file(world.path("cloud/paused"));
    assert_eq!(finished.code, Some(1), "{finished:?}");
    assert!(finished.stderr.contains("another process has taken over"), "{finished:?}");
    assert_eq!(stored(), before);
}
