//! A line that leaves the relationships file stops granting access.

use counterpart_provider_bundles_tests::process::{Engines, Server, World, bundle, eventually};
use nix::sys::signal::Signal;

use super::{BUNDLES, audited, change, read_status, recovers_to, reload};

const ADA: &str = "platform:plexsphere#admin@user:ada";
const ZOE: &str = "platform:plexsphere#admin@user:zoe";

#[tokio::test(flavor = "multi_thread")]
async fn on_one_machine() {
    withdraw_and_grant(Engines::EMBEDDED).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn on_postgres() {
    withdraw_and_grant(Engines::POSTGRES).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn on_spicedb() {
    withdraw_and_grant(Engines::SPICEDB).await;
}

async fn withdraw_and_grant(engines: Engines) {
    let Some(world) = World::on(engines) else { return };
    let server = world.serve();
    let id = world.caller(&server, "ada").create(BUNDLES, bundle("kept", 0)).await;
    change(&world, "touch", "platform:plexsphere#auditor@user:ida");
    let status = async |server: &Server, user| read_status(&world.caller(server, user), &id).await;

    // An empty, invalid or unset file changes nothing.
    world.write("relationships.yaml", "relationships:");
    reload(&server).await;
    world.write("relationships.yaml", format!("{ADA}\nnonsense"));
    server.signal(Signal::SIGHUP);
    eventually("the file is refused", async || server.said().contains("file not loaded")).await;
    server.stop().await;
    let mut without_file = world.serving();
    without_file.env_remove("COUNTERPART_RELATIONSHIPS_FILE");
    let server = world.start(without_file);
    assert_eq!(status(&server, "zoe").await, 200);
    server.stop().await;

    world.write("relationships.yaml", ADA);
    let server = world.serve();
    for (user, expected) in [("zoe", 403), ("oscar", 403), ("ada", 200), ("ida", 200)] {
        assert_eq!(status(&server, user).await, expected, "{user}");
    }
    assert!(server.said().lines().any(|line| line.contains("withdrawn") && line.contains(ZOE)));

    // Unlike a revocation, this is undone by the file.
    for (text, expected) in [(format!("{ADA}\n{ZOE}"), 200), (ADA.to_owned(), 403)] {
        world.write("relationships.yaml", text);
        reload(&server).await;
        assert_eq!(status(&server, "zoe").await, expected);
    }
    let rows = ["grant", "withdraw", "grant", "withdraw"]
        .map(|name| format!("file:relationships.yaml LoadRelationshipsFile relationship.{name}"));
    assert_eq!(audited(&world, ZOE), rows);
}

#[tokio::test(flavor = "multi_thread")]
async fn during_a_rollout_the_latest_load_wins() {
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let old = world.serve();
    let id = world.caller(&old, "ada").create(BUNDLES, bundle("kept", 0)).await;
    recovers_to(&world.caller(&old, "zoe"), &id, 200).await;

    world.write("new.txt", ADA);
    let new = world.serve_with(&[("RELATIONSHIPS_FILE", "new.txt")]);
    let expect = async |status: u16| {
        for server in [&old, &new] {
            assert_eq!(read_status(&world.caller(server, "zoe"), &id).await, status);
            assert_eq!(read_status(&world.caller(server, "ada"), &id).await, 200);
        }
    };
    expect(403).await;
    reload(&old).await;
    expect(200).await;
    reload(&new).await;
    expect(403).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_files_lines_move_to_postgres_too() {
    const FILE: &str = "sqlite://bundles.db";
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    world.serve_with(&[("DATABASE_URL", FILE)]).stop().await;
    world.done(&["migrate-data", "--from", FILE, "--to", world.database_url()]);

    world.write("relationships.yaml", ADA);
    world.serve().stop().await;
    assert_eq!(world.done(&["relationships", "export"]), format!("relationships: |-\n  {ADA}\n"));
}
