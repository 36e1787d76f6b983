//! Cargo unifies features, so any crate in a program can change how serde_json passes numbers.

use counterpart_test_support::cargo::{nested_cargo, shared_target};
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::root;
use serde_json::json;

#[test]
fn numbers_round_trip_with_arbitrary_precision() {
    if !slow_tests() {
        return;
    }
    let runtime = json!(root().join("codegen/runtime"));
    let tests = json!(root().join("codegen/runtime/tests/runtime/serde_numbers.rs"));
    let features = json!(["arbitrary_precision", "float_roundtrip", "preserve_order", "raw_value"]);
    let manifest = format!(
        r#"
        package = {{ name = "serde-features", edition = "2024" }}
        lib = {{ path = {tests} }}
        [workspace]
        [dependencies]
        counterpart = {{ path = {runtime}, features = ["serde"] }}
        serde = {{ version = "1", features = ["derive"] }}
        serde_json = {{ version = "1", features = {features} }}
        "#
    );
    let project = shared_target().with_file_name("serde-features");
    std::fs::create_dir_all(&project).unwrap();
    std::fs::write(project.join("Cargo.toml"), manifest).unwrap();
    std::fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();

    let output = nested_cargo(&project).args(["test", "--lib", "--offline"]).output().unwrap();
    let results = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{results}{}", String::from_utf8_lossy(&output.stderr));
    assert!(results.contains("numbers_stay_numbers ... ok"), "{results}");
}
