//! States that are shared, moved, rescued or damaged.

use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::process::{Command, Stdio};

use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::root;

use crate::cloud::{APPLY, DESTROY, STATUS};
use crate::world::{PASSWORD, World};

const HISTORY: &[&str] = &["history", "staging"];

/// A server with TLS, and the URL of a user who only owns a database. `World` searches all output
/// for the password.
fn server() -> Option<(Postgres, String)> {
    let postgres = Postgres::start_with_tls()?;
    for sql in [
        &format!("CREATE ROLE team LOGIN PASSWORD '{PASSWORD}'"),
        "CREATE DATABASE state OWNER team",
    ] {
        postgres.query(&postgres.url(), sql).unwrap();
    }
    let url = postgres.tls_url_for("team", PASSWORD, "state");
    Some((postgres, url))
}

#[track_caller]
fn check_status(world: &World, code: i32, texts: &[&str]) {
    world.refuse(STATUS, code, texts);
}

/// The file that a message tells to import.
fn rescued(message: &str) -> String {
    let path =
        message.split("`state import ").nth(1).and_then(|rest| rest.split(" --replace`").next());
    assert!(path.is_some(), "{message}");
    path.unwrap().to_owned()
}

#[test]
fn two_checkouts_take_turns_on_one_server() {
    let Some((_postgres, url)) = server() else { return };
    let mut first = World::cloud();
    let mut second = World::cloud();
    first.set("COUNTERPART_STATE", &url);
    // The second checkout knows the server from the file, and reaches the same cloud.
    let configuration = fs::read_to_string(second.path("counterpart.yaml")).unwrap();
    second.configure(&format!(
        "{configuration}state: '{}'\n",
        url.replace(&format!(":{PASSWORD}"), "")
    ));
    second.set("PGPASSWORD", PASSWORD);
    fs::create_dir(first.path("cloud")).unwrap();
    std::os::unix::fs::symlink(first.path("cloud"), second.path("cloud")).unwrap();

    let host = first.pause(APPLY);
    second.refuse(APPLY, 1, &["another process is working on `shop.staging`", "(`apply`)"]);
    assert_eq!(second.column(HISTORY, "outcome"), ["RUNNING"]);
    assert_eq!(first.resume(host).code, Some(0));
    assert_eq!(second.succeed(APPLY), "applied `shop.staging`: 1 unchanged\n");
    check_status(&first, 0, &["serial 4"]);

    first.kill(first.pause(APPLY));
    let next = second.run(APPLY);
    assert!(next.code == Some(0) && next.stderr.contains("was interrupted"), "{next:?}");
    // The killed `apply` has stored a checkpoint.
    check_status(&first, 0, &["serial 7"]);
    assert!(
        !first.path(".counterpart/stacks.db").exists()
            && !second.path(".counterpart/stacks.db").exists()
    );
}

#[test]
fn a_state_moves_to_a_server_and_back() {
    let Some((_postgres, url)) = server() else { return };
    let mut world = World::live_cloud();
    world.declare("region: eu, protected: true", "db: ssd");
    world.succeed(APPLY);
    world.succeed(&["backup", "staging"]);
    world.declare("region: eu", "db: ssd");
    world.succeed(&["state", "export", "there.json"]);
    assert_eq!(world.path("there.json").metadata().unwrap().mode() & 0o077, 0);
    world.refuse(&["state", "export", "there.json"], 1, &["failed to create `there.json`"]);

    world.set("COUNTERPART_STATE", &url);
    world.refuse(
        APPLY,
        1,
        &["the state `postgres://team@127.0.0.1", "doesn't contain `shop.staging`"],
    );
    world.succeed(&["state", "import", "there.json"]);
    world.refuse(DESTROY, 1, &["is protected"]);
    assert_eq!(world.column(&["backups", "staging"], "id"), ["copy-1"]);
    world.succeed(APPLY);
    let document = world.succeed(&["state", "export"]);
    fs::write(world.path("back.json"), format!("\u{feff}{}", document.replace('\n', "\r\n")))
        .unwrap();

    world.set("COUNTERPART_STATE", ".counterpart/stacks.db");
    world.refuse(
        &["state", "import", "back.json"],
        1,
        &["already contains `shop.staging`", "`--replace`"],
    );
    check_status(&world, 0, &["serial 4"]);
    let replaced = world.run(&["state", "import", "back.json", "--replace"]).stderr;
    check_status(&world, 0, &["serial 6"]);
    let operations = ["state import", "apply", "state import", "backup", "apply", "apply"];
    assert_eq!(world.column(HISTORY, "operation"), operations);
    world.succeed(&["state", "import", replaced.split('`').nth(1).unwrap(), "--replace", "--yes"]);
    check_status(&world, 0, &["serial 4"]);
}

#[test]
fn projects_on_one_server_stay_apart() {
    let Some((_postgres, url)) = server() else { return };
    let mut world = World::cloud();
    world.set("COUNTERPART_STATE", &url);
    world.succeed(APPLY);
    world.configure("project: blog\nenvironments: {live: {region: eu}}\ntarget: {cloud: {}}\n");
    assert!(!world.run(&["apply", "live"]).stderr.contains("shop"));
    let document = world.succeed(&["state", "export"]);
    assert!(document.contains("blog.live") && !document.contains("shop.staging"), "{document}");
}

#[test]
fn a_result_survives_the_loss_of_the_server() {
    let Some((mut postgres, url)) = server() else { return };
    let mut world = World::cloud();
    world.set("COUNTERPART_STATE", &url);
    let host = world.pause(APPLY);
    postgres.crash();
    let file = rescued(&world.resume(host).stderr);
    // The state may protect the stack.
    world.refuse(&["teardown", "staging", "--without-destroy", "--yes"], 1, &["cannot be used"]);
    postgres.restart();
    world.succeed(&["state", "import", &file, "--replace", "--yes"]);
    check_status(&world, 0, &["serial 2"]);
}

/// A limit for the size of files stands in for the full disk. The export is smaller than a page of
/// SQLite.
#[test]
fn a_result_survives_a_full_disk() {
    let world = World::live_cloud();
    let apply = world.command(APPLY);
    let mut shell = Command::new("sh");
    shell
        .args(["-c", "trap '' XFSZ; exec \"$@\"", "-"])
        .arg(apply.get_program())
        .args(apply.get_args());
    shell
        .envs(apply.get_envs().filter_map(|(name, value)| Some((name, value?))))
        .env("CLOUD_FAULT", "apply:pause");
    let host = shell
        .current_dir(world.folder.path())
        .stdin(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    world.wait_for_pause();
    assert!(
        Command::new("prlimit")
            .args(["--fsize=2000", "--pid", &host.id().to_string()])
            .status()
            .unwrap()
            .success()
    );
    let finished = world.resume(host);
    assert!(
        finished.code == Some(1) && finished.stderr.contains("could not be stored"),
        "{finished:?}"
    );
    let file = rescued(&finished.stderr);
    assert_eq!(world.path(&file).metadata().unwrap().mode() & 0o077, 0);

    check_status(&world, 1, &["serial 3", &file]);
    world.refuse(APPLY, 1, &[&file, "nothing was changed"]);
    world.succeed(&["state", "import", &file, "--replace", "--yes"]);
    check_status(&world, 0, &["serial 4"]);
    world.succeed(APPLY);
}

#[test]
fn after_a_failed_move_both_regions_are_found() {
    for remove in [DESTROY, &["teardown", "staging", "--without-destroy", "--yes"]] {
        let world = World::live_cloud();
        world.declare("region: us", "db: ssd, media: disk");
        assert_eq!(
            world.run_with_fault(&["apply", "staging", "--yes"], "apply:refuse").code,
            Some(1)
        );
        check_status(&world, 0, &["serial 2 in eu"]);

        assert_eq!(
            world.run_with_fault(&["apply", "staging", "--yes"], "apply:partly").code,
            Some(1)
        );
        assert_eq!(world.data().len(), 3);
        check_status(&world, 1, &["serial 3 in us", "failed after making some changes"]);
        assert!(world.succeed(&["refresh", "staging"]).ends_with(": 2 unchanged\n"));
        world.succeed(remove);
        assert_eq!(world.data().len(), 0);
    }
}

#[test]
fn backups_are_found_after_a_move() {
    let world = World::live_cloud();
    world.succeed(&["backup", "staging"]);
    world.declare("region: us", "db: ssd");
    world.succeed(&["apply", "staging", "--yes"]);
    world.succeed(DESTROY);
    world.succeed(&["teardown", "staging", "--delete-backups", "--region", "us", "--yes"]);
    assert_eq!(world.column(&["backups", "staging"], "id"), ["copy-1"]);
    world.succeed(&["teardown", "staging", "--delete-backups", "--yes"]);
    assert!(world.data().is_empty() && world.column(&["stacks"], "stack").is_empty());
}

#[test]
fn an_empty_or_truncated_file_is_reported_and_teardown_is_the_way_out() {
    let world = World::live_cloud();
    let path = world.path(".counterpart/stacks.db");
    let whole = fs::read(&path).unwrap();
    for length in [0, 1, whole.len() / 2] {
        fs::write(&path, &whole[..length]).unwrap();
        for command in [APPLY, STATUS, DESTROY, HISTORY] {
            world.refuse(command, 1, &["stacks.db` is damaged", "restore a copy"]);
        }
        world.refuse(
            &["teardown", "staging", "--dry-run"],
            0,
            &["stacks.db` is damaged", "db.ssd"],
        );
        assert_eq!(fs::read(&path).unwrap().len(), length);
    }
    world.refuse(&["teardown", "staging", "--yes"], 1, &["`--without-destroy`"]);
    world.succeed(&["teardown", "staging", "--without-destroy", "--yes"]);
    assert!(world.data().is_empty());
}

#[test]
fn a_damaged_export_replaces_nothing() {
    let world = World::live_cloud();
    let document = world.succeed(&["state", "export"]);
    for (damaged, reason) in [
        (String::new(), "it is truncated"),
        (document[..document.len() / 2].to_owned(), "it is truncated"),
        (
            document.replace("\"base64\": \"\"", "\"base64\": \"EAE=\""),
            "its state for `shop.staging` is damaged",
        ),
    ] {
        fs::write(world.path("export.json"), damaged).unwrap();
        world.refuse(&["state", "import", "export.json", "--replace"], 2, &[reason]);
    }
    check_status(&world, 0, &["serial 2"]);
}

#[test]
fn the_password_of_the_state_is_never_printed() {
    let mut world = World::cloud();
    // A folder without the socket of a server.
    let socket = world.folder.path().to_str().unwrap().replace('/', "%2F");
    let url = format!("postgres://team:{PASSWORD}@{socket}/state");
    let joined = format!("--stat={url}");
    let mistyped = url.replace("postgres:", "postgre:");
    world.refuse(&["stacks", "--state", &url], 1, &["postgres://team@"]);
    for command in
        [&["status", &url][..], &["stacks", &url], &["state", "export", &url], &["stacks", &joined]]
    {
        world.refuse(command, 2, &["only valid as the value of `--state`"]);
    }
    world.refuse(&["stacks", "--state", &url, "--state", &url], 2, &["multiple times"]);
    // An empty variable is a secret that a CI job has not received.
    for value in [mistyped.as_str(), ""] {
        world.set("COUNTERPART_STATE", value);
        world.refuse(APPLY, 2, &["COUNTERPART_STATE is invalid"]);
    }
    world.set("COUNTERPART_STATE", &url);
    assert!(world.succeed(&["apply", "--help"]).contains("COUNTERPART_STATE"));
}

#[test]
fn git_ignores_the_state() {
    let world = World::cloud();
    let _ = fs::remove_file(world.path(".counterpart/.gitignore"));
    world.succeed(APPLY);
    assert_eq!(fs::read_to_string(world.path(".counterpart/.gitignore")).unwrap(), "*\n");
}

/// Its rows lack the facts that the host now stores, which only the history tells.
#[test]
fn a_released_state_keeps_its_meaning_through_an_export() {
    let world = World::cloud();
    let sample = root().join("tests/compatibility/fixtures/f3c8d93/data/plugins");
    for name in ["counterpart.yaml", ".counterpart/stacks.db"] {
        fs::copy(sample.join(name), world.path(name)).unwrap();
        fs::set_permissions(world.path(name), fs::Permissions::from_mode(0o600)).unwrap();
    }
    world.succeed(&["state", "export", "released.json"]);
    world.succeed(&["state", "import", "released.json", "--state", "new.db"]);
    for state in [".counterpart/stacks.db", "new.db"] {
        assert_eq!(
            world.column(&["stacks", "--state", state], "condition"),
            ["applied", "destroyed"]
        );
    }
}
