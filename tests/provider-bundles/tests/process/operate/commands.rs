//! Commands while a server is running, and without one.

use std::io::Write;
use std::process::Stdio;

use counterpart_provider_bundles_tests::process::{World, bundle, eventually};
use serde_json::json;

#[tokio::test(flavor = "multi_thread")]
async fn only_serve_and_migrate_need_the_file_for_themselves() {
    let world = World::new();
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    let id = ada.create("/v1/provider-bundles", bundle("watched", 0)).await;
    assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
    // The relationships file has the first three rows.
    assert!(world.done(&["audit", "list", "--limit", "4"]).contains("provider_bundle.create"));
    assert!(!world.done(&["audit", "list", "--after", "4"]).contains("provider_bundle.create"));
    assert!(world.done(&["audit", "export"]).lines().all(|line| line.starts_with('{')));
    eventually("the outbox is empty", async || world.done(&["outbox", "list"]).is_empty()).await;
    assert!(
        world
            .done(&["relationships", "export"])
            .contains(&format!("provider_bundle:{id}#bundle_admin@user:ada"))
    );
    world.done(&["outbox", "redrive"]);
    world.done(&["relationships", "touch", "relationships.yaml"]);
    for arguments in [&["serve", "--listen", "127.0.0.1:0"][..], &["migrate"]] {
        let (code, text) = world.run(arguments);
        assert_eq!(code, Some(1), "{arguments:?}: {text}");
        assert!(text.contains("in use by another process"), "{arguments:?}: {text}");
    }
    assert_eq!(ada.get(&format!("/v1/provider-bundles/{id}")).await.status, 200);
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn relationships_can_be_changed_while_no_server_runs() {
    let world = World::new();
    world.done(&["migrate"]);
    let mut command = world.command(&["relationships", "touch", "-"]);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::null()).spawn().unwrap();
    let document = "relationships: |-\n  // operators\n\n  platform:plexsphere#admin@group:operators#member\n  \
                    group:operators#member@user:eve\n  group:operators#member@service_identity:bot\n";
    child.stdin.take().unwrap().write_all(document.as_bytes()).unwrap();
    assert!(child.wait().unwrap().success());
    let bot = world.done(&[
        "token",
        "--subject",
        "bot",
        "--principal-type",
        "service_identity",
        "--ttl",
        "10m",
    ]);
    let user = world.done(&["token", "--subject", "bot"]);
    let may = async |expected: [u16; 3]| {
        let server = world.serve();
        for (token, status) in
            [world.token("eve"), bot.trim().to_owned(), user.trim().to_owned()].iter().zip(expected)
        {
            let answer = server
                .caller()
                .with_token(token)
                .ask("POST", "/v1/provider-bundles", json!({}))
                .await;
            assert_eq!(answer.status, status, "{}", answer.text);
        }
        server.stop().await;
    };
    may([400, 400, 403]).await;
    world.write("gone.yaml", "relationships: |-\n  group:operators#member@user:eve\n");
    assert_eq!(
        world.done(&["relationships", "delete", "gone.yaml"]),
        "relationships deleted or already absent: 1\n"
    );
    may([403, 400, 403]).await;
    let exported = world.done(&["relationships", "export"]);
    world.write("exported.yaml", &exported);
    world.done(&["relationships", "touch", "exported.yaml", "--database-url", "sqlite://other.db"]);
    assert_eq!(
        world.done(&["relationships", "export", "--database-url", "sqlite://other.db"]),
        exported
    );
}
