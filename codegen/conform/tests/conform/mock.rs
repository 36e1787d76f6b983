//! Checks `counterpart mock` on the public documents. Both follow the same document, so each
//! finding is a fault of one of them, unless `mock.tsv` has a reason for it.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart_conform::http::{
    Check, Client, Document, Format, Options, Outcome, Plan, Report, Topic,
};
use counterpart_model::{ApiKeyPlace, Contract, SchemeKind, wildcard};
use counterpart_test_support::corpus::documents_up_to;
use counterpart_test_support::programs::{Program, program};
use counterpart_test_support::random::{sample_or_all, sample_within};

use crate::support::all;

/// For each operation. The seed of the values is fixed, so that a document has the same findings in
/// every sample.
const REQUESTS: usize = 12;
/// Smaller than the usual sample, since each operation gets several requests.
const SAMPLE_BYTES: u64 = 300_000;
/// Life cycles are checked last, so their runs need all requests.
const STATEFUL_SAMPLE_BYTES: u64 = 12_000;

/// Parts of the messages about life cycles.
const LIFE_CYCLE: [&str; 4] = [
    "fetch a newly created",
    "newly created resource wasn't",
    "the `Location` URL",
    "a deleted resource",
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Mode {
    Stateless,
    Stateful,
}

struct Finding {
    outcome: Outcome,
    document: String,
    /// `GET /pets`
    check: String,
    /// A message, or its heading with one of its cases.
    message: String,
    curl: String,
}

impl Finding {
    fn is_about_life_cycle(&self) -> bool {
        LIFE_CYCLE.iter().any(|part| self.message.contains(part))
    }

    fn is_explained(&self, reasons: &str) -> bool {
        reasons.lines().skip(1).any(|row| {
            let cells: Vec<&str> = row.split('\t').collect();
            let [document, check, message, _reason] = cells.try_into().unwrap();
            wildcard::is_match(document, &self.document)
                && wildcard::is_match(check, &self.check)
                && wildcard::is_match(message, &self.message)
        })
    }
}

#[test]
fn each_finding_in_the_mock_has_a_reason() {
    let reasons = std::fs::read_to_string("tests/conform/mock.tsv").unwrap();
    let mut unexplained = 0;
    let documents = documents_up_to(sample_or_all(SAMPLE_BYTES / 3, u64::MAX));
    for path in sample_within(documents, SAMPLE_BYTES, |path| path.metadata().unwrap().len()) {
        let findings = findings(&path, Mode::Stateless);
        println!("{}: {} findings", path.display(), findings.len());
        for finding in findings.into_iter().filter(|finding| !finding.is_explained(&reasons)) {
            println!(
                "{}\t{}\t{}\t{}",
                finding.document, finding.check, finding.message, finding.curl
            );
            unexplained += 1;
        }
    }
    assert_eq!(unexplained, 0, "the output lists the findings without a reason");
}

#[test]
fn the_mock_with_state_passes_the_life_cycles_of_to_dos() {
    let path = Path::new("../mock/tests/mock/state/todos.yaml");
    assert!(!findings(path, Mode::Stateful).iter().any(Finding::is_about_life_cycle));

    // The run has got as far as reading a deleted resource.
    let log = std::fs::read_to_string(log_of(path, Mode::Stateful)).unwrap();
    let lines: Vec<Vec<&str>> = log.lines().map(|line| line.split(' ').collect()).collect();
    assert!(lines.windows(2).any(|pair| match (&pair[0][..], &pair[1][..]) {
        (["204", "DELETE", deleted, ..], ["404", "GET", read, ..]) => deleted == read,
        _ => false,
    }));
}

/// Warnings are left out, since the run cannot reach every resource of a server that starts empty.
#[test]
fn the_mock_with_state_passes_the_life_cycles_of_public_documents() {
    let reasons = std::fs::read_to_string("tests/conform/mock.tsv").unwrap()
        + "*\t*\tstatus 404 is not declared; *\ta missing resource needs this status\n"
        + "*\t*\tstatus 409 is not declared; *\tan id that is taken needs this status\n";
    let documents = documents_up_to(sample_or_all(STATEFUL_SAMPLE_BYTES, SAMPLE_BYTES / 3));

    let mut faults = Vec::new();
    for path in
        sample_within(documents, STATEFUL_SAMPLE_BYTES, |path| path.metadata().unwrap().len())
    {
        for one in findings(&path, Mode::Stateful) {
            let is_failure = one.outcome == Outcome::Fail && !one.is_explained(&reasons);
            if is_failure || one.is_about_life_cycle() {
                faults.push([one.document, one.check, one.message, one.curl].join("\t"));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

fn findings(path: &Path, mode: Mode) -> Vec<Finding> {
    let report = check_mock(path, mode);
    let mut findings = Vec::new();
    let mut add = |check: &Check, message: String| {
        let document = path.file_name().unwrap().display().to_string();
        let curl = check.curl.clone().unwrap_or_default();
        findings.push(Finding {
            outcome: check.outcome,
            document,
            check: check.id.clone(),
            message,
            curl,
        });
    };
    for check in report.checks().iter().filter(|check| check.outcome != Outcome::Pass) {
        let mut lines = check.message.split("\n- ").map(|line| line.replace('\n', " "));
        let heading = lines.next().unwrap_or_default();
        let cases: Vec<String> = lines.map(|case| format!("{heading} {case}")).collect();
        for message in if cases.is_empty() { vec![heading] } else { cases } {
            add(check, message);
        }
    }
    findings
}

fn check_mock(path: &Path, mode: Mode) -> Report {
    let log = std::fs::File::create(log_of(path, mode)).unwrap();
    let mut command = Command::new(program("counterpart"));
    command.args(["mock", "--listen=0"]).arg(path).stdout(Stdio::piped()).stderr(log);
    command.args((mode == Mode::Stateful).then_some("--stateful"));
    let mut mock = Program::start(&mut command);
    let (document, hints) = Document::open(path).unwrap();
    let Credentials { headers, query } = Credentials::new(&document.contract);
    let requests = if mode == Mode::Stateful { all().requests } else { REQUESTS };
    let options = Options { requests, values: query, time: Duration::from_hours(1), ..all() };
    // The mock accepts any credentials.
    let mut plan = Plan::new(options).hints(hints).skip(Topic::Security);
    if mode == Mode::Stateless {
        // It has no data that a request could create, delete or harm.
        plan =
            document.contract.operations.iter().fold(plan.skip(Topic::LifeCycle), Plan::overwrite);
    }
    let url = format!("http://{}", mock.read_address().unwrap());
    let client = Client::new(&url, headers.into_iter().collect(), Duration::from_mins(1)).unwrap();
    let mut report = Report::new(Format::Json);
    plan.check_server(&client, &document, &mut report).unwrap();
    report
}

/// The file with the requests that the mock of a document has received.
fn log_of(path: &Path, mode: Mode) -> PathBuf {
    let name = path.file_name().unwrap().display();
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("mock-{mode:?}-{name}.log"))
}

#[derive(Default)]
struct Credentials {
    headers: BTreeMap<String, String>,
    query: Vec<(String, String)>,
}

impl Credentials {
    /// If several schemes need the same header field, the first one that an operation requires gets
    /// it.
    fn new(contract: &Contract) -> Self {
        const KEY: &str = "bW9jazpzZWNyZXQ=";
        let mut credentials = Self::default();
        let alternatives =
            contract.operations.iter().flat_map(|operation| &operation.security.alternatives);
        for (id, _) in alternatives.flat_map(|alternative| &alternative.schemes) {
            let (name, value) = match &contract.schemes[id.0 as usize].kind {
                SchemeKind::Bearer => ("authorization", format!("Bearer {KEY}")),
                SchemeKind::Basic => ("authorization", format!("Basic {KEY}")),
                SchemeKind::Http(word) => ("authorization", format!("{word} {KEY}")),
                SchemeKind::ApiKey(ApiKeyPlace::Header, name) => (name.as_str(), KEY.to_owned()),
                SchemeKind::ApiKey(ApiKeyPlace::Cookie, name) => {
                    ("cookie", format!("{name}={KEY}"))
                }
                SchemeKind::ApiKey(ApiKeyPlace::Query, name) => {
                    credentials.query.push((name.clone(), KEY.to_owned()));
                    continue;
                }
                SchemeKind::MutualTls => continue,
            };
            credentials.headers.entry(name.to_lowercase()).or_insert(value);
        }
        credentials
    }
}
