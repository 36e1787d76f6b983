//! Installations that move to PostgreSQL and to SpiceDB.

use std::fs;

use counterpart_provider_bundles_tests::process::{
    Caller, Engines, Server, World, bundle, eventually, run,
};
use counterpart_test_support::root;
use serde_json::Value;

use super::{BUNDLES, change, read_status};

/// The settings that the stored data of the releases was recorded with.
const TOKENS: [(&str, &str); 2] =
    [("JWT_ISSUER", "https://id.example.com"), ("JWT_AUDIENCE", "bundles")];

#[tokio::test(flavor = "multi_thread")]
async fn databases_of_the_releases_move_with_identical_responses() {
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    world.write("relationships.yaml", "relationships:");
    let token = world.done(&[
        "token",
        "--subject",
        "ada",
        "--jwt-issuer",
        TOKENS[0].1,
        "--jwt-audience",
        TOKENS[1].1,
    ]);
    for release in ["58d03e5", "f3c8d93", "50d1d47", "29a69570", "29296e9e"] {
        let sample = root().join(format!("tests/compatibility/fixtures/{release}/data/bundles"));
        let read = |name: &str| fs::read_to_string(sample.join(name)).unwrap();
        fs::copy(sample.join("bundles.db"), world.file(&format!("{release}.db"))).unwrap();
        world.write(&format!("{release}.db.cursor-keys"), read("bundles.db.cursor-keys"));
        let from = format!("sqlite://{release}.db");
        let to = world.create_database(&format!("of_{release}"));

        let output = world.done(&["migrate-data", "--from", &from, "--to", &to]);
        assert!(
            output.contains("bundles: 3 of 3 rows") && !output.contains("the-password"),
            "{output}"
        );
        fs::remove_file(world.file(&format!("{release}.db.moved"))).unwrap();
        for command in [["audit", "export"], ["audit", "verify"], ["relationships", "export"]] {
            let print = |url: &str| world.done(&[command[0], command[1], "--database-url", url]);
            assert_eq!(print(&to), print(&from));
        }
        let (code, text) = world.run(&["migrate-data", "--from", &from, "--to", &to]);
        assert!(code == Some(1) && text.contains("empty"), "{text}");

        world.spicedb().restart();
        let server = world.serve_with(&[TOKENS[0], TOKENS[1], ("DATABASE_URL", &to)]);
        let ada = server.caller().with_token(token.trim());
        for (target, recorded) in
            read("responses.tsv").lines().map(|line| line.split_once('\t').unwrap())
        {
            let recorded: Value = serde_json::from_str(recorded).unwrap();
            assert_eq!(
                without_cursor(ada.get(target).await.json()),
                without_cursor(recorded),
                "{target}"
            );
        }
        ada.create(BUNDLES, bundle("later", 0)).await;
        server.stop().await;
        assert!(world.done(&["audit", "verify", "--database-url", &to]).starts_with("sound: "));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_old_file_is_refused_until_the_operator_returns_to_it() {
    const FILE: &str = "sqlite://bundles.db";
    const REASON: &str = "`bundles.db` was copied to `postgres://";
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    let on_file = |arguments: &[&str]| world.done(&[arguments, &["--database-url", FILE]].concat());
    let touch = || on_file(&["relationships", "touch", "relationships.yaml"]);
    touch();
    on_file(&["audit", "archive", "--through", "2", "first.jsonl"]);
    let verdict = on_file(&["audit", "verify", "first.jsonl"]);
    world.done(&["migrate-data", "--from", FILE, "--to", world.database_url()]);
    assert_eq!(world.done(&["audit", "verify", "first.jsonl"]), verdict);

    for change in [
        &["relationships", "delete", "relationships.yaml"][..],
        &["relationships", "remove-subject", "user:ada"],
        &["relationships", "touch", "relationships.yaml"],
        &["audit", "archive", "--through", "3", "second.jsonl"],
        &["migrate"],
        &["relationships", "revoked"],
        &["audit", "verify"],
        &["backup", "copy.db"],
        &["serve", "--listen", "127.0.0.1:0"],
    ] {
        let (code, text) = world.run(&[change, &["--database-url", FILE]].concat());
        assert!(code == Some(1) && text.contains(REASON), "{change:?}: {text}");
        assert!(!text.contains("the-password"), "{text}");
    }

    std::os::unix::fs::symlink("bundles.db", world.file("link.db")).unwrap();
    let (code, text) = world.run(&["backup", "copy.db", "--database-url", "sqlite://link.db"]);
    assert!(code == Some(1) && text.contains("bundles.db.moved"), "{text}");

    fs::remove_file(world.file("bundles.db.moved")).unwrap();
    touch();
    let server = world.serve_with(&[("DATABASE_URL", FILE)]);
    world.caller(&server, "ada").create(BUNDLES, bundle("amber", 0)).await;
}

/// Cursors are encrypted with a random nonce.
fn without_cursor(mut page: Value) -> Value {
    if let Some(cursor) = page.get_mut("next_cursor") {
        *cursor = cursor.is_string().into();
    }
    page
}

#[tokio::test(flavor = "multi_thread")]
async fn cursors_revocations_and_denials_survive_both_moves() {
    const FILE: &str = "sqlite://bundles.db";
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let embedded = |url: &str| {
        let mut command =
            world.command(&["serve", "--listen", "127.0.0.1:0", "--database-url", url]);
        command.env("COUNTERPART_RELATIONSHIPS_FILE", "relationships.yaml");
        world.start(command)
    };
    let server = embedded(FILE);
    let ada = world.caller(&server, "ada");
    let id = ada.create(BUNDLES, bundle("amber", 0)).await;
    ada.create(BUNDLES, bundle("birch", 0)).await;
    let cursor = ada.get(&format!("{BUNDLES}?limit=1")).await.json()["next_cursor"]
        .as_str()
        .unwrap()
        .to_owned();
    world.write("zoe.txt", "platform:plexsphere#admin@user:zoe");
    world.done(&["relationships", "delete", "zoe.txt", "--database-url", FILE]);
    let observe = async |server: &Server| {
        let page = world.caller(server, "ada").get(&format!("{BUNDLES}?cursor={cursor}")).await;
        page.check(200, "");
        assert_eq!(read_status(&world.caller(server, "zoe"), &id).await, 403);
        (page.text, explanation(&world.caller(server, "oscar"), &id).await)
    };
    let before = observe(&server).await;
    assert_eq!(before.1.as_array().unwrap().len(), 2, "{before:?}");

    let mut migrate = world.bare(&["migrate-data", "--from", FILE, "--to", world.database_url()]);
    let (code, text) = run(&mut migrate);
    assert!(code == Some(1) && text.contains("in use"), "{text}");
    server.stop().await;
    assert_eq!(run(&mut migrate).0, Some(0));
    let server = world.serve();
    assert_eq!(observe(&server).await, before);
    server.stop().await;

    // SpiceDB still has the auditor when the installation returns to it.
    let server = embedded(world.database_url());
    assert_eq!(observe(&server).await, before);
    change(&world, "delete", "platform:plexsphere#auditor@user:oscar");
    server.stop().await;
    let server = world.serve();
    assert_eq!(read_status(&world.caller(&server, "oscar"), &id).await, 403);
}

#[tokio::test(flavor = "multi_thread")]
async fn spicedb_follows_its_database_and_refuses_another() {
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let server = world.serve_with(&[("DATABASE_URL", "sqlite://bundles.db")]);
    let id = world.caller(&server, "ada").create(BUNDLES, bundle("amber", 0)).await;
    server.stop().await;

    // The operator has forgotten `migrate-data`, or sets up a second installation.
    world.write("other.txt", "platform:plexsphere#admin@user:eve");
    let (code, text) = run(world.serving().env("COUNTERPART_RELATIONSHIPS_FILE", "other.txt"));
    assert!(
        code == Some(1) && text.contains("has the relationships of another database"),
        "{text}"
    );

    let output = world.done(&[
        "migrate-data",
        "--from",
        "sqlite://bundles.db",
        "--to",
        world.database_url(),
    ]);
    assert!(
        output.contains("revoking access in `bundles.db` no longer has any effect"),
        "{output}"
    );
    let server = world.serve();
    assert_eq!(read_status(&world.caller(&server, "ada"), &id).await, 200);
    assert_eq!(read_status(&world.caller(&server, "eve"), &id).await, 403);

    // A running server takes a SpiceDB back that has lost its data.
    world.spicedb().restart();
    let ada = world.caller(&server, "ada");
    eventually("SpiceDB is filled again", async || read_status(&ada, &id).await == 200).await;
    let (code, text) = run(world.serving().env("COUNTERPART_DATABASE_URL", "sqlite://other.db"));
    assert!(
        code == Some(1) && text.contains("has the relationships of another database"),
        "{text}"
    );
}

async fn explanation(caller: &Caller, id: &str) -> Value {
    let denial = caller.ask("DELETE", &format!("{BUNDLES}/{id}"), Value::Null).await;
    denial.check(403, "permission_denied");
    denial.json()["relation_path"].clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_running_server_leaves_a_spicedb_alone_that_another_has_claimed() {
    use nix::sys::signal::Signal;
    let Some(world) = World::on(Engines::SPICEDB) else { return };
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    let id = ada.create(BUNDLES, bundle("amber", 0)).await;

    server.signal(Signal::SIGSTOP);
    world.spicedb().restart();
    world.write("other.txt", "platform:plexsphere#admin@user:eve");
    let other = world
        .serve_with(&[("DATABASE_URL", "sqlite://other.db"), ("RELATIONSHIPS_FILE", "other.txt")]);
    server.signal(Signal::SIGCONT);
    eventually("the server notices it", async || server.said().contains("of another database"))
        .await;
    assert_eq!(read_status(&world.caller(&server, "eve"), &id).await, 503);
    assert_eq!(
        world.caller(&other, "ada").ask("POST", BUNDLES, bundle("birch", 0)).await.status,
        403
    );
}
