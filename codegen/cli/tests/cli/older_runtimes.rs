//! Regenerating a crate whose runtime is from an earlier release.
//!
//! The runtimes here are only manifests. `tests/compatibility` compiles against the real ones.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::generate_workspace;
use counterpart_test_support::drift::write_if_changed;

use crate::init::{contents, empty, package, read};
use crate::workspace::run;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const URL: &str = "https://git.example/counterpart";
const REGISTRY: &str = "registry+https://github.com/rust-lang/crates.io-index";

const PROTO: &str = "syntax = 'proto3';
package stock;
message Item {}
service Stock { rpc Get(Item) returns (Item); }
";

/// Its description is a fragment of code that needs 0.1.5.
const ONE_OPERATION: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0, description: 'counterpart::conversions!' }
paths:
  /cats: { get: { responses: { 204: { description: A }, 404: { description: B } } } }
";

/// With this line, the error enums convert into each other, which needs 0.1.5.
const SECOND_OPERATION: &str =
    "  /dogs: { get: { responses: { 204: { description: A }, 404: { description: B } } } }\n";

#[test]
fn a_git_pin_is_dated_by_its_own_lock_entry() {
    let root = grpc_project("older-git");
    let cases = [
        (", rev = 'aaaa'", "?rev=aaaa", "0.1.6", false),
        (", rev = 'aaaa'", ".git?rev=aaaa", "0.1.6", false),
        (", rev = 'refs/a'", "?rev=refs%2Fa", "0.1.6", false),
        ("", "", "0.1.6", false),
        (", rev = 'aaaa'", "?rev=aaaa", "0.1.7", true),
        // The pin has moved since Cargo wrote the lock file.
        (", rev = 'bbbb'", "?rev=aaaa", "0.1.6", true),
        ("", "?rev=aaaa", "0.1.6", true),
        ("", "-fork", "0.1.6", true),
        (", rev = 'v0.1.6'", "?rev=aaaa", "0.1.7", false),
    ];
    for (revision, locked, version, expected) in cases {
        pin(&root, &format!("git = '{URL}'{revision}"));
        lock(&root, "counterpart-grpc", version, &format!("git+{URL}{locked}#aaaa"));
        assert_eq!(regenerates_with_metrics(&root), expected, "{revision} {locked} {version}");
    }
}

#[test]
fn every_commit_in_the_changelog_is_dated_without_a_lock_file() {
    let root = grpc_project("older-released");
    let changelog = read(&counterpart_test_support::root(), "CHANGELOG.md");
    let rows = changelog.lines().filter_map(|line| line.strip_prefix("| ")?.split_once(" | `"));
    let mut releases: Vec<_> = rows.map(|(name, rest)| (name, &rest[..7])).collect();
    assert!(releases.len() >= 9, "{releases:?}");
    releases.push(("0.1.7", "38FD86464696505ec4e9189bc1da358ef55c3408"));

    for (name, commit) in releases {
        pin(&root, &format!("git = '{URL}', rev = '{commit}'"));
        let version = if name.starts_with("Release") { "0.1.0" } else { name };
        let printed = run(&root, "generate", 0);
        assert!(printed.contains(&format!("version {version} in")), "{commit}: {printed}");
    }
}

#[test]
fn a_publishable_crate_needs_no_lock_file() {
    let root = grpc_project("older-publishable");
    pin(&root, &format!("version = '0.1.6', git = '{URL}', rev = 'aaaa'"));
    append(&root, "api/counterpart.toml", "package.publish = true\n");
    assert!(!regenerates_with_metrics(&root));

    run(&root, &format!("generate --output api --runtime {URL}#bbbb"), 0);
    assert!(regenerates_with_metrics(&root));
}

#[test]
fn a_path_pin_is_dated_by_its_manifest() {
    let root = grpc_project("older-path");
    pin(&root, "path = '../old/runtime-grpc'");
    append(&root, "api/counterpart.toml", "package.publish = true\n");
    assert!(!regenerates_with_metrics(&root));
    assert!(read(&root, "api/Cargo.toml").contains("{ version = \"0.1.6\", path = "));

    lock(&root, "counterpart-grpc", "0.1.6", "");
    write_runtime(&root, VERSION);
    assert!(regenerates_with_metrics(&root));
}

#[test]
fn a_version_rises_unless_it_is_saved() {
    let root = grpc_project("older-version");
    pin(&root, "version = '0.1.6'");
    lock(&root, "counterpart-grpc", "0.1.6", REGISTRY);
    assert!(regenerates_with_metrics(&root));

    append(&root, "api/counterpart.toml", "runtime = '0.1.5'\n");
    assert!(!regenerates_with_metrics(&root));
    assert!(run(&root, "generate --output api --check", 0).contains("run `cargo update`"));

    lock(&root, "counterpart-grpc", "0.1.4", REGISTRY);
    assert!(regenerates_with_metrics(&root));
}

#[test]
fn the_workspace_can_hold_a_version_back() {
    let patch = "[patch.crates-io]\ncounterpart-grpc.path = 'old/runtime-grpc'";
    let renamed =
        "[patch.crates-io]\na = { package = 'counterpart-grpc', path = 'old/runtime-grpc' }";
    let cases = [
        ("Cargo.toml", patch),
        ("Cargo.toml", renamed),
        (".cargo/config.toml", patch),
        ("Cargo.toml", "[workspace.dependencies]\ncounterpart-grpc = '=0.1.6'"),
    ];
    for (index, (file, table)) in cases.into_iter().enumerate() {
        let root = grpc_project(&format!("older-held-{index}"));
        pin(&root, "version = '0.1.6'");
        append(&root, file, table);

        assert!(!regenerates_with_metrics(&root), "{table}");
        assert!(read(&root, "api/Cargo.toml").contains("version = \"0.1.6\""), "{table}");
        assert!(run(&root, "generate", 0).contains(&format!(" in `{file}`")), "{table}");
    }
}

#[test]
fn a_patch_replaces_a_git_pin() {
    let root = grpc_project("older-patch");
    pin(&root, &format!("git = '{URL}', rev = 'v0.1.6'"));
    let patch =
        format!("[patch.'{URL}']\ncounterpart-grpc = {{ git = '{URL}-fork', branch = 'a' }}");
    append(&root, "Cargo.toml", &patch);
    for (version, expected) in [("0.1.6", false), (VERSION, true)] {
        lock(&root, "counterpart-grpc", version, &format!("git+{URL}-fork?branch=a#aaaa"));
        assert_eq!(regenerates_with_metrics(&root), expected);
    }
}

#[test]
fn code_that_cannot_be_omitted_is_refused_with_a_way_out() {
    let root = grpc_project("older-refused");
    write_if_changed(&root.join("pets.yaml"), ONE_OPERATION);
    write_if_changed(&root.join("pets/counterpart.toml"), "document = '../pets.yaml'\n");
    lock(&root, "counterpart", "0.1.4", &format!("git+{URL}?rev=aaaa#aaaa"));
    let move_back = format!("generate --output pets --runtime {URL}#aaaa");
    run(&root, &move_back, 0);

    append(&root, "pets.yaml", SECOND_OPERATION);
    append(&root, "stock.proto", "message Shelf {}");
    let before = contents(&root);
    let printed = run(&root, "generate --handlers", 2);
    assert!(printed.contains("`pets` needs runtime 0.1.5 or later"), "{printed}");
    assert_eq!(run(&root, "generate --check", 2), printed);
    assert!(generate_workspace(&root).unwrap_err().to_string().contains("needs runtime 0.1.5"));
    assert!(contents(&root) == before);

    let (_, command) = printed.split_once("run `counterpart ").unwrap();
    // A CLI that was built outside its checkout prints a placeholder for its source.
    let command = command.replace("'URL#COMMIT'", &format!("{URL}#bbbb"));
    run(&root, command.split('`').next().unwrap(), 0);
    assert!(!run(&root, "generate", 0).contains("0.1.4"));
    run(&root, &move_back, 2);

    // Once the crate has the code, regenerating makes nothing worse.
    lock(&root, "counterpart", "0.1.4", REGISTRY);
    run(&root, &move_back, 0);
    lock(&root, "counterpart", "0.1.4", &format!("git+{URL}?rev=aaaa#aaaa"));
    assert!(run(&root, "generate", 0).contains("generator: version 0.1.4"));
}

#[test]
fn a_new_grpc_service_only_has_health_endpoints_if_its_runtime_does() {
    let route = "import 'google/api/annotations.proto';
        service Routed { rpc Get(Item) returns (Item) { option (google.api.http).get = '/a'; } }";
    let builders = [("", "grpc::server()"), (route, "grpc::rest::server(api::REST_BINDINGS)")];
    for (index, (addition, builder)) in builders.into_iter().enumerate() {
        for (version, has_endpoints) in [("0.1.11", false), (VERSION, true)] {
            let root = empty(&format!("older-service-{index}-{has_endpoints}"));
            write_if_changed(&root.join("stock.proto"), &format!("{PROTO}{addition}"));
            run(&root, &format!("init stock.proto -I . --name api --runtime {URL}#v{version}"), 0);

            let server = read(&root, "src/lib.rs");
            assert!(server.contains(builder), "{server}");
            assert_eq!(server.matches("lifecycle").count(), if has_endpoints { 3 } else { 0 });
            assert_eq!(server.contains("Lifecycle"), has_endpoints, "{server}");
            for text in [server, read(&root, "README.md")] {
                assert_eq!(text.contains("/readyz"), has_endpoints, "{text}");
            }
        }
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
    }
}

/// Replaces the runtime's source in the generated manifest.
fn pin(root: &Path, source: &str) {
    let manifest = read(root, "api/Cargo.toml");
    let line = manifest.lines().find(|line| line.starts_with("counterpart-grpc")).unwrap();
    let manifest = manifest.replace(line, &format!("counterpart-grpc = {{ {source} }}"));
    write_if_changed(&root.join("api/Cargo.toml"), &manifest);
}

fn lock(root: &Path, name: &str, version: &str, source: &str) {
    let text = format!("[[package]]\nname = '{name}'\nversion = '{version}'\nsource = '{source}'");
    write_if_changed(&root.join("Cargo.lock"), &text);
}

fn append(root: &Path, file: &str, text: &str) {
    let before = std::fs::read_to_string(root.join(file)).unwrap_or_default();
    write_if_changed(&root.join(file), &format!("{before}\n{text}"));
}

/// Regenerates all crates, checks that the result is stable, and returns true if `api` has the
/// `metrics` feature of 0.1.7.
fn regenerates_with_metrics(root: &Path) -> bool {
    run(root, "generate --handlers", 0);
    run(root, "generate --check", 0);
    generate_workspace(root).unwrap().check().unwrap();
    read(root, "api/Cargo.toml").contains("counterpart-grpc/metrics")
}
