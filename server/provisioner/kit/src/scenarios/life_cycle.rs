//! Sequences of changes. The session checks the effect of each.

use std::slice::from_ref;

use super::identity::compare_outputs;
use crate::change::{Change, Settings};
use crate::session::{Cause, Checked, Session, post};

/// Each action follows each other, and every request is sent twice, with others in between. That
/// finds provisioners that skip what they believe to have done.
pub(super) fn one_resource(session: &mut Session<'_>) -> Checked {
    let good = &session.fixture.good;
    let second = &session.fixture.second;
    let resource = session.new_resource("life");
    let there = resource.updated(second);
    let back = resource.updated(good);
    let removal = resource.removed();
    // A control plane that has lost its record creates what exists, and one with an old record
    // updates what does not.
    let overwrite = resource.with("created", Some(second));
    let create = resource;
    let steps = [
        &create, &there, &back, &there, &removal, &create, &removal, &there, &create, &overwrite,
        &removal, &create,
    ];
    for (position, step) in steps.into_iter().enumerate() {
        // A removal has to work with and without a plan.
        let plan = (position != 6).then(|| session.plan(from_ref(step)).ok()).flatten();
        let work = session.apply(from_ref(step))?;
        if let Some(plan) = plan.filter(|plan| work.succeeded() && !plan.succeeded()) {
            session.violate(
                "P-24",
                format!("apply succeeds even though its plan failed: {}", plan.reason()),
                &plan.request,
            );
        }
    }
    session.require_inspections()
}

/// Both directions are needed, because either of the fixture's settings may have one that the other
/// lacks.
pub(super) fn history(session: &mut Session<'_>) -> Checked {
    let good = &session.fixture.good;
    let second = &session.fixture.second;
    compare_with_new(session, "history", good, second)?;
    // The fixture does not promise that a resource can be created with the second settings.
    let _ = compare_with_new(session, "history-back", second, good);
    Ok(())
}

/// Compares a resource that had other settings in between with a new one.
fn compare_with_new(
    session: &mut Session<'_>,
    name: &str,
    own: &Settings,
    other: &Settings,
) -> Checked {
    let resource = session.new_resource(name).with("created", Some(own));
    session.prepare(from_ref(&resource))?;
    let fresh = session.seen(&resource).cloned();
    for (steps, event) in [
        (vec![resource.updated(own)], "changing its settings and reverting them"),
        (vec![resource.removed(), resource.clone()], "removing and recreating it"),
    ] {
        let is_recreation = steps.contains(&resource.removed());
        session.prepare(&[resource.updated(other)])?;
        let mut last = None;
        for step in steps {
            last = Some(session.apply(&[step])?);
        }
        let Some(work) = last else { continue };
        // Other failures have rules of their own.
        session.require("P-39", work.succeeded() || !is_recreation, &work.request, || {
            format!("failed to recreate a removed resource: {}", work.reason())
        });
        let now = session
            .seen(&resource)
            .filter(|now| work.succeeded() && now.contradiction(&resource).is_none());
        if let Some(difference) =
            now.zip(fresh.as_ref()).and_then(|(now, fresh)| now.change_since(fresh, Some(own)))
        {
            session.violate(
                "P-39",
                format!("after {event}, the resource {difference}"),
                &work.request,
            );
        }
    }
    Ok(())
}

/// Each action at each position of a change set, next to older and younger resources.
pub(super) fn several_resources(session: &mut Session<'_>) -> Checked {
    let good = &session.fixture.good;
    let second = &session.fixture.second;
    let all = ["alpha", "bravo", "charlie", "delta", "echo"].map(|name| session.new_resource(name));
    let [alpha, bravo, charlie, delta, echo] = all.clone();
    let work = session.prepare(&[alpha.clone(), bravo.clone(), charlie.clone()])?;
    compare_outputs(
        session,
        "P-18",
        &charlie,
        &work,
        &[(&alpha, work.outputs(&alpha)), (&bravo, work.outputs(&bravo))],
    );
    let sets: [Vec<Change>; 10] = [
        vec![bravo.updated(second)],
        vec![delta.removed()],
        vec![alpha.removed()],
        vec![delta.clone(), charlie.updated(second), bravo.removed()],
        vec![charlie.removed(), alpha.clone(), delta.updated(second)],
        vec![alpha.updated(second), delta.removed(), echo.clone()],
        vec![bravo.clone(), charlie.clone(), delta.clone()],
        vec![alpha.updated(good), bravo.updated(second), echo.updated(second)],
        vec![alpha.removed(), bravo.removed(), charlie.removed()],
        // The first is gone already, which must not end the work.
        vec![alpha.removed(), delta.removed()],
    ];
    for set in &sets {
        session.apply(set)?;
    }
    session.check_outputs_stay("P-18", &echo.updated(second), |session| {
        [alpha.clone(), alpha.updated(second), alpha.removed()]
            .iter()
            .filter_map(|step| session.apply(from_ref(step)).ok())
            .last()
    })?;
    session.require_inspections()
}

/// Finds effects that came late, or reached resources of other scenarios.
pub(super) fn all_resources(session: &mut Session<'_>) -> Checked {
    let bystander = session.new_resource("bystander");
    let body = session.inspect_request(session.fixture.pair(), from_ref(&bystander));
    let request = post("/inspect", body);
    session.has_unusual_names = true;
    session.watch_all();
    session.audit(&Cause { rule: "P-18", event: "requests from other checks", request: &request });
    session.require_inspections()
}
