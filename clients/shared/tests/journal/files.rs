//! The journal on real files, with several connections as several processes have them.

use std::fs;
use std::path::PathBuf;

use counterpart_clients::journal::{End, Journal, JournalError};
use counterpart_database::OpenError;

const TABLES: &[&str] = &["CREATE TABLE stack (name TEXT PRIMARY KEY, state BLOB NOT NULL) STRICT"];

struct Folder(tempfile::TempDir);

impl Folder {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    fn file(&self) -> PathBuf {
        self.0.path().join("new folder/state.db")
    }

    async fn open(&self) -> Journal {
        Journal::open(&self.file(), TABLES).await.unwrap()
    }
}

async fn stacks(journal: &mut Journal) -> i64 {
    sqlx::query_scalar("SELECT count(*) FROM stack").fetch_one(journal.connection()).await.unwrap()
}

#[tokio::test]
async fn entries_are_unfinished_until_their_end_is_written() {
    let folder = Folder::new();
    let mut journal = folder.open().await;
    let first = journal.begin("shop", "apply", "orders").await.unwrap();
    let second = journal.begin("shop", "remove", "users").await.unwrap();
    journal.begin("blog", "apply", "posts").await.unwrap();
    journal.finish(first, "succeeded", "created").await.unwrap();
    journal.finish(first, "failed", "too late").await.unwrap();
    drop(journal);

    let mut journal = folder.open().await;
    let unfinished = journal.unfinished("shop").await.unwrap();
    let unfinished: Vec<_> =
        unfinished.iter().map(|entry| (entry.id, &*entry.action, &*entry.detail)).collect();
    assert_eq!(unfinished, [(second, "remove", "users")]);
    let history = journal.history("shop", 10).await.unwrap();
    assert_eq!(history.iter().map(|entry| entry.id).collect::<Vec<_>>(), [second, first]);
    let Some(End { outcome, detail, at }) = &history[1].end else { panic!("{history:?}") };
    assert_eq!((&**outcome, &**detail), ("succeeded", "created"));
    assert!(*at >= history[1].begun_at);
    assert_eq!(journal.history("shop", 1).await.unwrap().len(), 1);
}

#[tokio::test]
async fn own_tables_and_entries_change_together_or_not_at_all() {
    let folder = Folder::new();
    let mut journal = folder.open().await;
    let entry = journal.begin("shop", "apply", "").await.unwrap();
    for commits in [false, true] {
        let mut change = journal.change().await.unwrap();
        let query = sqlx::query("INSERT INTO stack VALUES ('shop', x'01')");
        query.execute(change.connection()).await.unwrap();
        change.finish(entry, "succeeded", "").await.unwrap();
        if commits {
            change.commit().await.unwrap();
        } else {
            drop(change);
        }
        let is_unfinished = !journal.unfinished("shop").await.unwrap().is_empty();
        assert_eq!((stacks(&mut journal).await, is_unfinished), (i64::from(commits), !commits));
    }
}

#[tokio::test]
async fn one_process_at_a_time_works_on_a_subject() {
    let folder = Folder::new();
    let mut first = folder.open().await;
    let mut second = folder.open().await;
    let lock = first.lock("shop").await.unwrap();
    let refused = second.lock("shop").await.unwrap_err();
    assert!(matches!(&refused, JournalError::Busy(subject) if subject == "shop"), "{refused}");
    let _other = second.lock("../shop\0").await.unwrap();
    drop(lock);
    second.lock("shop").await.unwrap();
}

#[tokio::test]
async fn only_the_owner_can_read_the_files() {
    use std::os::unix::fs::PermissionsExt;
    let folder = Folder::new();
    let mut journal = folder.open().await;
    let _lock = journal.lock("shop").await.unwrap();
    let files: Vec<_> =
        fs::read_dir(folder.file().parent().unwrap()).unwrap().map(Result::unwrap).collect();
    assert!(files.len() >= 4, "{files:?}");
    for file in files {
        assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600, "{file:?}");
    }
}

#[tokio::test]
async fn files_of_others_and_of_newer_versions_are_left_unchanged() {
    let folder = Folder::new();
    folder.open().await.close().await.unwrap();
    let before = fs::read(folder.file()).unwrap();
    let newer = Journal::open(&folder.file(), &[]).await.unwrap_err();
    assert!(matches!(newer, JournalError::Open(OpenError::Newer { .. })), "{newer}");
    assert_eq!(fs::read(folder.file()).unwrap(), before);

    let text = folder.0.path().join("notes.txt");
    fs::write(
        &text,
        "not a database, but a text that is longer than the header of a database file is, by some \
         margin; it has more than one hundred bytes",
    )
    .unwrap();
    let foreign = Journal::open(&text, TABLES).await.unwrap_err();
    assert!(matches!(foreign, JournalError::Open(OpenError::Corrupt(..))), "{foreign}");
    assert!(fs::read_to_string(&text).unwrap().starts_with("not a database"));
}

#[tokio::test]
async fn later_versions_add_tables() {
    let folder = Folder::new();
    let mut journal = folder.open().await;
    let entry = journal.begin("shop", "apply", "").await.unwrap();
    drop(journal);
    let tables = [TABLES[0], "ALTER TABLE stack ADD COLUMN version INTEGER"];
    let mut journal = Journal::open(&folder.file(), &tables).await.unwrap();
    sqlx::query("SELECT version FROM stack").fetch_all(journal.connection()).await.unwrap();
    assert_eq!(journal.unfinished("shop").await.unwrap()[0].id, entry);
}
