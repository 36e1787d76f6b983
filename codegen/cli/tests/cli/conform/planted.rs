//! The issue tracker in `tests/toolkit/planted`, whose faults were written without a look at
//! `counterpart conform`.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::components::{component, soak_tests};
use counterpart_test_support::programs::Program;
use counterpart_test_support::random::sample_or_all;
use serde_json::Value;

const CREDENTIALS: [&str; 4] =
    ["-H", "Authorization: Bearer planted-token", "-H", "X-API-Key: planted-key"];

fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/toolkit/planted").join(name)
}

/// A fault, and the finding for it.
struct Fault {
    name: String,
    check: String,
    text: String,
}

fn faults() -> Vec<Fault> {
    let rows = |name: &str| -> Vec<Vec<String>> {
        let text = std::fs::read_to_string(file(name)).unwrap();
        text.lines().skip(1).map(|row| row.split('\t').map(str::to_owned).collect()).collect()
    };
    let findings = rows("findings.tsv");
    let with_finding = |fault: Vec<String>| {
        let row = findings.iter().find(|row| row[0] == fault[0]).expect("each fault has a finding");
        Fault { name: row[0].clone(), check: row[1].clone(), text: row[2].clone() }
    };
    rows("faults.tsv").into_iter().map(with_finding).collect()
}

struct Tracker {
    _process: Program,
    url: String,
}

impl Tracker {
    fn start(python: &Path, faults: &[&Fault]) -> Self {
        let mut command = Command::new(python);
        command.arg("-B").arg(file("server.py")).args(faults.iter().map(|fault| &fault.name));
        let mut process = Program::start(command.stdout(Stdio::piped()));
        Self { url: format!("http://{}", process.read_address().unwrap()), _process: process }
    }
}

struct Run {
    code: Option<i32>,
    report: Value,
}

impl Run {
    fn against(url: &str) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        command
            .args(["conform", "--all", "--format=json", "--timeout=120", "--time=1200"])
            .args(CREDENTIALS);
        let output = command.arg(url).arg(file("openapi.yaml")).output().unwrap();
        let printed = String::from_utf8_lossy(&[output.stdout.as_slice(), &output.stderr].concat())
            .into_owned();
        assert!(
            !printed.contains("planted-token") && !printed.contains("planted-key"),
            "{printed}"
        );
        Self {
            code: output.status.code(),
            report: serde_json::from_slice(&output.stdout).expect(&printed),
        }
    }

    fn complaints(&self) -> Vec<&Value> {
        self.report["checks"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|check| check["result"] != "pass")
            .collect()
    }

    fn has_found(&self, fault: &Fault) -> bool {
        let has_text = |check: &Value| check["message"].as_str().unwrap().contains(&fault.text);
        self.complaints().into_iter().any(|check| check["id"] == *fault.check && has_text(check))
    }
}

#[test]
fn the_correct_server_has_no_finding() {
    let Some(python) = component("COUNTERPART_FASTAPI") else { return };
    let tracker = Tracker::start(&python, &[]);
    let run = Run::against(&tracker.url);
    assert_eq!((run.code, run.complaints()), (Some(0), Vec::new()));
    let operations = &run.report["coverage"]["totals"]["operations"];
    assert_eq!(operations["reached"], operations["declared"]);
}

/// Neighbours in the list may hide each other, so a server has every other fault, or only one in a
/// soak run.
#[test]
fn each_fault_is_found() {
    let Some(python) = component("COUNTERPART_FASTAPI") else { return };
    let faults = faults();
    let servers = sample_or_all(2, faults.len());
    let mut missed = Vec::new();
    for first in 0..servers {
        let planted: Vec<&Fault> = faults.iter().skip(first).step_by(servers).collect();
        let tracker = Tracker::start(&python, &planted);
        let run = Run::against(&tracker.url);
        missed.extend(
            planted.into_iter().filter(|fault| !run.has_found(fault)).map(|fault| &fault.name),
        );
    }
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn a_soak_run_finds_all_that_schemathesis_finds() {
    if !soak_tests() {
        return;
    }
    let (Some(python), Some(peer)) =
        (component("COUNTERPART_FASTAPI"), component("COUNTERPART_SCHEMATHESIS"))
    else {
        return;
    };
    let tracker = Tracker::start(&python, &[]);
    let faults = faults();
    let peer_reports_failure = |variant: &str| {
        let mut command = Command::new(&peer);
        command.args([
            "run",
            "--checks=all",
            // This check also fails on the server without faults.
            "--exclude-checks=ensure_resource_availability",
            "--seed=1",
            "--max-examples=25",
            "--max-failures=1",
            "--generation-database=none",
        ]);
        command
            .args(CREDENTIALS)
            .arg(format!("--url={}/variants/{variant}/peer", tracker.url))
            .arg(file("openapi.yaml"));
        let output = command.current_dir(env!("CARGO_TARGET_TMPDIR")).output().unwrap();
        // The exit code can't tell: a failure in the stateful phase gives 130, as an interrupt does.
        let has_failure = String::from_utf8_lossy(&output.stdout).contains("= FAILURES =");
        assert!(has_failure || output.status.success(), "{output:?}");
        has_failure
    };
    assert!(!peer_reports_failure("none"));

    let found: Vec<&Fault> =
        faults.iter().filter(|fault| peer_reports_failure(&fault.name)).collect();
    println!("Schemathesis reports a failure for {} of {} faults", found.len(), faults.len());
    assert!(!found.is_empty());
    for fault in found {
        assert!(
            Run::against(&format!("{}/variants/{}/ours", tracker.url, fault.name)).has_found(fault),
            "{}",
            fault.name
        );
    }
}
