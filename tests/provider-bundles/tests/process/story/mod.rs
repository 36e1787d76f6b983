//! One scenario through two clients: plain HTTP, and the typed client.

mod plain;
mod tale;
mod typed;
mod voice;

use counterpart_provider_bundles_tests::process::{Engines, World};

use self::plain::Plain;
use self::tale::Tale;
use self::typed::Typed;

/// Long enough to observe a bundle before its relationships are written.
const INTERVAL: (&str, &str) = ("OUTBOX_INTERVAL", "400ms");

#[tokio::test(flavor = "multi_thread")]
async fn the_scenario_over_plain_http() {
    tell_over_plain_http(Engines::EMBEDDED).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_scenario_on_postgres() {
    tell_over_plain_http(Engines::POSTGRES).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_scenario_on_spicedb() {
    tell_over_plain_http(Engines::SPICEDB).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_scenario_with_its_users_on_two_replicas() {
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let [first, second] = world.replicas(&[INTERVAL]);
    let voice = |who: &str| Plain(world.caller(if who == "ada" { &first } else { &second }, who));
    Tale::new(voice, Plain(first.caller().with_token("no.token.atall"))).tell().await;
    first.stop().await;
    second.stop().await;
    assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
}

async fn tell_over_plain_http(engines: Engines) {
    let Some(world) = World::on(engines) else { return };
    let server = world.serve_with(&[INTERVAL]);
    let voice = |who: &str| Plain(world.caller(&server, who));
    let stranger = Plain(server.caller().with_token("no.token.atall"));
    Tale::new(voice, stranger).tell().await;
    let log = server.stop().await;
    assert!(log.contains("provider_bundle_referenced"), "{log}");
    assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_scenario_through_the_typed_client() {
    let world = World::new();
    let server = world.serve_with(&[INTERVAL]);
    let voice = |who: &str| Typed::new(&server, world.known().clone(), &world.token(who));
    let stranger = Typed::new(&server, world.known().clone(), "no.token.atall");
    Tale::new(voice, stranger).tell().await;
    server.stop().await;
    assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
}
