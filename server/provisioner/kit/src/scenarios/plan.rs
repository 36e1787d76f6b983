//! Rules about plans.

use std::slice::from_ref;

use crate::change::{Call, Change};
use crate::session::{Blocked, Checked, Session, post};

pub(super) fn paths(session: &mut Session<'_>) -> Checked {
    for call in Call::BOTH {
        // The body is invalid, so that nothing is applied.
        let request = post(call.path(), "{}");
        let response = session.send(&request)?;
        if matches!(response.status, 300..=399 | 404 | 405 | 501) {
            session.violate(
                "P-01",
                format!("`{}` returns status {}", call.path(), response.status),
                &request,
            );
            let reason = format!("`POST {}` isn't implemented", call.path());
            session.give_up(reason.clone());
            return Err(Blocked(reason));
        }
    }
    Ok(())
}

/// The names are as different in bytes as they are similar to people.
pub(super) fn unusual_names(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("name");
    let named = |id: &str, environment: Option<&str>| {
        resource.at(environment, format!("{}{id}", resource.id))
    };
    let changes = [named(" Cafe\u{301} 😀", Some("Te\u{301}st")), named(" Café 😀", Some("Tést"))];
    let ordinary = [session.new_resource("one"), session.new_resource("two"), named("-tool", None)];
    session.ignore(&[changes.as_slice(), &ordinary].concat());
    session.plan(&ordinary)?;
    session.has_unusual_names = true;
    session.plan(&changes).map(drop)
}

/// Plans every action for resources that exist and for some that do not.
pub(super) fn changes_nothing(session: &mut Session<'_>) -> Checked {
    let good = &session.fixture.good;
    let second = &session.fixture.second;
    let [old, other, new, missing] =
        ["plan", "plan-other", "plan-new", "plan-missing"].map(|name| session.new_resource(name));
    session.prepare(&[old.clone(), other.clone()])?;
    session.apply(&[other.updated(second)])?;
    let mut sets = vec![
        vec![new.clone()],
        vec![old.updated(second)],
        vec![old.with("created", Some(second))],
        vec![other.updated(good)],
        vec![old.removed()],
        vec![missing.updated(second)],
        vec![missing.removed()],
        vec![new.clone(), old.updated(second), other.removed()],
        vec![old.removed(), other.removed(), missing.clone()],
    ];
    sets.extend(
        session
            .fixture
            .failing
            .iter()
            .map(|failing| vec![other.updated(failing), old.updated(second)]),
    );
    if !session.is_violated("P-21") {
        sets.extend(
            [old.updated(second), new]
                .into_iter()
                .filter_map(with_placeholder)
                .map(|change| vec![change]),
        );
    }
    for set in &sets {
        // The first plan may prepare what the second completes. A plan that is refused must not
        // change anything either.
        if let (Ok(first), Ok(again)) = (session.plan(set), session.plan(set)) {
            // Not all effects show in an inspection: a plan may also take a lock, or reserve a
            // name.
            session.require(
                "P-20",
                again.succeeded() || !first.succeeded(),
                &again.request,
                || format!("a successful plan fails when it's run again: {}", again.reason()),
            );
        }
    }
    // What a plan has prepared must not be carried out by the next apply, of another resource or of
    // the same.
    session.blame("P-20");
    session.apply(&[session.new_resource("plan-later")])?;
    session.plan(&[old.updated(second)])?;
    session.apply(&[old.updated(good)])?;
    let plans = [old.clone(), old.updated(second), old.removed()];
    session.check_outputs_stay("P-20", &old, |session| {
        plans.iter().filter_map(|plan| session.plan(from_ref(plan)).ok()).last()
    })?;
    session.require_inspections()
}

/// The change with a placeholder in place of one of its settings.
fn with_placeholder(change: Change) -> Option<Change> {
    let spec = change.spec.as_ref()?;
    let name =
        spec.iter().find(|(_, value)| value.is_string()).or_else(|| spec.iter().next())?.0.clone();
    Some(change.with_placeholder(&name))
}

pub(super) fn refused_settings(session: &mut Session<'_>) -> Checked {
    let refused = session.fixture.refused.as_ref();
    let refused =
        refused.ok_or_else(|| Blocked("the fixture has no `refused` settings".to_owned()))?;
    let [old, new] = ["refused-update", "refused"].map(|name| session.new_resource(name));
    session.prepare(from_ref(&old))?;
    // A refusal by the status has a rule of its own.
    session.subject = Some("P-35");
    for change in [new.with("created", Some(refused)), old.updated(refused)] {
        let work = session.plan(from_ref(&change))?;
        session.require("P-25", !work.succeeded(), &work.request, || {
            format!(
                "the plan succeeds for a resource that is {} with the `refused` settings",
                change.action
            )
        });
    }
    Ok(())
}

pub(super) fn placeholders(session: &mut Session<'_>) -> Checked {
    let resource = with_placeholder(session.new_resource("placeholder"));
    let resource = resource.ok_or_else(|| Blocked("the fixture has no settings".to_owned()))?;
    let name = resource.unresolved.join(", ");
    let work = session.plan(&[resource])?;
    session.require_success(
        "P-21",
        &work,
        &format!("with a placeholder in `{name}`, the plan fails"),
    );
    Ok(())
}

pub(super) fn removal(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("removal");
    let existing = session.prepare(from_ref(&resource)).map(|_| resource);
    session.subject = Some("P-22");
    for resource in existing.into_iter().chain([session.new_resource("removal-missing")]) {
        let work = session.plan(&[resource.removed()])?;
        session.require_success("P-22", &work, "the plan fails");
    }
    Ok(())
}
