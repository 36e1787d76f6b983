//! OpenTofu's plans in the terms of the contract.

use counterpart_plugin_sdk::event::now;
use counterpart_plugin_sdk::preview;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::{
    ChangeCounts, ChangeReport, Check, Health, LogLine, ResourceChange, StatusResponse,
};
use counterpart_tofu::{Action as TofuAction, Change, Plan};

pub(crate) fn action(action: TofuAction) -> Action {
    match action {
        TofuAction::Create => Action::Create,
        // A `removed` block changes only the state: the resource and its data stay.
        TofuAction::Update | TofuAction::Forget => Action::Update,
        TofuAction::Replace => Action::Replace,
        TofuAction::Delete => Action::Delete,
    }
}

/// What `apply` would do.
pub(crate) fn preview(plan: &Plan) -> ChangeReport {
    let changes = plan.changes().iter().map(|change| ResourceChange {
        resource: change.address.clone(),
        r#type: change.resource_type.clone(),
        action: action(change.action).into(),
        changed_paths: change.attributes.clone(),
    });
    ChangeReport {
        counts: Some(counts(plan, plan.changes())),
        changes: changes.collect(),
        truncated: false,
    }
}

/// The lines that describe a plan for people.
pub(crate) fn description(plan: &Plan, text: &str) -> Vec<LogLine> {
    let mut lines: Vec<LogLine> = text.lines().map(preview::description).collect();
    for change in plan.changes() {
        if change.action == TofuAction::Forget || change.word() != change.action.to_string() {
            lines.push(preview::action(change.word(), &change.address));
        }
    }
    lines
}

/// Counts the changes or the drift of a plan, and the other resources that exist.
pub(crate) fn counts(plan: &Plan, changes: &[Change]) -> ChangeCounts {
    let with = |wanted: Action| {
        count(changes.iter().filter(|change| action(change.action) == wanted).count())
    };
    ChangeCounts {
        create: with(Action::Create),
        update: with(Action::Update),
        delete: with(Action::Delete),
        replace: with(Action::Replace),
        same: count(untouched(plan, changes).count()),
    }
}

/// A resource is healthy if it exists and matches the module. Drift that `apply` would not undo is
/// harmless.
pub(crate) fn status(plan: &Plan) -> StatusResponse {
    let mut checks: Vec<Check> = plan.changes().iter().map(differing).collect();
    checks.extend(
        untouched(plan, plan.changes())
            .map(|address| check(address, Health::Healthy, String::new())),
    );
    let overall = match (plan.changes(), plan.resources()) {
        ([], _) => Health::Healthy,
        (_, []) => Health::Unavailable,
        _ => Health::Unhealthy,
    };
    StatusResponse { overall: overall.into(), checks, lock: None, observed_at: now() }
}

pub(crate) fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

fn untouched<'p>(plan: &'p Plan, changes: &'p [Change]) -> impl Iterator<Item = &'p String> {
    plan.resources()
        .iter()
        .filter(move |address| changes.iter().all(|change| change.address != **address))
}

fn differing(change: &Change) -> Check {
    if change.action == TofuAction::Create {
        return check(&change.address, Health::Unavailable, "not found".to_owned());
    }
    let mut detail = format!("`apply` would {} it", change.word());
    if !change.attributes.is_empty() {
        detail += &format!(", because of {}", change.attributes.join(", "));
    }
    check(&change.address, Health::Unhealthy, detail)
}

/// The health of one resource.
pub(crate) fn check(address: &str, health: Health, detail: String) -> Check {
    Check {
        id: address.to_owned(),
        layer: "resource".to_owned(),
        service: address.to_owned(),
        health: health.into(),
        detail,
    }
}
