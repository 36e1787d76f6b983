//! Commands next to a server, and files with the first schema.

use crate::file::{ask, directory};
use crate::suite::administration::actor;
use crate::{open_file, open_reader};
use counterpart_database::FileLock;
use counterpart_store::{
    AccessChange, AuditLog, Database, OpenError, RelationshipLog, Relationships, Sqlite, Verdict,
};
use std::path::PathBuf;
use tempfile::TempDir;

fn released_file(release: &str, directory: &TempDir) -> PathBuf {
    let path = directory.path().join("bundles.db");
    let stored = format!("tests/compatibility/fixtures/{release}/data/bundles/bundles.db");
    std::fs::copy(counterpart_test_support::root().join(stored), &path).expect("copy");
    path
}

#[tokio::test]
async fn a_command_writes_next_to_a_server() {
    let directory = directory();
    let path = directory.path().join("store.db");
    let admin = vec!["platform:plexsphere#admin@user:ada".to_owned()];
    let server = open_file(&path).await;
    server.touch(admin.clone()).await.expect("touch");
    let command = Database::from(Sqlite::open_shared(&path).await.expect("open"));
    command.change_access(AccessChange::Revoke(&admin), &actor()).await.expect("revoke");
    command.close().await;
    server.touch(admin).await.expect("touch");
    assert!(server.load().await.expect("load").is_empty());
    assert!(matches!(Sqlite::open(&path).await, Err(OpenError::InUse(_))));
}

#[tokio::test]
async fn a_command_revokes_next_to_a_server_of_the_second_schema() {
    let directory = directory();
    let path = released_file("50d1d47", &directory);
    let _server = FileLock::take(&path, ".lock").expect("lock");
    let command = Database::from(Sqlite::open_shared(&path).await.expect("open"));
    let granted = command.load().await.expect("load");
    let report =
        command.change_access(AccessChange::Revoke(&granted), &actor()).await.expect("revoke");
    assert!(!report.changed.is_empty() && command.load().await.expect("load").is_empty());
    assert!(matches!(command.check_schema().await, Err(OpenError::Older { found: 2, .. })));
    command.close().await;
    assert_eq!(
        ask(&path, "SELECT count(*) FROM sqlite_schema WHERE name = 'audit_anchors'").await,
        "0"
    );
}

#[tokio::test]
async fn no_command_writes_next_to_a_server_of_the_first_schema() {
    let directory = directory();
    let path = released_file("f3c8d93", &directory);
    let _server = FileLock::take(&path, ".lock").expect("lock");
    assert!(matches!(Sqlite::open_shared(&path).await, Err(OpenError::InUse(_))));
}

#[tokio::test]
async fn a_released_file_reads_the_same_before_and_after_its_migration() {
    let directory = directory();
    let path = released_file("f3c8d93", &directory);
    let read = async |store: Database| {
        let log = (
            store.changes(0, 1000).await.expect("changes"),
            store.log_state().await.expect("state"),
        );
        assert_eq!(log.0.len(), store.load().await.expect("load").len());
        assert!(store.revoked().await.expect("revoked").is_empty());
        let all =
            (log, store.revived().await.expect("revived"), store.verify().await.expect("verify"));
        store.close().await;
        all
    };
    let before = read(open_reader(&path).await).await;
    assert!(before.0.1.head > 0 && matches!(before.2, Verdict::Sound(_)), "{before:?}");
    assert_eq!(read(open_file(&path).await).await, before);
}
