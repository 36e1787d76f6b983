//! Several people on one state: logins, locks, authors, and imports of an older state.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex};

use counterpart_clients::console::{ImportFlags, LockFlag, UnknownEffects, YesFlag};
use counterpart_clients::journal::{
    Author, Existing, Location, LockWait, Program, Setback, Store, Version,
};
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::programs;
use counterpart_test_support::wait::{PATIENCE, eventually_blocking};

use crate::store::{NOTES, PROGRAM, export, file, open, read, server, write};

/// A later release of the same program.
const WITH_AUTHORS: Program =
    Program { migrations: &[NOTES, Version::MIGRATION, Author::MIGRATION], ..PROGRAM };

/// The sessions that hold a lock.
const HOLDERS: &str = "FROM pg_locks WHERE locktype = 'advisory' AND granted";

fn as_admin(postgres: &Postgres, sql: &str) -> String {
    postgres.query(&postgres.url_for("admin", "", "state"), sql).unwrap()
}

/// Creates a personal login of the role `team`.
fn member(postgres: &Postgres, name: &str) -> Location {
    as_admin(postgres, &format!("CREATE ROLE {name} LOGIN PASSWORD 'hunter2' IN ROLE team"));
    postgres.url_for(name, "hunter2", "state").parse().unwrap()
}

#[tokio::test]
async fn all_members_of_the_owning_role_can_use_and_migrate_the_state() {
    let Some((postgres, owner)) = server() else { return };
    let ada = member(&postgres, "ada");
    let bob = member(&postgres, "bob");
    write(&mut open(&ada).await, "shop", &[1]).await.unwrap();
    write(&mut Store::open(&bob, &WITH_AUTHORS).await.unwrap(), "shop", &[2]).await.unwrap();
    assert_eq!(read(&mut Store::open(&owner, &WITH_AUTHORS).await.unwrap(), "shop").await.0, [2]);

    // As earlier releases have created it.
    as_admin(&postgres, "REASSIGN OWNED BY team TO ada; ALTER DATABASE state OWNER TO team");
    let error = Store::open(&bob, &WITH_AUTHORS).await.unwrap_err().to_string();
    let (_, repair) =
        error.split_once("it belongs to ada; to share it, run as that role: ").expect(&error);
    postgres.query(&postgres.url_for("ada", "hunter2", "state"), repair).unwrap();
    write(&mut Store::open(&bob, &WITH_AUTHORS).await.unwrap(), "shop", &[3]).await.unwrap();
}

#[tokio::test]
async fn a_lock_takes_itself_again_until_another_process_has_had_it() {
    let Some((postgres, location)) = server() else { return };
    let mut store = open(&location).await;
    let lock = store.lock("shop").await.unwrap();
    let holder = || as_admin(&postgres, &format!("SELECT pid {HOLDERS}"));
    let first = holder();
    as_admin(&postgres, &format!("SELECT pg_terminate_backend({first})"));
    // This blocks the runtime, as a question on the terminal does.
    eventually_blocking("another session holds the lock", || {
        ![first.as_str(), ""].contains(&holder().as_str())
    });
    write(&mut store, "shop", &[1]).await.unwrap();
    assert!(!lock.is_lost());

    as_admin(&postgres, "UPDATE notes.subject SET generation = generation + 1");
    as_admin(&postgres, &format!("SELECT pg_terminate_backend(pid) {HOLDERS}"));
    assert!(tokio::time::timeout(PATIENCE, lock.lost()).await.unwrap().is_taken_over());
    assert!(write(&mut store, "shop", &[2]).await.unwrap_err().is_taken_over());
    let mut other = open(&location).await;
    let _lock = other.lock("shop").await.unwrap();
    assert_eq!(read(&mut other, "shop").await.0, [1]);
}

#[tokio::test]
async fn a_lock_outlives_the_limit_of_a_pooler_for_idle_transactions() {
    let Some(program) = component("COUNTERPART_PGBOUNCER") else { return };
    let Some((postgres, _)) = server() else { return };
    let folder = tempfile::tempdir().unwrap();
    let direct = postgres.address();
    let pooled = reserve_address();
    let settings = format!(
        "[databases]\nstate = host={} port={} user=team password=hunter2\n[pgbouncer]\nlisten_addr = {}\nlisten_port = {}\n\
         unix_socket_dir =\nauth_type = any\npool_mode = transaction\nidle_transaction_timeout = 2\n",
        direct.ip(),
        direct.port(),
        pooled.ip(),
        pooled.port()
    );
    fs::write(folder.path().join("pgbouncer.ini"), settings).unwrap();
    fs::set_permissions(&folder, PermissionsExt::from_mode(0o755)).unwrap();
    let mut command = Command::new(program);
    // It refuses to run as root.
    command
        .args((folder.path().metadata().unwrap().uid() == 0).then_some("--user=nobody"))
        .arg("pgbouncer.ini");
    let mut bouncer = programs::Program::start(command.current_dir(&folder).stderr(Stdio::piped()));
    let mut log = BufReader::new(bouncer.stderr.take().unwrap()).lines().map_while(Result::ok);
    assert!(log.any(|line| line.contains(&format!("listening on {pooled}"))));

    let location: Location = format!("postgres://team@{pooled}/state").parse().unwrap();
    let mut holder = open(&location).await;
    let mut other = open(&location).await;
    let lock = holder.lock("shop").await.unwrap();
    // A transaction that began later shows that the limit has passed.
    let idle = other.change().await.unwrap();
    assert!(log.any(|line| line.contains("idle transaction timeout")));
    drop(idle);
    assert!(other.lock("shop").await.unwrap_err().is_busy() && !lock.is_lost());
}

async fn check_waiting(location: &Location) {
    let mut first = Store::open(location, &WITH_AUTHORS).await.unwrap();
    let mut second = Store::open(location, &WITH_AUTHORS).await.unwrap();
    let lock = first.lock("shop").await.unwrap();
    write(&mut first, "shop", &[1]).await.unwrap();
    let author = first.authors("shop").await.unwrap().pop_first().unwrap().1;
    // A server shortens a long name.
    let user = author.as_str().split('@').next().unwrap();

    second.set_lock_wait(LockWait::new(LockFlag::default(), |_| {}));
    let error = second.lock("shop").await.unwrap_err();
    assert!(
        error.is_busy() && error.to_string().contains(&format!("on `shop`, run by {user}")),
        "{error}"
    );

    let lock = Mutex::new(Some(lock));
    let notes = Arc::new(Mutex::new(String::new()));
    let written = Arc::clone(&notes);
    second.set_lock_wait(LockWait::new(LockFlag { lock_timeout: Some(PATIENCE) }, move |note| {
        written.lock().unwrap().push_str(note);
        drop(lock.lock().unwrap().take());
    }));
    let _lock = second.lock("shop").await.unwrap();
    let notes = notes.lock().unwrap();
    assert!(notes.starts_with(&format!("waiting up to 2m for {user}")), "{notes}");
}

#[tokio::test]
async fn the_holder_of_a_file_is_named_and_waited_for() {
    check_waiting(&file(&tempfile::tempdir().unwrap())).await;
}

#[tokio::test]
async fn the_holder_on_a_server_is_named_and_waited_for() {
    let Some((_postgres, location)) = server() else { return };
    check_waiting(&location).await;
}

#[tokio::test]
async fn an_import_names_the_changes_that_it_discards_and_their_authors() {
    let folder = tempfile::tempdir().unwrap();
    let mut earlier_release = open(&file(&folder)).await;
    write(&mut earlier_release, "shop", &[1]).await.unwrap();
    let old = export(&mut earlier_release, "shop").await;
    let mut store = Store::open(&file(&folder), &WITH_AUTHORS).await.unwrap();
    let _lock = store.lock("shop").await.unwrap();
    assert!(store.setback_of_import(&old, "shop").await.unwrap().warnings().is_empty());

    write(&mut store, "shop", &[2]).await.unwrap();
    let authors: Vec<Author> = store.authors("shop").await.unwrap().into_values().collect();
    let warnings = store.setback_of_import(&old, "shop").await.unwrap().warnings();
    assert_eq!((authors.len(), warnings.len()), (1, 2), "{warnings:?}");
    assert!(
        warnings[1].ends_with(&format!("write [2]\u{fffd}, by {}", authors[0])),
        "{warnings:?}"
    );

    let elsewhere = tempfile::tempdir().unwrap();
    let mut copy = Store::open(&file(&elsewhere), &WITH_AUTHORS).await.unwrap();
    copy.import(&store.export(&["shop".to_owned()]).await.unwrap(), Existing::Refuse, "done")
        .await
        .unwrap();
    assert_eq!(copy.authors("shop").await.unwrap().len(), 2, "the second write, and the import");
    store.import(&old, Existing::Replace, "done").await.unwrap();
    assert_eq!(read(&mut store, "shop").await.0, [1]);
}

#[test]
fn yes_does_not_end_a_protection() {
    let mut setback = Setback::default();
    setback.ends_protection_of("prod/db");
    let yes = ImportFlags { yes: YesFlag { yes: true }, end_protection: false };
    let refusal = setback.confirm(yes, UnknownEffects::Warn).unwrap_err().to_string();
    assert!(refusal.contains("`prod/db`") && refusal.contains("`--end-protection`"), "{refusal}");
    assert_eq!(
        setback.confirm(ImportFlags { end_protection: true, ..yes }, UnknownEffects::Warn),
        Ok(())
    );
}
