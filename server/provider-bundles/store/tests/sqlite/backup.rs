//! Backups of a database in use.

use crate::file::ask;
use crate::suite::world::{TestClock, entry, insert, new_bundle};
use crate::{engine, open, open_file, open_reader};
use counterpart_store::{AuditLog, Store, StoreError, Verdict};

#[tokio::test]
async fn a_backup_is_a_complete_database() {
    let (store, kept) = open(TestClock::default().clock()).await;
    let bundle = insert(&store, new_bundle("shop")).await;
    store.append(entry("1").into()).await.expect("append");
    // With a transaction open.
    let copy = kept.path().join("copy.db");
    let change = store.begin().await.expect("begin");
    engine(&store).backup(&copy).await.expect("backup");
    drop(change);
    insert(&store, new_bundle("later")).await;
    assert_eq!(ask(&copy, "PRAGMA integrity_check").await, "ok");
    let restored = open_file(&copy).await;
    assert_eq!(restored.bundles(None, 10).await.expect("bundles").rows, [bundle]);
    assert!(
        matches!(restored.verify().await.expect("verify"), Verdict::Sound(head) if head.sequence == 1)
    );
}

#[tokio::test]
async fn a_reader_can_write_a_backup() {
    let (store, kept) = open(TestClock::default().clock()).await;
    insert(&store, new_bundle("shop")).await;
    let reader = open_reader(engine(&store).path()).await;
    let copy = kept.path().join("copy.db");
    engine(&reader).backup(&copy).await.expect("backup");
    assert_eq!(ask(&copy, "SELECT count(*) || '' FROM bundles").await, "1");
}

#[tokio::test]
async fn backups_never_overwrite_a_file() {
    let (store, kept) = open(TestClock::default().clock()).await;
    let copy = kept.path().join("copy.db");
    std::fs::write(&copy, "precious").expect("write");
    let error = engine(&store).backup(&copy).await.expect_err("refused");
    assert!(
        matches!(&error, StoreError::Unavailable(reason) if reason.contains("already exists")),
        "{error}"
    );
    assert_eq!(std::fs::read_to_string(&copy).expect("read"), "precious");
    assert!(engine(&store).backup(&kept.path().join("nowhere/copy.db")).await.is_err());
    assert!(engine(&store).backup(engine(&store).path()).await.is_err());
    let left: Vec<_> = std::fs::read_dir(kept.path())
        .expect("list")
        .map(|entry| entry.expect("entry").file_name())
        .collect();
    assert!(left.iter().all(|name| !name.to_string_lossy().contains("partial")), "{left:?}");
}
