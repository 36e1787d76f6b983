//! `counterpart new --template provisioner`, built from packaged crates outside this workspace.

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::sandbox::Sandbox;

#[test]
fn a_new_provisioner_is_small_and_its_tests_find_a_mistake() {
    if !soak_tests() {
        return;
    }
    let sandbox = Sandbox::with_counterpart();
    sandbox.run("counterpart new my-postgres --template provisioner");
    let lines = sandbox.run("cat my-postgres/src/*.rs").lines().count();
    assert!(lines < 150, "{lines} lines");
    sandbox.reuse_dependencies("my-postgres");
    sandbox.run("cd my-postgres && cargo fmt --check");

    let output = sandbox.run("cd my-postgres && cargo test");
    assert!(output.contains("pass  P-31") && !output.contains("warn "), "{output}");

    // Afterwards, the removal of a missing file fails.
    sandbox.edit("my-postgres/src/resource.rs", |text| {
        text.replace(" if error.kind() != ErrorKind::NotFound", "")
    });
    let output = sandbox.run("cd my-postgres && ! cargo test --test conformance");
    assert!(output.contains("fail  P-31"), "{output}");
}
