//! Rules about inspections.

use std::slice::from_ref;

use counterpart_provisioner_protocol::{DAMAGE, is_same};
use serde_json::{Value, json};

use crate::change::{Call, Change, Settings};
use crate::session::{Blocked, Checked, Session};
use crate::state::State;

pub(super) fn never_created(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("never");
    for (rule, message) in
        [("P-64", "the state is `present`"), ("P-66", "inspecting the resource created it")]
    {
        let (request, state) = session.inspect_one(&resource)?;
        if state["state"] == "present" {
            session.violate(rule, message, &request);
            session.remove_later(&resource);
            break;
        }
    }
    Ok(())
}

/// The session compares the settings after each change.
pub(super) fn created(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("present");
    session.prepare(from_ref(&resource))?;
    let (request, result) = session.inspect_one(&resource)?;
    let is_blank = result["spec"].as_object().is_some_and(Settings::is_empty)
        && !session.fixture.good.is_empty();
    session.require("P-69", !is_blank, &request, || {
        "no settings are reported, so drift can't be detected".to_owned()
    });
    Ok(())
}

pub(super) fn repeated(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("again");
    // The first inspection after the creation has to be that of this scenario.
    session.ignore(from_ref(&resource));
    session.prepare(from_ref(&resource))?;
    let (_, first) = session.inspect_one(&resource)?;
    // Other requests in between must not make a difference either. To a provisioner, the last looks
    // like drift.
    let never = session.new_resource("never");
    for between in [never.clone(), never, resource.updated(&session.fixture.second)] {
        session.inspect_one(&between)?;
        let (request, later) = session.inspect_one(&resource)?;
        let states = State::read(&resource, &first).zip(State::read(&resource, &later));
        if let Some(difference) = states.and_then(|(first, later)| later.change_since(&first, None))
        {
            session.violate(
                "P-66",
                format!("between two inspections, the resource {difference}"),
                &request,
            );
        }
    }
    Ok(())
}

/// After drift, a request has other settings than the resource. The kit cannot cause drift, so it
/// changes the request.
pub(super) fn real_settings(session: &mut Session<'_>) -> Checked {
    let good = &session.fixture.good;
    let second = &session.fixture.second;
    let resource = session.new_resource("real");
    session.prepare(from_ref(&resource))?;
    session.require_inspections()?;
    // Each request is sent before and after the update, because a cache may have the whole request
    // as its key.
    let compare_all = |session: &mut Session<'_>, applied: &Settings| {
        [good, second]
            .into_iter()
            .try_for_each(|asked| compare(session, &resource.updated(asked), applied))
    };
    compare_all(session, good)?;
    ask_for_invented_values(session, &resource, good, second)?;
    // If the update has no effect, the old settings are the real ones.
    session.prepare(&[resource.updated(second)])?;
    if session.is_violated("P-33") {
        return Ok(());
    }
    compare_all(session, second)?;
    ask_for_invented_values(session, &resource, second, good)
}

/// Inspects a resource with a value that it never had, in each of the applied settings and of the
/// others.
fn ask_for_invented_values(
    session: &mut Session<'_>,
    resource: &Change,
    applied: &Settings,
    others: &Settings,
) -> Checked {
    for (name, value) in
        applied.iter().chain(others.iter().filter(|(name, _)| !applied.contains_key(*name)))
    {
        let Some(invented) = invent(value) else { continue };
        let mut asked = applied.clone();
        asked.insert(name.clone(), invented.clone());
        let (request, result) = session.try_inspection(&resource.updated(&asked))?;
        // A flag that is not set can have either value.
        let is_evidence = applied.contains_key(name) || !value.is_boolean();
        let reported = result.as_ref().and_then(|result| result["spec"].get(name));
        session.require("P-81", !(is_evidence && reported == Some(&invented)), &request, || {
            format!("`{name}` is reported with the value from the request, which was never applied")
        });
    }
    Ok(())
}

/// Inspects a resource with any settings, and expects the applied ones.
fn compare(session: &mut Session<'_>, asked: &Change, applied: &Settings) -> Checked {
    let (request, result) = session.inspect_one(asked)?;
    if session.is_violated("P-65") {
        return Ok(());
    }
    session.require("P-81", result["state"] != "absent", &request, || {
        "the resource is reported as absent when the request's settings differ from the applied \
         settings"
            .to_owned()
    });
    let is_wrong = |(name, value): &(&String, &Value)| {
        result["spec"].get(name).is_some_and(|found| !is_same(value, found))
    };
    if let Some((name, _)) = applied.iter().find(is_wrong) {
        let message =
            format!("`{name}` is reported with a value that differs from the last applied value");
        session.violate("P-81", message, &request);
    }
    Ok(())
}

/// A value of the same shape that no resource has.
fn invent(value: &Value) -> Option<Value> {
    Some(match value {
        Value::String(text) => json!(format!("{text}-drifted")),
        Value::Bool(flag) => json!(!flag),
        Value::Number(number) => json!(number.as_i64().unwrap_or_default().wrapping_add(7919)),
        Value::Array(items) => items
            .iter()
            .cloned()
            .chain([items.first().and_then(invent).unwrap_or_else(|| json!("drifted"))])
            .collect(),
        Value::Object(properties) => {
            let (name, invented) =
                properties.iter().find_map(|(name, value)| Some((name, invent(value)?)))?;
            let mut properties = properties.clone();
            properties.insert(name.clone(), invented);
            properties.into()
        }
        Value::Null => return None,
    })
}

/// Treats each text among the settings as a control plane treats a reference: the plan has a
/// placeholder, the apply has the value, and the inspection has neither.
pub(super) fn references(session: &mut Session<'_>) -> Checked {
    let good = &session.fixture.good;
    let names: Vec<&String> =
        good.iter().filter(|(_, value)| value.is_string()).map(|(name, _)| name).collect();
    if names.is_empty() {
        return Err(Blocked("none of the `good` settings is a string".to_owned()));
    }
    if session.is_violated("P-65") {
        return Err(Blocked("inspections report wrong settings; see P-65".to_owned()));
    }
    for (number, name) in names.into_iter().enumerate() {
        let resource = session.new_resource(&format!("reference-{number}"));
        if !session.plan(&[resource.clone().with_placeholder(name)])?.succeeded() {
            // No control plane would go on to apply this.
            continue;
        }
        session.prepare(from_ref(&resource))?;
        let mut asked = good.clone();
        asked.remove(name);
        let (request, result) = session.inspect_one(&resource.updated(&asked))?;
        session.require("P-82", result["spec"].get(name).is_none(), &request, || {
            format!(
                "`{name}` is reported, although it was a reference and the request does not \
                 contain it"
            )
        });
    }
    session.require_inspections()
}

pub(super) fn fewer_settings(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("fewer");
    session.prepare(from_ref(&resource))?;
    for omitted in session.fixture.good.keys() {
        let mut asked = session.fixture.good.clone();
        asked.remove(omitted);
        let (request, result) = session.inspect_one(&resource.updated(&asked))?;
        let mut reported = result["spec"].as_object().into_iter().flat_map(Settings::keys);
        if let Some(name) = reported.find(|name| !asked.contains_key(*name) && *name != DAMAGE) {
            session.violate(
                "P-67",
                format!("`{name}` is reported, although the request does not contain it"),
                &request,
            );
        }
    }
    Ok(())
}

pub(super) fn backend_down(session: &mut Session<'_>) -> Checked {
    let hooks = &session.fixture.hooks;
    let (Some(stop), Some(start)) = (&hooks.stop_backend, &hooks.start_backend) else {
        return Err(Blocked(
            "the fixture needs both `stop-backend` and `start-backend` hooks".to_owned(),
        ));
    };
    let [resource, doomed] = ["backend", "backend-removed"].map(|name| session.new_resource(name));
    session.prepare(&[resource.clone(), doomed.clone()])?;
    let new = session.new_resource("backend-new");
    session.plan(from_ref(&new))?;
    // A provisioner that ignores the errors of its backend reports these as successful.
    let changes = [doomed.removed(), new];
    let request = session.request(Call::Apply, &changes);
    session.hook("P-68", "stop-backend", stop)?;
    let inspected = session.try_inspection(&resource);
    // A provisioner may also wait for its backend, so neither a response nor the end of an
    // operation is required yet.
    let response =
        session.client.send(&request).ok().filter(|response| matches!(response.status, 200 | 202));
    session.hook("P-68", "start-backend", start)?;
    let work = response.and_then(|response| session.follow(&request, &changes, &response).ok());
    // A backend for tests may have lost its data.
    session.forget_all();
    session.settle(&request, &changes, |change| work.as_ref()?.change_succeeded(change));
    let (request, result) = inspected?;
    let state = result
        .map(|result| result["state"].clone())
        .filter(|state| state == "present" || state == "absent");
    if let Some(state) = state {
        session.violate("P-68", format!("the state is {state}"), &request);
    }
    if session.has_inspect { Ok(()) } else { session.require_inspections() }
}
