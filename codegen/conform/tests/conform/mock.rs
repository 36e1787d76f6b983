//! Checks `counterpart mock` on the public documents. Both follow the same document, so each
//! finding is a fault of one of them, unless `mock.tsv` has a reason for it.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart_conform::http::{Client, Document, Format, Options, Outcome, Plan, Report, Topic};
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

struct Finding {
    document: String,
    /// `GET /pets`
    check: String,
    /// A message, or its heading with one of its cases.
    message: String,
    curl: String,
}

impl Finding {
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
        let findings = findings(&path);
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

fn findings(path: &Path) -> Vec<Finding> {
    let report = check_mock(path);
    let mut findings = Vec::new();
    let mut add = |check: &str, message: String, curl: Option<&str>| {
        let document = path.file_name().unwrap().display().to_string();
        let curl = curl.unwrap_or_default().to_owned();
        findings.push(Finding { document, check: check.to_owned(), message, curl });
    };
    for check in report.checks().iter().filter(|check| check.outcome != Outcome::Pass) {
        let mut lines = check.message.split("\n- ").map(|line| line.replace('\n', " "));
        let heading = lines.next().unwrap_or_default();
        let cases: Vec<String> = lines.map(|case| format!("{heading} {case}")).collect();
        for message in if cases.is_empty() { vec![heading] } else { cases } {
            add(&check.id, message, check.curl.as_deref());
        }
    }
    findings
}

fn check_mock(path: &Path) -> Report {
    let mut command = Command::new(program("counterpart"));
    command.args(["mock", "--listen=0"]).arg(path).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut mock = Program::start(&mut command);
    let (document, hints) = Document::read_with_hints(path).unwrap();
    let Credentials { headers, query } = Credentials::new(&document.contract);
    let options =
        Options { requests: REQUESTS, values: query, time: Duration::from_hours(1), ..all() };
    // The mock accepts any credentials, and has no data that a request could create, delete or
    // harm.
    let plan = Plan::new(options).hints(hints).skip(Topic::Security).skip(Topic::LifeCycle);
    let plan = document.contract.operations.iter().fold(plan, Plan::overwrite);
    let url = format!("http://{}", mock.read_address().unwrap());
    let client = Client::new(&url, headers.into_iter().collect(), Duration::from_mins(1)).unwrap();
    let mut report = Report::new(Format::Json);
    plan.check_server(&client, &document, &mut report).unwrap();
    report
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
