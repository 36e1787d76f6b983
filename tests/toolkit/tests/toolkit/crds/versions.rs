//! The version of Kubernetes is the latest, unless a crate leaves it to the program.

use std::path::{Path, PathBuf};

use counterpart_build::{Build, KubernetesVersion, Layout, Membership, Package, Runtime, write};
use counterpart_test_support::cargo::nested_cargo;
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::random::is_soak_run;
use counterpart_test_support::root;

fn things() -> Build {
    Build::new(root().join("tests/toolkit/crds/fixtures/things.yaml"))
}

/// A library with a generated crate and further dependencies.
fn project(name: &str, build: Build, dependencies: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    let package = Package { name: format!("{name}-kinds"), runtime, membership: Membership::Plain };
    let product =
        build.layout(Layout::Crate(package)).generate(&mut |_| ()).unwrap().into_product();
    write::write(&folder.join("kinds"), &product.files).unwrap();
    let manifest = format!(
        "[package]\nname = \"{name}\"\nedition = \"2024\"\n[workspace]\n[dependencies]\n\
         {name}-kinds = {{ path = \"kinds\", default-features = false }}\n{dependencies}\n"
    );
    write_if_changed(&folder.join("Cargo.toml"), &manifest);
    write_if_changed(&folder.join("src/lib.rs"), "");
    std::fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
    folder
}

fn run(command: &mut std::process::Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

fn features_of_k8s_openapi(project: &Path) -> String {
    run(nested_cargo(project).args(["tree", "--invert=k8s-openapi", "--depth=0", "--format={f}"]))
        .trim()
        .to_owned()
}

#[test]
fn a_crate_has_the_latest_version_even_without_default_features() {
    let features = features_of_k8s_openapi(&project("kubernetes-latest", things(), ""));
    assert!(features.contains("latest"), "{features}");
}

#[test]
fn a_program_can_choose_its_version() {
    let chosen = "k8s-openapi = { version = \"*\", features = [\"earliest\"] }";
    let project = project(
        "kubernetes-chosen",
        things().kubernetes_version(KubernetesVersion::Program),
        chosen,
    );
    let features = features_of_k8s_openapi(&project);
    assert!(features.contains("earliest") && features.matches("v1_").count() == 1, "{features}");
    // A second k8s-openapi takes a minute.
    if is_soak_run() {
        run(nested_cargo(&project).args(["check", "--quiet"]));
    }
}

#[test]
fn modules_cannot_choose() {
    let refusal = things()
        .kubernetes_version(KubernetesVersion::Program)
        .generate(&mut |_| ())
        .err()
        .unwrap();
    assert!(refusal.to_string().contains("set `default-features = false`"), "{refusal}");
}
