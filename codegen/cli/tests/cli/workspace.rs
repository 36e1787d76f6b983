//! `counterpart generate --workspace`, and the function of the library that does the same.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_build::generate_workspace;
use counterpart_test_support::drift::write_if_changed;

use crate::command::{counterpart, folder, text};

const PROTO: &str = "syntax = 'proto3';\npackage stock;\nmessage Item { string name = 1; }\n\
                     service Stock { rpc Get(Item) returns (Item); }\n";

pub(crate) fn run(folder: &Path, arguments: &str, code: i32) -> String {
    let output = counterpart(folder, &arguments.split(' ').collect::<Vec<_>>());
    assert_eq!(output.status.code(), Some(code), "{}", text(&output));
    text(&output)
}

/// A workspace with the crates `crates/pets` and `stock`, whose options name no runtime.
fn workspace(name: &str) -> PathBuf {
    let root = folder(name);
    write_if_changed(
        &root.join("Cargo.toml"),
        "[workspace]\nmetadata.counterpart.exclude = ['frozen/']\n",
    );
    write_if_changed(&root.join("stock.proto"), PROTO);
    write_if_changed(
        &root.join("crates/pets/counterpart.toml"),
        "document = '../../openapi.yaml'\n",
    );
    write_if_changed(&root.join("stock/counterpart.toml"), "document = '../stock.proto'\n");
    run(&root.join("crates/pets"), "generate --runtime https://git.example/counterpart#3f2a", 0);
    run(&root.join("stock"), "generate", 0);
    root
}

#[test]
fn the_command_and_the_library_keep_the_files_of_single_runs() {
    let root = workspace("workspace-same");
    let files = generate_workspace(root.join("crates")).unwrap().files().unwrap();
    assert!(
        files["crates/pets/Cargo.toml"].contains("rev = \"3f2a\"")
            && files.contains_key("stock/src/lib.rs")
    );
    let assert_unchanged = || {
        files.iter().for_each(|(path, text)| {
            assert_eq!(&fs::read_to_string(root.join(path)).unwrap(), text, "{path}");
        });
    };
    assert_unchanged();

    let types = root.join("crates/pets/src/types.rs");
    fs::remove_file(&types).unwrap();
    assert!(
        run(&root, "generate --workspace --dry-run", 0)
            .contains("missing crates/pets/src/types.rs")
    );
    assert!(
        run(&root, "generate --workspace --check", 1)
            .contains("1 of 2 crates failed: `crates/pets`")
    );
    assert!(
        generate_workspace(&root).unwrap().check().unwrap_err().to_string().contains("types.rs")
    );
    // From here, the folder that gives the crate its name is `..`.
    run(&root.join("crates/pets/src"), "generate --workspace", 0);
    assert_unchanged();

    fs::remove_file(&types).unwrap();
    assert_eq!(generate_workspace(&root).unwrap().write().unwrap().len(), 1);
    assert_unchanged();
    run(&root, "generate --workspace --check", 0);
}

#[test]
fn folders_that_are_not_the_users_sources_are_skipped() {
    let root = workspace("workspace-skipped");
    for folder in ["target/package", ".hidden", "frozen/api", "ignored", "output", "vendor/api"] {
        write_if_changed(&root.join(folder).join("counterpart.toml"), "broken");
    }
    write_if_changed(&root.join("output/CACHEDIR.TAG"), "Signature");
    write_if_changed(&root.join("vendor/api/.cargo-checksum.json"), "{}");
    #[cfg(unix)]
    std::os::unix::fs::symlink("..", root.join("crates/loop")).unwrap();
    assert!(
        run(&root, "generate --workspace --check", 2).contains("1 of 3 crates failed: `ignored`")
    );

    write_if_changed(&root.join(".gitignore"), "ignored\n");
    assert!(
        Command::new("git")
            .args(["init", "--quiet"])
            .current_dir(&root)
            .output()
            .unwrap()
            .status
            .success()
    );
    run(&root, "generate --workspace --check", 0);
}

#[test]
fn a_broken_crate_hides_no_other() {
    let root = workspace("workspace-broken");
    write_if_changed(&root.join("bare/counterpart.toml"), "document = '../openapi.yaml'\n");
    write_if_changed(&root.join("openapi.yaml"), "openapi: 9.0.0\n");
    let library = root.join("stock/src/lib.rs");

    fs::remove_file(&library).unwrap();
    let output = counterpart(&root, &["generate", "--workspace", "--format", "json"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(
        text(&output).contains("2 of 3 crates failed: `bare`, `crates/pets`") && library.exists()
    );
    let lines = String::from_utf8(output.stdout).unwrap();
    assert!(
        lines.contains("9.0.0")
            && lines.lines().all(|line| line.parse::<serde_json::Value>().is_ok()),
        "{lines}"
    );

    fs::remove_file(&library).unwrap();
    let error = generate_workspace(&root).unwrap().write().unwrap_err().to_string();
    assert!(
        error.contains("set `runtime`") && error.contains("`9.0.0` is not supported"),
        "{error}"
    );
    assert!(library.exists());
}

/// Each search asks git for the ignored files, and git's trace records that.
#[test]
fn more_crates_need_no_more_searches() {
    let root = crate::init::package("workspace-searches");
    let searches = |flag: &str| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        let trace = tempfile::NamedTempFile::new().unwrap();
        command.args(["generate", flag]).current_dir(&root).env("GIT_TRACE", trace.path());
        assert!(command.output().unwrap().status.success());
        fs::read_to_string(trace).unwrap().matches("git ls-files").count()
    };
    let mut git = Command::new("git");
    assert!(git.args(["init", "--quiet"]).current_dir(&root).status().unwrap().success());

    let [one, two] = ["stock", "store"].map(|name| {
        write_if_changed(&root.join(format!("{name}.proto")), PROTO);
        run(&root, &format!("init {name}.proto --runtime 0.3"), 0);
        ["--workspace", "--check", "--handlers"].map(searches)
    });
    assert!(!one.contains(&0));
    assert_eq!(one, two);
}

#[test]
fn one_run_adds_the_handlers_of_two_crates_to_one_file() {
    let root = crate::init::package("workspace-one-file");
    for name in ["stock", "store"] {
        write_if_changed(&root.join(format!("{name}.proto")), PROTO);
        run(&root, &format!("init {name}.proto --name {name} --output {name}"), 0);
    }
    let comment = "/*\nimpl stock::stock::Handlers for App {\n}\n*/\n";
    let blocks =
        "impl stock::stock::Handlers for App {}\nimpl store::stock::Handlers for App {\n}\n";
    write_if_changed(&root.join("src/main.rs"), &format!("{comment}{blocks}"));

    assert_eq!(run(&root, "generate --handlers", 0).matches("added a handler").count(), 2);
    assert!(crate::init::read(&root, "src/main.rs").starts_with(comment));
    assert!(!run(&root, "generate", 0).contains("is missing"));
}

#[test]
fn a_block_with_a_wrapped_header_gets_its_own_handlers() {
    let root = crate::init::package("workspace-wrapped-header");
    write_if_changed(&root.join("stock.proto"), PROTO);
    run(&root, "init stock.proto --name stock --output stock", 0);
    let blocks = "\nimpl stock::stock::Handlers for App {\n}\n\
                  impl stock::stock::Handlers\n    for Cache\n{\n}\n";
    write_if_changed(&root.join("src/main.rs"), blocks);

    run(&root, "generate --handlers", 0);
    let text = crate::init::read(&root, "src/main.rs");
    let (app, cache) = text.split_once("for Cache").unwrap();
    assert_eq!([app, cache].map(|block| block.matches("async fn").count()), [1, 1], "{text}");
}

#[test]
fn wrong_usage_is_explained() {
    let root = folder("workspace-empty");
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    assert!(run(&root, "generate --workspace", 2).contains("could not find `counterpart.toml`"));
    assert!(run(&root, "generate", 2).contains("`--workspace` to generate every crate"));
    for arguments in ["openapi.yaml", "--output api", "--only client", "--tolerant"] {
        assert!(
            run(&root, &format!("generate --workspace {arguments}"), 2)
                .contains("cannot be used with")
        );
    }
    write_if_changed(&root.join("Cargo.toml"), "[workspace.metadata.counterpart]\nexcluded = []\n");
    assert!(run(&root, "generate --workspace", 2).contains("unknown field `excluded`"));
}

#[test]
#[cfg(target_os = "linux")]
fn a_name_in_another_case_is_reported() {
    let root = folder("workspace-misnamed");
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    write_if_changed(&root.join("api/Counterpart.toml"), "document = '../openapi.yaml'\n");
    let printed = run(&root, "generate --workspace --check", 2);
    assert!(printed.contains("api/Counterpart.toml` is ignored because of its name"), "{printed}");
}
