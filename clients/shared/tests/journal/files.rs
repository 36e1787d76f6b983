//! The journal on real files, with several connections as several processes have them.

use std::fs;
use std::path::PathBuf;

use counterpart_clients::journal::{
    End, EntryId, JournalError, Location, Migration, Program, Store,
};
use counterpart_database::OpenError;

const STACKS: Migration = Migration {
    sqlite: "CREATE TABLE stack (name TEXT PRIMARY KEY, state BLOB NOT NULL) STRICT",
    postgres: "",
};

const PROGRAM: Program = Program { schema: "stacks", migrations: &[STACKS], tables: &[] };

struct Folder(tempfile::TempDir);

impl Folder {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    fn file(&self) -> PathBuf {
        self.0.path().join("new folder/state.db")
    }

    async fn open(&self) -> Store {
        open(self.file(), &PROGRAM).await.unwrap()
    }
}

async fn open(file: PathBuf, program: &'static Program) -> Result<Store, JournalError> {
    Store::open(&Location::File(file), program).await
}

async fn begin(journal: &mut Store, subject: &str, action: &str, detail: &str) -> EntryId {
    let mut change = journal.change().await.unwrap();
    let entry = change.begin(subject, action, detail).await.unwrap();
    change.commit().await.unwrap();
    entry
}

async fn finish(journal: &mut Store, entry: EntryId, outcome: &str, detail: &str) {
    let mut change = journal.change().await.unwrap();
    change.finish(entry, outcome, detail).await.unwrap();
    change.commit().await.unwrap();
}

async fn stacks(journal: &mut Store) -> usize {
    journal.query("SELECT name FROM stack", &[]).await.unwrap().len()
}

#[tokio::test]
async fn entries_are_unfinished_until_their_end_is_written() {
    let folder = Folder::new();
    let mut journal = folder.open().await;
    let first = begin(&mut journal, "shop", "apply", "orders").await;
    let second = begin(&mut journal, "shop", "remove", "users").await;
    begin(&mut journal, "blog", "apply", "posts").await;
    finish(&mut journal, first, "succeeded", "created").await;
    finish(&mut journal, first, "failed", "too late").await;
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
    let entry = begin(&mut journal, "shop", "apply", "").await;
    for commits in [false, true] {
        let mut change = journal.change().await.unwrap();
        change.query("INSERT INTO stack VALUES ('shop', x'01')", &[]).await.unwrap();
        change.finish(entry, "succeeded", "").await.unwrap();
        if commits {
            change.commit().await.unwrap();
        } else {
            drop(change);
        }
        let is_unfinished = !journal.unfinished("shop").await.unwrap().is_empty();
        assert_eq!((stacks(&mut journal).await, is_unfinished), (usize::from(commits), !commits));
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
    for file in files.into_iter().filter(|file| file.file_name() != ".gitignore") {
        assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600, "{file:?}");
    }
}

#[tokio::test]
async fn files_of_others_and_of_newer_versions_are_left_unchanged() {
    let folder = Folder::new();
    folder.open().await.merge_log().await;
    let before = fs::read(folder.file()).unwrap();
    let newer = open(folder.file(), &Program { migrations: &[], ..PROGRAM }).await.unwrap_err();
    assert!(matches!(newer, JournalError::Open(OpenError::Newer { .. })), "{newer}");
    assert_eq!(fs::read(folder.file()).unwrap(), before);

    let text = folder.0.path().join("notes.txt");
    fs::write(
        &text,
        "not a database, but a text that is longer than the header of a database file is, by some \
         margin; it has more than one hundred bytes",
    )
    .unwrap();
    let foreign = open(text.clone(), &PROGRAM).await.unwrap_err();
    assert!(matches!(foreign, JournalError::Open(OpenError::Corrupt(..))), "{foreign}");
    assert!(fs::read_to_string(&text).unwrap().starts_with("not a database"));
}

#[tokio::test]
async fn later_versions_add_tables() {
    const VERSIONS: Migration =
        Migration { sqlite: "ALTER TABLE stack ADD COLUMN version INTEGER", postgres: "" };
    const LATER: Program = Program { migrations: &[STACKS, VERSIONS], ..PROGRAM };

    let folder = Folder::new();
    let mut journal = folder.open().await;
    let entry = begin(&mut journal, "shop", "apply", "").await;
    drop(journal);
    let mut journal = open(folder.file(), &LATER).await.unwrap();
    journal.query("SELECT version FROM stack", &[]).await.unwrap();
    assert_eq!(journal.unfinished("shop").await.unwrap()[0].id, entry);
}
