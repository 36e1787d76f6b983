//! Every command, with every provider.

use std::io::Write;
use std::process::Stdio;

use serde_json::{Value, json};

use crate::world::{KEY, LOCAL, PASSWORD, World};

/// The last line that a command prints with `--json`.
fn result(world: &World, arguments: &[&str]) -> Value {
    let lines = world.json(arguments);
    let last = lines.last().cloned().unwrap_or_default();
    assert_eq!(last["event"], "done", "{arguments:?}: {lines:?}");
    last
}

/// Runs all commands from the installation to the teardown.
pub(crate) fn run_all_commands(world: &World, workload: &str, audience: &str) {
    assert_eq!(result(world, &["verify"])["providers"][0]["verified"], true);
    world.succeed(&["validate"]);
    assert!(world.succeed(&["plan", "staging"]).contains("`shop.staging` can run on"));
    result(world, &["preview", "staging"]);
    result(world, &["cost", "staging"]);
    assert!(world.succeed(&["apply", "staging"]).starts_with("applied `shop.staging`: "));
    assert_eq!(result(world, &["status", "staging"])["health"], "healthy");
    assert!(result(world, &["logs", "staging"])["returned"].is_number());
    let mut echo = world
        .command(&["exec", "staging", "-w", workload, "--", "cat"])
        .stdin(Stdio::piped())
        .spawn()
        .unwrap();
    echo.stdin.take().unwrap().write_all(b"hello").unwrap();
    assert!(world.finish(echo).stdout.contains("hello"));
    assert!(
        result(world, &["outputs", "staging"])["outputs"]
            .as_array()
            .is_some_and(|outputs| !outputs.is_empty())
    );
    assert!(world.reveal(&["outputs", "staging", "--show-secrets"]).contains(" yes\n"));
    let credentials = result(world, &["credentials", "staging", audience]);
    assert_eq!(credentials["credentials"][0]["secret"], "[redacted]");
    let backups = result(world, &["backup", "staging"]);
    let backup = backups["backups"][0]["id"].as_str().unwrap();
    assert_eq!(result(world, &["backups", "staging"])["backups"][0]["id"], backup);
    result(world, &["restore", "staging", backup, "--verify-only"]);
    result(world, &["restore", "staging", backup, "--yes"]);
    result(world, &["refresh", "staging"]);
    assert_eq!(result(world, &["status", "staging"])["health"], "healthy");
    result(world, &["destroy", "staging", "--yes"]);
    result(world, &["teardown", "staging", "--dry-run"]);
    result(world, &["teardown", "staging", "--delete-backups", "--yes"]);
    let history = result(world, &["history", "staging"])["history"].as_array().unwrap().clone();
    let operations: Vec<&Value> = history.iter().map(|entry| &entry["operation"]).collect();
    assert_eq!(
        operations,
        ["teardown", "destroy", "refresh", "restore", "backup", "exec", "apply"]
    );
    assert!(history.iter().all(|entry| entry["outcome"] == "SUCCEEDED"), "{history:?}");
}

#[test]
fn a_stack_of_the_example() {
    let world = World::new();
    run_all_commands(&world, "web", "registry");
    let calls = world.record();
    let applied = calls.iter().filter(|call| call.starts_with("apply ")).count();
    assert_eq!(applied, 1, "{calls:?}");
}

#[test]
fn a_stack_on_this_machine() {
    let world = World::with_provider(&LOCAL, &format!("local: {{password: {PASSWORD}}}"));
    run_all_commands(&world, "application", "application");
}

#[test]
fn secrets_are_printed_only_if_the_user_asks() {
    let world = World::new();
    world.succeed(&["apply", "staging"]);
    let outputs = "NAME  VALUE                 SECRET\nkey   [redacted]            yes\nurl   https://moon.example  no\n";
    assert_eq!(world.succeed(&["outputs", "staging"]), outputs);
    assert_eq!(
        world.reveal(&["outputs", "staging", "--show-secrets"]),
        outputs.replace("[redacted]      ", KEY)
    );
    assert!(world.reveal(&["credentials", "staging", "registry", "--show-secrets"]).contains(KEY));
}

#[test]
fn events_are_printed_as_json() {
    let world = World::new();
    let mut lines = world.json(&["apply", "staging"]);
    lines.extend(world.json(&["logs", "staging", "--limit", "2"]));
    for line in &mut lines {
        for name in ["at", "operation_id"] {
            if let Some(value) = line.get_mut(name) {
                *value = json!("…");
            }
        }
    }
    lines.iter_mut().for_each(Value::sort_all_objects);
    let text = lines.iter().map(Value::to_string).collect::<Vec<_>>().join("\n");
    insta::assert_snapshot!(text);
}

#[test]
fn progress_is_shown_in_words() {
    let world = World::new();
    insta::assert_snapshot!(world.run(&["apply", "staging"]).text());
}

#[test]
fn a_reader_that_stops_early_ends_the_log() {
    let world = World::new();
    world.succeed(&["apply", "staging"]);
    let mut logs = world.command(&["logs", "staging", "--follow"]).spawn().unwrap();
    drop(logs.stdout.take());
    let finished = world.finish(logs);
    assert_eq!(finished.code, Some(0), "{}", finished.text());
}
