//! Rules about kinds and types that the provisioner does not handle.

use std::slice::from_ref;

use crate::change::Call;
use crate::session::{Cause, Checked, Session, post};

const UNKNOWN: &str = "conformance-unknown";

pub(super) fn unknown_type(session: &mut Session<'_>) -> Checked {
    let kind = session.fixture.kind.clone();
    refuse(session, "P-40", (&kind, UNKNOWN))
}

pub(super) fn other_kind(session: &mut Session<'_>) -> Checked {
    let kind = if session.fixture.kind == "target" { "tool" } else { "target" };
    let resource_type = session.fixture.resource_type.clone();
    refuse(session, "P-41", (kind, &resource_type))
}

fn refuse(session: &mut Session<'_>, id: &'static str, pair: (&str, &str)) -> Checked {
    // A change of another type must not reach the resource with the same id.
    let [old, doomed] =
        ["pair-old", "pair-doomed"].map(|name| session.new_resource(&format!("{name}-{}", pair.0)));
    let _ = session.prepare(&[old.clone(), doomed.clone()]);
    let mut resources = vec![session.new_resource("pair"), old.updated(&session.fixture.second)];
    resources.extend((!session.is_violated("P-22")).then(|| doomed.removed()));
    session.watch(&resources);
    session.subject = Some(id);
    for call in Call::BOTH {
        let request = post(call.path(), session.change_set(pair, &resources));
        let response = session.send(&request)?;
        let work = session.follow(&request, &resources, &response)?;
        session.audit(&Cause { rule: id, event: "a request for another type", request: &request });
        let is_failed =
            resources.iter().all(|resource| work.change_succeeded(resource) != Some(true));
        session.require(id, !work.succeeded() && is_failed, &request, || {
            format!("`{}` succeeds for {}/{}", call.path(), pair.0, pair.1)
        });
    }
    Ok(())
}

pub(super) fn inspection(session: &mut Session<'_>) -> Checked {
    let kind = session.fixture.kind.clone();
    let resource = session.new_resource("pair-inspected");
    let _ = session.prepare(from_ref(&resource));
    session.subject = Some("P-42");
    let (request, results) = session.inspect_pair((&kind, UNKNOWN), &[resource])?;
    let state = results.first().map_or_default(|result| result["state"].clone());
    session.require("P-64", state != "present", &request, || {
        "a resource of an unknown type is reported as present because a resource of another type \
         has the same id"
            .to_owned()
    });
    session.require("P-42", state != "absent", &request, || format!("the state is {state}"));
    Ok(())
}

/// A failed outcome usually repeats the unknown type.
pub(super) fn description(session: &mut Session<'_>) -> Checked {
    let name = format!("\u{1b}[31m{}\r\n\u{202e}", "x".repeat(240));
    let kind = session.fixture.kind.clone();
    let resources = [session.new_resource("text")];
    let request = post("/plan", session.change_set((&kind, &name), &resources));
    session.subject = Some("P-75");
    let response = session.send(&request)?;
    let work = session.follow(&request, &resources, &response)?;
    let texts: Vec<&str> = work
        .results()
        .iter()
        .chain([&work.body])
        .filter_map(|part| part["description"].as_str())
        .collect();
    session.require(
        "P-75",
        !texts.iter().any(|text| text.contains(['\u{1b}', '\r', '\u{202e}'])),
        &request,
        || "a description includes the control characters from `resourceType`".to_owned(),
    );
    session.require(
        "P-75",
        !texts.iter().any(|text| text.contains(&"x".repeat(240))),
        &request,
        || "a description includes the entire `resourceType`".to_owned(),
    );
    Ok(())
}
