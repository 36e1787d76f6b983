//! Rules about changes that are made.

use std::slice::from_ref;

use counterpart_conform::http::SendError;

use crate::change::{Call, Change};
use crate::session::{Blocked, Checked, Session};

pub(super) fn repeated(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("repeat");
    let first = session.apply(from_ref(&resource))?;
    if !first.succeeded() {
        let hint = "`--fixture` selects another type and other settings";
        let message = format!("a resource with the `good` settings cannot be created: {}\n{hint}", first.reason());
        session.violate("P-30", message, &first.request);
        session.creation_failure = Some(Blocked("no resource can be created; see P-30".to_owned()));
        return Ok(());
    }
    let before = session.inspect_one(&resource).ok();
    let again = session.apply(from_ref(&resource))?;
    session
        .require("P-30", again.succeeded(), &again.request, || format!("the second request fails: {}", again.reason()));
    let after = session.inspect_one(&resource).ok();
    session.require("P-30", before == after, &again.request, || "the second request changes the resource".to_owned());
    Ok(())
}

pub(super) fn without_plan(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("unplanned");
    let work = session.run(Call::Apply, from_ref(&resource))?;
    session.require("P-23", work.succeeded(), &work.request, || format!("the request fails: {}", work.reason()));
    Ok(())
}

pub(super) fn removed_twice(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("removed");
    session.prepare(from_ref(&resource))?;
    for time in ["first", "second"] {
        let work = session.apply(&[resource.with("removed", None)])?;
        session.require("P-31", work.succeeded(), &work.request, || {
            format!("the {time} removal fails: {}", work.reason())
        });
    }
    Ok(())
}

pub(super) fn updated(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("updated");
    session.prepare(from_ref(&resource))?;
    let updated = resource.with("updated", Some(&session.fixture.second));
    let work = session.apply(from_ref(&updated))?;
    session.require("P-33", work.succeeded(), &work.request, || format!("the update fails: {}", work.reason()));
    if let Ok((_, state)) = session.inspect_one(&updated) {
        let other = differing_setting(&updated, &state);
        session.require("P-33", other.is_none(), &work.request, || {
            format!("after the update, `{}` does not have the new value", other.unwrap_or_default())
        });
    }
    let work = session.apply(&[updated.with("created", updated.spec.as_ref())])?;
    session.require("P-32", work.succeeded(), &work.request, || format!("the request fails: {}", work.reason()));
    Ok(())
}

/// A setting that is reported with another value than the applied one.
pub(super) fn differing_setting(change: &Change, state: &serde_json::Value) -> Option<String> {
    let (wanted, found) = (change.spec.as_ref()?, state["spec"].as_object()?);
    let differs = |(name, value): &(&String, &serde_json::Value)| found.get(*name).is_some_and(|found| found != *value);
    wanted.iter().find(differs).map(|(name, _)| name.clone())
}

pub(super) fn concurrent(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("concurrent");
    session.plan(from_ref(&resource))?;
    let request = session.request(Call::Apply, from_ref(&resource));
    let client = session.client;
    let responses = std::thread::scope(|scope| {
        let threads = [(), ()].map(|()| scope.spawn(|| client.send(&request)));
        threads.map(|thread| thread.join().unwrap_or_else(|_| Err(SendError::Broken("the request failed".to_owned()))))
    });
    session.subject = Some("P-34");
    for response in responses {
        let response = session.receive(&request, response)?;
        let work = session.follow(&request, from_ref(&resource), &response)?;
        session.require("P-34", work.succeeded(), &request, || format!("one of the requests fails: {}", work.reason()));
    }
    Ok(())
}

/// A resource with the settings with which the work fails.
fn failing_resource(session: &Session<'_>, name: &str) -> Checked<Change> {
    let failing = session.fixture.failing.as_ref();
    let failing = failing.ok_or_else(|| Blocked("the fixture has no `failing` settings".to_owned()))?;
    Ok(session.new_resource(name).with("created", Some(failing)))
}

pub(super) fn failing(session: &mut Session<'_>) -> Checked {
    let resource = failing_resource(session, "failing")?;
    session.subject = Some("P-35");
    let work = session.apply(&[resource])?;
    session.require("P-35", !work.succeeded(), &work.request, || {
        "the outcome of the `failing` settings is `succeeded`".to_owned()
    });
    Ok(())
}

pub(super) fn one_failing(session: &mut Session<'_>) -> Checked {
    let (good, failing) = (session.new_resource("good"), failing_resource(session, "bad")?);
    session.subject = Some("P-36");
    // The session checks that each change has a result.
    session.apply(&[failing, good]).map(drop)
}

pub(super) fn order(session: &mut Session<'_>) -> Checked {
    let pair = |name: &str| {
        let other = format!("{name}-2");
        (session.new_resource(name), failing_resource(session, &other).unwrap_or_else(|_| session.new_resource(&other)))
    };
    let ((early, after), (late, before)) = (pair("early"), pair("late"));
    // A missing result next to a failing change has a rule of its own.
    session.subject = session.fixture.failing.as_ref().map(|_| "P-36");
    let forward = session.apply(&[early.clone(), after])?;
    let backward = session.apply(&[before, late.clone()])?;
    let outcomes = forward.change_succeeded(&early).zip(backward.change_succeeded(&late));
    let (first, last) = outcomes.ok_or_else(|| Blocked("a change has no result".to_owned()))?;
    session.require("P-14", first == last, &backward.request, || {
        "a good change has another outcome at the end of a change set than at its beginning".to_owned()
    });
    Ok(())
}

pub(super) fn two_environments(session: &mut Session<'_>) -> Checked {
    let one = session.new_resource("twice");
    let other = Change { environment: Some(format!("{}-2", session.fixture.environment)), ..one.clone() };
    session.subject = Some("P-15");
    let work = session.apply(&[one.clone(), other.clone()])?;
    session.require("P-15", work.succeeded(), &work.request, || format!("the request fails: {}", work.reason()));
    session.apply(&[one.with("removed", None)])?;
    let (request, state) = session.inspect_one(&other)?;
    session.require("P-15", state["state"] != "absent", &request, || {
        "the removal from one environment also removes the resource of the other".to_owned()
    });
    Ok(())
}

/// Outputs are checked in every response; this makes sure that there are some.
pub(super) fn sensitive_outputs(session: &mut Session<'_>) -> Checked {
    if session.fixture.sensitive.is_empty() {
        return Err(Blocked("the fixture names no `sensitive` outputs".to_owned()));
    }
    let work = session.prepare(&[session.new_resource("secret")])?;
    let has_secret = |result: &serde_json::Value| {
        session.fixture.sensitive.iter().any(|name| !result["outputs"][name.as_str()].is_null())
    };
    if work.results().iter().any(has_secret) {
        return Ok(());
    }
    Err(Blocked("no change has an output that the fixture names in `sensitive`".to_owned()))
}

pub(super) fn outputs(session: &mut Session<'_>) -> Checked {
    if session.fixture.outputs.is_none() {
        return Err(Blocked("the fixture has no schema for `outputs`".to_owned()));
    }
    session.prepare(&[session.new_resource("outputs")]).map(drop)
}
