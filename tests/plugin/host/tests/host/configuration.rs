//! Problems in the configuration, found by the host, by the schema of a provider, and by the provider.

use crate::world::{PASSWORD, World};

#[test]
fn problems_of_all_sources_have_positions() {
    let world = World::new();
    world.configure(&format!(
        "project: shop\nenvironments:\n  staging: {{runtime: vm}}\n  test: {{}}\n\
         target:\n  example:\n    size: 12\n    password: {PASSWORD}\n    colour: red\n"
    ));
    let finished = world.run(&["validate"]);
    assert_eq!(finished.code, Some(2));
    insta::assert_snapshot!(finished.text());
}

#[test]
fn warnings_do_not_prevent_anything() {
    let world = World::new();
    world.configure(&format!(
        "project: shop\nenvironments: {{staging: {{}}}}\ntarget: {{example: {{size: 1, password: {PASSWORD}}}}}\n"
    ));
    let finished = world.run(&["apply", "staging"]);
    assert_eq!(finished.code, Some(0), "{}", finished.text());
    assert!(
        finished.stderr.contains("counterpart.yaml:3:26: warning: [redacted] protects a small site"),
        "{}",
        finished.stderr
    );
}

#[test]
fn an_unknown_provider_is_reported_when_it_is_needed() {
    let world = World::new();
    world.configure("project: shop\nenvironments: {staging: {target: other-cloud}}\ntarget: {other-cloud: {a: 1}}\n");
    let finished = world.run(&["apply", "staging"]);
    assert_eq!(finished.code, Some(1));
    assert!(finished.stderr.contains("provider `other-cloud`: it is not installed"), "{}", finished.stderr);
    assert!(finished.stderr.contains("`counterpart-plugins install PATH`"), "{}", finished.stderr);
}

#[test]
fn wrong_commands_explain_themselves() {
    let world = World::new();
    for (arguments, expected) in [
        (&["status", "staging"][..], "error: the stack `shop.staging` does not exist yet; `apply` creates it\n"),
        (&["apply", "stagin"], "error: unknown environment `stagin`; the configuration has `staging`\n"),
        (&["--file", "none.yaml", "validate"], "error: the configuration `none.yaml` cannot be read: "),
    ] {
        let finished = world.run(arguments);
        assert!(finished.stderr.contains(expected), "{}", finished.stderr);
    }
}
