//! The service on PostgreSQL.

use std::process::Command;
use std::time::Duration;

use counterpart_provider_bundles::SyncOptions;
use counterpart_provider_bundles_tests::service::engine::{
    SERVER_VARIABLE, create_database, start_server, url,
};
use counterpart_provider_bundles_tests::service::{World, bundle, check_problem};
use counterpart_store::{
    AuditLog, Database, Outbox, Postgres, PostgresOptions, Relationships, Verdict,
};
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::wait::eventually;
use serde_json::{Value, json};

/// Tests of how requests are read and refused, which only `soak` repeats here. `pairs` still causes
/// each problem.
const ABOUT_REQUESTS: [&str; 4] = ["decoding::", "forged_cursors", "outside::", "precedence::"];

async fn world_on(options: PostgresOptions) -> World {
    World::on(
        Postgres::open(options).await.expect("a database").into(),
        tempfile::tempdir().expect("a folder"),
    )
    .await
}

/// Runs this program again, so that all tests share one server.
#[test]
fn all_other_tests_pass_on_postgres() {
    let Some(server) = start_server() else { return };
    let mut tests = Command::new(std::env::current_exe().expect("this program"));
    tests.args(sample_or_all(&ABOUT_REQUESTS[..], &[]).iter().flat_map(|name| ["--skip", name]));
    let output = tests
        .args(["--skip", "postgres::"])
        .env(SERVER_VARIABLE, url(&server))
        .output()
        .expect("it runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    let databases =
        server.query(&server.url(), "SELECT count(*) FROM pg_database WHERE datname LIKE 'test%'");
    assert!(
        databases.as_ref().is_ok_and(|count| count.parse::<u32>().is_ok_and(|count| count >= 20)),
        "{databases:?}"
    );
}

#[tokio::test]
async fn a_crash_of_the_database_yields_declared_problems_until_it_is_back() {
    let Some(mut server) = start_server() else { return };
    let world = world_on(create_database(&url(&server)).await).await;
    let path = format!("/v1/provider-bundles/{}", world.bundle(bundle("aws")).await);
    server.crash();
    for (method, target, body) in [
        ("GET", path.as_str(), Value::Null),
        ("GET", "/v1/provider-bundles", Value::Null),
        ("POST", "/v1/provider-bundles", bundle("lost")),
        ("PATCH", path.as_str(), json!({ "display_name": "Lost" })),
        ("DELETE", path.as_str(), Value::Null),
    ] {
        let response = world.ask("ada", method, target, body).await;
        // The check of the permission may be the first to need the database.
        let code = if response.status() == 503 { "authz_unavailable" } else { "internal" };
        check_problem(method, &response, target, code);
    }
    server.restart();
    assert_eq!(world.get("ada", &path).await.status(), 200);
    world.bundle(bundle("lost")).await;
    assert!(
        matches!(world.database().verify().await, Ok(Verdict::Sound(head)) if head.sequence == 3)
    );
}

#[tokio::test]
async fn a_late_delivery_leaves_no_grants_of_a_deleted_bundle() {
    let Some(server) = start_server() else { return };
    let options = create_database(&url(&server)).await;
    let world = world_on(options.clone()).await;
    let paused = Postgres::open(options.lease(Duration::from_millis(50))).await.expect("a replica");
    let paused = Database::from(paused);
    let id = world.create("/v1/provider-bundles", bundle("aws")).await.json()["id"]
        .as_str()
        .expect("an id")
        .to_owned();
    assert_eq!(paused.claim(1).await.expect("a claim").len(), 1);
    let grants = async || {
        let all = world.database().load().await.expect("relationships");
        all.into_iter().filter(|relationship| relationship.contains(&id)).collect::<Vec<_>>()
    };
    let of_creation = eventually("another replica takes over", async || {
        world.drain().await;
        Some(grants().await).filter(|grants| !grants.is_empty())
    });
    let of_creation = of_creation.await;
    assert_eq!(
        world
            .ask("ada", "DELETE", &format!("/v1/provider-bundles/{id}"), Value::Null)
            .await
            .status(),
        204
    );
    world.drain().await;

    // The replica wakes up, writes, and dies without telling anyone.
    paused.touch(of_creation).await.expect("a write");
    assert_eq!(grants().await.len(), 2);
    world.consumer(SyncOptions::default()).clean_up().await.expect("a cleanup");
    assert!(grants().await.is_empty());
}
