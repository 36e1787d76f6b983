//! Copies from a file to a server.

use crate::pooler::Pooler;
use crate::server::{TestDatabase, engine};
use crate::suite::administration;
use crate::suite::world::{entry, insert, largest, name, new_bundle, tell};
use counterpart_store::{
    AccessChange, AuditLog, Change, CopyError, CopyProgress, CopyReport, Database, NewBundle,
    OpenError, Outbox, RelationshipLog, Relationships, ServerRole, Sqlite, Store, Verdict, copy,
};
use counterpart_test_support::wait::PATIENCE;
use sqlx::{ConnectOptions, Connection};
use std::path::{Path, PathBuf};
use tempfile::TempDir;

/// Everything that the traits return.
async fn content(store: &Database) -> Vec<String> {
    let bundles = store.bundles(None, 1000).await.unwrap();
    let mut all = vec![
        format!("{:?}", store.clouds(None, 1000).await.unwrap()),
        format!("{:?}", store.rows(0, 1000).await.unwrap()),
        format!("{:?}", store.verify().await.unwrap()),
        format!("{:?}", store.events(None, 1000).await.unwrap()),
        format!(
            "{:?}",
            (
                store.load().await.unwrap(),
                store.revived().await.unwrap(),
                store.revoked().await.unwrap()
            )
        ),
        format!("{:?}", (store.changes(0, 1000).await.unwrap(), store.log_state().await.unwrap())),
    ];
    for bundle in bundles.rows {
        let versions = store.versions(bundle.id, None, 1000).await.unwrap();
        all.push(format!(
            "{bundle:?} {versions:?} {:?}",
            store.bundle_clouds(bundle.id, None, 1000).await.unwrap()
        ));
    }
    all
}

fn released_file(release: &str) -> (PathBuf, TempDir) {
    let folder = tempfile::tempdir().expect("a folder");
    let stored = format!("tests/compatibility/fixtures/{release}/data/bundles/bundles.db");
    let path = folder.path().join("bundles.db");
    std::fs::copy(counterpart_test_support::root().join(stored), &path).expect("copy");
    (path, folder)
}

async fn run(from: &Path, to: &TestDatabase) -> Result<CopyReport, CopyError> {
    copy(from, &to.address(), None, |_| {}).await
}

#[tokio::test]
async fn the_files_of_releases_are_copied_whole_and_left_unchanged() {
    for release in ["58d03e5", "f3c8d93", "50d1d47", "29a69570"] {
        let Some(database) = TestDatabase::create() else { return };
        let (path, _folder) = released_file(release);
        let bytes = std::fs::read(&path).unwrap();
        let report =
            copy(&path, &database.address(), Some("old keys"), |_| {}).await.expect("copy");
        assert!(std::fs::read(&path).unwrap() == bytes, "the file is unchanged");
        let source = Database::from(Sqlite::open(&path).await.unwrap());
        let target = database.open().await;
        assert_eq!(content(&target).await, content(&source).await);
        assert!(report.tables[0].copied > 0 && report.head.sequence > 0, "{report:?}");
        assert_eq!(engine(&target).cursor_keys("new keys").await.unwrap(), "old keys");

        check_next_numbers(&source, &target).await;
        assert!(
            matches!(target.verify().await, Ok(Verdict::Sound(head)) if head.sequence == report.head.sequence + 1)
        );
    }
}

/// The same writes get the same numbers.
async fn check_next_numbers(source: &Database, target: &Database) {
    async fn next_numbers(store: &Database) -> impl PartialEq + std::fmt::Debug {
        tell(store, &[("Created", "next")]).await;
        store.append(entry("next").into()).await.unwrap();
        store.touch(vec!["cloud:next#viewer@user:ada".to_owned()]).await.unwrap();
        let event = store.events(None, 1000).await.unwrap().pop().expect("an event");
        (event.id, store.head().await.unwrap(), store.log_state().await.unwrap())
    }
    assert_eq!(
        format!("{:?}", next_numbers(target).await),
        format!("{:?}", next_numbers(source).await)
    );
}

#[tokio::test]
async fn a_current_file_is_copied_in_batches_through_a_pooler() {
    let Some(database) = TestDatabase::create() else { return };
    let Some(pooler) = Pooler::start(&database) else { return };
    let (path, _folder) = released_file("f3c8d93");
    let source = Database::from(Sqlite::open(&path).await.unwrap());
    let mut change = source.begin().await.unwrap();
    for number in 0..170 {
        let display_name = name("Größe \\N '\" 🦀");
        let bundle =
            NewBundle { declaration: largest(), display_name, ..new_bundle(&format!("b{number}")) };
        change.insert_bundle(bundle).await.unwrap();
    }
    change.commit().await.unwrap();
    let gone = insert(&source, new_bundle("gone")).await.id;
    source.touch(vec![format!("provider_bundle:{}#viewer@user:ada", gone.get())]).await.unwrap();
    let mut change = source.begin().await.unwrap();
    change.delete_bundle(gone).await.unwrap();
    change.commit().await.unwrap();
    administration::change(
        &source,
        AccessChange::Revoke(&["platform:plexsphere#admin@user:eve".to_owned()]),
    )
    .await;
    source
        .record_copy(
            "",
            &CopyProgress { position: 3, marker: "m".to_owned(), token: "t".to_owned() },
        )
        .await
        .unwrap();
    tell(&source, &[("Created", "dead"), ("Created", "pending")]).await;
    source.refused(source.claim(1).await.unwrap()[0].id, "no", None).await.unwrap();
    let expected = content(&source).await;
    source.close().await;

    let mut steps = Vec::new();
    copy(&path, &pooler.address, None, |step| steps.push(step)).await.expect("copy");
    let [first, second, ..] = steps.as_slice() else { unreachable!("{steps:?}") };
    assert!(
        first.copied < first.total && second.table == "bundles" && second.copied == second.total,
        "{steps:?}"
    );
    assert_eq!(content(&database.open().await).await, expected);
}

#[tokio::test]
async fn databases_in_use_and_targets_with_data_are_refused() {
    let Some(database) = TestDatabase::create() else { return };
    let (path, folder) = released_file("f3c8d93");
    let missing = run(&folder.path().join("missing.db"), &database).await;
    assert!(matches!(missing, Err(CopyError::Open(OpenError::NoFile(_)))));

    let server = Sqlite::open(&path).await.unwrap();
    assert!(matches!(run(&path, &database).await, Err(CopyError::Open(OpenError::InUse(_)))));
    server.close().await;

    let target = database.open_with(|options| options.lease(PATIENCE)).await;
    let replica = target.try_lock(ServerRole::Replica).await.unwrap().expect("free");
    assert!(matches!(run(&path, &database).await, Err(CopyError::TargetInUse)));
    replica.release().await;

    target.append(entry("1").into()).await.unwrap();
    assert!(matches!(
        run(&path, &database).await,
        Err(CopyError::TargetNotEmpty { table: "audit_unsealed" })
    ));
    insert(&target, new_bundle("shop")).await;
    let before = content(&target).await;
    let error = run(&path, &database).await.expect_err("not empty").to_string();
    assert_eq!(
        error,
        "nothing was copied: the target's `bundles` table is not empty; specify a new database"
    );
    assert_eq!(content(&target).await, before);
}

#[tokio::test]
async fn a_copy_that_does_not_verify_leaves_nothing() {
    let Some(database) = TestDatabase::create() else { return };
    let (path, _folder) = released_file("f3c8d93");
    let mut file =
        sqlx::sqlite::SqliteConnectOptions::new().filename(&path).connect().await.unwrap();
    let tamper = "DROP TRIGGER audit_keeps_columns; UPDATE audit SET subject = 'user:eve' WHERE \
                  sequence = 3";
    sqlx::raw_sql(tamper).execute(&mut file).await.unwrap();
    file.close().await.unwrap();
    let target = database.open().await;
    let empty = content(&target).await;
    assert!(matches!(run(&path, &database).await, Err(CopyError::BrokenChain { sequence: 3, .. })));
    assert_eq!(content(&target).await, empty);

    let (path, _folder) = released_file("f3c8d93");
    let swallow = "CREATE FUNCTION swallow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN \
                   NULL; END'; CREATE TRIGGER swallow BEFORE INSERT ON clouds FOR EACH ROW \
                   EXECUTE FUNCTION swallow()";
    database.query(swallow).unwrap();
    assert!(matches!(
        run(&path, &database).await,
        Err(CopyError::CountMismatch { table: "clouds", found: 0, .. })
    ));
    assert_eq!(content(&target).await, empty);

    database.query("DROP TRIGGER swallow ON clouds").unwrap();
    run(&path, &database).await.expect("the target is still empty");
}
