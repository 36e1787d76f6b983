//! Rules about inspections.

use std::slice::from_ref;

use super::apply::differing_setting;
use crate::session::{Blocked, Checked, Session};

pub(super) fn never_created(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("never");
    let (request, state) = session.inspect_one(&resource)?;
    session.require("P-64", state["state"] != "present", &request, || "the state is `present`".to_owned());
    Ok(())
}

pub(super) fn created(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("present");
    session.prepare(from_ref(&resource))?;
    let (request, state) = session.inspect_one(&resource)?;
    session.require("P-65", state["state"] == "present", &request, || format!("the state is {}", state["state"]));
    let other = differing_setting(&resource, &state);
    session.require("P-65", other.is_none(), &request, || {
        format!("`{}` has another value than the applied one", other.unwrap_or_default())
    });
    Ok(())
}

pub(super) fn repeated(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("again");
    session.prepare(from_ref(&resource))?;
    // Another request in between, which must not make a difference either.
    let (_, first) = session.inspect_one(&resource)?;
    session.inspect_one(&session.new_resource("never"))?;
    let (request, second) = session.inspect_one(&resource)?;
    session.require("P-66", first == second, &request, || "the second response differs from the first".to_owned());
    Ok(())
}

pub(super) fn fewer_settings(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("fewer");
    session.prepare(from_ref(&resource))?;
    let mut asked = resource.clone();
    let spec = asked.spec.get_or_insert_default();
    while spec.len() > 1 {
        let last = spec.keys().next_back().cloned().unwrap_or_default();
        spec.remove(&last);
    }
    let (request, state) = session.inspect_one(&asked)?;
    let reported = state["spec"].as_object().into_iter().flatten();
    let more =
        reported.map(|(name, _)| name).find(|name| !asked.spec.as_ref().is_some_and(|spec| spec.contains_key(*name)));
    session.require("P-67", more.is_none(), &request, || {
        format!("`{}` is reported, although the request does not contain it", more.cloned().unwrap_or_default())
    });
    Ok(())
}

pub(super) fn backend_down(session: &mut Session<'_>) -> Checked {
    let hooks = &session.fixture.hooks;
    let (Some(stop), Some(start)) = (&hooks.stop_backend, &hooks.start_backend) else {
        return Err(Blocked("the fixture has no hooks `stop-backend` and `start-backend`".to_owned()));
    };
    let resource = session.new_resource("backend");
    session.prepare(from_ref(&resource))?;
    session.hook("P-68", "stop-backend", stop)?;
    let inspected = session.inspect_one(&resource);
    session.hook("P-68", "start-backend", start)?;
    let (request, state) = inspected?;
    session.require("P-68", state["state"] == "unknown", &request, || format!("the state is {}", state["state"]));
    Ok(())
}
