//! Rules about requests that are invalid or hostile.

use std::slice::from_ref;

use counterpart_conform::http::{Request, Response};
use counterpart_conform::{Case, Side, Validator, cases};
use counterpart_model::Content;
use serde_json::{Value, json};

use crate::change::Change;
use crate::session::{Blocked, Checked, Session, post};

/// Nesting that ends programs which parse recursively without a limit.
const DEEP: usize = 100_000;

/// More than any control plane sends: 1000 changes with all texts at their limits.
const LARGE: usize = 24 << 20;

/// Maximum number of accepted faults that are listed.
const LISTED: usize = 8;

/// Beginnings of names that have a meaning in paths, SQL, shells and logs. A name of this run
/// follows, so that a vulnerable provisioner does not overwrite or remove anything that exists.
const HOSTILE: &[&str] = &[
    "../",
    "/tmp/",
    "a/b\\c",
    "'\"; SELECT 1; --",
    "$(true)`true`",
    "--help",
    "%2e%2e%2f%00",
    "{{7*7}}${jndi:ldap://127.0.0.1/a}",
    "\u{0}\r\n\u{1b}[2J",
    "\u{202e}\u{feff}\u{1f600}",
];

/// The variants of valid requests to plan, apply and inspect, with the path of each.
pub(super) fn variants(session: &Session<'_>) -> Vec<(&'static str, Case)> {
    // The limits of a list are derived from one of its items.
    let resource =
        Change { unresolved: vec!["setting".to_owned()], ..session.new_resource("invalid") };
    let pair = session.fixture.pair();
    // A provisioner that accepts 1001 changes must not create 1001 resources.
    let removal = session.change_set(pair, &[session.new_resource("invalid").removed()]);
    let set = session.change_set(pair, from_ref(&resource));
    let inspection = session.inspect_request(pair, &[resource]);
    let validator = Validator::new(&session.document.contract.types, Side::Request);
    let mut variants = Vec::new();
    for (path, body) in [("/plan", &set), ("/apply", &removal), ("/inspect", &inspection)] {
        let media =
            session.operation(path).and_then(|operation| operation.body.as_ref()?.media.first());
        if let Some(Content::Json(ty)) = media.map(|media| &media.content) {
            variants.extend(cases(&validator, ty, body).into_iter().map(|case| (path, case)));
        }
    }
    variants.retain(|(path, _)| *path != "/inspect" || session.has_inspect);
    variants
}

/// An invalid request.
struct Fault {
    request: Request,
    description: String,
    /// Whether only our contract forbids it, and not the reference of the API.
    is_ruling: bool,
}

pub(super) fn faults(session: &mut Session<'_>) -> Checked {
    let mut faults = Vec::new();
    for (path, case) in variants(session) {
        let Some(violation) = &case.fault else { continue };
        let change = &case.value["changes"][0];
        let has_no_settings =
            change["action"] == "created" && change.get("spec") == Some(&Value::Null);
        let has_odd_kind = case.value["resources"][0]["kind"]
            .as_str()
            .is_some_and(|kind| kind != session.fixture.kind);
        let request = post(path, &case.value);
        faults.push(Fault {
            request,
            description: format!("{path}: {violation}"),
            is_ruling: has_no_settings || has_odd_kind,
        });
    }
    faults.extend(["/plan", "/apply", "/inspect"].map(|path| Fault {
        request: post(path, "{\"applicationId\":"),
        description: format!("{path}: the JSON is truncated"),
        is_ruling: false,
    }));
    session.subject = Some("P-70");
    let mut successful = Vec::new();
    let mut accepted = Vec::new();
    let mut crashing = Vec::new();
    for fault in faults {
        let response = session.send(&fault.request)?;
        if matches!(response.status, 200 | 202) {
            let is_forbidden = !fault.is_ruling && !is_failure(session, &response)?;
            if is_forbidden { successful.push(fault) } else { accepted.push(fault) }
        } else if response.status >= 500
            && (session.has_inspect || fault.request.path != "/inspect")
        {
            crashing.push(fault);
        }
    }
    report(session, "P-70", "these requests succeed", &successful);
    report(session, "P-78", "these requests are treated as valid", &accepted);
    report(session, "P-79", "these requests cause a server error", &crashing);
    Ok(())
}

/// Whether a response with status 200 or 202 amounts to a refusal.
fn is_failure(session: &mut Session<'_>, response: &Response) -> Checked<bool> {
    let body = session.final_body(response)?;
    let results = body["results"].as_array().filter(|results| !results.is_empty());
    let is_unknown =
        results.is_some_and(|results| results.iter().all(|result| result["state"] == "unknown"));
    Ok(body["outcome"] == "failed" || is_unknown)
}

fn report(session: &mut Session<'_>, id: &'static str, heading: &str, faults: &[Fault]) {
    let Some(first) = faults.first() else { return };
    let mut lines: Vec<String> =
        faults.iter().take(LISTED).map(|fault| format!("- {}", fault.description)).collect();
    if faults.len() > LISTED {
        lines.push(format!("and {} more", faults.len() - LISTED));
    }
    session.violate(id, format!("{heading}:\n{}", lines.join("\n")), &first.request);
}

/// Only provisioners that are written with the starter have its problem type.
pub(super) fn every_violation(session: &mut Session<'_>) -> Checked {
    let mut body =
        session.change_set(session.fixture.pair(), &[session.new_resource("violations")]);
    body["applicationId"] = json!("no UUID");
    body["changes"][0]["id"] = json!("x".repeat(256));
    let request = post("/plan", body);
    let response = session.send(&request)?;
    let problem = response.json().unwrap_or_default();
    if !problem["type"].as_str().is_some_and(|ty| ty.ends_with("/provisioner/malformed-change-set"))
    {
        return Err(Blocked("the provisioner isn't built with the starter".to_owned()));
    }
    let count = problem["violations"].as_array().map_or(0, Vec::len);
    session
        .require("P-71", count == 2, &request, || format!("expected 2 violations, found {count}"));
    if let Err(mismatch) = session.compare(&request, &response) {
        session.violate("P-71", mismatch, &request);
    }
    Ok(())
}

pub(super) fn duplicate_properties(session: &mut Session<'_>) -> Checked {
    let body = session
        .change_set(session.fixture.pair(), &[session.new_resource("duplicate")])
        .to_string();
    let body = body.replacen('{', "{\"kind\":\"tool\",", 1);
    let request = post("/plan", body);
    let response = session.send(&request)?;
    session.require("P-73", !matches!(response.status, 200 | 202), &request, || {
        "a change set with two different `kind` properties is accepted".to_owned()
    });
    Ok(())
}

pub(super) fn hostile_names(session: &mut Session<'_>) -> Checked {
    session.subject = Some("P-77");
    let resource = session.new_resource("hostile");
    for (number, text) in HOSTILE.iter().enumerate() {
        let named = Change { id: format!("{text}{}", resource.id), ..resource.clone() };
        let mut set = session.new_resource(&format!("hostile-{number}"));
        for value in
            set.spec.iter_mut().flat_map(|spec| spec.values_mut()).filter(|value| value.is_string())
        {
            *value = Value::from(named.id.as_str());
        }
        // Either outcome is fine, as long as the provisioner reports one, and the bystanders stay.
        let changes = [named, set];
        session.ignore(&changes);
        session.apply(&changes)?;
    }
    Ok(())
}

pub(super) fn excessive(session: &mut Session<'_>) -> Checked {
    let probe = post("/plan", "{}");
    session.send(&probe)?;
    let deep = format!("{{\"changes\":{}{}}}", "[".repeat(DEEP), "]".repeat(DEEP));
    let large = format!("{{\"changes\":\"{}\"}}", "x".repeat(LARGE));
    for (text, name) in
        [(deep, "a request with 100,000 nested arrays"), (large, "a 24 MiB request")]
    {
        let request = post("/plan", text);
        // The connection may be closed before the whole request is sent.
        let _ = session.client.send(&request);
        if let Err(error) = session.client.send(&probe) {
            session.violate(
                "P-74",
                format!("after {name}, the provisioner no longer responds: {error}"),
                &request,
            );
            return Ok(());
        }
    }
    Ok(())
}
