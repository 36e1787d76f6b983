//! Rules about plans.

use counterpart_conform::http::Request;
use serde_json::json;

use crate::change::{Call, Change};
use crate::session::{Blocked, Checked, Session};

pub(super) fn paths(session: &mut Session<'_>) -> Checked {
    for call in Call::BOTH {
        // The body is invalid, so that nothing is applied.
        let request = Request::new("POST", call.path()).with_json("{}");
        let response = session.send(&request)?;
        if matches!(response.status, 300..=399 | 404 | 405 | 501) {
            session.violate("P-01", format!("`{}` is answered with status {}", call.path(), response.status), &request);
            let reason = format!("there is no `POST {}`", call.path());
            session.give_up(reason.clone());
            return Err(Blocked(reason));
        }
    }
    Ok(())
}

/// The names are as different in bytes as they are similar to people.
pub(super) fn unusual_names(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("name");
    let named = |id: &str, environment: Option<&str>| Change {
        id: format!("{}{id}", resource.id),
        environment: environment.map(str::to_owned),
        ..resource.clone()
    };
    let changes =
        [named(" Cafe\u{301} 😀", Some("Te\u{301}st")), named(" Café 😀", Some("Tést")), named(" tool", None)];
    session.plan(&changes).map(drop)
}

pub(super) fn changes_nothing(session: &mut Session<'_>) -> Checked {
    let resource = session.new_resource("plan");
    let (_, before) = session.inspect_one(&resource)?;
    let work = session.plan(std::slice::from_ref(&resource))?;
    let (_, after) = session.inspect_one(&resource)?;
    session.require("P-20", before == after, &work.request, || {
        format!("before the plan, the resource is {}, and after it {}", before["state"], after["state"])
    });
    if before != after {
        // It has to be removed like those that were applied.
        session.request(Call::Apply, &[resource]);
    }
    Ok(())
}

pub(super) fn placeholders(session: &mut Session<'_>) -> Checked {
    let mut resource = session.new_resource("placeholder");
    let spec = resource.spec.get_or_insert_default();
    let name =
        spec.iter().find(|(_, value)| value.is_string()).or_else(|| spec.iter().next()).map(|(name, _)| name.clone());
    let name = name.ok_or_else(|| Blocked("the fixture has no settings".to_owned()))?;
    spec.insert(name.clone(), json!("${{ shop-db.password }}"));
    resource.unresolved = vec![name.clone()];
    let work = session.plan(&[resource])?;
    session.require("P-21", work.succeeded(), &work.request, || {
        format!("with a placeholder in `{name}`, the plan fails: {}", work.reason())
    });
    Ok(())
}

pub(super) fn removal(session: &mut Session<'_>) -> Checked {
    session.subject = Some("P-22");
    let resource = session.new_resource("removal").with("removed", None);
    let work = session.plan(&[resource])?;
    session.require("P-22", work.succeeded(), &work.request, || format!("the plan fails: {}", work.reason()));
    Ok(())
}
