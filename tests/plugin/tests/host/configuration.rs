//! Problems in the configuration, found by the host, by the schema of a provider, and by the
//! provider.

use std::fs;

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
        finished
            .stderr
            .contains("counterpart.yaml:3:26: warning: [redacted] protects a small site"),
        "{}",
        finished.stderr
    );
}

#[test]
fn an_unknown_provider_is_reported_when_it_is_needed() {
    let world = World::new();
    world.configure(
        "project: shop\nenvironments: {staging: {target: other-cloud}}\ntarget: {other-cloud: {a: 1}}\n",
    );
    let finished = world.run(&["apply", "staging"]);
    assert_eq!(finished.code, Some(1));
    assert!(
        finished.stderr.contains("provider `other-cloud`: it is not installed"),
        "{}",
        finished.stderr
    );
    assert!(finished.stderr.contains("`counterpart-plugins install PATH`"), "{}", finished.stderr);
}

#[test]
fn wrong_commands_explain_themselves() {
    let world = World::new();
    for (arguments, expected) in [
        (
            &["status", "staging"][..],
            "error: the stack `shop.staging` does not exist yet; run `apply` to create it\n",
        ),
        (
            &["apply", "stagin"],
            "error: unknown environment `stagin`; the configuration defines `staging`\n",
        ),
        (
            &["--file", "none.yaml", "validate"],
            "error: failed to read the configuration file `none.yaml`: ",
        ),
    ] {
        let finished = world.run(arguments);
        assert!(finished.stderr.contains(expected), "{}", finished.stderr);
    }
}

const TWO_SOURCES: &str = "\
project: shop
environments:
  staging:
    settings: {password: !env SHOP_PASSWORD}
  production:
    settings: {password: !file secrets/production, size: 3}
target:
  example: {size: 2}
";

#[test]
fn secrets_come_from_variables_and_files_of_the_environment_in_use() {
    let mut world = World::new();
    world.configure(TWO_SOURCES);
    let finished = world.run(&["validate"]);
    assert_eq!(finished.code, Some(2));
    insta::assert_snapshot!(finished.text());

    // The provider repeats the password in each step, so a mark proves that it has arrived.
    world.set("SHOP_PASSWORD", PASSWORD);
    assert!(world.run(&["apply", "staging"]).stderr.contains("signed in with [redacted]"));
    assert!(world.succeed(&["status", "staging"]).contains("revision 1 with [redacted]"));
    world.set("SHOP_PASSWORD", "");
    let finished = world.run(&["apply", "staging"]);
    assert!(
        finished.stderr.contains("4:31: error: the variable `SHOP_PASSWORD` is empty"),
        "{finished:?}"
    );

    // Relative to the configuration, wherever the program is started.
    fs::create_dir(world.path("secrets")).unwrap();
    fs::write(world.path("secrets/production"), "\u{feff}from-a-file\r\n").unwrap();
    let root = world.path("trust-root.json");
    let file = world.path("counterpart.yaml");
    let mut elsewhere = world.command(&["--file", file.to_str().unwrap(), "apply", "production"]);
    fs::copy(root, world.path("secrets/trust-root.json")).unwrap();
    let finished = world.finish(elsewhere.current_dir(world.path("secrets")).spawn().unwrap());
    assert!(finished.stderr.contains("signed in with [redacted]\n"), "{finished:?}");

    fs::remove_dir_all(world.path("secrets")).unwrap();
    world.succeed(&["destroy", "production", "--yes"]);
}

#[test]
fn a_secret_that_looks_like_a_reference_is_an_error_that_strands_no_stack() {
    let mut world = World::new();
    world.set("WORD", "${SHOP_PASSWORD}");
    let configure = |password: &str| {
        world.configure(&format!(
            "project: shop\nenvironments: {{staging: {{}}}}\ntarget:\n  example:\n    \
             password: {password}\n"
        ));
    };
    configure("!env WORD");
    world.succeed(&["apply", "staging"]);

    configure("${SHOP_PASSWORD}");
    for command in [&["validate"][..], &["apply", "staging"]] {
        let refused = world.run(command);
        let error = "counterpart.yaml:5:15: error: this secret looks like a reference";
        assert!(refused.code == Some(2) && refused.stderr.contains(error), "{refused:?}");
    }
    world.succeed(&["status", "staging"]);
    world.succeed(&["destroy", "staging", "--yes"]);
}

#[test]
fn the_host_refuses_an_uncertified_runtime() {
    let mut world = World::new();
    world.set("EXAMPLE_TIER", "experimental");
    let finished = world.run(&["apply", "staging"]);
    assert_eq!(finished.code, Some(2), "{finished:?}");
    assert!(
        finished.stderr.contains("3:3: error: the provider `example` does not certify"),
        "{finished:?}"
    );
    world.configure(
        "project: shop\nenvironments: {staging: {allow_uncertified_runtime: true}}\ntarget: {example: }",
    );
    world.succeed(&["apply", "staging"]);
}

#[test]
fn a_state_is_not_passed_to_a_release_that_cannot_read_its_format() {
    let mut world = World::new();
    world.succeed(&["apply", "staging"]);
    world.record();
    world.set("EXAMPLE_FORMAT", "2");
    for command in [
        &["apply", "staging"][..],
        &["refresh", "staging"],
        &["status", "staging"],
        &["destroy", "staging", "--yes"],
    ] {
        let finished = world.run(command);
        assert_eq!(finished.code, Some(1), "{finished:?}");
        assert!(
            finished.stderr.contains("the state of `shop.staging` uses format 1, but"),
            "{finished:?}"
        );
    }
    let calls = world.record();
    assert!(calls.iter().all(|call| call.starts_with("validate-config")), "{calls:?}");
}
