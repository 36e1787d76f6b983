//! A generated manifest makes Cargo refuse an older runtime, and `generate` names the fix.
//!
//! The runtimes here are empty libraries.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::generate_workspace;
use counterpart_test_support::cargo::cargo;
use counterpart_test_support::drift::write_if_changed;

use crate::command::{counterpart, text};
use crate::init::{contents, empty, package, read};
use crate::workspace::run;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const URL: &str = "https://git.example/counterpart";

const PROTO: &str = "syntax = 'proto3';
package stock;
message Item {}
service Stock { rpc Get(Item) returns (Item); }
";

#[test]
fn cargo_refuses_an_older_path_and_the_warning_names_the_fix() {
    let root = grpc_project("older-path");
    pin(&root, "path = '../old/runtime-grpc'");
    for printed in [run(&root, "generate", 0), generate_workspace(&root).unwrap().diagnostics()] {
        for part in ["version 0.1.6 in `", "old/runtime`", "to move the crate to the generator's"] {
            assert!(printed.contains(part), "{printed}");
        }
    }

    write_if_changed(&root.join("Cargo.toml"), "[workspace]\nmembers = ['api']\nexclude = ['old']");
    let resolved = cargo().args(["generate-lockfile", "--offline"]).current_dir(&root).output();
    let refusal = text(&resolved.unwrap());
    assert!(refusal.contains(&format!("`counterpart-grpc = \"^{VERSION}\"`")), "{refusal}");

    write_runtime(&root, VERSION);
    assert!(!run(&root, "generate", 0).contains("different runtime"));
}

#[test]
fn the_version_rises_with_every_source() {
    let root = grpc_project("older-version");
    for source in [String::new(), format!(", git = '{URL}'"), format!(", git = '{URL}', rev = 'a'")]
    {
        pin(&root, &format!("version = '0.1.6'{source}"));
        regenerate(&root).unwrap();
        let expected = format!("{{ version = '{VERSION}'{source} }}").replace('\'', "\"");
        assert!(read(&root, "api/Cargo.toml").contains(&expected), "{source}");
    }
}

#[test]
fn a_saved_requirement_that_excludes_the_generator_only_stops_generate() {
    let root = grpc_project("older-requirement");
    let options = read(&root, "api/counterpart.toml");
    append(&root, "api/counterpart.toml", "runtime = '^0.1'\n");
    let key = format!("runtime = \"{VERSION}\"");

    assert_refused(&root, &format!("set `{key}` in `api/counterpart.toml`"));
    assert!(run(&root.join("api"), "generate", 2).contains(&key));
    run(&root, "check", 0);

    write_if_changed(&root.join("api/counterpart.toml"), &(options + &key));
    regenerate(&root).unwrap();
}

#[test]
fn a_new_project_is_not_created() {
    for command in [
        "init openapi.yaml",
        "generate openapi.yaml --output api",
        "new shop --template plugin",
        "new shop --template provider",
        "new shop --template provisioner",
    ] {
        let root = empty("older-new");
        let before = contents(&root);

        let printed = run(&root, &format!("{command} --runtime 0.1"), 2);
        assert!(printed.contains(&format!("requires runtime {VERSION}")), "{printed}");
        assert!(contents(&root) == before, "{command}");
    }
}

/// Creates a package with a generated `api` crate, and an unused 0.1.6 runtime in `old`.
fn grpc_project(name: &str) -> PathBuf {
    let root = package(name);
    write_if_changed(&root.join("stock.proto"), PROTO);
    run(&root, "init stock.proto --output api", 0);
    write_runtime(&root, "0.1.6");
    root
}

fn write_runtime(root: &Path, version: &str) {
    let workspace = format!("workspace.package.version = '{version}'");
    write_if_changed(&root.join("old/Cargo.toml"), &workspace);
    for suffix in ["", "-grpc"] {
        let manifest = format!("[package]\nname = 'counterpart{suffix}'\nversion.workspace = true");
        write_if_changed(&root.join(format!("old/runtime{suffix}/Cargo.toml")), &manifest);
        write_if_changed(&root.join(format!("old/runtime{suffix}/src/lib.rs")), "");
    }
}

/// Replaces the runtime's source in the generated manifest.
fn pin(root: &Path, source: &str) {
    let manifest = read(root, "api/Cargo.toml");
    let line = manifest.lines().find(|line| line.starts_with("counterpart-grpc")).unwrap();
    let manifest = manifest.replace(line, &format!("counterpart-grpc = {{ {source} }}"));
    write_if_changed(&root.join("api/Cargo.toml"), &manifest);
}

fn append(root: &Path, file: &str, text: &str) {
    let before = std::fs::read_to_string(root.join(file)).unwrap_or_default();
    write_if_changed(&root.join(file), &format!("{before}\n{text}"));
}

/// Regenerates all crates, or returns the refusal after checking that nothing was written.
/// `--check` and the library must come to the same result.
fn regenerate(root: &Path) -> Result<(), String> {
    let before = contents(root);
    let output = counterpart(root, &["generate", "--handlers"]);
    if output.status.success() {
        run(root, "generate --check", 0);
        generate_workspace(root).unwrap().check().unwrap();
        return Ok(());
    }

    let refusal = text(&output);
    assert_eq!(output.status.code(), Some(2), "{refusal}");
    assert!(contents(root) == before, "{refusal}");
    assert_eq!(run(root, "generate --check", 2), refusal);
    let from_library = generate_workspace(root).unwrap_err().to_string();
    assert!(from_library.contains(&format!("needs runtime {VERSION}")), "{from_library}");
    Err(refusal)
}

#[track_caller]
fn assert_refused(root: &Path, part: &str) {
    let refusal = regenerate(root).unwrap_err();
    assert!(refusal.contains(part), "{refusal}");
}
