//! Opening databases: new, foreign and unsuitable ones.

use crate::server::{PASSWORD, TestDatabase, USER, VERIFIER, engine, patient};
use counterpart_store::{Address, Database, Postgres, RelationshipLog};
use tokio::task::JoinSet;

#[tokio::test(flavor = "multi_thread")]
async fn replicas_start_at_once_and_agree_on_cursor_keys() {
    let Some(database) = TestDatabase::create() else { return };
    let mut replicas = JoinSet::new();
    for number in 0..5 {
        let database = database.clone();
        replicas.spawn(async move {
            engine(&database.open().await)
                .cursor_keys(&format!("key {number}"))
                .await
                .expect("keys")
        });
    }
    let keys = replicas.join_all().await;
    assert!(keys.iter().all(|key| key.starts_with("key ") && *key == keys[0]), "{keys:?}");
    assert_eq!(database.query("SELECT count(*) = max(version) FROM migration").unwrap(), "t");
}

#[tokio::test]
async fn roles_keep_their_rights_when_an_administrator_migrates() {
    const FIRST: &str = include_str!("../../src/postgres/migrations/0001.sql");
    let Some(database) = TestDatabase::create() else { return };
    let server = database.server;
    server
        .query(
            &server.url(),
            &format!("CREATE USER migrator SUPERUSER PASSWORD '{VERIFIER}'; CREATE ROLE reader"),
        )
        .unwrap();
    let released = format!(
        "CREATE SCHEMA counterpart_bundles; CREATE TABLE migration AS SELECT 1::bigint AS \
         version, now(); {FIRST} GRANT SELECT ON ALL TABLES IN SCHEMA counterpart_bundles TO \
         reader"
    );
    database.query(&released).unwrap();
    let address =
        server.tls_url_for("migrator", PASSWORD, &database.name).parse().expect("an address");
    Postgres::open(patient(address)).await.expect("open").close().await;
    let rights = "SELECT DISTINCT has_table_privilege(oid, 'INSERT'), \
                  has_table_privilege('reader', oid, 'SELECT'), has_table_privilege('reader', \
                  oid, 'INSERT') FROM pg_class WHERE relkind = 'r' AND relnamespace = \
                  'counterpart_bundles'::regnamespace";
    assert_eq!(database.query(rights).unwrap(), "t|t|f");
}

#[tokio::test]
async fn unsuitable_databases_are_refused_with_a_reason() {
    let Some(database) = TestDatabase::create() else { return };
    let refusal = async |url: String| {
        let address: Address = url.parse().expect("an address");
        let error = Postgres::open(patient(address)).await.expect_err("refused").to_string();
        assert!(!error.contains(PASSWORD) && !error.contains("hunter2"), "{error}");
        error
    };
    let error = Postgres::open_existing(patient(database.address()))
        .await
        .expect_err("no tables")
        .to_string();
    assert!(error.contains("run `migrate`"), "{error}");
    database.open().await;
    database.query("INSERT INTO migration SELECT max(version) + 1, now() FROM migration").unwrap();
    assert!(refusal(database.url()).await.contains("run the newer version"));

    let server = database.server;
    let create = format!(
        "CREATE DATABASE latin OWNER {USER} ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0"
    );
    server.query(&server.url(), &create).unwrap();
    assert!(refusal(server.tls_url_for(USER, PASSWORD, "latin")).await.contains("ENCODING 'UTF8'"));
    assert!(
        refusal(server.tls_url_for(USER, "hunter2", "latin"))
            .await
            .contains("password authentication failed")
    );
}

#[tokio::test]
async fn a_database_of_an_earlier_release_has_no_announcements() {
    let Some(database) = TestDatabase::create() else { return };
    database.open().await.close().await;
    database.query("DROP TABLE announcements; DELETE FROM migration WHERE version > 1").unwrap();
    let reader =
        Database::from(Postgres::open_existing(patient(database.address())).await.expect("open"));
    assert!(!reader.is_announced("a").await.expect("read"));
}
