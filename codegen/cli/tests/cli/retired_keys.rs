//! The retired keys, which stored settings and old revisions still have.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::generate_workspace;
use counterpart_test_support::drift::write_if_changed;

use crate::diff::revisions::{commit, git, repository};
use crate::init::{contents, empty, read};
use crate::one_api::{CONTRACTS, project};
use crate::remote::Site;
use crate::workspace::run;

const OPTIONS: &str = "api/counterpart.toml";
const EARLIER: [&str; 4] = ["legacy", "v1", "v2", "v3"];
const STEPS: &str = "read \"Upgrading to 0.2.0\" in Counterpart's `CHANGELOG.md`";

/// A project whose `api` crate was generated with these arguments, and has no key.
fn generated(name: &str, arguments: &str) -> PathBuf {
    let root = project(name);
    run(&root, &format!("generate {arguments} --output api"), 0);
    root
}

fn set_key(root: &Path, value: &str) {
    let options = read(root, OPTIONS);
    let others = options.split_inclusive('\n').filter(|line| !line.starts_with("interface"));
    let others: String = others.collect();
    write_if_changed(&root.join(OPTIONS), &format!("interface = '{value}'\n{others}"));
}

/// Checks that a value changes neither a file nor a message.
fn assert_no_effect(arguments: &str, value: &str) {
    let name = format!("key-{}-{value}", arguments.replace(' ', ""));
    let root = generated(&name, arguments);
    let printed = run(&root, "generate --output api", 0);

    set_key(&root, value);
    assert_eq!(run(&root, "generate --output api", 0), printed);
    run(&root, "generate --workspace --check", 0);
    generate_workspace(&root).unwrap().check().unwrap();
}

#[test]
fn no_command_writes_the_key() {
    for command in [
        "init openapi.yaml",
        "init openapi.yaml --sdk --output api",
        "generate openapi.yaml --output api",
        "new . --template provider",
    ] {
        let root = empty("key-unwritten");
        run(&root, command, 0);
        let options = read(&root, OPTIONS);
        let mut keys = ALWAYS_ON.into_iter().chain(["interface"]);
        assert!(!keys.any(|key| options.contains(key)), "{command}: {options}");
    }
}

#[test]
fn v4_does_nothing() {
    for arguments in CONTRACTS.into_iter().chain(["shop.yaml --sdk"]) {
        assert_no_effect(arguments, "v4");
    }
}

#[test]
fn crates_whose_code_is_the_same_with_an_earlier_value_are_exempt() {
    for value in ["v2", "v3"] {
        assert_no_effect("crds", value);
    }
    for value in EARLIER {
        assert_no_effect("openapi.yaml --client progenitor", value);
    }
    assert_no_effect("openapi.yaml --client progenitor-builder", "v2");
}

#[test]
fn an_earlier_key_stops_generate_until_it_is_removed() {
    for (contract, values) in
        [("shop.yaml", &EARLIER[..]), ("shop.proto", &EARLIER), ("crds", &EARLIER[..2])]
    {
        let root = generated("key-refused", contract);
        let options = read(&root, OPTIONS);
        // Both crates are out of date, and the one without a key comes first.
        run(&root, "generate openapi.yaml --output another", 0);
        for folder in ["another", "api"] {
            std::fs::remove_file(root.join(folder).join("src/lib.rs")).unwrap();
        }

        for value in values {
            set_key(&root, value);
            let before = contents(&root);
            let commands = [
                "generate",
                "generate --check",
                "generate --handlers",
                "generate --workspace --dry-run",
                "generate --output api",
            ];
            let messages = commands.map(|command| run(&root, command, 2));
            let from_library = generate_workspace(&root).unwrap_err().to_string();

            for message in messages.iter().chain([&from_library]) {
                let headline = format!("the `{value}` interface no longer exists");
                for part in [&headline, STEPS, "remove `interface` from `", "api/counterpart.toml`"]
                {
                    assert!(message.contains(part), "{contract}: {message}");
                }
            }
            assert!(contents(&root) == before, "{contract} {value}");
        }

        write_if_changed(&root.join(OPTIONS), &options);
        run(&root, "generate", 0);
        assert!(root.join("api/src/lib.rs").exists());
    }
}

#[test]
fn the_message_names_a_section_of_the_changelog() {
    let changelog = read(&counterpart_test_support::root(), "CHANGELOG.md");
    let section = STEPS.split('"').nth(1).unwrap();
    assert!(changelog.lines().any(|line| line.starts_with('#') && line.ends_with(section)));
}

#[test]
fn other_commands_find_the_crate_and_ignore_its_key() {
    let overlay = "overlay: 1.0.0\ninfo: { title: Rename, version: '1' }\n\
                   actions: [{ target: '$.paths.*.get', update: { operationId: findOrders } }]\n";
    let root = repository(&[
        ("Cargo.toml", "[package]\nname = 'shop'\n"),
        ("shop.yaml", &read(&project("key-ignored"), "shop.yaml")),
        ("fix.yaml", overlay),
    ]);
    run(&root, "generate shop.yaml --overlay fix.yaml --output api", 0);
    commit(&root);
    run(&root, "publish", 0);

    let server = Site::start(&[]);
    let conform = format!("conform {} --dry-run --only findOrders", server.url);
    let commands = ["check", "check shop.yaml", "publish", "diff main:", &conform];
    let outputs = || commands.map(|command| run(&root, command, 0));
    let expected = outputs();
    assert!(expected[1].contains("with the overlays from `api/counterpart.toml`"), "{expected:?}");

    for value in EARLIER {
        set_key(&root, value);
        assert_eq!(outputs(), expected, "{value}");
    }
    // The old revision has the key too.
    commit(&root);
    assert_eq!(outputs(), expected);
}

const ALWAYS_ON: [&str; 4] = ["merge-files", "portable-openapi", "query-method", "recursive-types"];

#[test]
fn keys_that_are_always_on_change_nothing() {
    for arguments in ["openapi.yaml", "openapi.yaml --client progenitor"] {
        let root = generated("key-always-on", arguments);
        let options = read(&root, OPTIONS);
        for value in [true, false] {
            let keys = ALWAYS_ON.map(|key| format!("{key} = {value}\n")).concat();
            write_if_changed(&root.join(OPTIONS), &format!("{keys}accept = 'CP1166'\n{options}"));

            run(&root, "generate --output api --check", 0);
            generate_workspace(&root).unwrap().check().unwrap();
        }
    }
}

#[test]
fn an_old_revision_with_keys_that_are_always_on_is_compared() {
    let root = generated("key-always-on-revision", "openapi.yaml");
    let options = read(&root, OPTIONS);
    let keys = ALWAYS_ON.map(|key| format!("{key} = false\n")).concat();
    write_if_changed(&root.join(OPTIONS), &format!("{keys}accept = 'CP1166'\n{options}"));
    git(&root, "init --quiet");
    commit(&root);

    write_if_changed(&root.join(OPTIONS), &options);
    assert!(run(&root.join("api"), "diff HEAD:", 0).contains("no changes"));
}
