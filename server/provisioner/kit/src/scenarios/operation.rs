//! Rules about operations that are not checked whenever one is accepted.

use std::slice::from_ref;

use counterpart_conform::http::Request;
use counterpart_conform::uuid;

use crate::change::Call;
use crate::session::{Blocked, Checked, Session};

const NONE_ACCEPTED: &str = "the provisioner never responded with status 202";

pub(super) fn unknown(session: &mut Session<'_>) -> Checked {
    if !session.was_exercised("P-50") {
        return Err(Blocked(NONE_ACCEPTED.to_owned()));
    }
    let request = Request::new("GET", format!("/operations/{}", uuid(&mut session.random)));
    let response = session.send(&request)?;
    session.require("P-56", response.status == 404, &request, || {
        format!("the status is {}", response.status)
    });
    let count = response.body.len();
    session.require("P-56", count == 0, &request, || {
        format!("the response has a body of {count} bytes")
    });
    Ok(())
}

pub(super) fn restart(session: &mut Session<'_>) -> Checked {
    if !session.was_exercised("P-50") {
        return Err(Blocked(NONE_ACCEPTED.to_owned()));
    }
    let Some(restart) = &session.fixture.hooks.restart else {
        return Err(Blocked("the fixture has no `restart` hook".to_owned()));
    };
    let resource = session.new_resource("restart");
    session.plan(from_ref(&resource))?;
    let request = session.request(Call::Apply, from_ref(&resource));
    let response = session.send(&request)?;
    if response.status != 202 {
        return Err(Blocked("the provisioner completed the request synchronously".to_owned()));
    }
    session.hook("P-59", "restart", restart)?;
    session.subject = Some("P-59");
    let work = session.follow(&request, from_ref(&resource), &response)?;
    session.forget_all();
    session.watch(from_ref(&resource));
    session.settle(&request, from_ref(&resource), |change| work.change_succeeded(change));
    session.require_success("P-59", &work, "the operation fails after the restart");
    Ok(())
}
