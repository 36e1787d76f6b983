//! Rules about the extensions that a `Prefer` header asks for.
//!
//! Extensions are optional, so these responses are never checked against a `must` rule. The
//! requests reuse an existing bystander resource, and apply nothing.

use counterpart_conform::http::Request;
use counterpart_provisioner_protocol::sensitive::{SensitiveList, parse_list};
use counterpart_provisioner_protocol::types::{PlanOutputs, Preference};
use counterpart_provisioner_protocol::{decode, fingerprint, inspection_limit};
use serde_json::Value;

use crate::change::Call;
use crate::session::{Blocked, Checked, Session, post};

pub(super) fn plans(session: &mut Session<'_>) -> Checked {
    session.creation_failure.clone().map_or(Ok(()), Err)?;
    session.subject = Some("P-90");
    let fixture = session.fixture;
    let resource = session.new_resource("bystander");
    let mut changes = vec![resource.clone(), resource.updated(&fixture.second)];
    changes.extend(fixture.refused.iter().map(|refused| resource.updated(refused)));
    changes.extend((!session.is_violated("P-22")).then(|| resource.removed()));

    for change in changes {
        let request = preferring(session.request(Call::Plan, &[change]), Preference::XEffect);
        let result = first_result(session, &request)?;
        check_outputs(session, &request, &result["outputs"]);

        let list = result["description"].as_str().and_then(parse_list);
        if result["outcome"] == "failed" && list == Some(SensitiveList::Unterminated) {
            session.violate("P-91", "the list of sensitive settings is unterminated", &request);
        }
    }
    Ok(())
}

pub(super) fn announced_limit(session: &mut Session<'_>) -> Checked {
    session.subject = Some("P-93");
    let body =
        session.inspect_request(session.fixture.pair(), &[session.new_resource("bystander")]);
    let request = post("/inspect", body);
    let request = preferring(request, Preference::XInspectionLimit);

    let result = first_result(session, &request)?;
    if let Some(Err(error)) = result["reason"].as_str().and_then(inspection_limit::from_reason) {
        session.violate("P-93", format!("invalid inspection limit: {error}"), &request);
    }
    Ok(())
}

fn check_outputs(session: &mut Session<'_>, request: &Request, outputs: &Value) {
    let decoded = decode::<PlanOutputs>(outputs);
    let mut problems = decoded.warnings;
    if let Some(Err(reason)) = decoded.valid.x_fingerprint.as_deref().map(fingerprint::check) {
        problems.push(format!("the change would be rejected: {reason}"));
    }
    session.require("P-90", problems.is_empty(), request, || problems.join("; "));
}

fn preferring(mut request: Request, preference: Preference) -> Request {
    request.headers.push(("Prefer".to_owned(), preference.as_str().to_owned()));
    request
}

fn first_result(session: &mut Session<'_>, request: &Request) -> Checked<Value> {
    session.check_running()?;
    let response = session.client.send(request).map_err(|error| Blocked(error.to_string()))?;
    let result = session.final_body(&response)?["results"].get(0).cloned();
    result.ok_or_else(|| Blocked("the response has no results".to_owned()))
}
