//! Following the advice for a missing import gives a project that works in a fresh clone.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::drift::write_if_changed;

use crate::init::{empty, read};
use crate::workspace::run;

pub(crate) const ANNOTATIONS: &str = "syntax = 'proto3'; package google.api;
import 'google/protobuf/descriptor.proto';
message Http { string get = 2; } extend google.protobuf.MethodOptions { Http http = 72295728; }";
const SHOP: &str = "syntax = 'proto3'; import 'google/api/annotations.proto';
message Item {} service Shop { rpc Get(Item) returns (Item); }";

fn git_init(directory: &Path) {
    assert!(
        Command::new("git").args(["init", "--quiet"]).arg(directory).status().unwrap().success()
    );
}

/// Creates a repository with `shop.proto`, whose import is in `library`.
fn repository(name: &str, library: &str) -> PathBuf {
    let root = empty(name).join("shop");
    git_init(&root);
    write_if_changed(&root.join("shop.proto"), SHOP);
    write_if_changed(&root.join(".gitignore"), "/ignored\n");
    write_if_changed(&root.join(library).join("google/api/annotations.proto"), ANNOTATIONS);
    root
}

#[test]
fn init_copies_the_imports_that_a_clone_would_lack() {
    for (library, include) in [
        ("../googleapis", "../googleapis"),
        ("../googleapis", "google=../googleapis/google"),
        ("../googleapis", "../googleapis -I ../googleapis/google -I ."),
        ("nested", "nested"),
        ("ignored", "ignored"),
    ] {
        for has_package in [false, true] {
            let root = repository("imports-copied", library);
            git_init(&root.join("nested"));
            if has_package {
                write_if_changed(&root.join("Cargo.toml"), "[package]\nname = 'shop'\n");
            }

            let printed = run(&root, &format!("init shop.proto -I {include}"), 0);
            assert!(printed.contains("to `imports`"), "{printed}");
            fs::remove_dir_all(root.join(library)).unwrap();
            run(&root, "generate --check --workspace", 0);
        }
    }
}

#[test]
fn an_ignored_include_is_recognized_by_its_literal_name() {
    for literal in ["0", "1"] {
        let root = repository("imports-literal", "keys[1]");
        write_if_changed(&root.join(".gitignore"), "/keys[[]1]\n");
        write_if_changed(&root.join("keys1"), "");
        crate::diff::revisions::git(&root, "add keys1");

        let mut init = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        init.args(["init", "shop.proto", "-I", "keys[1]"]).env("GIT_LITERAL_PATHSPECS", literal);
        assert!(init.current_dir(&root).output().unwrap().status.success());
        assert_eq!(read(&root, "imports/google/api/annotations.proto"), ANNOTATIONS);
    }
}

#[test]
fn init_warns_about_an_include_that_it_cannot_replace() {
    for (library, other_file) in
        [("..", "unrelated"), ("../googleapis", "imports/google/api/annotations.proto")]
    {
        let root = repository("imports-kept", library);
        write_if_changed(&root.join(other_file), "// Mine");
        let printed = run(&root, &format!("init shop.proto -I {library}"), 0);
        assert!(printed.contains("will fail in a fresh clone"), "{printed}");
        run(&root, "generate --check", 0);
    }

    let root = repository("imports-kept", "imports");
    git_init(&root.join("imports"));
    assert!(run(&root, "init shop.proto -I imports", 0).contains("will fail in a fresh clone"));
}

#[test]
fn the_advice_for_a_later_import_keeps_the_saved_includes() {
    let root = repository("imports-later", "vendor");
    run(&root, "init shop.proto -I vendor", 0);
    let import = "buf/validate/validate.proto";
    write_if_changed(&root.join("shop.proto"), &format!("{SHOP} import '{import}';"));

    let setting = r#"include = ["../vendor", "../imports"]"#;
    let advice = format!("to `imports/{import}`, and set `{setting}` in `api/counterpart.toml`");
    for command in ["generate", "generate -o api", "check", "check shop.proto"] {
        let printed = run(&root, command, 1).replace('\\', "/");
        assert!(printed.contains(&advice) && !printed.contains("-I "), "{command}: {printed}");
    }
    assert!(run(&root, "generate -I other", 2).contains("`include` for `-I`"));

    let options = read(&root, "api/counterpart.toml").replace(r#"include = "../vendor""#, setting);
    write_if_changed(&root.join("api/counterpart.toml"), &options);
    write_if_changed(&root.join("imports").join(import), "syntax = 'proto3';");
    run(&root, "generate", 0);
}
