//! The local provider with a program that is not ours.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use counterpart_test_support::components::component;
use counterpart_test_support::wait::eventually_blocking;
use serde_json::Value;

use crate::world::{LOCAL, PASSWORD, World};

fn result(world: &World, arguments: &[&str]) -> Value {
    let last = world.json(arguments).pop().unwrap();
    assert_eq!(last["event"], "done", "{arguments:?}: {last}");
    last
}

fn exec(world: &World, script: &str) {
    world.succeed(&["exec", "staging", "-w", "application", "--", "sh", "-c", script]);
}

fn get(address: &str, path: &str) -> String {
    let mut connection = TcpStream::connect(address).unwrap();
    let mut response = String::new();
    connection.write_all(format!("GET {path} HTTP/1.0\r\n\r\n").as_bytes()).unwrap();
    connection.read_to_string(&mut response).unwrap();
    response.split_once("\r\n\r\n").unwrap().1.to_owned()
}

#[test]
fn the_web_server_of_python_is_deployed_backed_up_and_restored() {
    let Some(python) = component("COUNTERPART_PYTHON") else { return };
    let settings = format!(
        "local:\n    command: ['{}', -um, http.server, --bind, 127.0.0.1, '{{port}}']\n    health: /\n    \
         env: {{GREETING: hello}}\n    secret_env: {{KEY: !env SHOP_KEY}}",
        python.display()
    );
    let mut world = World::with_provider(&LOCAL, &settings);
    world.set("SHOP_KEY", PASSWORD);
    world.succeed(&["apply", "staging"]);
    let url = result(&world, &["outputs", "staging", "url"])["outputs"][0]["value"].take();
    let address = url.as_str().unwrap().strip_prefix("http://").unwrap();
    exec(&world, "mkdir pages && echo $GREETING ${#KEY} >pages/a");
    assert_eq!(get(address, "/pages/a"), format!("hello {}\n", PASSWORD.len()));
    let backup = result(&world, &["backup", "staging"])["backups"][0]["id"].take();

    let file = fs::read_to_string(world.path("counterpart.yaml")).unwrap();
    world.configure(&file.replace("hello", "goodbye"));
    assert!(world.succeed(&["apply", "staging"]).contains("1 updated, 1 unchanged"));
    exec(&world, "echo $GREETING >pages/a");
    assert_eq!(get(address, "/pages/a"), "goodbye\n");

    // From here on, the stored plan is enough, also to keep the secret out of the log.
    world.set("SHOP_KEY", "");
    get(address, &format!("/{PASSWORD}"));
    let logs = || world.succeed(&["logs", "staging"]);
    eventually_blocking("the request is logged", || {
        logs().contains("\"GET /[redacted] HTTP/1.0\" 404")
    });
    world.succeed(&["restore", "staging", backup.as_str().unwrap(), "--yes"]);
    assert!(get(address, "/pages/a").starts_with("hello"));
    assert_eq!(result(&world, &["status", "staging"])["health"], "healthy");
    world.succeed(&["destroy", "staging", "--yes"]);
    assert!(!world.path("sites/shop.staging/site").exists());
}

#[test]
fn a_first_apply_that_fails_shows_the_log_and_can_be_corrected() {
    let world =
        World::with_provider(&LOCAL, "local: {command: [sh, -c, 'echo no database; exit 3']}");
    let failed = world.run(&["apply", "staging"]);
    assert_eq!(failed.code, Some(1));
    assert!(
        failed.stderr.contains("log: no database\nlog: the command has ended with exit code 3\n"),
        "{failed:?}"
    );
    world.configure(
        "project: shop\nenvironments: {staging: {}}\ntarget: {local: {command: [sleep, 600], health: process}}",
    );
    world.succeed(&["apply", "staging"]);
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn a_backup_without_files_fails_and_displaces_no_other() {
    let settings = "local: {command: [sleep, 600], health: process, directory: ., \
                    delete_expired_backups: true}";
    let world = World::with_provider(&LOCAL, settings);
    world.succeed(&["apply", "staging"]);
    exec(&world, "mkdir $DATA_DIR/tables && echo 7 >$DATA_DIR/tables/orders");
    let full = world.run(&["backup", "staging", "--keep", "0s"]);
    assert!(full.code == Some(0) && !full.stderr.contains("no files"), "{full:?}");

    exec(&world, "mv $DATA_DIR/tables/orders .");
    let empty = world.run(&["backup", "staging"]);
    assert!(empty.code == Some(1) && empty.stderr.contains("contains no files"), "{empty:?}");
    let backups = result(&world, &["backups", "staging"])["backups"].take();
    assert_eq!(backups.as_array().unwrap().len(), 1, "{backups}");
    world.succeed(&["restore", "staging", backups[0]["id"].as_str().unwrap(), "--yes"]);
    exec(&world, "test -f $DATA_DIR/tables/orders");
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn settings_without_effect_are_named() {
    let world = World::with_provider(&LOCAL, "local: {}");
    world.configure(&format!(
        "project: shop\napplication: {{image: 'nginx@sha256:{}'}}\n\
         environments: {{staging: {{expires_at: '2020-01-01T00:00:00Z'}}}}\ntarget: {{local: {{}}}}",
        "0".repeat(64)
    ));
    let warnings = world.run(&["apply", "staging"]).stderr;
    assert!(warnings.contains("warning: this provider ignores `application.image`"), "{warnings}");
    assert!(
        warnings.contains("warning: the environment expired at 2020-01-01T00:00:00Z"),
        "{warnings}"
    );
    let notes = world.run(&["backup", "staging", "--keep", "1d"]).stderr;
    assert!(notes.contains("`--keep` needs `delete_expired_backups: true`"), "{notes}");

    world.configure("project: shop\nenvironments: {staging: {}}\ntarget: {local: {env: {A: b}}}");
    let refused = world.run(&["apply", "staging"]);
    assert!(refused.stderr.contains("error: `env` has no effect without `command`"), "{refused:?}");
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn questions_and_progress_name_the_data_that_is_affected() {
    let world = World::with_provider(&LOCAL, "local: {}");
    world.succeed(&["apply", "staging"]);
    let back_up = |class| {
        result(&world, &["backup", "staging", class])["backups"][0]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let [older, newer, state] = ["database", "database", "stack-state"].map(back_up);
    let both = world.run(&["restore", "staging", &newer, &older, "--yes"]);
    assert!(
        both.code == Some(1) && both.stderr.contains("are backups of the same data"),
        "{both:?}"
    );
    let restored = world.run(&["restore", "staging", &state, "--yes"]).stderr;
    assert!(restored.contains("replace state") && !restored.contains("database"), "{restored}");
    let checked = world.run(&["teardown", "staging", "--dry-run"]).stderr;
    assert!(checked.contains("read backups") && !checked.contains("delete"), "{checked}");
    let destroyed = world.run(&["destroy", "staging", "--yes"]).stderr;
    assert!(
        destroyed.contains(&format!("the latest database backup is `{newer}` from 2")),
        "{destroyed}"
    );
    let removed = world.run(&["teardown", "staging", "--yes"]).stderr;
    assert!(
        removed.contains("no change to backups") && !removed.contains("delete backups"),
        "{removed}"
    );
}

#[test]
fn a_stack_under_another_root_is_neither_reported_nor_created_again() {
    let mut world = World::with_provider(&LOCAL, "local: {}");
    let [first, second, moved] =
        ["sites", "other", "moved"].map(|name| world.path(name).to_str().unwrap().to_owned());
    world.succeed(&["apply", "staging"]);
    world.set("COUNTERPART_LOCAL_ROOT", &second);
    for command in
        [&["status", "staging"][..], &["apply", "staging"], &["destroy", "staging", "--yes"]]
    {
        let refused = world.run(command);
        assert!(
            refused.code == Some(1) && refused.stderr.contains(&format!("applied in `{first}/")),
            "{refused:?}"
        );
    }
    // The folder itself may move, and a destroyed stack may be created anywhere.
    fs::rename(&first, &moved).unwrap();
    world.set("COUNTERPART_LOCAL_ROOT", &moved);
    assert!(world.succeed(&["destroy", "staging", "--yes"]).contains("2 deleted"));
    world.set("COUNTERPART_LOCAL_ROOT", &second);
    world.succeed(&["apply", "staging"]);
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn a_checkout_without_the_state_does_not_take_over() {
    let first = World::with_provider(&LOCAL, "local: {}");
    let mut second = World::with_provider(&LOCAL, "local: {}");
    second.set("COUNTERPART_LOCAL_ROOT", first.path("sites").to_str().unwrap());
    first.succeed(&["apply", "staging"]);
    let started_with = || fs::read(first.path("sites/shop.staging/site/settings.json")).unwrap();
    let before = started_with();
    let refused = second.run(&["apply", "staging"]);
    assert_eq!(refused.code, Some(1));
    assert!(
        refused.stderr.contains("`state import`") && refused.stderr.contains("`adopt: true`"),
        "{refused:?}"
    );
    assert_eq!(started_with(), before, "the password has changed");

    second.configure("project: shop\nenvironments: {staging: {}}\ntarget: {local: {adopt: true}}");
    second.succeed(&["apply", "staging", "--take-over"]);
    assert_eq!(first.run(&["outputs", "staging"]).code, Some(1), "its password is outdated");
    second.succeed(&["destroy", "staging", "--yes"]);
}
