//! The guide's page on workspaces, from top to bottom.
//!
//! Compiling the generator for the page's `xtask` would take minutes, so programs of this package
//! have the same source. Cargo still runs the `xtask` package, which only starts that program.

use std::fs;
use std::path::Path;
use std::process::Command;

use counterpart_test_support::cargo::{cargo, nested_cargo};
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::{programs, root};

#[test]
fn the_page_works() {
    if !slow_tests() {
        return;
    }

    let workspace = Path::new(env!("CARGO_TARGET_TMPDIR")).join("guide-workspaces");
    let _ = fs::remove_dir_all(&workspace);
    write_if_changed(
        &workspace.join("Cargo.lock"),
        &fs::read_to_string(root().join("Cargo.lock")).unwrap(),
    );
    let mut printed = String::new();
    for block in blocks(&fs::read_to_string(root().join("docs/guide/workspaces.md")).unwrap()) {
        match block.head.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["sh"] => {
                printed = block.text.lines().map(|line| run_command(&workspace, line)).collect();
            }
            ["text"] => assert!(printed.contains(&block.text), "{printed}"),
            [_, file] => save(&workspace, file, &block.text),
            head => panic!("a block {head:?} is not tested"),
        }
    }

    let snapshot = |update: &str, code: i32| {
        let mut program = Command::new(env!("CARGO_BIN_EXE_workspace-snapshot"));
        program
            .env("INSTA_WORKSPACE_ROOT", &workspace)
            .env("INSTA_UPDATE", update)
            .env_remove("INSTA_FORCE_PASS");
        run(program.current_dir(workspace.join("xtask")), code)
    };
    snapshot("no", 101);
    snapshot("always", 0);
    snapshot("no", 0);
    let document = workspace.join("contracts/orders.yaml");
    fs::write(&document, fs::read_to_string(&document).unwrap().replace("'409'", "'410'")).unwrap();
    assert!(snapshot("no", 101).contains("Gone"));
    assert!(snapshot("always", 1).contains("stale ../apis/shop-orders/src/operations.rs"));

    // Without these sources, Cargo can't load the workspace.
    fs::remove_dir_all(workspace.join("apis/shop-stock/src")).unwrap();
    let mut load = nested_cargo(&workspace);
    load.args(["metadata", "--no-deps", "--format-version=1"]);
    run(&mut load, 101);
    run_command(&workspace, "cargo xtask regenerate");
    assert!(run(&mut load, 0).contains("apis/shop-returns/src/lib.rs"));
    snapshot("no", 0);
    run_command(&workspace, "counterpart generate --workspace --check");

    let schemas = workspace.join("contracts/common.yaml");
    fs::write(&schemas, fs::read_to_string(&schemas).unwrap().replace("USD", "GBP")).unwrap();
    assert!(snapshot("no", 101).contains("Gbp"));
}

fn save(workspace: &Path, file: &str, text: &str) {
    let write = |text: &str| write_if_changed(&workspace.join(file), text);
    match file {
        "service/Cargo.toml" => write(&format!("{text}{}", manifest_table())),
        "apis/shop-orders/counterpart.toml" => {
            for path in [file, &file.replace("orders", "billing")].map(|file| workspace.join(file))
            {
                fs::write(&path, fs::read_to_string(&path).unwrap() + text).unwrap();
            }
        }
        "apis/shop-returns/counterpart.toml" => {
            let contracts = workspace.join("contracts");
            fs::copy(contracts.join("billing.yaml"), contracts.join("returns.yaml")).unwrap();
            let runtime = root().join("codegen/runtime");
            write(&text.replace("REPOSITORY#COMMIT", runtime.to_str().unwrap()));
        }
        "xtask/Cargo.toml" => write(text.split_once("[dependencies]").unwrap().0),
        "xtask/src/main.rs" => {
            assert!(include_str!("../../build_script/xtask.rs").ends_with(text), "{text}");
            write(&format!(
                "fn main() {{
                    let mut task = std::process::Command::new({:?});
                    assert!(task.args(std::env::args().skip(1)).status().unwrap().success());
                }}",
                env!("CARGO_BIN_EXE_workspace-xtask")
            ));
        }
        "xtask/tests/snapshot.rs" => {
            let program = text.replace("#[test]\nfn generated_code", "fn main");
            assert!(include_str!("../../build_script/snapshot.rs").ends_with(&program), "{text}");
        }
        _ => write(text),
    }
}

fn run_command(workspace: &Path, line: &str) -> String {
    if let Some(arguments) = line.strip_prefix("cargo ") {
        return run(nested_cargo(workspace).args(arguments.split(' ')), 0);
    }

    let mut command = Command::new(programs::program("counterpart"));
    command.current_dir(workspace);
    if line == "counterpart coverage -- cargo test" {
        for (name, value) in reusing_cargo(workspace).get_envs() {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
        // Only the service has tests.
        command.args(["coverage", "--"]).arg(cargo().get_program()).args([
            "test",
            "--lib",
            "--package",
            "shop-service",
        ]);
        return run(&mut command, 1);
    }
    command.args(line.strip_prefix("counterpart ").unwrap().split(' '));
    if line.contains("--output") {
        command.arg("--runtime").arg(root().join("codegen/runtime"));
    }
    run(&mut command, 0)
}

/// Returns all that a program prints, which has no warning.
fn run(command: &mut Command, code: i32) -> String {
    let output = command.output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.code() == Some(code) && !text.contains("warning"), "{command:?}\n{text}");
    text
}
