//! A runtime from an earlier release is found wherever Cargo would find it, and refused.
//!
//! The runtimes here are only manifests and lock file entries.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::generate_workspace;
use counterpart_test_support::drift::write_if_changed;

use crate::command::{counterpart, text};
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

#[test]
fn a_git_pin_is_dated_by_its_own_lock_entry() {
    let root = grpc_project("older-git");
    let cases = [
        (", rev = 'aaaa'", "?rev=aaaa", "0.1.6", true),
        (", rev = 'aaaa'", ".git?rev=aaaa", "0.1.6", true),
        (", rev = 'refs/a'", "?rev=refs%2Fa", "0.1.6", true),
        ("", "", "0.1.6", true),
        (", rev = 'aaaa'", "?rev=aaaa", VERSION, false),
        // The pin has moved since Cargo wrote the lock file.
        (", rev = 'bbbb'", "?rev=aaaa", "0.1.6", false),
        ("", "?rev=aaaa", "0.1.6", false),
        ("", "-fork", "0.1.6", false),
        (", rev = 'v0.1.6'", "?rev=aaaa", VERSION, true),
    ];
    for (revision, locked, version, is_refused) in cases {
        pin(&root, &format!("git = '{URL}'{revision}"));
        lock(&root, "counterpart-grpc", version, &format!("git+{URL}{locked}#aaaa"));
        let found = regenerate(&root).is_err_and(|error| error.contains("version 0.1.6"));
        assert_eq!(found, is_refused, "{revision} {locked} {version}");
    }
}

#[test]
fn every_commit_in_the_changelog_is_dated_without_a_lock_file() {
    let root = grpc_project("older-released");
    let changelog = read(&counterpart_test_support::root(), "CHANGELOG.md");
    let rows = changelog.lines().filter_map(|line| line.strip_prefix("| ")?.split_once(" | `"));
    let rows = rows.filter(|(name, _)| name.starts_with("Release") || name.starts_with("0."));
    let mut releases: Vec<_> = rows.map(|(name, rest)| (name, &rest[..7])).collect();
    assert!(releases.len() >= 9, "{releases:?}");
    releases.push(("0.1.7", "38FD86464696505ec4e9189bc1da358ef55c3408"));

    for (name, commit) in releases {
        pin(&root, &format!("git = '{URL}', rev = '{commit}'"));
        let version = if name.starts_with("Release") { "0.1.0" } else { name };
        let printed = run(&root, "generate", 2);
        assert!(printed.contains(&format!("version {version} in")), "{commit}: {printed}");
    }
}

#[test]
fn a_publishable_crate_needs_no_lock_file() {
    let root = grpc_project("older-publishable");
    pin(&root, &format!("version = '0.1.6', git = '{URL}', rev = 'aaaa'"));
    append(&root, "api/counterpart.toml", "package.publish = true\n");
    assert_refused(&root, "version 0.1.6 in");

    run(&root, &format!("generate --output api --runtime {URL}#bbbb"), 0);
    regenerate(&root).unwrap();
}

#[test]
fn a_path_pin_is_dated_by_its_manifest() {
    let root = grpc_project("older-path");
    pin(&root, "path = '../old/runtime-grpc'");
    assert_refused(&root, "version 0.1.6 in `old/runtime`");

    lock(&root, "counterpart-grpc", "0.1.6", "");
    write_runtime(&root, VERSION);
    regenerate(&root).unwrap();
}

#[test]
fn a_version_rises_unless_it_is_saved() {
    let root = grpc_project("older-version");
    pin(&root, "version = '0.1.6'");
    lock(&root, "counterpart-grpc", "0.1.6", REGISTRY);
    regenerate(&root).unwrap();
    assert!(read(&root, "api/Cargo.toml").contains(&format!("{{ version = \"{VERSION}\"")));

    append(&root, "api/counterpart.toml", "runtime = '>=0.1.5'\n");
    assert_refused(&root, "run `cargo update`");

    // Cargo replaces an entry that the requirement excludes.
    lock(&root, "counterpart-grpc", "0.1.4", REGISTRY);
    regenerate(&root).unwrap();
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
        assert_refused(&root, &format!(" in `{file}`"));
    }
}

#[test]
fn a_patch_replaces_a_git_pin() {
    let root = grpc_project("older-patch");
    pin(&root, &format!("git = '{URL}', rev = 'v0.1.6'"));
    let patch =
        format!("[patch.'{URL}']\ncounterpart-grpc = {{ git = '{URL}-fork', branch = 'a' }}");
    append(&root, "Cargo.toml", &patch);
    let fork = format!("git+{URL}-fork?branch=a#aaaa");

    lock(&root, "counterpart-grpc", "0.1.6", &fork);
    assert_refused(&root, "the runtime's `[patch]` entries in `Cargo.toml`");

    lock(&root, "counterpart-grpc", VERSION, &fork);
    regenerate(&root).unwrap();
}

#[test]
fn one_crate_stops_all_until_the_help_is_followed() {
    let root = grpc_project("older-refused");
    write_if_changed(&root.join("pets/counterpart.toml"), "document = '../openapi.yaml'\n");
    let move_back = format!("generate --output pets --runtime {URL}#aaaa");
    run(&root, &move_back, 0);
    lock(&root, "counterpart", "0.1.4", &format!("git+{URL}?rev=aaaa#aaaa"));
    append(&root, "stock.proto", "message Shelf {}");

    let printed = regenerate(&root).unwrap_err();
    assert!(printed.contains(&format!("`pets` needs runtime {VERSION}")), "{printed}");

    // A CLI that was built outside its checkout prints a placeholder for its source.
    if printed.contains("set `runtime = \"URL#COMMIT\"`") {
        append(&root, "pets/counterpart.toml", &format!("runtime = '{URL}#bbbb'\n"));
    }
    let (_, command) = printed.split_once("run `counterpart ").unwrap();
    run(&root, command.split('`').next().unwrap(), 0);
    regenerate(&root).unwrap();
    run(&root, &move_back, 2);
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

        let printed = run(&root, &format!("{command} --runtime {URL}#v0.1.12"), 2);
        assert!(
            printed.contains("version 0.1.12") && printed.contains("pass `--runtime "),
            "{printed}"
        );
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
