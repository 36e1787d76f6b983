//! Lists from the state, for which no provider is started.

use std::collections::BTreeMap;

use counterpart_clients::console::Failure;
use counterpart_clients::journal::Entry;
use plugin::method::EXEC;
use prost_types::Timestamp;
use serde_json::{Value as Json, json};

use super::consent::Protection;
use crate::arguments::History;
use crate::host::Project;
use crate::report::Report;
use crate::store::record::{Record, envelope};
use crate::store::{INTERRUPTED, SUCCEEDED, StateError};

pub(super) async fn history(project: &Project, arguments: &History) -> Result<(), Failure> {
    const COLUMNS: &[&str] =
        &["begun_at", "ended_at", "operation", "outcome", "code", "provider", "result", "author"];
    let stack = project.stack_name(&arguments.stack.environment);
    let mut entries = Vec::new();
    let mut authors = BTreeMap::new();
    let mut is_locked = false;
    if let Some(mut store) = project.find_store().await? {
        // An operation can end or begin while the entries are read.
        is_locked = store.is_locked(&stack).await?;
        entries = store.history(&stack, arguments.limit.max(1)).await?;
        authors = store.authors(&stack).await?;
        is_locked = is_locked || store.is_locked(&stack).await?;
    }
    let mut summary = String::new();
    if entries.is_empty() {
        project.environment(&arguments.stack.environment)?;
        summary = format!("the state `{}` has no history for `{stack}`", project.location()?);
    }
    let rows = entries.into_iter().take(arguments.limit as usize).map(
        |Entry { id, begun_at, action, detail, end, .. }| {
            let ended_at = end.as_ref().map(|end| Timestamp::from(end.at).to_string());
            let (outcome, code, result) = match &end {
                Some(end) if end.outcome == SUCCEEDED => (SUCCEEDED, Some(""), end.detail.as_str()),
                Some(end) => (end.outcome.as_str(), Some(end.detail.as_str()), ""),
                // A command holds no lock that would tell.
                None if action == EXEC.operation => ("UNKNOWN", Some("running or interrupted"), ""),
                None if is_locked => ("RUNNING", None, ""),
                None => ("UNKNOWN", Some(INTERRUPTED), ""),
            };
            let begun_at = Timestamp::from(begun_at).to_string();
            json!([begun_at, ended_at, action, outcome, code, detail, result, authors.get(&id)])
        },
    );
    project.host.reporter.done(&Report::new(summary).table("history", COLUMNS, rows))
}

pub(super) async fn stacks(project: &Project) -> Result<(), Failure> {
    const COLUMNS: &[&str] =
        &["stack", "condition", "configured", "protected", "provider", "region"];
    let mut rows = Vec::new();
    let mut damage = None;
    if let Some(mut store) = project.find_store().await? {
        for name in store.stacks().await? {
            match store.observe(&name).await {
                Ok(None) => {}
                Ok(Some(record)) => rows.push(row(project, &name, Some(&record))),
                Err(error @ StateError::Damaged(_)) => {
                    rows.push(row(project, &name, None));
                    damage = Some(error);
                }
                Err(error) => return Err(error.into()),
            }
        }
    }
    let summary = if rows.is_empty() {
        format!("the state `{}` has no stacks", project.location()?)
    } else {
        String::new()
    };
    project.host.reporter.done(&Report::new(summary).table("stacks", COLUMNS, rows))?;
    damage.map_or(Ok(()), |error| Err(error.into()))
}

/// The record is missing if it is damaged.
fn row(project: &Project, stack: &str, record: Option<&Record>) -> Json {
    let condition = record.map_or("damaged", |record| match &record.facts.unsettled {
        Some(unsettled) if unsettled.is_running() => "changing",
        Some(_) => "unknown",
        None if record.facts.is_destroyed => "destroyed",
        None => "applied",
    });
    json!([
        stack,
        condition,
        project.environment(stack).is_ok(),
        record.map(|record| Protection::of(project, stack, Some(record)).is_some()),
        record.map(|record| &record.plan.provider_id),
        record.map(|record| envelope(&record.plan).region)
    ])
}
