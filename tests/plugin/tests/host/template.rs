//! `counterpart new --template plugin`, built outside the workspace from packaged crates only.

use counterpart_test_support::components::{slow_tests, soak_tests};
use counterpart_test_support::sandbox::Sandbox;

use crate::world::World;

#[test]
fn a_new_provider_needs_only_the_sdk_and_runs_under_the_host() {
    if !slow_tests() {
        return;
    }
    let sandbox = Sandbox::with_counterpart();
    sandbox.run("counterpart new my-cloud --template plugin");
    let manifest = sandbox.run("cat my-cloud/Cargo.toml");
    let mut ours = manifest.lines().filter(|line| line.contains("counterpart"));
    assert!(ours.all(|line| line.starts_with("counterpart-plugin-sdk = ")), "{manifest}");
    assert!(!manifest.contains("path ="), "{manifest}");
    assert!(
        sandbox
            .run("cat my-cloud/.github/workflows/release.yml")
            .contains("-C target/release my-cloud\n")
    );
    sandbox.reuse_dependencies("my-cloud");
    sandbox.run("cd my-cloud && cargo build");

    let world = World::with_provider(&sandbox.program("my-cloud"), "my-cloud: {text: Hello}");
    assert_eq!(world.succeed(&["apply", "staging"]), "applied `shop.staging`: 1 created\n");
    assert_eq!(std::fs::read_to_string(world.path("pages/shop.staging")).unwrap(), "Hello");
    let refusal = world.run(&["logs", "staging"]).stderr;
    assert!(
        refusal.contains("provider `my-cloud`: it doesn't support the `logs` operation"),
        "{refusal}"
    );
    assert_eq!(
        world.succeed(&["destroy", "staging", "--yes"]),
        "destroyed `shop.staging`: 1 deleted\n"
    );
}

/// This takes a second build of the SDK, with its `testing` feature.
#[test]
fn a_new_provider_passes_its_own_tests() {
    if !soak_tests() {
        return;
    }
    let sandbox = Sandbox::with_counterpart();
    sandbox.run("counterpart new my-cloud --template plugin");
    sandbox.reuse_dependencies("my-cloud");
    assert!(sandbox.run("cd my-cloud && cargo test").contains("2 passed"));
}
