//! Rules about valid requests at the limits of the contract.

use std::slice::from_ref;

use serde_json::Value;

use super::invalid::variants;
use crate::change::Change;
use crate::session::{Checked, Session, post};

/// The limit of changes and resources in a request.
const MOST_ENTRIES: usize = 1000;
/// More than a usual page or batch. Each removal can take a while, even if there is nothing to
/// remove.
const APPLIED_ENTRIES: usize = 101;

pub(super) fn accepted(session: &mut Session<'_>) -> Checked {
    session.subject = Some("P-72");
    for (path, case) in variants(session) {
        // Derived lists have numbered kinds and environments; `long_lists` sends realistic ones.
        // The contract takes any text for the kind of an inspection, but control planes only send
        // those of change sets.
        let is_long = |list: &Value| list.get(1).is_some();
        let has_odd_kind = case.value["resources"][0]["kind"]
            .as_str()
            .is_some_and(|kind| kind != session.fixture.kind);
        if path == "/apply"
            || case.fault.is_some()
            || has_odd_kind
            || is_long(&case.value["changes"])
            || is_long(&case.value["resources"])
        {
            continue;
        }
        let request = post(path, &case.value);
        let response = session.send(&request)?;
        session.require("P-72", response.status < 300, &request, || {
            format!("`{path}` refuses a valid request with status {}", response.status)
        });
        // Texts that are repeated with a few more words break the limits of the response.
        let change = &case.value["changes"][0];
        if let Some(id) = change["id"].as_str().filter(|_| matches!(response.status, 200 | 202)) {
            let change = session.new_resource("limit").at(change["environment"].as_str(), id);
            session.follow(&request, &[change], &response)?;
        }
    }
    long_lists(session)?;
    // Limits count characters, not bytes.
    plan_long_id(session, "é")
}

/// The reference does not say whether a character outside the basic plane counts once or twice.
pub(super) fn code_points(session: &mut Session<'_>) -> Checked {
    session.subject = Some(if session.is_violated("P-72") { "P-72" } else { "P-76" });
    plan_long_id(session, "😀")
}

fn plan_long_id(session: &mut Session<'_>, character: &str) -> Checked {
    let change = [Change { id: character.repeat(255), ..session.new_resource("limit") }];
    session.ignore(&change);
    session.plan(&change).map(drop)
}

/// The existing resource comes last, where a provisioner that reads a single page misses it.
fn long_lists(session: &mut Session<'_>) -> Checked {
    let existing = session.new_resource("many");
    let mut resources: Vec<Change> =
        (1..MOST_ENTRIES).map(|number| session.new_resource(&format!("many-{number}"))).collect();
    session.ignore(&resources);
    resources.push(existing.clone());
    session.prepare(from_ref(&existing))?;
    if !session.is_violated("P-22") {
        session.plan(&resources.iter().map(Change::removed).collect::<Vec<_>>())?;
    }
    if session.require_inspections().is_ok() && !session.is_violated("P-65") {
        let (request, results) = session.inspect(&resources)?;
        session.require(
            "P-65",
            results.last().is_none_or(|last| last["state"] != "absent"),
            &request,
            || format!("the last of {MOST_ENTRIES} resources exists, but is reported as absent"),
        );
    }
    let removals: Vec<Change> =
        resources.iter().skip(MOST_ENTRIES - APPLIED_ENTRIES).map(Change::removed).collect();
    session.apply(&removals).map(drop)
}
