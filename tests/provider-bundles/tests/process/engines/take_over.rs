//! A database that is restored, and then takes its SpiceDB over.

use std::fs::File;
use std::io::Write;
use std::process::{Command, Stdio};

use counterpart_provider_bundles_tests::process::{Engines, World, bundle, eventually, own, run};
use serde_json::Value;

use super::{BUNDLES, change, is_ready, read_status, recovers_to};

const RESTORED: &str = "sqlite://backup.db";
const TRUDY: &str = "platform:plexsphere#admin@user:trudy";

/// A command of `relationships` with the settings of the server, on this database.
fn command(world: &World, database: &str, arguments: &[&str]) -> Command {
    let serving = world.serving();
    let mut command = world.bare(&["relationships"]);
    command.envs(serving.get_envs().filter_map(|(name, value)| Some((name, value?))));
    command.env("COUNTERPART_DATABASE_URL", database).args(arguments);
    command
}

fn relationships(world: &World, database: &str, arguments: &[&str]) -> (Option<i32>, String) {
    run(command(world, database, arguments).stdin(Stdio::null()))
}

/// Runs a take-over of the restored database on a terminal, and answers its question.
fn answer(world: &World, flags: &[&str], line: &str) -> (Option<i32>, String) {
    let terminal = nix::pty::openpty(None, None).unwrap();
    let mut keyboard = File::from(terminal.master);
    writeln!(keyboard, "{line}").unwrap();
    run(command(world, RESTORED, &["take-over"]).args(flags).stdin(terminal.slave))
}

/// Trudy is an administrator in the backup, and is revoked after it. Returns the id of a bundle.
async fn revoke_after_backup(world: &World) -> String {
    let server = world.serve();
    let id = world.caller(&server, "ada").create(BUNDLES, bundle("kept", 0)).await;
    let trudy = world.caller(&server, "trudy");
    change(world, "touch", TRUDY);
    assert_eq!(read_status(&trudy, &id).await, 200);
    world.done(&["backup", "backup.db"]);

    change(world, "delete", TRUDY);
    assert_eq!(read_status(&trudy, &id).await, 403);
    server.stop().await;
    id
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restored_database_serves_again_after_a_take_over() {
    const DIFFERENCES: &str = "only in SpiceDB: platform:plexsphere#admin@user:eve\n\
        the database is behind SpiceDB, so its servers have stopped serving\n\
        a take-over will delete 1 and add 0 relationship(s) in SpiceDB\n";
    let Some(world) = World::on(Engines::SPICEDB) else { return };
    let server = world.serve();
    let id = world.caller(&server, "ada").create(BUNDLES, bundle("kept", 0)).await;
    world.done(&["backup", "backup.db"]);
    change(&world, "touch", "platform:plexsphere#admin@user:eve");
    assert_eq!(read_status(&world.caller(&server, "eve"), &id).await, 200);
    server.stop().await;

    let server = world.serve_with(&[("DATABASE_URL", RESTORED)]);
    let [ada, eve] = ["ada", "eve"].map(|who| world.caller(&server, who));
    assert_eq!(relationships(&world, RESTORED, &["compare"]), (Some(3), DIFFERENCES.to_owned()));
    let (code, text) = relationships(&world, RESTORED, &["take-over"]);
    assert!(code == Some(1) && text.starts_with(DIFFERENCES) && text.contains("--yes"), "{text}");
    assert_eq!(relationships(&world, "sqlite://misspelt.db", &["take-over", "--yes"]).0, Some(1));
    assert!(!world.file("misspelt.db").exists());
    assert_eq!(world.run(&["relationships", "compare"]).0, Some(2));
    assert_eq!([read_status(&ada, &id).await, read_status(&eve, &id).await], [503; 2]);
    let ready = server.caller().get("/readyz").await;
    assert!(
        ready.status == 503 && ready.text.contains("relationships take-over"),
        "{}",
        ready.text
    );
    assert!(server.said().contains("relationships take-over"));

    let (code, text) =
        relationships(&world, RESTORED, &["take-over", "--yes", "--author", "grace"]);
    assert!(code == Some(0) && text.starts_with(DIFFERENCES), "{text}");
    let log = world.done(&["audit", "list", "--database-url", RESTORED]);
    assert!(log.contains("relationship.take_over\toperator:grace\tspicedb\t"), "{log}");
    assert!(
        log.contains("relationship.revoke\toperator:grace\tplatform:plexsphere#admin@user:eve\t"),
        "{log}"
    );
    assert_eq!(log.matches("operator:grace").count(), 2, "{log}");
    recovers_to(&eve, &id, 403).await;
    recovers_to(&ada, &id, 200).await;
    eventually("the server is ready", async || is_ready(&server).await).await;
    assert_eq!(relationships(&world, RESTORED, &["compare"]).0, Some(0));
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_take_over_only_gives_rights_back_on_request() {
    const WARNING: &str = "the relationships that were probably revoked (1) will stay revoked with \
                           `--keep-revocations`, or be granted again with `--undo-revocations`\n";
    let Some(world) = World::on(Engines::SPICEDB) else { return };
    let id = revoke_after_backup(&world).await;
    let differences = format!(
        "only in the database: {TRUDY}\nprobably revoked: {TRUDY}\n\
         the database is behind SpiceDB, so its servers have stopped serving\n\
         a take-over will delete 0 and add 1 relationship(s) in SpiceDB\n{WARNING}"
    );

    let (code, text) = relationships(&world, RESTORED, &["take-over", "--yes"]);
    assert!(
        code == Some(1) && text.starts_with(&differences) && text.contains("pass either"),
        "{text}"
    );
    let both = ["take-over", "--yes", "--keep-revocations", "--undo-revocations"];
    assert_eq!(relationships(&world, RESTORED, &both).0, Some(2));
    let (code, text) = answer(&world, &["--undo-revocations"], "n");
    assert!(
        code == Some(1) && text.contains("(1) will be granted again\nTake over SpiceDB?"),
        "{text}"
    );
    let (code, text) = answer(&world, &["--keep-revocations"], "n");
    assert!(
        code == Some(1) && text.contains("(1) will stay revoked\nTake over SpiceDB?"),
        "{text}"
    );
    assert_eq!(relationships(&world, RESTORED, &["compare"]), (Some(3), differences));

    let (code, text) =
        relationships(&world, RESTORED, &["take-over", "--yes", "--undo-revocations"]);
    assert!(code == Some(0) && text.contains(&format!("probably revoked: {TRUDY}")), "{text}");
    let server = world.serve_with(&[("DATABASE_URL", RESTORED)]);
    recovers_to(&world.caller(&server, "trudy"), &id, 200).await;
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn revocations_outlast_a_restore_and_new_grants_are_not_among_them() {
    let Some(world) = World::on(Engines::SPICEDB) else { return };
    let id = revoke_after_backup(&world).await;
    world.write("new.txt", "platform:plexsphere#admin@user:grace");
    assert_eq!(relationships(&world, RESTORED, &["touch", "new.txt"]).0, Some(0));
    let server = world.serve_with(&[("DATABASE_URL", RESTORED)]);
    let ready = server.caller().get("/readyz").await;
    assert!(ready.text.contains("take-over --keep-revocations`"), "{}", ready.text);

    let (code, text) = answer(&world, &["--keep-revocations", "--author", "joan"], "y");
    assert_eq!(code, Some(0), "{text}");
    for part in [
        "will delete 0 and add 1 relationship(s) in",
        "(1) will stay revoked",
        "not copied yet (1) will take effect",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    let uncopied: Vec<_> = text.lines().filter(|line| line.starts_with("not copied")).collect();
    assert_eq!(
        uncopied,
        ["not copied yet, will be in force: platform:plexsphere#admin@user:grace"]
    );
    for (user, expected) in [("trudy", 403), ("grace", 200), ("ada", 200)] {
        recovers_to(&world.caller(&server, user), &id, expected).await;
    }
    server.stop().await;

    let revoked = relationships(&world, RESTORED, &["revoked"]).1;
    assert_eq!(revoked, format!("relationships: |-\n  {TRUDY}\n"));
    let log = world.done(&["audit", "list", "--database-url", RESTORED]);
    assert!(log.contains(&format!("relationship.revoke\toperator:joan\t{TRUDY}\t")), "{log}");
    assert!(!log.contains(&format!("relationship.grant\toperator:joan\t{TRUDY}")), "{log}");
    assert_eq!(relationships(&world, RESTORED, &["compare"]).0, Some(0));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_dump_of_postgres_keeps_revocations_and_names_what_was_deleted() {
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    let id = ada.create(BUNDLES, bundle("kept", 0)).await;
    let cloud = ada.create("/v1/clouds", own("deleted")).await;
    let path = format!("/v1/clouds/{cloud}");
    eventually("Ada has her Cloud", async || ada.get(&path).await.status == 200).await;
    change(&world, "touch", TRUDY);
    assert_eq!(read_status(&world.caller(&server, "trudy"), &id).await, 200);
    world.postgres().dump(world.database_url(), &world.file("dump"));

    ada.ask("DELETE", &path, Value::Null).await.check(204, "");
    change(&world, "delete", TRUDY);
    eventually("SpiceDB has both changes", async || {
        !world.done(&["relationships", "export"]).contains(&cloud)
            && relationships(&world, world.database_url(), &["compare"]).0 == Some(0)
    })
    .await;
    server.stop().await;

    let restored = world.create_database("restored");
    world.postgres().restore(&restored, &world.file("dump"));
    let (code, text) = relationships(&world, &restored, &["take-over", "-y", "--keep-revocations"]);
    assert!(code == Some(0) && text.contains("(2) will stay revoked"), "{text}");
    let hint = format!(
        "`cloud:{cloud}` will have no administrator: it was deleted, or its last one was revoked; \
         to add one, run `relationships touch` on a file containing \
         `cloud:{cloud}#cloud_admin@user:NAME`\n"
    );
    assert!(text.contains(&hint), "{text}");
    assert_eq!(text.matches("will have no administrator").count(), 1, "{text}");

    let server = world.serve_with(&[("DATABASE_URL", &restored)]);
    recovers_to(&world.caller(&server, "trudy"), &id, 403).await;
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn what_an_emptied_spicedb_lacks_is_not_revoked() {
    let Some(world) = World::on(Engines::SPICEDB) else { return };
    world.serve().stop().await;
    let before = world.done(&["relationships", "export"]);
    world.spicedb().crash();
    world.spicedb().restart();

    let flags = ["take-over", "--yes", "--keep-revocations"];
    let (code, text) = relationships(&world, world.database_url(), &flags);
    assert!(
        code == Some(0) && text.contains("add 3 relationship(s) in") && !text.contains("revoked"),
        "{text}"
    );
    assert_eq!(world.done(&["relationships", "export"]), before);
}
