//! Opening files: new, locked, foreign, damaged and read-only ones.

use crate::file::{ask, directory, tamper};
use crate::suite::world::{entry, insert, new_bundle};
use crate::{engine, open_file, open_reader};
use counterpart_store::{
    AuditLog, AuditRow, OpenError, Options, Outbox, Relationships, Sqlite, Store, StoreError,
};
use std::path::Path;

async fn open_error(path: &Path) -> OpenError {
    Sqlite::open(path).await.expect_err("refused")
}

#[tokio::test]
async fn a_missing_file_is_created_and_can_be_reopened() {
    let directory = directory();
    let path = directory.path().join("store.db");
    let store = open_file(&path).await;
    let bundle = insert(&store, new_bundle("shop")).await;
    store.close().await;
    drop(store);
    assert!(!path.with_file_name("store.db-wal").exists(), "one whole file is left");
    let store = open_file(&path).await;
    assert_eq!(store.bundle(bundle.id).await.expect("read"), Some(bundle));
}

#[cfg(unix)]
#[tokio::test]
async fn all_files_are_private_to_their_owner() {
    use std::os::unix::fs::PermissionsExt;
    let directory = directory();
    let path = directory.path().join("store.db");
    let store = open_file(&path).await;
    insert(&store, new_bundle("shop")).await;
    engine(&store).backup(&directory.path().join("copy.db")).await.expect("backup");
    for file in ["store.db", "store.db-wal", "store.db-shm", "store.db.lock", "copy.db"] {
        let mode = std::fs::metadata(directory.path().join(file)).expect(file).permissions().mode();
        assert_eq!(mode & 0o777, 0o600, "{file}");
    }
}

#[tokio::test]
async fn committed_data_is_visible_to_other_connections() {
    let directory = directory();
    let path = directory.path().join("store.db");
    let store = open_file(&path).await;
    insert(&store, new_bundle("shop")).await;
    assert_eq!(ask(&path, "PRAGMA journal_mode").await, "wal");
    assert_eq!(ask(&path, "SELECT count(*) || '' FROM bundles").await, "1");
}

#[tokio::test]
async fn a_second_writer_is_rejected() {
    let directory = directory();
    let path = directory.path().join("store.db");
    let store = open_file(&path).await;
    let error = open_error(&path).await;
    assert!(matches!(error, OpenError::InUse(_)), "{error}");
    assert_eq!(
        error.to_string(),
        format!(
            "the database `{}` is in use by another process; stop the other process, or specify a \
             different file",
            path.display()
        )
    );
    store.close().await;
    drop(store);
    Sqlite::open(&path).await.expect("the file is free again");
}

#[tokio::test]
async fn readers_work_next_to_a_writer_and_cannot_write() {
    let directory = directory();
    let path = directory.path().join("store.db");
    let store = open_file(&path).await;
    let reader = open_reader(&path).await;
    let bundle = insert(&store, new_bundle("shop")).await;
    store.append(entry("1").into()).await.expect("append");
    store.touch(vec!["platform:plexsphere#admin@user:ada".to_owned()]).await.expect("touch");
    assert_eq!(reader.bundle(bundle.id).await.expect("read"), Some(bundle));
    assert_eq!(reader.rows(0, 10).await.expect("rows").len(), 1);
    assert_eq!(reader.load().await.expect("load").len(), 1);
    assert!(reader.events(None, 10).await.expect("events").is_empty());
    let refused = |done: Result<(), StoreError>| matches!(done, Err(StoreError::Unavailable(_)));
    assert!(refused(reader.append(AuditRow::from(entry("2"))).await));
    assert!(refused(reader.touch(Vec::new()).await));
    assert!(refused(reader.redrive(None).await.map(drop)));
    assert!(refused(reader.begin().await.map(drop)));
    store.close().await;
    drop(store);
    // The same without a writer.
    let alone = open_reader(&path).await;
    assert_eq!(alone.rows(0, 10).await.expect("rows").len(), 1);
}

#[tokio::test]
async fn readers_do_not_create_a_file() {
    let directory = directory();
    let path = directory.path().join("store.db");
    assert!(matches!(Sqlite::open_to_read(&path).await, Err(OpenError::NoFile(_))));
    assert!(!path.exists());
}

#[tokio::test]
async fn a_missing_directory_is_reported() {
    let error = open_error(&directory().path().join("nowhere/store.db")).await;
    assert!(matches!(error, OpenError::NoDirectory(_)), "{error}");
    assert!(error.to_string().contains("create the directory"), "{error}");
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn a_read_only_directory_is_reported() {
    let error = open_error(Path::new("/sys/store.db")).await;
    assert!(matches!(error, OpenError::ReadOnly(..)), "{error}");
    assert!(error.to_string().contains("make the file and its directory writable"), "{error}");
}

#[tokio::test]
async fn files_that_are_not_databases_are_left_unchanged() {
    let long = "x".repeat(8192);
    for (name, content) in [("short", "hello"), ("long", &long)] {
        let directory = directory();
        let path = directory.path().join(name);
        std::fs::write(&path, content).expect("write");
        let error = open_error(&path).await;
        assert!(matches!(error, OpenError::Corrupt(..)), "{error}");
        assert!(error.to_string().contains("restore the latest backup"), "{error}");
        assert_eq!(std::fs::read_to_string(&path).expect("read"), content, "the file is unchanged");
        assert!(matches!(Sqlite::open_to_read(&path).await, Err(OpenError::Corrupt(..))));
    }
}

/// Creates a database of several pages.
async fn fill(path: &Path) {
    let store = open_file(path).await;
    for number in 0..50 {
        insert(&store, new_bundle(&format!("b{number}"))).await;
    }
    store.close().await;
}

#[tokio::test]
async fn a_truncated_file_is_reported_as_damaged() {
    let directory = directory();
    let path = directory.path().join("store.db");
    fill(&path).await;
    let bytes = std::fs::read(&path).expect("read");
    let half = directory.path().join("half.db");
    std::fs::write(&half, &bytes[..bytes.len() / 8192 * 4096]).expect("write");
    let error = open_error(&half).await;
    assert!(matches!(error, OpenError::Corrupt(..)), "{error}");
}

#[tokio::test]
async fn a_damaged_page_is_reported_as_an_error() {
    let directory = directory();
    let path = directory.path().join("store.db");
    fill(&path).await;
    let root: usize = ask(&path, "SELECT rootpage || '' FROM sqlite_schema WHERE name = 'bundles'")
        .await
        .parse()
        .expect("a page");
    let mut bytes = std::fs::read(&path).expect("read");
    bytes[(root - 1) * 4096..root * 4096].fill(0xff);
    let damaged = directory.path().join("damaged.db");
    std::fs::write(&damaged, bytes).expect("write");
    let store = open_file(&damaged).await;
    assert!(matches!(store.bundles(None, 10).await, Err(StoreError::Corrupt(_))));
}

#[tokio::test]
async fn databases_of_other_programs_are_left_unchanged() {
    let directory = directory();
    let path = directory.path().join("other.db");
    tamper(&path, "CREATE TABLE songs (title TEXT)").await;
    let before = std::fs::read(&path).expect("read");
    let error = open_error(&path).await;
    assert!(matches!(error, OpenError::Foreign(_)), "{error}");
    assert_eq!(std::fs::read(&path).expect("read"), before, "the file is unchanged");
}

#[tokio::test]
async fn a_newer_schema_is_rejected_and_left_unchanged() {
    let directory = directory();
    let path = directory.path().join("store.db");
    Sqlite::open(&path).await.expect("open").close().await;
    tamper(&path, "PRAGMA user_version = 99").await;
    let before = std::fs::read(&path).expect("read");
    let error = open_error(&path).await;
    assert_eq!(std::fs::read(&path).expect("read"), before, "the file is unchanged");
    assert!(matches!(error, OpenError::Newer { found: 99, known: 4, .. }), "{error}");
    let message = error.to_string();
    assert!(
        message.contains(
            "has schema version 99, but this program supports only versions up to 4; run the newer"
        ),
        "{message}"
    );
    assert!(matches!(Sqlite::open_to_read(&path).await, Err(OpenError::Newer { .. })));
}

#[tokio::test]
async fn an_older_schema_is_updated_by_writers_and_rejected_by_readers() {
    let directory = directory();
    let path = directory.path().join("empty.db");
    std::fs::write(&path, "").expect("write");
    assert!(matches!(Sqlite::open_to_read(&path).await, Err(OpenError::Older { found: 0, .. })));
    Sqlite::open(&path).await.expect("open");
    Sqlite::open_to_read(&path).await.expect("open to read");
}

#[tokio::test]
async fn a_full_disk_is_reported_while_opening() {
    let directory = directory();
    let path = directory.path().join("store.db");
    let error = Sqlite::open(Options { max_pages: Some(3), ..Options::new(&path) })
        .await
        .expect_err("full");
    assert!(matches!(error, OpenError::DiskFull(_)), "{error}");
    let store = open_file(&path).await;
    insert(&store, new_bundle("shop")).await;
}
