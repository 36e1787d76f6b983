//! The decisions of `.ci/run`, with programs that only note how they were called.

use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;
use std::time::UNIX_EPOCH;

use counterpart_test_support::root;

use crate::{isolated, new_folder, output, write};

/// Prints its command line. As `cargo xtask test`, it also prints the variables for material.
const PROGRAM: &str = r#"#!/bin/sh
echo "${0##*/} $*"
[ "$1 $2" = "xtask test" ] || exit 0
echo "corpus: $COUNTERPART_CORPUS"
echo "optional: $COUNTERPART_OPTIONAL"
exit "${TEST_STATUS:-0}"
"#;

/// A file in each folder of material that has a public source.
const PUBLIC_MATERIAL: [&str; 7] = [
    "camara/SimSwap",
    "corpus/INDEX.tsv",
    "crds/INDEX.tsv",
    "json-schema-suite/tests",
    "protos/INDEX.tsv",
    "realworld/openapi.yml",
    "spector/routes",
];

const NO_SAMPLE: &str = "no test was skipped for a sample\n";

/// A folder with a checkout in `source`, which has only the script.
struct Machine(PathBuf);

impl Machine {
    fn new(name: &str) -> Self {
        let machine = Self(new_folder(name));
        write(&machine.0, "source/.ci/run", &fs::read_to_string(root().join(".ci/run")).unwrap());
        write(&machine.0, "source/.ci/programs", "echo installing; COUNTERPART_FASTAPI=python");
        for program in ["actionlint", "cargo", "git", "go", "mypy", "ruff"] {
            let path = format!("bin/{program}");
            write(&machine.0, &path, if program == "git" { "echo 00ff00" } else { PROGRAM });
            fs::set_permissions(machine.0.join(path), fs::Permissions::from_mode(0o755)).unwrap();
        }
        machine
    }

    fn ci(&self) -> Command {
        let mut command = isolated("bash", &self.0);
        command.arg(".ci/run").env("HOME", &self.0).env("CARGO_TARGET_DIR", "target");
        command.env("PATH", format!("{}/bin:{}", self.0.display(), std::env::var("PATH").unwrap()));
        command
    }

    /// A run whose clock starts at this minute.
    fn ci_from_minute(&self, minute: u32) -> Command {
        let mut command = self.ci();
        command.env("SECONDS", (minute * 60).to_string());
        command
    }
}

#[test]
fn the_quick_checks_call_only_cargo_and_need_no_material() {
    let machine = Machine::new("ci-quick");
    let printed = output(machine.ci().arg("--quick").env("COUNTERPART_MATERIAL", "absent"));

    let commands = printed.lines().filter(|line| !line.is_empty() && !line.starts_with("=="));
    assert_eq!(
        commands.map(|line| line.split(" --").next().unwrap()).collect::<Vec<_>>(),
        ["cargo fmt", "cargo clippy", "cargo xtask regenerate", "cargo xtask tidy", "cargo test"]
    );
}

#[test]
fn only_the_checks_job_skips_the_tests_with_default_features() {
    let machine = Machine::new("ci-default-features");
    let runs_them = |command: &mut Command| output(command).contains("\ncargo test ");

    assert!(runs_them(&mut machine.ci()));
    assert!(runs_them(machine.ci().arg("--all")));
    assert!(runs_them(machine.ci().arg("--quick").env("GITHUB_ACTIONS", "true")));
    assert!(!runs_them(machine.ci().arg("--all").env("GITHUB_ACTIONS", "true")));
}

#[test]
fn only_a_plain_run_that_is_late_takes_a_sample() {
    let machine = Machine::new("ci-sample");
    for printed in
        [output(&mut machine.ci_from_minute(20)), output(machine.ci_from_minute(70).arg("--all"))]
    {
        assert!(printed.contains("\ncargo xtask test --all --after /"), "{printed}");
        assert!(printed.ends_with(NO_SAMPLE), "{printed}");
    }

    let printed = output(&mut machine.ci_from_minute(70));
    assert!(printed.contains("\ncargo xtask test --all --sample 255 --after /"), "{printed}");
    assert!(printed.lines().last().unwrap().starts_with("only a sample"), "{printed}");
}

#[test]
fn failed_tests_fail_the_run_after_its_last_line() {
    let result = Machine::new("ci-failure").ci().env("TEST_STATUS", "3").output().unwrap();
    assert_eq!(result.status.code(), Some(3));
    assert!(result.stdout.ends_with(NO_SAMPLE.as_bytes()));
}

#[test]
fn all_material_is_optional_unless_its_folder_is_named() {
    let machine = Machine::new("ci-no-material");
    let printed = output(&mut machine.ci());
    let optional = printed.lines().find(|line| line.starts_with("optional: ")).unwrap();
    assert!(optional.contains(" COUNTERPART_CORPUS "), "{printed}");
    assert!(printed.contains("/shared does not exist"), "{printed}");

    let named = machine.ci().env("COUNTERPART_MATERIAL", "absent").output().unwrap();
    assert_eq!(named.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&named.stderr).contains("absent/corpus/INDEX.tsv"));
    // The quick checks come before anything is required or installed.
    let printed = String::from_utf8_lossy(&named.stdout);
    assert!(printed.contains("\ncargo test ") && !printed.contains("installing"), "{printed}");
}

#[test]
fn a_folder_of_material_may_lack_only_what_has_no_public_source() {
    let machine = Machine::new("ci-material");
    let shared = machine.0.join("shared");
    PUBLIC_MATERIAL.iter().for_each(|path| write(&shared, path, ""));

    let printed = output(&mut machine.ci());
    let variables = "/shared/corpus\noptional: COUNTERPART_FEATURES COUNTERPART_KCP TRIPLES.tsv\n";
    assert!(printed.contains(variables), "{printed}");

    fs::remove_file(shared.join("protos/INDEX.tsv")).unwrap();
    let incomplete = machine.ci().output().unwrap();
    assert_eq!(incomplete.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&incomplete.stderr).contains("shared/protos/INDEX.tsv"));
}

/// Cargo compiles a file again if its time has changed.
#[test]
fn only_changed_files_are_written_to_a_restored_cache() {
    let machine = Machine::new("ci-restored-cache");
    // This test needs the real git.
    fs::remove_file(machine.0.join("bin/git")).unwrap();
    let git = |arguments: &str| {
        output(isolated("git", &machine.0).env("HOME", &machine.0).args(arguments.split(' ')))
    };
    let commit_and_run = |text: &str| {
        write(&machine.0, "source/changed.rs", text);
        git("add .");
        git("-c user.name=ci -c user.email=ci@localhost commit --message change");
        output(machine.ci().env_remove("CARGO_TARGET_DIR"))
    };
    git("init");
    write(&machine.0, "source/unchanged.rs", "same");
    commit_and_run("old");

    // As after a restore, the file has the same content, but not the metadata that git recorded.
    let checkout = machine.0.join(".cache/counterpart/checkout");
    let unchanged = checkout.join("unchanged.rs");
    File::open(&unchanged).unwrap().set_modified(UNIX_EPOCH).unwrap();
    commit_and_run("new");

    assert_eq!(fs::metadata(unchanged).unwrap().modified().unwrap(), UNIX_EPOCH);
    assert_eq!(fs::read_to_string(checkout.join("changed.rs")).unwrap(), "new");
}
