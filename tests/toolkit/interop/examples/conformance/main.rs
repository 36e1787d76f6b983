//! Runs protovalidate's conformance suite against generated code, and prints the score.
//!
//! `cargo run -p counterpart-interop-tests --example conformance`
//!
//! Needs Go, which downloads the suite and builds its program. That takes minutes, so this is not a
//! test. Fails if a case is accepted that should not be, or if one fails that needs no refused
//! feature and is not in `KNOWN`.

mod cases;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use counterpart_build::Build;
use counterpart_interop_tests::validation::program;
use counterpart_test_support::cargo::shared_target;
use prost::Message;

use self::cases::{Cases, Kind};

const MODULE: &str = "github.com/bufbuild/protovalidate";
const VERSION: &str = "v1.2.2";

/// A rule that cannot be evaluated is violated here. The suite expects an internal error.
const KNOWN: [&str; 2] =
    ["standard_rules/bytes pattern/invalid/not_utf8", "custom_rules runtime/dyn_incorrect_type"];

/// The parts of `buf.validate.conformance.harness.ResultSet` that are needed.
#[derive(Message)]
struct ResultSet {
    #[prost(message, repeated, tag = "3")]
    suites: Vec<Suite>,
}

#[derive(Message)]
struct Suite {
    #[prost(string, tag = "1")]
    name: String,
    #[prost(message, repeated, tag = "4")]
    cases: Vec<CaseResult>,
}

#[derive(Message)]
struct CaseResult {
    #[prost(string, tag = "1")]
    name: String,
    #[prost(bool, tag = "2")]
    passed: bool,
    #[prost(message, required, tag = "3")]
    wanted: Verdict,
    #[prost(message, required, tag = "4")]
    got: Verdict,
    #[prost(message, required, tag = "5")]
    input: prost_types::Any,
}

#[derive(Message)]
struct Verdict {
    #[prost(bool, tag = "1")]
    is_valid: bool,
    /// The executor has no such message.
    #[prost(string, optional, tag = "5")]
    unexpected_error: Option<String>,
}

#[derive(Default)]
struct Score {
    passed: usize,
    all: usize,
}

impl Score {
    fn add(&mut self, passed: bool) {
        self.passed += usize::from(passed);
        self.all += 1;
    }
}

fn main() -> ExitCode {
    let folder = shared_target().with_file_name("protovalidate");
    let suite = install(&folder);
    let source = download(MODULE).join("proto");
    let cases = Cases::prepare(&source, &folder.join("cases"));
    let build = Build::new(folder.join("cases"))
        .include(folder.join("cases"))
        .include(source.join("protovalidate"));
    let executor = program::build("conformance-executor", &cases.executor(), &[("cases", build)]);

    let mut command = Command::new(&suite);
    let output = command
        .args(["--strict_message", "--strict_error", "--verbose", "--proto"])
        .arg(&executor)
        .output()
        .unwrap();
    let results = ResultSet::decode(output.stdout.as_slice()).unwrap();
    assert!(!results.suites.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    let failures = print_score(&results, &cases);
    if failures.iter().all(|name| KNOWN.contains(&name.as_str())) {
        return ExitCode::SUCCESS;
    }
    println!("details: {} --strict_message --suite NAME {}", suite.display(), executor.display());
    ExitCode::FAILURE
}

/// Returns the failures that are not due to refused features.
fn print_score(results: &ResultSet, cases: &Cases) -> Vec<String> {
    let mut total = Score::default();
    let mut not_generated = 0;
    let mut kinds = BTreeMap::<Kind, Score>::new();
    let mut failures = Vec::new();
    for (suite, case) in
        results.suites.iter().flat_map(|suite| suite.cases.iter().map(move |case| (suite, case)))
    {
        let kind = cases.kind(&case.input.type_url);
        total.add(case.passed);
        kinds.entry(kind).or_default().add(case.passed);
        match (case.passed, &case.got.unexpected_error) {
            (true, _) => {}
            (false, Some(_)) => not_generated += 1,
            (false, None) if case.got.is_valid && !case.wanted.is_valid => {
                failures.push(format!("{} {}, which was accepted", suite.name, case.name));
            }
            (false, None) => failures.push(format!("{} {}", suite.name, case.name)),
        }
    }
    println!("protovalidate {VERSION}: {} of {} cases pass", total.passed, total.all);
    kinds
        .iter()
        .for_each(|(kind, score)| println!("  {kind:?}: {} of {}", score.passed, score.all));
    println!("failed, since their features are refused: {not_generated}");
    failures.iter().for_each(|name| println!("failed: {name}"));
    failures
}

/// Builds the suite's program. `go install PACKAGE@VERSION` also needs the list of versions, which
/// not every proxy has.
fn install(folder: &Path) -> PathBuf {
    let mut command = Command::new("go");
    command.current_dir(download(&format!("{MODULE}/tools"))).env("GOBIN", folder);
    assert!(command.args(["install", "./protovalidate-conformance"]).status().unwrap().success());
    folder.join("protovalidate-conformance")
}

/// Returns the folder of a Go module.
fn download(module: &str) -> PathBuf {
    let output = Command::new("go")
        .args(["mod", "download", "-json", &format!("{module}@{VERSION}")])
        .output();
    let answer: serde_json::Value =
        serde_json::from_slice(&output.expect("Go is installed").stdout).unwrap();
    answer["Dir"].as_str().ok_or(&answer).unwrap().into()
}
