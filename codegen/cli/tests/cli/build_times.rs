//! The settings in a new service's manifest that keep its builds short.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::cargo::nested_cargo;
use counterpart_test_support::root;

use crate::command::{counterpart, text};
use crate::init::{empty, read};
use crate::workspace::run;

const PROTO: &str =
    "syntax = 'proto3'; message Item {} service Stock { rpc Get(Item) returns (Item); }";

/// Runs a command next to an OpenAPI document and a proto, and returns the directory.
fn scaffold(name: &str, command: &str) -> PathBuf {
    let directory = empty(name);
    fs::write(directory.join("stock.proto"), PROTO).unwrap();
    let runtime = root().join("codegen/runtime");
    let mut arguments: Vec<&str> = command.split(' ').collect();
    arguments.extend(["--runtime", runtime.to_str().unwrap()]);

    let output = counterpart(&directory, &arguments);
    assert!(output.status.success(), "{}", text(&output));
    directory
}

fn manifest(project: &Path) -> toml::Table {
    read(project, "Cargo.toml").parse().unwrap()
}

/// Returns each crate that's reachable through these kinds of dependencies, with its features.
fn resolved_crates(project: &Path, edges: &str) -> BTreeSet<String> {
    let mut tree = nested_cargo(project);
    tree.args(["tree", "--offline", "--prefix", "none", "--format", "{p} {f}", "--edges", edges]);
    let output = tree.output().unwrap();
    assert!(output.status.success(), "{}", text(&output));

    let listing = String::from_utf8(output.stdout).unwrap();
    listing.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

#[test]
fn tests_use_the_same_crates_and_features_as_the_build() {
    for command in ["init openapi.yaml", "init openapi.yaml --only server", "init stock.proto"] {
        let project = scaffold("same-features", command);
        fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();

        let built = resolved_crates(&project, "normal,build");
        let tested = resolved_crates(&project, "normal,build,dev");

        let additional: Vec<_> = tested.difference(&built).collect();
        assert!(additional.is_empty(), "`{command}`: {additional:#?}");
    }
}

#[test]
fn only_the_service_itself_has_debug_information() {
    let expected: toml::Table =
        "package = { '*'.debug = false, stock.debug = false }".parse().unwrap();
    for contract in ["openapi.yaml", "stock.proto"] {
        let project = scaffold("debug-information", &format!("init {contract} --name stock"));
        assert_eq!(manifest(&project)["profile"]["dev"].as_table(), Some(&expected), "{contract}");
    }
}

#[test]
fn a_grpc_service_is_released_as_one_codegen_unit() {
    let project = scaffold("codegen-units", "init stock.proto");
    let manifest = manifest(&project);

    let name = manifest["package"]["name"].as_str().unwrap();
    let settings = &manifest["profile"]["release"]["package"][name];
    assert_eq!(settings["codegen-units"].as_integer(), Some(1));
}

#[test]
fn a_workspace_member_has_no_profile_for_cargo_to_warn_about() {
    let workspace = empty("member-profile");
    fs::write(workspace.join("Cargo.toml"), "[workspace]\nmembers = ['shop']\n").unwrap();
    let project = workspace.join("shop");
    fs::create_dir(&project).unwrap();

    run(&project, "init ../openapi.yaml", 0);

    assert!(!manifest(&project).contains_key("profile"));
    assert!(!read(&project, "Cargo.toml").contains("debug"));
}
