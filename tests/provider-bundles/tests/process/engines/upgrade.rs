//! An update of the schema while a backup is running.

use std::fs::{self, File};
use std::process::Stdio;

use counterpart_provider_bundles_tests::process::{Engines, World, eventually};
use counterpart_store::Address;
use counterpart_test_support::programs::Program;
use sqlx::Row;

const FIRST_SCHEMA: &str =
    include_str!("../../../../../server/provider-bundles/store/src/postgres/migrations/0001.sql");
/// What `pg_dump` does for each table.
const DUMP: &str = "SET application_name = pg_dump; BEGIN; \
     LOCK TABLE counterpart_bundles.audit IN ACCESS SHARE MODE; SELECT pg_backend_pid()";

#[tokio::test(flavor = "multi_thread")]
async fn a_migration_names_the_session_that_it_waits_for_and_lets_others_read() {
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    let query = |sql: &str| world.postgres().query(world.database_url(), sql).unwrap();
    query(&format!(
        "CREATE SCHEMA counterpart_bundles; SET search_path = counterpart_bundles; \
         CREATE TABLE migration AS SELECT 1::bigint AS version, now(); {FIRST_SCHEMA}"
    ));
    let address: Address = world.database_url().parse().unwrap();
    let mut backup = address.connect().await.unwrap();
    let process: i32 = sqlx::raw_sql(DUMP).fetch_one(&mut backup).await.unwrap().get(0);

    let mut programs = Vec::new();
    for (name, mut command) in
        [("migrate", world.command(&["migrate"])), ("serve", world.serving())]
    {
        let errors = File::create(world.file(name)).unwrap();
        programs.push(Program::start(command.stdout(Stdio::piped()).stderr(errors)));
    }
    let blocker = format!("in use by process {process} (user bundles, application pg_dump)");
    for name in ["migrate", "serve"] {
        let errors = || fs::read_to_string(world.file(name)).unwrap();
        eventually("the backup is named", async || errors().contains(&blocker)).await;
    }
    let read = "SET lock_timeout = '1min'; SELECT count(*) FROM counterpart_bundles.audit";
    assert_eq!(query(read), "0");

    sqlx::raw_sql("COMMIT").execute(&mut backup).await.unwrap();
    assert!(programs[0].wait().unwrap().success());
    assert!(programs[1].read_address().is_ok());
}
