//! A revocation is in force when its command returns, and only `touch` undoes it.

use counterpart_provider_bundles_tests::process::{
    Engines, Server, World, bundle, eventually, own, run,
};

use super::{BUNDLES, audited, change, read_status, reload};

/// The relationships file of every world has this line.
const ZOE: &str = "platform:plexsphere#admin@user:zoe";

#[tokio::test(flavor = "multi_thread")]
async fn on_one_machine() {
    revoke_and_grant::<1>(Engines::EMBEDDED).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn on_postgres() {
    revoke_and_grant::<1>(Engines::POSTGRES).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn on_spicedb() {
    revoke_and_grant::<1>(Engines::SPICEDB).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn on_two_replicas() {
    revoke_and_grant::<2>(Engines::POSTGRES_AND_SPICEDB).await;
}

async fn revoke_and_grant<const N: usize>(engines: Engines) {
    let Some(world) = World::on(engines) else { return };
    let servers = world.replicas::<N>(&[]);
    let id = world.caller(&servers[0], "ada").create(BUNDLES, bundle("kept", 0)).await;
    let expect = async |servers: &[Server], status: u16| {
        for server in servers {
            assert_eq!(read_status(&world.caller(server, "zoe"), &id).await, status);
        }
    };
    expect(&servers, 200).await;
    change(&world, "delete", ZOE);
    expect(&servers, 403).await;
    reload(&servers[0]).await;
    expect(&servers, 403).await;
    servers.into_iter().for_each(Server::kill);

    let servers = world.replicas::<N>(&[]);
    expect(&servers, 403).await;
    assert!(
        servers[0].said().lines().any(|line| line.contains("stays revoked") && line.contains(ZOE))
    );
    assert_eq!(world.done(&["relationships", "revoked"]), format!("relationships: |-\n  {ZOE}\n"));
    assert!(change(&world, "touch", ZOE).contains(&format!("no longer revoked: {ZOE}")));
    expect(&servers, 200).await;
    assert_eq!(world.done(&["relationships", "revoked"]), "relationships: |-\n");

    // Replicas, reloads and restarts have added no rows.
    let by_file = "file:relationships.yaml LoadRelationshipsFile relationship.grant";
    let expected = [
        by_file,
        "DeleteRelationships relationship.revoke",
        "TouchRelationships relationship.grant",
    ];
    let history = audited(&world, ZOE);
    assert!(
        history.len() == 3 && history.iter().zip(expected).all(|(row, end)| row.ends_with(end)),
        "{history:?}"
    );

    world.done(&["relationships", "remove-subject", "user:ada", "--author", "grace"]);
    for server in &servers {
        assert_eq!(read_status(&world.caller(server, "ada"), &id).await, 403);
    }
    let history = audited(&world, &format!("provider_bundle:{id}#bundle_admin@user:ada"));
    assert_eq!(history, ["operator:grace RemoveSubject relationship.revoke"]);
    expect(&servers, 200).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_late_event_does_not_restore_a_creator() {
    for (engines, command) in [
        (Engines::EMBEDDED, "delete"),
        (Engines::SPICEDB, "delete"),
        (Engines::EMBEDDED, "remove-subject"),
        (Engines::POSTGRES, "remove-subject"),
    ] {
        let Some(world) = World::on(engines) else { return };
        let server = world.serve_with(&[("OUTBOX_INTERVAL", "1h")]);
        let ada = world.caller(&server, "ada");
        // The consumer polls at the start, so a first event may still be delivered.
        let late = eventually("an event stays in the outbox", async || {
            let slug = format!("late-{}", world.done(&["audit", "export"]).lines().count());
            let id = ada.ask("POST", "/v1/clouds", own(&slug)).await.id();
            world.done(&["outbox", "list"]).contains(&id).then_some(id)
        })
        .await;
        world.write("late.txt", format!("cloud:{late}#cloud_admin@user:ada"));
        world.done(&[
            "relationships",
            command,
            if command == "delete" { "late.txt" } else { "user:ada" },
        ]);
        server.stop().await;

        let server = world.serve();
        eventually("the event is delivered", async || world.done(&["outbox", "list"]).is_empty())
            .await;
        world
            .caller(&server, "ada")
            .get(&format!("/v1/clouds/{late}"))
            .await
            .check(403, "permission_denied");
    }
}

#[test]
fn a_mistake_does_not_look_like_a_revocation() {
    let world = World::new();
    let (code, text) = world.run(&["relationships", "delete", "relationships.yaml"]);
    assert!(code == Some(1) && text.contains("does not exist"), "{text}");
    let (code, text) = world.run(&["relationships", "remove-subject", "user:zoe"]);
    assert!(code == Some(1) && text.contains("does not exist"), "{text}");
    world.done(&["migrate"]);
    for (subject, message) in [
        ("user:zoe@example.com", "`counterpart-server subject`"),
        ("zoe", "expected `type:id`, such as"),
        ("users:zoe", "`users` is not a type"),
        ("group:ops#members", "`group` has no relation `members`"),
    ] {
        let (code, text) = world.run(&["relationships", "remove-subject", subject]);
        assert!(code == Some(2) && text.contains(message), "{text}");
    }
    world.write("slug.txt", format!("{ZOE}\nprovider_bundle:aws-core#viewer@user:eve"));
    let (code, text) = world.run(&["relationships", "delete", "slug.txt"]);
    assert!(code == Some(1) && text.contains("line 2: `aws-core` is not the id"), "{text}");
    assert_eq!(world.done(&["relationships", "revoked"]), "relationships: |-\n");
}

#[test]
fn a_revocation_in_a_postgres_database_without_the_tables_fails() {
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    let (code, text) = world.run(&["relationships", "delete", "relationships.yaml"]);
    assert!(code == Some(1) && text.contains("tables are missing"), "{text}");
}

#[test]
fn a_line_that_matches_no_grant_is_recorded_and_fails() {
    const TYPO: &str = "platform:plexsphere#admin@user:Zoe";
    for engines in [Engines::EMBEDDED, Engines::POSTGRES] {
        let Some(world) = World::on(engines) else { return };
        change(&world, "touch", ZOE);
        world.write("both.txt", format!("{TYPO}\n{ZOE}"));
        let (code, text) = world.run(&["relationships", "delete", "both.txt"]);
        assert!(code == Some(1) && text.contains("1 of them matched no grant"), "{text}");
        assert!(
            text.contains(&format!("`{TYPO}` was not granted")) && !text.contains(ZOE),
            "{text}"
        );
        let revoked = world.done(&["relationships", "revoked"]);
        assert_eq!(revoked, format!("relationships: |-\n  {TYPO}\n  {ZOE}\n"));

        // The first run has recorded the typo too, so an earlier revocation proves nothing.
        let (code, text) = world.run(&["relationships", "delete", "both.txt"]);
        assert!(code == Some(1) && text.contains("2 of them matched no grant"), "{text}");
        let output = world.done(&["relationships", "delete", "--allow-absent", "both.txt"]);
        assert_eq!(output.matches("was not granted").count(), 2, "{output}");
    }
}

#[test]
fn removing_an_unknown_subject_fails_but_repeating_a_removal_does_not() {
    let world = World::new();
    change(&world, "touch", &format!("{ZOE}\nplatform:plexsphere#auditor@group:ops#member"));
    for (subject, revoked) in [("user:zoe", 1), ("user:zoe", 0), ("group:ops", 1), ("group:ops", 0)]
    {
        let output = world.done(&["relationships", "remove-subject", subject]);
        assert!(output.contains(&format!("relationships revoked: {revoked}")), "{output}");
    }
    for subject in ["user:Zoe", "user:zo", "group:op"] {
        let (code, text) = world.run(&["relationships", "remove-subject", subject]);
        let message = format!("error: `{subject}` has no relationships");
        assert!(code == Some(1) && text.contains(&message), "{text}");
    }
}

#[test]
fn a_pipe_without_lines_is_reported() {
    let world = World::new();
    let (code, text) =
        run(world.command(&["relationships", "delete", "-"]).stdin(std::process::Stdio::null()));
    assert!(code == Some(1) && text.contains("standard input contains no relationships"), "{text}");
}
