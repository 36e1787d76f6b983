//! Checks problems against the contract.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use counterpart_test_http::HttpMessage;

/// A problem code of the contract.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Code {
    pub status: u16,
    pub title: String,
}

/// All problem codes. They are read from the document and not from generated code, which is what is
/// tested.
///
/// # Panics
///
/// If the document cannot be read.
pub fn codes() -> &'static BTreeMap<String, Code> {
    static CODES: LazyLock<BTreeMap<String, Code>> = LazyLock::new(|| {
        let path = counterpart_test_support::root().join("contracts/provider-bundles/openapi.yaml");
        let document = counterpart_test_support::examples::yaml(&path);
        let codes =
            document["x-counterpart"]["problems"]["codes"].as_object().cloned().unwrap_or_default();
        let code = |stated: serde_json::Value| Code {
            status: stated["status"]
                .as_u64()
                .and_then(|status| status.try_into().ok())
                .expect("a status"),
            title: stated["title"].as_str().expect("a title").to_owned(),
        };
        codes.into_iter().map(|(name, stated)| (name, code(stated))).collect()
    });
    &CODES
}

/// The properties of every problem.
const MEMBERS: [&str; 6] = ["type", "title", "status", "detail", "instance", "code"];

/// Further properties of a code: required ones and optional ones.
fn members(code: &str) -> (&'static [&'static str], &'static [&'static str]) {
    match code {
        "permission_denied" => (&["reason", "correlation_id", "relation_path"], &[]),
        "provider_bundle_referenced" => (&[], &["referencing_clouds"]),
        _ => (&[], &[]),
    }
}

/// Header fields that every problem may have.
const FIELDS: [&str; 5] = ["connection", "content-length", "content-type", "date", "x-request-id"];

/// Checks that a response is the problem with this code, with exactly the documented properties and
/// header fields.
///
/// # Panics
///
/// If it is not.
pub fn check_problem(name: &str, answer: &HttpMessage, path: &str, code: &str) {
    let stated =
        codes().get(code).unwrap_or_else(|| panic!("{name}: the contract has no code {code}"));
    assert_eq!((answer.status(), &*answer.code()), (stated.status, code), "{name}: {answer:?}");
    assert_eq!(answer.header("content-type"), Some("application/problem+json"), "{name}");
    let json = answer.json();
    assert_eq!(
        json["type"],
        format!("https://errors.example.com/{}", code.replace('_', "-")),
        "{name}"
    );
    assert_eq!(
        (&json["title"], &json["status"]),
        (&stated.title.clone().into(), &stated.status.into()),
        "{name}"
    );
    assert_eq!(json["instance"], path, "{name}");
    assert!(
        json["detail"].as_str().is_some_and(|detail| !detail.is_empty()),
        "{name}: it says nothing"
    );
    let (needed, allowed) = members(code);
    let needed: BTreeSet<_> = MEMBERS.iter().chain(needed).copied().collect();
    let found: BTreeSet<_> =
        json.as_object().expect("an object").keys().map(String::as_str).collect();
    let missing: Vec<_> = needed.difference(&found).collect();
    let strange: Vec<_> =
        found.difference(&needed).filter(|name| !allowed.contains(name)).collect();
    assert!(
        missing.is_empty() && strange.is_empty(),
        "{name}: {missing:?} are missing, {strange:?} are too many"
    );
    check_fields(name, answer, code);
}

fn check_fields(name: &str, answer: &HttpMessage, code: &str) {
    assert!(
        answer.header("x-request-id").is_some_and(|id| !id.is_empty()),
        "{name}: no id of the request"
    );
    let challenge = (code == "unauthenticated").then_some("Bearer");
    assert_eq!(answer.header("www-authenticate"), challenge, "{name}");
    for (field, value) in &answer.headers {
        let known = FIELDS.iter().any(|own| own.eq_ignore_ascii_case(field));
        let is_challenge = challenge.is_some() && field.eq_ignore_ascii_case("www-authenticate");
        assert!(known || is_challenge, "{name}: {field}: {value} is too much");
    }
}
