//! The responses that servers for the public documents send by themselves. Each fits its document,
//! or a diagnostic says that it does not.
//!
//! They are written from the tables in the model, so no server is compiled or called.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_build::LoadedDocument;
use counterpart_build::lint::undocumented_refusals;
use counterpart_document::load::Disk;
use counterpart_model::{
    Contract, Fault, FaultSource, Operation, Place, PreparedAnswer, Presence, Raised, Type,
    ViolationForm, raised,
};
use counterpart_test_support::components::component;
use counterpart_test_support::corpus::documents;
use counterpart_test_support::random::sample_within;
use counterpart_test_support::root;
use http::{HeaderMap, HeaderName};
use serde_json::{Value, json};

use super::oracle::{Claim, Oracle};
use crate::support::Reply;

const DETAIL: &str = "/name is required";

/// The number of CAMARA's documents in a sample.
const SAMPLED: u64 = 4;

#[derive(Default)]
struct Tally {
    fitting: usize,
    reported: usize,
    /// Refusals that break the document without a diagnostic, and those that fit despite CP2026.
    wrong: Vec<String>,
}

struct Refusal {
    name: String,
    /// The code of the diagnostic about it.
    diagnostic: Option<&'static str>,
    head: Result<Option<Claim>, String>,
}

#[test]
fn refusals_fit_the_original_documents_or_are_reported() {
    let documents = [documents(), camara()].concat();
    let visit_all = move || {
        let mut tally = Tally::default();
        documents.iter().for_each(|path| visit_document(path, &mut tally));
        tally
    };
    // The validator compiles references recursively.
    let thread = std::thread::Builder::new().stack_size(256 << 20).spawn(visit_all);
    let Tally { fitting, reported, wrong } = thread.unwrap().join().unwrap();

    println!("{fitting} refusals fit, {reported} are reported, {} are neither", wrong.len());
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn camara() -> Vec<PathBuf> {
    let Some(folder) = component("COUNTERPART_CAMARA") else { return Vec::new() };
    let table = std::fs::read_to_string(root().join("tests/toolkit/corpus/camara.tsv")).unwrap();
    let files = table.lines().skip(1).filter_map(|row| row.split('\t').next());
    sample_within(files.map(|file| folder.join(file)).collect(), SAMPLED, |_| 1)
}

fn visit_document(path: &Path, tally: &mut Tally) {
    let mut contract = LoadedDocument::open(path, &Disk).unwrap().contract;
    let mut oracle = Oracle::read(path);
    let declared = oracle.operations();

    let mut refusals = Vec::new();
    for operation in std::mem::take(&mut contract.operations) {
        let method = operation.method.as_str();
        let own =
            declared.iter().find(|one| one.method == method && one.path == operation.path.text);
        let Some(own) = own.filter(|_| operation.is_served()) else { continue };
        // A diagnostic names only some of the operations that it is about.
        contract.operations = vec![operation.clone()];
        let diagnostics = undocumented_refusals(&contract);

        for (fault, (usual_status, prepared)) in faults(&contract, &operation) {
            let mut reply = reply(usual_status, prepared);
            let Some(has_content) = oracle.has_content(own, reply.status) else { continue };
            if !has_content || method == "HEAD" {
                reply.body.clear();
            }
            let status = format!("status {usual_status}");
            let diagnostic = diagnostics.iter().find(|one| one.labels[0].text.ends_with(&status));
            refusals.push(Refusal {
                name: format!("{} {method} {} {fault:?}", path.display(), own.path),
                diagnostic: diagnostic.filter(|_| prepared.is_none()).map(|one| one.code.id),
                head: oracle.check_head(own, &reply),
            });
        }
    }

    let claims: Vec<&Claim> =
        refusals.iter().filter_map(|one| one.head.as_ref().ok()?.as_ref()).collect();
    let mut violations = oracle.check_bodies(&claims).into_iter();
    for Refusal { name, diagnostic, head } in refusals {
        let has_schema = matches!(head, Ok(Some(_)));
        match (if has_schema { violations.next().unwrap() } else { head.err() }, diagnostic) {
            (None, Some("CP2026")) => tally.wrong.push(format!("{name}: a needless warning")),
            (None, _) => tally.fitting += 1,
            (Some(_), Some(_)) => tally.reported += 1,
            (Some(violation), None) => tally.wrong.push(format!("{name}: {violation}")),
        }
    }
}

/// The faults that a request can cause with the default options, each with its usual status and
/// the response that is prepared for it.
fn faults<'c>(
    contract: &'c Contract,
    operation: &Operation,
) -> BTreeMap<Fault, (u16, Option<&'c PreparedAnswer>)> {
    let can_be_invalid = |name: &String| {
        operation.parameters.iter().filter(|one| one.name.wire == *name).any(|one| {
            !matches!(contract.types.behind(&one.ty), Type::Text(text) if text.is_plain())
                || (one.presence == Presence::Required && one.place != Place::Path)
        })
    };
    let with_response = |Raised { fault, parameter, .. }| {
        let answer = operation.faults.iter().find(|answer| answer.fault == fault);
        let prepared = answer.map(|answer| &contract.answers[answer.answer.0 as usize]);
        let status = match fault {
            Fault::Parameter if parameter.as_ref().is_some_and(can_be_invalid) => 400,
            Fault::Unreadable | Fault::Shape | Fault::Constraint => 400,
            Fault::Unauthenticated => 401,
            Fault::Denied => 403,
            Fault::NotAcceptable if prepared.is_some() => 406,
            Fault::TooLarge => 413,
            Fault::MediaType => 415,
            Fault::Panic => 500,
            _ => return None,
        };
        Some((fault, (status, prepared)))
    };
    raised(operation, &contract.types).into_iter().filter_map(with_response).collect()
}

fn reply(usual_status: u16, prepared: Option<&PreparedAnswer>) -> Reply {
    let status = prepared.map_or(usual_status, |prepared| prepared.status);
    let mut headers = HeaderMap::new();
    let mut add = |name: &str, value: &str| {
        headers.insert(name.parse::<HeaderName>().unwrap(), value.parse().unwrap());
    };
    add("x-request-id", "7");
    if status == 401 {
        add("www-authenticate", "Bearer");
    }

    let Some(prepared) = prepared else {
        add("content-type", "application/problem+json");
        let problem = json!({
            "type": "about:blank", "title": "Error", "status": status, "detail": DETAIL, "instance": "/a",
        });
        return Reply { status, headers, body: problem.to_string().into() };
    };
    prepared.headers.iter().for_each(|(name, value)| add(name, value));
    let body = prepared.media_type.as_ref().map(|media_type| {
        add("content-type", media_type);
        match prepared.members.as_slice() {
            _ if media_type.starts_with("text/plain") => DETAIL.to_owned(),
            [(name, whole)] if name.is_empty() => value(whole).to_string(),
            members => object(members).to_string(),
        }
    });
    Reply { status, headers, body: body.unwrap_or_default().into() }
}

fn object(members: &[(String, FaultSource)]) -> Value {
    members.iter().map(|(name, source)| (name.clone(), value(source))).collect()
}

fn value(source: &FaultSource) -> Value {
    match source {
        FaultSource::Literal(literal) => serde_json::from_str(&literal.to_json()).unwrap(),
        FaultSource::DetailUpTo(most) => {
            json!(DETAIL.chars().zip(0..*most).map(|(one, _)| one).collect::<String>())
        }
        FaultSource::Instance => json!("/a"),
        FaultSource::RequestId => json!("7"),
        FaultSource::Pointer => json!("/name"),
        FaultSource::Place => json!(["body", "name"]),
        FaultSource::Object(members) => object(members),
        FaultSource::Violations(ViolationForm::Sentences) => json!([DETAIL]),
        FaultSource::Violations(ViolationForm::Objects(members)) => json!([object(members)]),
        FaultSource::Violations(ViolationForm::ByProperty) => json!({ "name": ["is required"] }),
        FaultSource::Detail | FaultSource::Violations(ViolationForm::Joined) => json!(DETAIL),
    }
}
