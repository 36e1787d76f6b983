//! Restoring SpiceDB's own database from a dump.

use std::process::Command;

use counterpart_relationships::Writer;
use counterpart_spicedb::{Options, SpiceDb};
use counterpart_store::{Database, Sqlite};
use counterpart_test_support::components::soak_component;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::spicedb::{KEY, SpiceDb as Server};
use counterpart_test_support::wait::{PATIENCE, eventually};

use super::{observes, parsed, schema, viewer};

const REPAIR: &str = "datastore repair transaction-ids";
const USE_TRANSACTION_IDS: &str =
    "DO $$ BEGIN FOR i IN 1..5000 LOOP PERFORM pg_current_xact_id(); COMMIT; END LOOP; END $$";

/// SpiceDB only accepts a socket directory as a query parameter.
fn datastore_url(postgres: &Postgres) -> String {
    let socket = postgres.query(&postgres.url(), "SHOW unix_socket_directories").unwrap();
    format!("postgres://admin@/postgres?host={socket}")
}

#[tokio::test]
async fn the_error_names_the_command_that_repairs_a_restored_spicedb() {
    let Some(program) = soak_component("COUNTERPART_SPICEDB") else { return };
    let Some(original) = Postgres::start() else { return };
    let directory = tempfile::tempdir().unwrap();
    let token = directory.path().join("token");
    std::fs::write(&token, KEY).unwrap();
    let store = Database::from(Sqlite::open(directory.path().join("bundles.db")).await.unwrap());

    let server = Server::start_on_postgres(&program, &datastore_url(&original), &[]);
    let options = Options::new(&format!("http://{}", server.address()), token.clone()).unwrap();
    let replica =
        SpiceDb::connect(&options.timeout(PATIENCE), store.clone(), schema()).await.unwrap();
    original.query(&original.url(), USE_TRANSACTION_IDS).unwrap();
    replica.touch(parsed([viewer(1)])).await.unwrap();

    let dump = directory.path().join("dump");
    original.dump(&original.url(), &dump);
    let restored = Postgres::start().unwrap();
    restored.restore(&restored.url(), &dump);
    let server = Server::start_on_postgres(&program, &datastore_url(&restored), &[]);
    let options = Options::new(&format!("http://{}", server.address()), token).unwrap();
    let replica = SpiceDb::new(&options.timeout(PATIENCE), store, schema()).unwrap();
    let error = replica.compare_and_copy().await.unwrap_err();
    assert!(error.to_string().contains(REPAIR), "{error}");

    let mut repair = Command::new(program);
    repair.args(REPAIR.split(' ')).args(["--skip-release-check", "--datastore-engine=postgres"]);
    let output =
        repair.arg(format!("--datastore-conn-uri={}", datastore_url(&restored))).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    eventually("the copy succeeds", async || replica.compare_and_copy().await.is_ok()).await;
    assert!(observes(&replica, 1).await);
}
