//! Builds a program from generated modules, for protos that are not part of this repository.

use std::path::{Path, PathBuf};

use counterpart_build::Build;
use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::root;

/// Builds `main` with a module for each contract, and returns the path of the program. Warnings are
/// errors.
///
/// # Panics
///
/// If a contract has errors, or the program does not compile.
#[must_use]
pub fn build(name: &str, main: &str, modules: &[(&str, Build)]) -> PathBuf {
    let folder = shared_target().with_file_name(name);
    let mut library = "#![deny(warnings)]\n".to_owned();
    for (module, build) in modules {
        let product = build.generate(&mut |_| ()).expect("the options are valid").into_product();
        assert!(!product.has_errors(), "{:#?}", product.diagnostics);
        for file in &product.files {
            write_if_changed(&folder.join("src").join(module).join(&file.path), &file.text);
        }
        library.push_str(&format!("pub mod {module};\n"));
    }
    write_if_changed(&folder.join("src/lib.rs"), &library);
    write_if_changed(&folder.join("src/main.rs"), main);
    write_if_changed(&folder.join("Cargo.toml"), &manifest(name));
    std::fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock"))
        .expect("the folder is writable");
    let output = reusing_cargo(&folder)
        .args(["build", "--quiet", "--offline"])
        .output()
        .expect("cargo can be started");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    shared_target().join("debug").join(name)
}

fn manifest(name: &str) -> String {
    let runtime = root().join("codegen/runtime-grpc").display().to_string();
    format!(
        "[workspace]\n[package]\nname = {name:?}\nedition = \"2024\"\n[features]\nclient = []\nserver = []\n\
         [dependencies]\ncounterpart-grpc = {{ path = {runtime:?}, features = [\"cel\", \"client\", \"server\"] }}\n\
         prost = \"0.14\"\nprost-types = \"0.14\"\ntonic = {{ version = \"0.14\", default-features = false }}\n\
         tonic-types = \"0.14\"\n{}",
        manifest_table()
    )
}

/// The name and the text of each proto below a folder, sorted by name.
///
/// # Panics
///
/// If the folder cannot be read.
#[must_use]
pub fn protos_in(folder: &Path) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("the folder is readable").path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if path.is_dir() {
            found.extend(
                protos_in(&path).into_iter().map(|(inner, text)| (format!("{name}/{inner}"), text)),
            );
        } else if path.extension().is_some_and(|extension| extension == "proto") {
            found.push((
                name.into_owned(),
                std::fs::read_to_string(&path).expect("a proto is text"),
            ));
        }
    }
    found.sort();
    found
}
