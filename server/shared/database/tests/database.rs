//! New, older, newer, foreign and locked files.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use counterpart_database::{FileLock, OpenError, Schema, connect_options, with_suffix};
use sqlx::{ConnectOptions, Connection};
use tempfile::TempDir;

const CREATE: &str = "CREATE TABLE note (text TEXT); INSERT INTO note VALUES ('first')";
const UPDATE: &str = "UPDATE note SET text = text || ', second'";
const FIRST: Schema = Schema::new(*b"NOTE", &[CREATE]);
const SECOND: Schema = Schema::new(*b"NOTE", &[CREATE, UPDATE]);

fn new_path() -> (TempDir, PathBuf) {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("notes.db");
    (folder, path)
}

async fn notes(schema: Schema<'_>, path: &Path) -> Vec<String> {
    let mut connection = schema.open(&connect_options(path)).await.unwrap();
    let notes =
        sqlx::query_scalar("SELECT text FROM note").fetch_all(&mut connection).await.unwrap();
    connection.close().await.unwrap();
    notes
}

/// Checks that the file is refused and keeps all its bytes.
async fn refusal(schema: Schema<'_>, path: &Path) -> OpenError {
    let before = fs::read(path).unwrap();
    let error = schema.open(&connect_options(path)).await.unwrap_err();
    assert_eq!(fs::read(path).unwrap(), before, "{error}");
    error
}

#[tokio::test]
async fn new_files_are_private_and_have_the_application_id() {
    let (_folder, path) = new_path();
    let _lock = FileLock::take(&path, ".lock").unwrap();
    let mut connection = FIRST.open(&connect_options(&path)).await.unwrap();
    sqlx::query(UPDATE).execute(&mut connection).await.unwrap();
    for suffix in ["", "-wal", "-shm", ".lock"] {
        assert_eq!(
            fs::metadata(with_suffix(&path, suffix)).unwrap().permissions().mode() & 0o777,
            0o600,
            "{suffix}"
        );
    }
    assert_eq!(&fs::read(&path).unwrap()[68..72], b"NOTE");
}

#[tokio::test]
async fn each_migration_runs_once() {
    let (_folder, path) = new_path();
    let reader = connect_options(&path).read_only(true);
    assert_eq!(notes(FIRST, &path).await, ["first"]);
    assert!(matches!(
        SECOND.check(&reader).await,
        Err(OpenError::Older { found: 1, known: 2, .. })
    ));
    for _ in 0..2 {
        assert_eq!(notes(SECOND, &path).await, ["first, second"]);
    }
    SECOND.check(&reader).await.unwrap();
    assert!(matches!(SECOND.open(&reader).await, Err(OpenError::ReadOnly(..))));
    assert!(matches!(refusal(FIRST, &path).await, OpenError::Newer { found: 2, known: 1, .. }));
}

#[tokio::test]
async fn a_failed_migration_undoes_those_before_it() {
    let (_folder, path) = new_path();
    notes(FIRST, &path).await;
    let broken = Schema::new(*b"NOTE", &[CREATE, UPDATE, "DROP TABLE missing"]);
    assert!(matches!(refusal(broken, &path).await, OpenError::Failed(..)));
    assert_eq!(notes(FIRST, &path).await, ["first"]);
}

#[tokio::test]
async fn files_of_other_programs_are_refused() {
    for script in [
        "CREATE TABLE song (title TEXT)",
        "PRAGMA journal_mode = WAL; CREATE VIEW one AS SELECT 1",
        "PRAGMA user_version = 1",
        "PRAGMA application_id = -7",
        "PRAGMA application_id = 0x4e4f5445; PRAGMA user_version = -1",
    ] {
        let (_folder, path) = new_path();
        let mut other = connect_options(&path).create_if_missing(true).connect().await.unwrap();
        sqlx::raw_sql(script).execute(&mut other).await.unwrap();
        other.close().await.unwrap();
        assert!(matches!(refusal(FIRST, &path).await, OpenError::Foreign(_)), "{script}");
    }
    for text in ["hello", &"x".repeat(8192)] {
        let (_folder, path) = new_path();
        fs::write(&path, text).unwrap();
        assert!(matches!(refusal(FIRST, &path).await, OpenError::Corrupt(..)), "{text}");
    }
}

#[test]
fn a_lock_has_one_holder() {
    let (_folder, path) = new_path();
    let lock = FileLock::wait(&path, "-a").unwrap();
    assert!(matches!(FileLock::take(&path, "-a"), Err(OpenError::InUse(_))));
    FileLock::take(&path, "-b").unwrap();
    #[cfg(unix)]
    {
        let link = path.with_file_name("link");
        std::os::unix::fs::symlink(path.file_name().unwrap(), &link).unwrap();
        assert!(matches!(FileLock::take(&link, "-a"), Err(OpenError::InUse(_))));
    }
    drop(lock);
    FileLock::take(&path, "-a").unwrap();
    assert!(matches!(FileLock::take(&path.join("below"), "-a"), Err(OpenError::NoDirectory(_))));
}
