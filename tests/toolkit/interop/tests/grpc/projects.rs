//! Generates crates from protos, and compiles them.

use std::path::{Path, PathBuf};

use counterpart_build::diagnostic::render;
use counterpart_build::{Build, Layout, Membership, Package, Product, Runtime};
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::{cargo, root};

/// A folder that lasts from run to run, so that cargo compiles only what has changed.
pub(crate) fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join("grpc").join(name)
}

/// Replaces the content of a folder with these files.
pub(crate) fn write_files<'a>(folder: &Path, files: impl IntoIterator<Item = (&'a str, &'a str)>) {
    let _ = std::fs::remove_dir_all(folder);
    files.into_iter().for_each(|(name, text)| write_if_changed(&folder.join(name), text));
}

pub(crate) fn runtime_folder() -> String {
    root().join("codegen/runtime-grpc").display().to_string()
}

pub(crate) fn as_crate(build: Build, name: &str) -> Build {
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    build.layout(Layout::Crate(Package {
        name: name.to_owned(),
        runtime,
        membership: Membership::Plain,
    }))
}

pub(crate) fn generate(build: &Build) -> Product {
    build.generate(&mut |_| ()).unwrap().into_product()
}

pub(crate) fn diagnostics(product: &Product) -> String {
    render::text(&product.diagnostics, &product.sources, render::Style::Plain)
}

pub(crate) fn write_generated(build: &Build, folder: &Path) {
    let product = generate(build);
    assert!(!product.has_errors(), "{}", diagnostics(&product));
    counterpart_build::write::write(folder, &product.files).unwrap();
}

/// Checks the packages in these folders. Fails on errors and on warnings.
pub(crate) fn check_without_warnings(workspace: &Path, members: &[String]) {
    write_if_changed(
        &workspace.join("Cargo.toml"),
        &format!("[workspace]\nresolver = \"3\"\nmembers = {members:?}\n"),
    );
    std::fs::copy(root().join("Cargo.lock"), workspace.join("Cargo.lock")).unwrap();
    let output = cargo::nested_cargo(workspace)
        .args(["check", "--workspace", "--quiet", "--keep-going", "--message-format=short"])
        .output()
        .unwrap();
    let text = String::from_utf8_lossy(&output.stderr);
    assert!(
        output.status.success() && !text.contains("warning"),
        "in {}:\n{text}",
        workspace.display()
    );
}

/// Builds a program of `programs/` that depends on the generated crate `api`, and returns its path.
pub(crate) fn build_program(name: &str, build: Build, features: &[&str]) -> PathBuf {
    let project = folder(name);
    write_generated(&as_crate(build, &format!("{name}-api")), &project.join("api"));
    let source =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../grpc/programs").join(name).join("main.rs");
    let manifest = format!(
        "[package]\nname = \"grpc-{name}\"\nedition = \"2024\"\n[workspace]\n\
         [[bin]]\nname = \"grpc-{name}\"\npath = '{}'\n\
         [dependencies]\napi = {{ package = \"{name}-api\", path = \"api\", features = {features:?} }}\n\
         prost = \"0.14\"\nprost-types = \"0.14\"\nserde_json = \"1\"\ntonic-types = \"0.14\"\n\
         tokio = {{ version = \"1\", features = [\"macros\", \"rt-multi-thread\", \"sync\"] }}\ntokio-stream = \"0.1\"\n",
        source.display()
    );
    write_if_changed(&project.join("Cargo.toml"), &(manifest + &manifest_table()));
    std::fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    let output = reusing_cargo(&project).args(["build", "--quiet"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    cargo::shared_target().join("debug").join(format!("grpc-{name}"))
}
