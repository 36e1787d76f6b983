//! Errors of a provider, with every code and outcome of the contract.

use std::fs;

use serde_json::Value;

use crate::world::World;

#[test]
fn every_code_and_outcome_is_reported() {
    let mut world = World::new();
    world.succeed(&["apply", "staging"]);
    let mut found = String::new();
    for (error, command) in [
        ("apply:INVALID:1", &["apply", "staging"][..]),
        ("apply:CONFLICT:1", &["apply", "staging"]),
        ("apply:CREDENTIAL:1", &["apply", "staging"]),
        ("apply:UPSTREAM:2", &["apply", "staging"]),
        ("refresh:INTEGRITY:1", &["refresh", "staging"]),
        ("apply:TIMEOUT:3", &["apply", "staging"]),
        ("destroy:CANCELLED:2", &["destroy", "staging", "--yes"]),
        ("apply:INTERNAL:3", &["apply", "staging"]),
        ("plan:COMPATIBILITY:1", &["plan", "staging"]),
        ("backup:NOT_FOUND:1", &["backup", "staging"]),
    ] {
        world.set("EXAMPLE_ERROR", error);
        world.record();
        let finished = world.run(command);
        assert_eq!(finished.code, Some(1), "{error}: {}", finished.text());
        let operation = error.split(':').next().unwrap();
        let calls = world.record().iter().filter(|call| call.starts_with(operation)).count();
        assert_eq!(calls, 1, "{error}");
        found.push_str(&format!("{error}\n  {}\n", finished.stderr.lines().last().unwrap()));
    }
    insta::assert_snapshot!(found);
}

#[test]
fn a_failed_call_is_an_event() {
    let mut world = World::new();
    world.set("EXAMPLE_ERROR", "apply:UPSTREAM:2");
    let lines = world.json(&["apply", "staging"]);
    let failed = lines.last().unwrap();
    assert_eq!(failed["event"], "failed");
    assert_eq!(
        (&failed["code"], &failed["outcome"]),
        (&Value::from("UPSTREAM"), &Value::from("PARTLY_CHANGED"))
    );
    assert_eq!(failed["message"], "the cloud rejected [redacted]");
}

#[test]
fn a_stack_that_was_not_created_is_forgotten() {
    let mut world = World::new();
    world.set("EXAMPLE_ERROR", "apply:CREDENTIAL:1");
    assert_eq!(world.run(&["apply", "staging"]).code, Some(1));
    assert!(world.run(&["status", "staging"]).stderr.contains("does not exist yet"));
    world.set("EXAMPLE_ERROR", "apply:UPSTREAM:2");
    assert_eq!(world.run(&["apply", "staging"]).code, Some(1));
    let status = world.run(&["status", "staging"]);
    assert_eq!(status.stdout.lines().next(), Some("`shop.staging` is unavailable"));
    assert!(status.stderr.contains("failed after making some changes"), "{}", status.stderr);
}

#[test]
fn no_command_runs_a_provider_whose_bundle_is_missing() {
    let world = World::new();
    world.succeed(&["apply", "staging"]);
    world.record();
    let release = fs::read_dir(world.path(".counterpart/providers/example"))
        .unwrap()
        .next()
        .unwrap()
        .unwrap();
    fs::remove_file(release.path().join("provider.sigstore.json")).unwrap();
    for command in [&["verify"][..], &["apply", "staging"], &["status", "staging"]] {
        let last = world.json(command).pop().unwrap();
        assert_eq!(last["event"], "failed");
        assert!(
            last["message"].as_str().unwrap().contains("`counterpart-plugins install`"),
            "{last}"
        );
    }
    assert_eq!(world.record(), Vec::<String>::new());
}
