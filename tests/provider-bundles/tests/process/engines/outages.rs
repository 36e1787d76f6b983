//! Engines that fail and return.

use counterpart_provider_bundles_tests::process::{Engines, World, bundle, eventually, run};

use super::{BUNDLES, change, is_ready, read_status, recovers_to, reload};

#[tokio::test(flavor = "multi_thread")]
async fn without_spicedb_nothing_is_decided_until_it_returns() {
    let Some(world) = World::on(Engines::SPICEDB) else { return };
    let server = world.serve_with(&[("SPICEDB_TIMEOUT", "4s")]);
    let [ada, zoe, eve] = ["ada", "zoe", "eve"].map(|who| world.caller(&server, who));
    let id = ada.create(BUNDLES, bundle("kept", 0)).await;
    let path = format!("{BUNDLES}/{id}");
    let is_undecided = async || {
        let (granted, denied, page, ready) =
            tokio::join!(ada.get(&path), eve.get(&path), ada.get(BUNDLES), is_ready(&server));
        [granted, denied, page].iter().for_each(|answer| answer.check(503, "authz_unavailable"));
        assert!(!ready);
    };

    world.spicedb().pause();
    is_undecided().await;
    change(&world, "delete", "platform:plexsphere#admin@user:zoe");
    world.spicedb().resume();
    recovers_to(&zoe, &id, 403).await;
    recovers_to(&ada, &id, 200).await;

    world.spicedb().crash();
    is_undecided().await;
    let lines = "platform:plexsphere#admin@user:ada\nplatform:plexsphere#auditor@user:ida";
    world.write("relationships.yaml", lines);
    reload(&server).await;
    world.spicedb().restart();
    eventually("the empty SpiceDB is filled", async || is_ready(&server).await).await;
    recovers_to(&ada, &id, 200).await;
    recovers_to(&zoe, &id, 403).await;
    recovers_to(&world.caller(&server, "ida"), &id, 200).await;
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn without_postgres_requests_fail_until_it_returns() {
    for engines in [Engines::POSTGRES, Engines::POSTGRES_AND_SPICEDB] {
        let Some(world) = World::on(engines) else { return };
        let server = world.serve();
        let [ada, eve] = ["ada", "eve"].map(|who| world.caller(&server, who));
        let id = ada.create(BUNDLES, bundle("kept", 0)).await;
        world.postgres().crash();
        let path = format!("{BUNDLES}/{id}");
        let (read, page, ready) = tokio::join!(ada.get(&path), ada.get(BUNDLES), is_ready(&server));
        read.check(503, "authz_unavailable");
        page.check(500, "internal");
        assert!(!ready);

        world.postgres().restart();
        eventually("the server has its lock", async || {
            server.said().contains("took the lock on the database again")
        })
        .await;
        eventually("the server is ready", async || is_ready(&server).await).await;
        recovers_to(&ada, &id, 200).await;
        recovers_to(&eve, &id, 403).await;
        ada.create(BUNDLES, bundle("later", 0)).await;

        let refuse = "ALTER TABLE counterpart_bundles.audit_unsealed ADD CHECK (false) NOT VALID";
        world.postgres().query(world.database_url(), refuse).unwrap();
        ada.get(BUNDLES).await.check(500, "internal");
        let log = server.said();
        assert!(
            log.contains("the response cannot be completed") && !log.contains("Panic"),
            "{log}"
        );
        server.stop().await;
        assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn wrong_credentials_stop_the_start_and_are_not_printed() {
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let refusal = |variable: &str, value: &str| {
        let (code, text) = run(world.serving().env(variable, value));
        assert!(
            code == Some(1) && !text.contains("hunter22") && !text.contains("the-password"),
            "{text}"
        );
        text
    };
    let url = world.database_url().replace("the-password-for-postgres", "hunter22");
    assert!(refusal("COUNTERPART_DATABASE_URL", &url).contains("password authentication failed"));
    for (content, reason) in [
        ("hunter22", "PermissionDenied"),
        ("\n", "single line"),
        ("hunter22\nhunter22", "single line"),
    ] {
        world.write("wrong", content);
        assert!(refusal("COUNTERPART_SPICEDB_TOKEN_FILE", "wrong").contains(reason));
    }
    assert!(refusal("COUNTERPART_SPICEDB_CA_FILE", "wrong").contains("no PEM certificates"));
    let other_authority = world.postgres().authority();
    assert!(
        refusal("COUNTERPART_SPICEDB_CA_FILE", other_authority.to_str().unwrap())
            .contains("certificate")
    );
    assert!(!world.done(&["serve", "--help"]).contains("the-password"));
    assert!(!world.done(&["migrate"]).contains("the-password"));

    for name in ["spicedb-token", "spicedb-authority.pem"] {
        let text = std::fs::read_to_string(world.file(name)).unwrap();
        world.write(name, format!("\u{feff}{}\r\n", text.replace('\n', "\r\n")));
    }
    world.serve().stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_embedded_checker_follows_a_standby_that_has_other_relationships() {
    let Some(world) = World::on(Engines::POSTGRES) else { return };
    let server = world.serve();
    let id = world.caller(&server, "ada").create(BUNDLES, bundle("kept", 0)).await;
    let zoe = world.caller(&server, "zoe");
    assert_eq!(read_status(&zoe, &id).await, 200);

    // The number of the last change stays the same.
    let sql = "DELETE FROM counterpart_bundles.relationships WHERE relationship LIKE '%@user:zoe'";
    world.postgres().query(world.database_url(), sql).unwrap();
    world.postgres().crash();
    world.postgres().restart();
    eventually("the server has its lock again", async || server.said().contains("took the lock"))
        .await;
    recovers_to(&zoe, &id, 403).await;
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_does_not_move_to_a_standby_while_the_primary_restarts() {
    let Some(mut world) = World::on(Engines::POSTGRES) else { return };
    let _standby = world.add_standby();
    let url = world.database_url().strip_suffix("&target_session_attrs=read-write").unwrap();
    let server = world.serve_with(&[("DATABASE_URL", url)]);
    let ada = world.caller(&server, "ada");
    let id = ada.create(BUNDLES, bundle("kept", 0)).await;

    world.postgres().crash();
    eventually("the server has tried the standby", async || {
        !is_ready(&server).await && server.said().contains("and this program has to write")
    })
    .await;

    world.postgres().restart();
    eventually("the server is ready", async || is_ready(&server).await).await;
    recovers_to(&ada, &id, 200).await;
    server.stop().await;
}
