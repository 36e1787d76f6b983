//! Rules about changes that are made.

use std::slice::from_ref;

use counterpart_conform::http::SendError;

use crate::change::{Call, Change};
use crate::session::{Blocked, Checked, Session};

pub(super) fn repeated(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("repeat");
    let first = session.apply(from_ref(&resource))?;
    if !first.succeeded() {
        let hint = "use `--fixture` to test a different type or settings";
        let message = format!(
            "failed to create a resource with the `good` settings: {}\n{hint}",
            first.reason()
        );
        session.violate("P-30", message, &first.request);
        session.creation_failure = Some(Blocked("resources can't be created; see P-30".to_owned()));
        return Err(Blocked("resources can't be created; see P-30".to_owned()));
    }
    let before = session.seen(&resource).cloned();
    let again = session.apply(from_ref(&resource))?;
    session.require_success("P-30", &again, "the second request fails");
    let difference = before
        .zip(session.seen(&resource))
        .and_then(|(before, after)| after.change_since(&before, None));
    if let Some(difference) = difference {
        session.violate(
            "P-30",
            format!("after the second request, the resource {difference}"),
            &again.request,
        );
    }
    let earlier = first.outputs(&resource);
    let later = again.outputs(&resource);
    let changed: Vec<&str> = earlier
        .keys()
        .filter(|name| earlier.get(*name) != later.get(*name))
        .map(String::as_str)
        .collect();
    session.require("P-38", !again.succeeded() || changed.is_empty(), &again.request, || {
        format!("the second request changes or omits `{}`", changed.join("`, `"))
    });
    session.add_bystanders()
}

pub(super) fn without_plan(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("unplanned");
    let work = session.run(Call::Apply, from_ref(&resource))?;
    session.require_success("P-23", &work, "the request fails");
    Ok(())
}

pub(super) fn removed_twice(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("removed");
    session.prepare(from_ref(&resource))?;
    for time in ["first", "second"] {
        let work = session.apply(&[resource.removed()])?;
        session.require_success("P-31", &work, &format!("the {time} removal fails"));
    }
    Ok(())
}

pub(super) fn updated(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("updated");
    session.prepare(from_ref(&resource))?;
    let updated = resource.updated(&session.fixture.second);
    let work = session.apply(from_ref(&updated))?;
    session.require_success("P-33", &work, "the update fails");
    let again = session.apply(from_ref(&updated))?;
    session.require("P-30", again.succeeded() || !work.succeeded(), &again.request, || {
        format!("retrying an update fails: {}", again.reason())
    });
    let work = session.apply(&[updated.with("created", updated.spec.as_ref())])?;
    session.require_success("P-32", &work, "the request fails");
    Ok(())
}

/// The same creation twice, and others next to them, which a provisioner with shared state can
/// lose.
pub(super) fn concurrent(session: &mut Session<'_>) -> Checked {
    let resources = ["concurrent", "parallel-1", "parallel-2", "parallel-3"]
        .map(|name| session.new_resource(name));
    session.plan(&resources)?;
    let changes: Vec<&Change> = resources.iter().take(1).chain(&resources).collect();
    let requests: Vec<_> =
        changes.iter().map(|change| session.request(Call::Apply, from_ref(change))).collect();
    let client = session.client;
    let responses: Vec<_> = std::thread::scope(|scope| {
        let threads: Vec<_> =
            requests.iter().map(|request| scope.spawn(move || client.send(request))).collect();
        let failed = |_| Err(SendError::Broken("the request failed".to_owned()));
        threads.into_iter().map(|thread| thread.join().unwrap_or_else(failed)).collect()
    });
    session.subject = Some("P-34");
    let mut failed = Vec::new();
    for ((change, request), response) in changes.into_iter().zip(&requests).zip(responses) {
        let response = session.receive(request, response);
        let work =
            response.and_then(|response| session.follow(request, from_ref(change), &response));
        if let Some(reason) = work.map_or_else(
            |Blocked(reason)| Some(reason),
            |work| (!work.succeeded()).then(|| work.reason()),
        ) {
            session.check_running()?;
            session.violate("P-34", format!("one of the requests fails: {reason}"), request);
            failed.push(change);
        }
    }
    session.subject = None;
    if let Some(request) = requests.first() {
        session.settle(request, &resources, |change| (!failed.contains(&change)).then_some(true));
    }
    Ok(())
}

/// A resource with the settings with which the work fails.
fn failing_resource(session: &Session<'_>, name: &str) -> Checked<Change> {
    let failing = session.fixture.failing.as_ref();
    let failing =
        failing.ok_or_else(|| Blocked("the fixture has no `failing` settings".to_owned()))?;
    Ok(session.new_resource(name).with("created", Some(failing)))
}

pub(super) fn failing(session: &mut Session<'_>) -> Checked {
    let resource = failing_resource(session, "failing")?;
    session.subject = Some("P-35");
    let work = session.apply(from_ref(&resource))?;
    session.require("P-35", !work.succeeded(), &work.request, || {
        "applying the `failing` settings succeeds".to_owned()
    });
    let existing = session.new_resource("failing-update");
    session.prepare(from_ref(&existing))?;
    session.apply(&[existing.with("updated", resource.spec.as_ref())]).map(drop)
}

pub(super) fn one_failing(session: &mut Session<'_>) -> Checked {
    let good = session.new_resource("good");
    let failing = failing_resource(session, "bad")?;
    let old = session.new_resource("good-before");
    session.prepare(from_ref(&old))?;
    session.subject = Some("P-36");
    // The session checks that each change has a result, and that a rollback does not undo what has
    // succeeded.
    session.apply(&[failing.clone(), good.clone()])?;
    session.apply(&[old.updated(&session.fixture.second), failing.clone()])?;
    session.apply(&[failing, good.removed()]).map(drop)
}

pub(super) fn order(session: &mut Session<'_>) -> Checked {
    let pair = |name: &str| {
        let other = format!("{name}-2");
        (
            session.new_resource(name),
            failing_resource(session, &other).unwrap_or_else(|_| session.new_resource(&other)),
        )
    };
    let (early, after) = pair("early");
    let (late, before) = pair("late");
    // A missing result next to a failing change has a rule of its own.
    session.subject = session.fixture.failing.as_ref().map(|_| "P-36");
    let forward = session.apply(&[early.clone(), after])?;
    let backward = session.apply(&[before, late.clone()])?;
    let outcomes = forward.change_succeeded(&early).zip(backward.change_succeeded(&late));
    let (first, last) = outcomes.ok_or_else(|| Blocked("a change has no result".to_owned()))?;
    session.require("P-14", first == last, &backward.request, || {
        "a valid change's outcome depends on whether it comes first or last in the change set"
            .to_owned()
    });
    Ok(())
}

/// Outputs are checked in every response; this makes sure that there are some.
pub(super) fn sensitive_outputs(session: &mut Session<'_>) -> Checked {
    if session.fixture.sensitive.is_empty() {
        return Err(Blocked("the fixture lists no `sensitive` outputs".to_owned()));
    }
    let work = session.prepare(&[session.new_resource("secret")])?;
    let has_secret = |result: &serde_json::Value| {
        session.fixture.sensitive.iter().any(|name| !result["outputs"][name.as_str()].is_null())
    };
    if work.results().iter().any(has_secret) {
        return Ok(());
    }
    Err(Blocked("no change returned any of the fixture's `sensitive` outputs".to_owned()))
}

pub(super) fn outputs(session: &mut Session<'_>) -> Checked {
    if session.fixture.outputs.is_none() {
        return Err(Blocked("the fixture has no schema for `outputs`".to_owned()));
    }
    session.prepare(&[session.new_resource("outputs")]).map(drop)
}
