//! The same rules on both engines, and moves between them.

use counterpart_clients::journal::{
    Existing, Export, ImportError, JournalError, Location, Migration, Program, Store, Table,
    Version,
};
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::wait::eventually_blocking;
use tempfile::TempDir;

pub(crate) const NOTES: Migration = Migration {
    sqlite: "CREATE TABLE note (owner TEXT PRIMARY KEY, body BLOB NOT NULL, tag TEXT, entry \
             INTEGER NOT NULL) STRICT",
    postgres: "CREATE TABLE note (owner text PRIMARY KEY, body bytea NOT NULL, tag text, entry \
               bigint NOT NULL)",
};

pub(crate) const PROGRAM: Program = Program {
    schema: "notes",
    migrations: &[NOTES, Version::MIGRATION],
    tables: &[Table {
        name: "note",
        columns: &["owner", "body", "tag", "entry"],
        entry_column: Some("entry"),
    }],
};

pub(crate) fn file(folder: &TempDir) -> Location {
    Location::File(folder.path().join("state.db"))
}

/// A server with TLS, and a user who owns a database and has no other rights.
pub(crate) fn server() -> Option<(Postgres, Location)> {
    let postgres = Postgres::start_with_tls()?;
    for sql in ["CREATE ROLE team LOGIN PASSWORD 'hunter2'", "CREATE DATABASE state OWNER team"] {
        postgres.query(&postgres.url(), sql).unwrap();
    }
    let location = postgres.tls_url_for("team", "hunter2", "state").parse().unwrap();
    Some((postgres, location))
}

pub(crate) async fn open(location: &Location) -> Store {
    Store::open(location, &PROGRAM).await.unwrap()
}

pub(crate) async fn write(store: &mut Store, owner: &str, body: &[u8]) -> Result<(), JournalError> {
    const SQL: &str = "INSERT INTO note VALUES ($1, $2, $3, $4) ON CONFLICT (owner) DO UPDATE SET \
                       body = excluded.body, entry = excluded.entry";
    let mut change = store.change().await?;
    let entry = change.begin(owner, "write", &format!("{body:?}\0")).await?;
    change.query(SQL, &[owner.into(), body.to_vec().into(), None.into(), entry.0.into()]).await?;
    change.finish(entry, "done", "").await?;
    change.commit().await
}

/// The body of a note, and the detail of the entry to which it refers.
pub(crate) async fn read(store: &mut Store, owner: &str) -> (Vec<u8>, String) {
    const SQL: &str =
        "SELECT body, tag, detail FROM note JOIN journal ON journal.id = entry WHERE owner = $1";
    let row = store.query(SQL, &[owner.into()]).await.unwrap().remove(0);
    assert_eq!(row.optional_text("tag").unwrap(), None);
    (row.bytes("body").unwrap().to_vec(), row.text("detail").unwrap().to_owned())
}

pub(crate) async fn export(store: &mut Store, subject: &str) -> Export {
    let mut document = Vec::new();
    store.export(&[subject.to_owned()]).await.unwrap().write(&mut document).unwrap();
    Export::parse(&document, &PROGRAM).unwrap()
}

async fn check_two_processes(location: &Location) {
    assert!(Store::find(location, &PROGRAM).await.unwrap().is_none());
    let mut first = open(location).await;
    let mut second = Store::find(location, &PROGRAM).await.unwrap().unwrap();
    let lock = first.lock("shop").await.unwrap();
    assert!(matches!(second.lock("shop").await, Err(JournalError::Busy(_))));
    assert!(second.is_locked("shop").await.unwrap() && !second.is_locked("blog").await.unwrap());
    write(&mut first, "shop", &[0, 255]).await.unwrap();
    drop(lock);

    let _lock = second.lock("shop").await.unwrap();
    assert_eq!(read(&mut second, "shop").await, (vec![0, 255], "[0, 255]\u{fffd}".to_owned()));
    assert_eq!(second.subjects().await.unwrap(), ["shop"]);
}

#[tokio::test]
async fn processes_take_turns_in_a_file() {
    check_two_processes(&file(&tempfile::tempdir().unwrap())).await;
}

#[tokio::test]
async fn processes_take_turns_on_a_server() {
    let Some((_postgres, location)) = server() else { return };
    check_two_processes(&location).await;
}

#[tokio::test]
async fn a_holder_survives_a_crash_of_the_server() {
    let Some((mut postgres, location)) = server() else { return };
    // Both create the tables.
    let (mut holder, mut other) = tokio::join!(open(&location), open(&location));
    let _lock = holder.lock("shop").await.unwrap();
    postgres.crash();
    let refused = write(&mut holder, "shop", &[1]).await.unwrap_err().to_string();
    assert!(
        refused.contains("postgres://team@127.0.0.1") && !refused.contains("hunter2"),
        "{refused}"
    );
    postgres.restart();
    write(&mut holder, "shop", &[2]).await.unwrap();
    assert_eq!(read(&mut other, "shop").await.0, [2]);
    eventually_blocking("the lock is taken again", || {
        postgres
            .query(&postgres.url(), "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")
            .unwrap()
            == "1"
    });
}

#[tokio::test]
async fn a_state_moves_to_a_server_and_back() {
    let Some((_postgres, location)) = server() else { return };
    let folder = tempfile::tempdir().unwrap();
    let mut local = open(&file(&folder)).await;
    let mut shared = open(&location).await;
    // The entries get other numbers on the server.
    write(&mut shared, "blog", &[9]).await.unwrap();
    write(&mut local, "shop", &[1]).await.unwrap();

    shared.import(&export(&mut local, "shop").await, Existing::Refuse, "done").await.unwrap();
    assert_eq!(read(&mut shared, "shop").await, read(&mut local, "shop").await);
    write(&mut shared, "shop", &[2]).await.unwrap();

    let newer = export(&mut shared, "shop").await;
    assert!(matches!(
        local.import(&newer, Existing::Refuse, "done").await,
        Err(ImportError::Exists(_))
    ));
    assert_eq!(read(&mut local, "shop").await.0, [1]);
    local.import(&newer, Existing::Replace, "done").await.unwrap();
    assert_eq!(read(&mut local, "shop").await, read(&mut shared, "shop").await);
    let actions: Vec<String> =
        local.history("shop", 9).await.unwrap().into_iter().map(|entry| entry.action).collect();
    assert_eq!(actions, ["state import", "write", "state import", "write"]);
    assert_eq!(read(&mut shared, "blog").await.0, [9]);
}

#[tokio::test]
async fn a_damaged_export_changes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let mut store = open(&file(&folder)).await;
    write(&mut store, "shop", &[1]).await.unwrap();
    let mut document = Vec::new();
    export(&mut store, "shop").await.write(&mut document).unwrap();
    let document = String::from_utf8(document).unwrap();
    assert!(
        Export::parse(format!("\u{feff}{}", document.replace('\n', "\r\n")).as_bytes(), &PROGRAM)
            .is_ok()
    );

    for (damaged, expected) in [
        (document[..90].to_owned(), "it is truncated"),
        (document.replace("\"notes\"", "\"other\""), "another program"),
        (document.replace("\"version\": 2", "\"version\": 3"), "a newer version"),
        (document.replace("\"tag\"", "\"tag) --\""), "a row in the `note` table is damaged"),
        (
            document.replace("\"owner\": \"shop\"", "\"owner\": \"blog\""),
            "a row in the `note` table is damaged",
        ),
    ] {
        let error = match Export::parse(damaged.as_bytes(), &PROGRAM) {
            Ok(export) => store.import(&export, Existing::Replace, "done").await.unwrap_err(),
            Err(error) => error,
        };
        assert!(error.to_string().contains(expected), "{error}");
        assert_eq!(read(&mut store, "shop").await.0, [1]);
    }
}

#[tokio::test]
async fn a_truncated_file_is_not_a_new_state() {
    let folder = tempfile::tempdir().unwrap();
    let mut store = open(&file(&folder)).await;
    write(&mut store, "shop", &[1]).await.unwrap();
    store.merge_log().await;
    let whole = std::fs::read(folder.path().join("state.db")).unwrap();
    for length in [0, 1, 100, 4096, whole.len() / 2] {
        let copy = tempfile::tempdir().unwrap();
        std::fs::write(copy.path().join("state.db"), &whole[..length]).unwrap();
        let error = Store::open(&file(&copy), &PROGRAM).await.unwrap_err();
        assert!(error.is_damage(), "{length}: {error}");
    }
}

#[cfg(unix)]
#[tokio::test]
async fn a_link_leads_to_the_same_state_and_the_same_locks() {
    let folder = tempfile::tempdir().unwrap();
    std::os::unix::fs::symlink("state.db", folder.path().join("link.db")).unwrap();
    let link = Location::File(folder.path().join("link.db"));
    let error = Store::find(&link, &PROGRAM).await.unwrap_err().to_string();
    assert!(error.contains("failed to follow the link"), "{error}");

    let _lock = open(&file(&folder)).await.lock("shop").await.unwrap();
    assert!(open(&link).await.is_locked("shop").await.unwrap());
}

#[tokio::test]
async fn settings_of_the_server_weaken_neither_commits_nor_locks() {
    let Some((postgres, location)) = server() else { return };
    postgres.query(&postgres.url(), "ALTER ROLE team SET synchronous_commit = off").unwrap();
    let _lock = open(&location).await.lock("shop").await.unwrap();
    let mut second = open(&location).await;
    let mut change = second.change().await.unwrap();
    let rows =
        change.query("SELECT current_setting('synchronous_commit') AS value", &[]).await.unwrap();
    assert_eq!(rows[0].text("value").unwrap(), "on");
    drop(change);

    postgres.query(&postgres.url(), "ALTER ROLE team SET statement_timeout = 1900").unwrap();
    assert!(matches!(second.lock("shop").await, Err(JournalError::Busy(_))));
}

#[test]
fn a_mistyped_url_is_not_a_file() {
    let others =
        ["team:hunter2@db/state", "host=db password=hunter2", "Host=db;Password=hunter2", "", " "];
    for text in ["postgre://team:hunter2@db/state", "postgres:/team:hunter2@db/state"]
        .into_iter()
        .chain(others)
    {
        assert!(!text.parse::<Location>().unwrap_err().contains("hunter2"));
    }
    assert!("/home/ada@example.com/state.db".parse::<Location>().is_ok());
}

async fn check_versions(location: &Location) {
    async fn keep(store: &mut Store, owner: &str) {
        let mut change = store.change().await.unwrap();
        change.keep_version(&PROGRAM, owner, "write").await.unwrap();
        change.commit().await.unwrap();
    }
    let mut store = open(location).await;
    write(&mut store, "blog", &[]).await.unwrap();
    keep(&mut store, "blog").await;
    for byte in 0..=22 {
        // Neither an empty state nor the same one again is a version.
        keep(&mut store, "shop").await;
        keep(&mut store, "shop").await;
        write(&mut store, "shop", &[byte]).await.unwrap();
    }
    let numbers: Vec<i64> =
        store.versions("shop").await.unwrap().iter().map(|version| version.number).collect();
    assert_eq!(numbers, (3..=22).rev().collect::<Vec<_>>());
    let rows = store.version_rows("shop", 3, &PROGRAM.tables[0]).await.unwrap().unwrap();
    assert_eq!(rows[0].bytes("body").unwrap(), [2]);
    assert_eq!(store.version_rows("shop", 2, &PROGRAM.tables[0]).await.unwrap(), None);
    assert_eq!(store.versions("blog").await.unwrap().len(), 1);
}

#[tokio::test]
async fn the_latest_versions_of_each_subject_are_kept() {
    check_versions(&file(&TempDir::new().unwrap())).await;
    let Some((_postgres, location)) = server() else { return };
    check_versions(&location).await;
}
