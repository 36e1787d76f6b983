//! The README's five minutes and the guide's pages on versions and upstreams, to the letter, as on
//! a machine that has only Rust.
//!
//! The test writes the files of the pages, runs their commands, and compares the output.

use counterpart_test_support::components::slow_tests;
use counterpart_test_support::dependencies::{Runtimes, manifest_table_with};
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::random::is_soak_run;
use counterpart_test_support::root;
use counterpart_test_support::sandbox::Sandbox;

#[test]
fn five_minutes() {
    let reader = Sandbox::with_counterpart();
    assert_eq!(follow(&reader, "README.md"), 2, "the page shows the output of two commands");
    meets_another_runtime(&reader);
}

/// The README uses `init`, but its program doesn't depend on that.
#[test]
fn generate_and_a_build_script_give_the_same_api() {
    if !slow_tests() {
        return;
    }

    let readme = blocks(&std::fs::read_to_string(root().join("README.md")).unwrap());
    let block = |head: &str| &readme.iter().find(|block| block.head == head).unwrap().text;
    let reader = Sandbox::with_counterpart();
    reader.write("openapi.yaml", block("yaml openapi.yaml"));
    let run = |dependency: &str, program: &str| {
        reader.write("Cargo.toml", &format!("{VISIT_MANIFEST}{dependency}\n"));
        reader.write("src/main.rs", program);
        reader.reuse_dependencies(".");
        assert_eq!(&reader.run("cargo run --quiet"), block("text"), "{dependency}");
    };

    let program = block("rust src/main.rs");
    reader.run("counterpart generate openapi.yaml --output guestbook");
    run("guestbook = { path = 'guestbook', features = ['plain-http', 'serve'] }", program);

    // Compiling the generator for a real build script takes minutes.
    let compiled = env!("CARGO_BIN_EXE_build-script-with-inputs");
    let script = format!(
        r#"fn main() {{
            let mut script = std::process::Command::new({compiled:?});
            assert!(script.args(["guestbook", "openapi.yaml"]).status().unwrap().success());
        }}"#
    );
    reader.write("build.rs", &script);

    let version = env!("CARGO_PKG_VERSION");
    let runtime =
        format!("counterpart = {{ version = '{version}', features = ['reqwest', 'serve'] }}");
    let module = r#"mod guestbook { include!(concat!(env!("OUT_DIR"), "/guestbook/mod.rs")); }"#;
    run(&runtime, &format!("{program}{module}"));

    // A build script can't enable the features that a contract needs, so the error names them.
    let document =
        block("yaml openapi.yaml").replacen("type: string", "type: string, pattern: ^A", 1);
    reader.write("openapi.yaml", &document);
    // The shared build of the runtime has every feature.
    let dependencies = manifest_table_with(Runtimes::Own);
    reader.write("Cargo.toml", &format!("{VISIT_MANIFEST}{runtime}\n{dependencies}"));
    let output = reader.command("cargo build --quiet").output().unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(errors.contains("enable the `pattern` feature of `counterpart`"), "{errors}");
    assert!(!errors.contains("error[E"), "{errors}");
}

const VISIT_MANIFEST: &str = "[package]
name = 'visit'
edition = '2024'
[dependencies]
tokio = { version = '1', features = ['macros', 'net', 'rt-multi-thread'] }
";

#[test]
fn a_change_of_a_published_version_does_not_compile() {
    let reader = Sandbox::with_counterpart();
    assert_eq!(follow(&reader, "docs/guide/versions.md"), 2);
}

#[test]
fn a_backend_calls_two_upstreams() {
    if !slow_tests() {
        return;
    }
    let reader = Sandbox::with_counterpart();
    let bundles = std::fs::read_to_string(root().join("contracts/provider-bundles/openapi.yaml"));
    reader.write("bundles.yaml", &bundles.unwrap());
    assert_eq!(follow(&reader, "docs/guide/upstreams.md"), 0);

    // The generator doesn't see the backend if only the client is regenerated.
    let keeping = |text: &str| text.replace("properties = false", "properties = true");
    reader.edit("catalog/counterpart.toml", keeping);
    let error = reader.first_error("cd catalog && counterpart generate && cd .. && cargo build");
    assert!(error.contains("a server cannot use the types of `::catalog`"), "{error}");
}

/// Does what a page says, and returns the number of outputs that were compared.
fn follow(reader: &Sandbox, page: &str) -> usize {
    let mut printed = None;
    let mut compared = 0;
    for block in blocks(&std::fs::read_to_string(root().join(page)).unwrap()) {
        match block.head.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["sh"] => block.text.lines().for_each(|line| printed = run_line(reader, line)),
            ["sh", "fails"] => printed = Some(reader.first_error(&block.text)),
            ["text"] => {
                assert_eq!(printed.take().as_deref(), Some(block.text.as_str()));
                compared += 1;
            }
            ["diff", file] => reader.edit(file, |text| apply(text, &block.text)),
            [_, file] => reader.write(file, &block.text),
            _ => {}
        }
    }
    compared
}

fn run_line(reader: &Sandbox, line: &str) -> Option<String> {
    // These are for a clone. The sandbox has installed the command, and `demo.rs` runs the
    // demonstration.
    let of_clone = ["cargo install ", "cargo test ", "cargo xtask "];
    if of_clone.iter().any(|command| line.starts_with(command)) {
        return None;
    }
    let printed = reader.run(line);
    if line.starts_with("cargo init ") {
        reader.reuse_dependencies(".");
    }
    Some(printed)
}

#[test]
fn next_steps() {
    if !slow_tests() {
        return;
    }
    let reader = Sandbox::with_counterpart();
    creates_a_service(&reader);
    replaces_progenitor(&reader);
}

/// `counterpart init` creates a service that passes its own tests, and runs.
fn creates_a_service(reader: &Sandbox) {
    let document = std::fs::read_to_string(root().join("examples/guestbook/openapi.yaml")).unwrap();
    reader.write("my-service/openapi.yaml", &format!("{document}servers: [{{ url: /api/v1 }}]\n"));
    reader.run("cd my-service && counterpart init openapi.yaml --name my-service-api");
    reader.reuse_dependencies("my-service");
    reader.run("cd my-service && cargo fmt --check && cargo test --quiet --workspace");
    let printed = reader.run(&format!("cd my-service && set -e\n{CALL_SERVICE}"));
    assert!(printed.contains("ListEntries (GET /entries) failed"), "{printed}");
    assert!(printed.contains("500 Internal Server Error"), "{printed}");

    // several services, authentication, permissions, cursors and audit records
    let document = root().join("contracts/provider-bundles/openapi.yaml");
    let init = format!("counterpart init '{}' --name bundles-api", document.display());
    reader.run(&format!("mkdir bundles && cd bundles && {init}"));
    reader.reuse_dependencies("bundles");
    reader.run("cd bundles && cargo build --quiet --all-targets");
}

/// Generated code of an older or newer version is one clear error.
fn meets_another_runtime(reader: &Sandbox) {
    let version = env!("CARGO_PKG_VERSION").rsplit_once('.').unwrap().0;
    for other in ["0.0", "99.0"] {
        reader.edit("guestbook/src/lib.rs", |text| {
            assert!(text.contains(&format!("generated_for!(\"{version}\"")), "{text}");
            text.replace(
                &format!("generated_for!(\"{version}\""),
                &format!("generated_for!(\"{other}\""),
            ) + "pub use counterpart::RemovedItem;\n"
        });
        let expected = format!(
            "error: this code was generated for `counterpart` {other}, but it is compiled with `counterpart` \
             {version}: run `counterpart generate` again\n"
        );
        assert_eq!(reader.first_error("cargo build --quiet"), expected);
        reader.run("! cargo build --quiet 2>&1 | grep RemovedItem");
        reader.run("counterpart generate");
    }
}

/// A client with progenitor's interface compiles with the dependencies that its manifest lists.
fn replaces_progenitor(reader: &Sandbox) {
    let document = root().join("tests/toolkit/progenitor/documents/keeper.yaml");
    reader.write("keeper.yaml", &std::fs::read_to_string(document).unwrap());
    reader.run("counterpart generate keeper.yaml --client progenitor --output keeper");
    let options = "[progenitor]\nextra = true\ninner-type = 'crate::extra::Token'\npre-hook = 'crate::extra::sign'\n";
    reader.edit("keeper/counterpart.toml", |text| format!("{text}derive = 'PartialEq'\n{options}"));
    reader.write("keeper/src/extra.rs", HOOK);
    reader.run("counterpart generate --output keeper");
    reader.reuse_dependencies("keeper");
    reader.run("cargo build --quiet --manifest-path keeper/Cargo.toml");

    // httpmock is no dependency of the workspace, and takes a minute to compile.
    if is_soak_run() {
        let additions = "cli = true\nhttpmock = true\n";
        reader.edit("keeper/counterpart.toml", |text| {
            text.replace("\"progenitor\"", "'progenitor-builder'") + additions
        });
        // progenitor does not read OpenAPI 3.1, so the second run adapts the document.
        for version in ["3.0.3", "3.1.0"] {
            reader.edit("keeper.yaml", |text| text.replace("3.0.3", version));
            reader.run("counterpart generate --output keeper");
            reader.run(
                "CARGO_NET_OFFLINE=false cargo check --quiet --all-features --manifest-path \
                 keeper/Cargo.toml",
            );
        }
    }
}

const HOOK: &str = r#"
#[derive(Debug, Clone)]
pub struct Token(pub reqwest::header::HeaderValue);

pub fn sign(token: &Token, request: &mut reqwest::Request) {
    request.headers_mut().insert("x-token", token.0.clone());
}
"#;

/// Starts a service, calls it with its example, and stops it. `wait` fails unless the service ends
/// by itself.
const CALL_SERVICE: &str = r#"
cargo build --quiet --all-targets
ADDRESS=127.0.0.1:0 "$CARGO_TARGET_DIR/debug/my-service" > log & service=$!
while kill -0 $service && ! grep -q listening log; do sleep 0.1; done
cargo run --quiet --example client -- "$(sed -n 's/listening on //p' log)/api/v1"
kill $service
wait $service
grep -q 'request completed.*ListEntries' log
"#;

/// Applies the hunks of a diff, which are separated by lines with `@@`.
fn apply(text: &str, diff: &str) -> String {
    let side = |hunk: &str, sign: char| -> String {
        hunk.split_inclusive('\n')
            .filter(|line| line.starts_with([' ', sign]))
            .map(|line| &line[1..])
            .collect()
    };
    diff.split("@@\n").fold(text.to_owned(), |text, hunk| {
        let old = side(hunk, '-');
        assert_eq!(text.matches(&old).count(), 1, "{old}");
        text.replace(&old, &side(hunk, '+'))
    })
}
