//! Archives of the audit log.

use std::fs;
use std::os::unix::fs::symlink;
use std::process::Command;

use counterpart_provider_bundles_tests::process::{Engines, World};

fn assert_fails(world: &World, arguments: &[&str], code: i32, message: &str) {
    let (status, text) = world.run(arguments);
    assert!(status == Some(code) && text.contains(message), "{arguments:?}: {status:?} {text}");
}

#[tokio::test(flavor = "multi_thread")]
async fn archives_continue_one_another_while_a_server_runs() {
    for engines in [Engines::EMBEDDED, Engines::POSTGRES] {
        let Some(world) = World::on(engines) else { return };
        let server = world.serve();
        let ada = world.caller(&server, "ada");
        ada.get("/v1/clouds").await.check(200, "");
        assert_eq!(
            world.done(&["audit", "archive", "--older-than", "1d", "a"]),
            "no rows to archive\n"
        );
        assert_fails(
            &world,
            &["audit", "archive", "--through", "5", "a"],
            1,
            "past the last row, which is 4",
        );
        assert!(
            world.done(&["audit", "archive", "--through", "2", "a"]).contains("rows 1 to 2, head ")
        );
        assert_fails(&world, &["audit", "archive", "--through", "3", "a"], 1, "already exists");
        let list = world.done(&["audit", "list"]);
        assert!(
            list.starts_with("3\t") && list.contains("warning: rows up to 2 have been archived"),
            "{list}"
        );
        assert!(!world.done(&["audit", "list", "--after", "2"]).contains("warning"));
        assert!(
            world
                .done(&["audit", "archive", "--older-than", "0s", "b"])
                .contains("rows 3 to 5, head ")
        );
        ada.get("/v1/clouds").await.check(200, "");

        let verdict = world.done(&["audit", "verify", "a", "b"]);
        assert!(
            verdict.starts_with("sound: 7 rows") && verdict.contains("\narchived: 5 rows"),
            "{verdict}"
        );
        let export = world.done(&["audit", "export"]);
        assert!(
            export.lines().count() == 3 && export.contains("rows up to 5 have been archived"),
            "{export}"
        );
        assert!(world.done(&["audit", "verify-archives", "b"]).starts_with("sound: rows 3 to 5"));
        assert!(
            world.done(&["audit", "verify-archives", "a", "b"]).starts_with("sound: rows 1 to 5")
        );
        assert_fails(
            &world,
            &["audit", "verify-archives", "b", "a"],
            1,
            "broken at 6: `a`: it doesn't start where the previous archive ends",
        );
        assert_fails(
            &world,
            &["audit", "verify", "a"],
            1,
            "rows up to 5 have been archived; pass the later archives",
        );
        if engines == Engines::EMBEDDED {
            world.done(&["backup", "copy.db"]);
            assert_eq!(
                world.done(&["audit", "verify", "--database-url", "sqlite://copy.db"]),
                verdict
            );
        }
        server.stop().await;
    }
}

#[test]
fn changes_of_an_archive_are_found() {
    let world = World::new();
    world.done(&["relationships", "touch", "relationships.yaml"]);
    world.done(&["backup", "older.db"]);
    world.done(&["audit", "archive", "--through", "3", "whole"]);
    let restored = ["audit", "verify", "--database-url", "sqlite://older.db", "whole"];
    assert_fails(&world, &restored, 1, "it hasn't archived rows 1 to 3");
    let whole = fs::read_to_string(world.file("whole")).unwrap();
    let without = |index: usize| {
        let mut lines: Vec<_> = whole.lines().collect();
        lines.remove(index);
        lines.join("\n")
    };
    for (content, code, message) in [
        (whole.replace("user:zoe", "user:eve"), 1, "broken at 2: `changed`: the row was changed"),
        (whole.replace("granted", "denied"), 1, "broken at 1: "),
        (
            whole.replace(r#""subject":"#, r#""subject":"user:eve","subject":"#),
            1,
            "broken at 1: `changed`: the row was changed",
        ),
        (
            whole.replace("user:zoe", r"user:\u007aoe"),
            1,
            "broken at 2: `changed`: the row was changed",
        ),
        (whole.replace(r#"{"start""#, r#"{"note":1,"start""#), 1, "the first line was changed"),
        (whole.replace(r#"{"end""#, r#"{"end":1,"end""#), 1, "broken at 4: "),
        (whole.replace('\n', "\r\n") + "\n \n", 0, "sound: rows 1 to 3"),
        (format!("{whole}\nmore"), 1, "unexpected lines after the end"),
        (without(2), 1, "broken at 2: `changed`: the row is missing"),
        (without(3), 1, "broken at 3: "),
        (without(4), 1, "broken at 4: `changed`: the end of the archive is missing"),
        (whole.repeat(2), 1, "unexpected lines after the end"),
        (without(0), 2, "is not an audit log archive"),
    ] {
        world.write("changed", content);
        assert_fails(&world, &["audit", "verify-archives", "changed"], code, message);
    }
}

#[tokio::test]
async fn nothing_is_removed_without_a_sound_archive() {
    use sqlx::Connection;
    let world = World::new();
    assert_fails(&world, &["audit", "archive", "--through", "1", "a"], 1, "does not exist");
    world.done(&["relationships", "touch", "relationships.yaml"]);
    assert_fails(&world, &["audit", "archive", "a"], 2, "--older-than");
    assert_fails(
        &world,
        &["audit", "archive", "--through", "1", "nowhere/a"],
        1,
        "nothing was archived",
    );
    world.write("killed.partial", "");
    assert_fails(&world, &["audit", "archive", "--through", "1", "killed"], 1, "delete it unless");

    let url = format!("sqlite://{}", world.file("bundles.db").display());
    let mut file = sqlx::SqliteConnection::connect(&url).await.unwrap();
    let change = "DROP TRIGGER audit_keeps_columns; UPDATE audit SET subject = 'user:eve' WHERE \
                  sequence = 1";
    sqlx::raw_sql(change).execute(&mut file).await.unwrap();
    file.close().await.unwrap();
    assert_fails(&world, &["audit", "archive", "--through", "2", "a"], 1, "the log is broken at 1");
    assert!(!world.file("a").exists() && !world.file("a.partial").exists());
    assert_eq!(world.done(&["audit", "export"]).lines().count(), 3);
}

#[test]
fn no_copy_is_written_to_a_stream() {
    let world = World::new();
    world.done(&["relationships", "touch", "relationships.yaml"]);
    let rows = world.done(&["audit", "export"]);
    assert!(Command::new("mkfifo").arg(world.file("pipe")).status().unwrap().success());
    symlink("unmounted/archive", world.file("link")).unwrap();

    for command in [&["audit", "archive", "--older-than", "0s"][..], &["backup"]] {
        for (file, code, message) in [
            ("-", 2, "cannot write to standard output"),
            ("/dev/stdout", 2, "cannot write to a pipe or a device"),
            ("pipe", 2, "cannot write to a pipe or a device"),
            ("link", 1, "already exists"),
        ] {
            assert_fails(&world, &[command, &[file]].concat(), code, message);
        }
    }
    assert!(!world.file("-").exists());
    assert_eq!(world.done(&["audit", "export"]), rows);

    world.done(&["audit", "archive", "--older-than", "0s", "./-"]);
    assert!(world.done(&["audit", "verify-archives", "./-"]).starts_with("sound: rows 1 to 3"));
}

#[test]
fn the_name_of_a_backup_is_no_uri() {
    let world = World::new();
    world.done(&["relationships", "touch", "relationships.yaml"]);
    world.done(&["backup", "file:copy"]);
    assert_eq!(
        world.done(&["audit", "verify", "--database-url", "sqlite://./file:copy"]),
        world.done(&["audit", "verify"])
    );
}

#[test]
fn a_bad_place_for_a_backup_is_no_fault_of_the_database() {
    let world = World::new();
    world.done(&["relationships", "touch", "relationships.yaml"]);
    fs::create_dir(world.file("folder")).unwrap();

    for file in ["folder", "missing/copy"] {
        let (code, text) = world.run(&["backup", file]);
        assert_eq!(code, Some(1), "{text}");
        assert!(text.contains(&format!("failed to write the backup `{file}`")), "{text}");
        assert!(!text.contains("unavailable"), "{text}");
    }
}
