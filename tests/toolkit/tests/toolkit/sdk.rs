//! The guide's page about SDKs, to the letter, and a program that uses the package which it ends
//! with.
//!
//! The packaged crates of this repository stand in for the registry.

use std::fs;
use std::process::{Command, Stdio};

use counterpart_test_support::components::slow_tests;
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::programs::{Program, program};
use counterpart_test_support::root;
use counterpart_test_support::sandbox::Sandbox;

const ARCHIVE: &str = "\"$CARGO_TARGET_DIR/package/pottery-0.3.0.crate\"";
const SERVER: &str = "https://api.pottery.example";

const USER_MANIFEST: &str = r#"[package]
name = "pottery-user"
edition = "2024"
[dependencies]
pottery = { path = "../pottery-0.3.0", features = ["oauth2"] }
tokio = { version = "1", features = ["macros", "rt-multi-thread"] }
"#;

#[test]
fn an_sdk_is_packaged_and_its_example_calls_a_server() {
    if !slow_tests() {
        return;
    }

    let reader = Sandbox::with_counterpart();
    reader.run(&format!("rm -f {ARCHIVE}"));
    for block in blocks(&fs::read_to_string(root().join("docs/guide/sdk.md")).unwrap()) {
        match block.head.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["sh"] => block.text.lines().for_each(|line| run_line(&reader, line)),
            [_, file] if reader.folder().join(file).exists() => {
                reader.edit(file, |text| format!("{text}\n{}", block.text));
            }
            [_, file] => reader.write(file, &block.text),
            head => panic!("a block {head:?} is not tested"),
        }
    }
    packages_only_what_users_need(&reader);
    runs_the_example(&reader);
}

fn run_line(reader: &Sandbox, line: &str) {
    if line.starts_with("cargo test ") {
        runs_the_tests(reader, line);
    } else if line.starts_with("cargo package ") {
        // Cargo would verify the package by compiling all third-party crates again.
        // `runs_the_example` compiles it.
        reader.run(&format!("{line} --no-verify"));
    } else if !line.starts_with("cargo publish ") {
        reader.run(line);
    }
}

fn runs_the_tests(reader: &Sandbox, line: &str) {
    let manifest = fs::read_to_string(reader.folder().join("pottery/Cargo.toml")).unwrap();
    reader.reuse_dependencies("pottery");
    let printed = reader.run(&format!("{line} 2>&1"));
    reader.write("pottery/Cargo.toml", &manifest);

    // Only doctests that are compiled and not run have the word `compile`.
    for part in ["extra::hot_kilns_stay_closed ... ok", " - compile ... ok"] {
        assert!(printed.contains(part), "{printed}");
    }
    assert!(!printed.contains("warning: `pottery`"), "{printed}");
}

fn packages_only_what_users_need(reader: &Sandbox) {
    let listed = reader.run(&format!("tar -tzf {ARCHIVE}"));
    let files = listed.lines().map(|path| path.trim_start_matches("pottery-0.3.0/"));
    let mut outside_src: Vec<&str> = files.filter(|path| !path.starts_with("src/")).collect();
    outside_src.sort_unstable();
    assert_eq!(outside_src, ["Cargo.lock", "Cargo.toml", "Cargo.toml.orig", "README.md"]);

    let content = reader.run(&format!("tar -xzOf {ARCHIVE}"));
    for folder in [reader.folder().to_owned(), root().join("codegen")] {
        assert!(!content.contains(folder.to_str().unwrap()), "{}", folder.display());
    }
}

/// Builds the example of the packaged README against the package, with the address of a mock in
/// place of the server.
fn runs_the_example(reader: &Sandbox) {
    // The files of an archive have a fixed time, with which cargo would keep the build of an
    // earlier run.
    reader.run(&format!("tar -xzmf {ARCHIVE}"));
    let readme = fs::read_to_string(reader.folder().join("pottery-0.3.0/README.md")).unwrap();
    let example =
        blocks(&readme).into_iter().find(|block| block.head == "rust,no_run").unwrap().text;
    assert!(example.contains(SERVER), "{example}");

    let mut command = Command::new(program("counterpart"));
    command.args(["mock", "--listen=0"]).arg(reader.folder().join("pottery.yaml"));
    let mut mock = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
    let origin = format!("http://{}", mock.read_address().unwrap());

    reader.write("user/Cargo.toml", USER_MANIFEST);
    reader.write("user/src/main.rs", &example.replace(SERVER, &origin));
    reader.reuse_dependencies("user");
    let printed = reader.run("cd user && POTTERY_TOKEN=secret cargo run --quiet 2>&1");
    assert!(printed.contains("[Kiln {"), "{printed}");
}
