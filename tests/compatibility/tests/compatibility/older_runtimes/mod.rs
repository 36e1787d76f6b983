//! Today's generator writes crates that compile against the runtimes of earlier releases, and
//! today's ProtoJSON agrees with theirs.
//!
//! A compile error usually means that an emitter uses a new runtime item without asking for its
//! `Capability`. `CONTRIBUTING.md` has the steps.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::dependencies::{Runtimes, manifest_table_with, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::program;
use counterpart_test_support::root;

use crate::sample::output;

/// The arguments of `counterpart generate` for each crate, with paths relative to this package.
const CRATES: [&str; 10] = [
    "tests/compatibility/older_runtimes/additions.yaml --interface v4 --tolerant",
    "tests/compatibility/older_runtimes/additions.proto --interface v4",
    "fixtures/6d36906d/programs/tracker.yaml --interface v4",
    "fixtures/29a69570/programs/orchard.yaml --interface v4 --sdk",
    "fixtures/58d03e5/programs/jobs.yaml --interface v4",
    "fixtures/50d1d47/programs/shop.yaml",
    "fixtures/50d1d47/programs/backups.yaml",
    "fixtures/50d1d47/programs/till.proto -I fixtures/50d1d47/programs \
     -I fixtures/50d1d47/programs/imports --interface v4",
    "fixtures/58d03e5/data/contracts/http/vault.yaml --interface v4",
    "fixtures/58d03e5/data/contracts/grpc/vault.proto --interface v4",
];

#[test]
fn generated_crates_compile_against_the_last_release() {
    if soak_tests() {
        let changelog = fs::read_to_string(root().join("CHANGELOG.md")).unwrap();
        let (_, releases) = changelog.split_once("| Release | Commit |").unwrap();
        compile_against(releases.split('`').nth(1).unwrap());
    }
}

/// `generate` refuses most HTTP contracts for the releases before this one.
#[test]
fn generated_crates_compile_against_0_1_5() {
    if soak_tests() {
        compile_against("b3994ddc");
    }
}

/// Runs `proto_json/main.rs`, which links both runtimes.
#[test]
fn proto_json_gives_the_same_results_as_0_1_9() {
    if !soak_tests() {
        return;
    }
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("older-runtimes/proto-json");
    let released =
        export_runtime("c0f39597", &folder.join("release")).with_file_name("runtime-grpc");
    let sources = root().join("tests/compatibility/tests/compatibility/older_runtimes/proto_json");

    let manifest = format!(
        "[workspace]
        [package]
        name = 'proto-json'
        edition = '2024'
        [[bin]]
        name = 'proto-json'
        path = {main:?}
        [dependencies]
        current = {{ package = 'counterpart-grpc', path = {current:?}, features = ['rest'] }}
        released = {{ package = 'counterpart-grpc', path = {released:?}, features = ['rest'] }}
        fastrand = '*'
        http-body-util = '*'
        prost = '*'
        protox = '*'
        serde_json = '*'
        tokio = {{ version = '*', features = ['macros'] }}
        tonic = {{ version = '*', default-features = false }}
        tower = {{ version = '*', features = ['util'] }}
        {shared}",
        main = sources.join("main.rs"),
        current = root().join("codegen/runtime-grpc"),
        shared = manifest_table_with(Runtimes::Own),
    );
    let project = folder.join("project");
    write_if_changed(&project.join("Cargo.toml"), &manifest);
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    output(reusing_cargo(&project).args(["run", "--"]).arg(sources));
}

fn compile_against(commit: &str) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("older-runtimes").join(commit);
    let _ = fs::remove_dir_all(&folder);
    let runtime = export_runtime(commit, &folder.join("release"));

    let project = folder.join("project");
    let manifest = "[package]\nname = 'project'\nedition = '2024'\n\
                    [workspace]\nmembers = ['crates/*']\n";
    let manifest = manifest.to_owned() + &manifest_table_with(Runtimes::Own);
    write_if_changed(&project.join("Cargo.toml"), &manifest);
    write_if_changed(&project.join("src/lib.rs"), "");
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();

    for (index, arguments) in CRATES.iter().enumerate() {
        let mut generate = Command::new(program("counterpart"));
        generate.arg("generate").args(arguments.split(' ')).arg("--runtime").arg(&runtime);
        generate.arg("--output").arg(project.join(format!("crates/api{index}")));
        output(generate.current_dir(env!("CARGO_MANIFEST_DIR")));
    }
    output(reusing_cargo(&project).args([
        "build",
        "--workspace",
        "--all-features",
        "--keep-going",
    ]));
}

/// Writes a commit's toolkit to `folder`, and returns the directory of its `counterpart` crate.
fn export_runtime(commit: &str, folder: &Path) -> PathBuf {
    fs::create_dir_all(folder).unwrap();
    let archive = folder.with_extension("tar");
    let mut git = Command::new("git");
    git.args(["archive", commit, "Cargo.toml", "codegen", "--output"]).arg(&archive);
    output(git.current_dir(root()));
    output(Command::new("tar").arg("-xf").arg(&archive).current_dir(folder));
    folder.join("codegen/runtime")
}
