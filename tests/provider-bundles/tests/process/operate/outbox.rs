//! Events that could not be delivered, and how to retry them.

use counterpart_provider_bundles_tests::process::{World, bundle, eventually};
use nix::sys::signal::Signal;
use sqlx::{AssertSqlSafe, Connection, SqliteConnection};

/// Changes the database file while no server is running.
async fn change(world: &World, sql: &str) {
    let url = format!("sqlite://{}", world.file("bundles.db").display());
    let mut connection = SqliteConnection::connect(&url).await.unwrap();
    sqlx::raw_sql(AssertSqlSafe(sql.to_owned())).execute(&mut connection).await.unwrap();
    connection.close().await.unwrap();
}

/// Creates bundles and marks their events as undeliverable. Returns the IDs.
async fn dead(world: &World, slugs: [&str; 2]) -> Vec<String> {
    // Each event is dead when its transaction commits, so the consumer cannot deliver it.
    const TRIGGER: &str = "CREATE TRIGGER refuse AFTER INSERT ON outbox BEGIN UPDATE outbox SET \
                           state = 'dead', attempts = 10, last_error = 'it was refused' WHERE id \
                           = NEW.id; END";
    world.done(&["migrate"]);
    change(world, TRIGGER).await;
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    let mut ids = Vec::new();
    for slug in slugs {
        ids.push(ada.ask("POST", "/v1/provider-bundles", bundle(slug, 0)).await.id());
    }
    server.stop().await;
    change(world, "DROP TRIGGER refuse").await;
    ids
}

#[tokio::test(flavor = "multi_thread")]
async fn undeliverable_events_can_be_retried() {
    let world = World::new();
    let ids = dead(&world, ["first", "second"]).await;
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    let read = async |id: &str| ada.get(&format!("/v1/provider-bundles/{id}")).await.status;
    tokio::time::sleep(std::time::Duration::from_millis(200)).await;
    assert_eq!((read(&ids[0]).await, read(&ids[1]).await), (403, 403));
    let listed = world.done(&["outbox", "list", "--dead"]);
    assert_eq!(listed.matches("\tdead\t10\t").count(), 2, "{listed}");
    assert!(listed.contains("it was refused") && listed.contains(&ids[1]), "{listed}");
    assert!(ada.get("/metrics").await.text.contains("counterpart_outbox_dead 2\n"));
    server.signal(Signal::SIGUSR1);
    eventually("grants arrive", async || read(&ids[0]).await == 200 && read(&ids[1]).await == 200)
        .await;
    server.stop().await;

    let ids = dead(&world, ["third", "fourth"]).await;
    let listed = world.done(&["outbox", "list"]);
    let first = listed.split('\t').next().unwrap();
    assert_eq!(world.done(&["outbox", "redrive", first]), "events to retry: 1\n");
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    let read = async |id: &str| ada.get(&format!("/v1/provider-bundles/{id}")).await.status;
    eventually("grants arrive", async || read(&ids[0]).await == 200).await;
    assert_eq!(read(&ids[1]).await, 403);
    server.stop().await;
    assert_eq!(world.done(&["outbox", "redrive"]), "events to retry: 1\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_invalid_event_is_set_aside_and_others_are_delivered() {
    let world = World::new();
    world.done(&["migrate"]);
    let event = "INSERT INTO outbox (name, aggregate, body, request_id, at, next_at, attempts, \
                 state) VALUES ('Renamed', 'x', '{}', 'own-id', 1, 1, 9, 'pending')";
    change(&world, event).await;
    let server = world.serve();
    eventually("it is dead", async || {
        world.done(&["outbox", "list", "--dead"]).contains("unknown event")
    })
    .await;
    assert!(server.said().contains("Renamed"), "{}", server.said());
    world.caller(&server, "ada").create("/v1/provider-bundles", bundle("lively", 0)).await;
    server.stop().await;
}
