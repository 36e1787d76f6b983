//! Calls every operation of the public documents over HTTP, and lets an independent validator judge
//! the responses.

mod oracle;
mod refusals;
mod request;

use std::path::Path;

use counterpart_build::LoadedDocument;
use counterpart_document::load::Disk;
use counterpart_mock::{Gap, Mock, Server};
use counterpart_model::Contract;
use counterpart_test_support::corpus::documents;
use counterpart_test_support::random::{sample_or_all, seed};

use crate::support::{Reply, client, serve};
use oracle::{Claim, DeclaredOperation, Oracle};

/// Requests with different values until one is valid.
const TRIES: u64 = 8;

/// Operations that the document itself makes fail, each with the end of its fault's message. They
/// don't count as accepted.
const MISDECLARED: [(&str, &str); 2] = [
    // No value of an `enum` has its `format`.
    ("ogen-sample31.json GET /enumTest", "value is not a \"time\""),
    // The alternatives of a `oneOf` in the request overlap.
    ("ogen-sample31.json POST /oneofBug", "no request was found"),
];

#[derive(Default)]
struct Tally {
    accepted: usize,
    /// The accepted responses whose body has a schema.
    validated: usize,
    /// Operations that the mock itself has reported.
    explained: Vec<String>,
    unexplained: Vec<String>,
}

struct Visited {
    name: String,
    /// The explanation of the mock for an imperfect response.
    excuse: Option<String>,
    head: Result<Option<Claim>, String>,
}

#[test]
fn responses_satisfy_the_original_documents() {
    let documents = documents();
    let visit_all = move || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        let mut tally = Tally::default();
        documents.iter().for_each(|path| runtime.block_on(visit_document(path, &mut tally)));
        tally
    };
    // The validator compiles references recursively.
    let tally =
        std::thread::Builder::new().stack_size(256 << 20).spawn(visit_all).unwrap().join().unwrap();
    let Tally { accepted, validated, explained, unexplained } = tally;
    let all = accepted + explained.len() + unexplained.len();
    println!(
        "{}\n{accepted} of {all} operations are accepted, {validated} with a schema",
        explained.join("\n")
    );
    assert!(
        unexplained.is_empty(),
        "{} failures without a reason:\n{}",
        unexplained.len(),
        unexplained.join("\n")
    );
    // One odd document can be a large part of a sample.
    assert!(accepted * 100 >= all * sample_or_all(80, 98), "{accepted} of {all}");
}

async fn visit_document(path: &Path, tally: &mut Tally) {
    let mock = Mock::open(path).unwrap();
    let contract = LoadedDocument::open(path, &Disk).unwrap().contract;
    let mut oracle = Oracle::read(path);
    let gaps = mock.gaps().to_vec();
    let caller = Caller {
        base: format!("http://{}", serve(Server::new(mock)).await),
        client: client(),
        contract,
        gaps,
    };
    let mut visited = Vec::new();
    for operation in oracle.operations() {
        let name = format!(
            "{} {} {}",
            path.file_name().unwrap().display(),
            operation.method,
            operation.path
        );
        visited.push(match caller.call(&operation).await {
            Ok(reply) => Visited {
                name,
                excuse: excuse(&reply),
                head: oracle.check_head(&operation, &reply),
            },
            Err(Failure::Gap(reason)) => {
                Visited { name, excuse: Some(reason), head: Err("not mocked".to_owned()) }
            }
            Err(Failure::Rejected(reason)) => Visited { name, excuse: None, head: Err(reason) },
        });
    }
    let claims: Vec<&Claim> =
        visited.iter().filter_map(|one| one.head.as_ref().ok()?.as_ref()).collect();
    let mut violations = oracle.check_bodies(&claims).into_iter();
    for Visited { name, excuse, head } in visited {
        let has_schema = matches!(head, Ok(Some(_)));
        let fault = if has_schema { violations.next().unwrap() } else { head.err() };
        let is_misdeclared = MISDECLARED.iter().any(|(known, expected)| {
            *known == name && fault.as_ref().is_some_and(|fault| fault.ends_with(expected))
        });
        let excuse = excuse.or(is_misdeclared.then(|| "the document is at fault".to_owned()));
        match (fault, excuse) {
            (None, _) => {
                (tally.accepted, tally.validated) =
                    (tally.accepted + 1, tally.validated + usize::from(has_schema));
            }
            (Some(fault), Some(excuse)) => {
                tally.explained.push(format!("{name}: {fault}; {excuse}"));
            }
            (Some(fault), None) => tally.unexplained.push(format!("{name}: {fault}")),
        }
    }
}

/// A note other than those about replaced examples.
fn excuse(reply: &Reply) -> Option<String> {
    let mut notes = reply.headers.get_all("mock-note").iter().map(|note| note.to_str().unwrap());
    notes.find(|note| !note.contains("replaced ")).map(str::to_owned)
}

struct Caller {
    base: String,
    client: reqwest::Client,
    contract: Contract,
    gaps: Vec<Gap>,
}

enum Failure {
    Gap(String),
    Rejected(String),
}

impl Caller {
    async fn call(&self, declared: &DeclaredOperation) -> Result<Reply, Failure> {
        if let Some(gap) =
            self.gaps.iter().find(|gap| gap.method == declared.method && gap.path == declared.path)
        {
            return Err(Failure::Gap(gap.reason.clone()));
        }
        let (path, query) = declared.path.split('#').next().unwrap().split_once('?').unzip();
        let path = path.unwrap_or_else(|| declared.path.split('#').next().unwrap());
        let mut served = self
            .contract
            .operations
            .iter()
            .filter(|one| one.is_served() && one.method.as_str() == declared.method);
        let operation = served
            .find(|one| one.path.text == path && one.path.query.is_empty() == query.is_none());
        let operation = operation
            .ok_or(Failure::Rejected("the model lacks it, but it is no gap".to_owned()))?;
        let mut reason = "no request was found".to_owned();
        for attempt in 0..TRIES {
            let Some(request) =
                request::request(&self.base, &self.contract, operation, seed() * TRIES + attempt)
            else {
                continue;
            };
            let reply = Reply::of(self.client.execute(request).await.unwrap()).await;
            // Operations that only declare errors respond with one, and without a note.
            match excuse(&reply).filter(|_| reply.status >= 400 && reply.status != 501) {
                None if reply.status < 400
                    || reply.status == 501
                    || operation.responses.is_empty() =>
                {
                    return Ok(reply);
                }
                note => {
                    reason =
                        format!("rejected with {}: {}", reply.status, note.unwrap_or_default());
                }
            }
        }
        Err(Failure::Rejected(reason))
    }
}
