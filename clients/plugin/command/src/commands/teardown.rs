//! `teardown`. It needs no stored plan, so it also helps after the state was lost or damaged.

use counterpart_clients::console::Failure;
use counterpart_plugin_launcher::TEARDOWN_NEEDS_DESTROY;
use plugin::client::Client;
use plugin::method::TEARDOWN;
use plugin::types::{Envelope, OwnedResource, TeardownRequest, TeardownResult};
use serde_json::{Value as Json, json};

use super::preview::Preview;
use super::renames::existing_resources;
use super::{client, consent};
use crate::arguments::Teardown;
use crate::call_failure::CallFailure;
use crate::config::Environment;
use crate::host::Project;
use crate::report::Report;
use crate::session::Session;
use crate::stack::{Change, Stack, new_context};
use crate::store::record::{Record, envelope};
use crate::store::{StateError, Store};

pub(super) async fn teardown(project: &Project, arguments: &Teardown) -> Result<(), Failure> {
    let name = project.stack_name(&arguments.stack.environment);
    let mut stack = lock_if_readable(project, arguments).await?;
    let record = stack.as_ref().and_then(|stack| stack.record.clone());
    let (provider, requests) = if let Some(record) = &record {
        (&record.plan.provider_id, requests(arguments, &envelope(&record.plan), record.regions()))
    } else {
        let Environment { target, envelope, .. } =
            project.environment(&arguments.stack.environment)?;
        (&target.provider, requests(arguments, envelope, vec![envelope.region.clone()]))
    };
    if !arguments.dry_run {
        consent::require_unprotected(project, &name, record.as_ref())?;
        if record.as_ref().is_some_and(|record| !record.facts.is_destroyed)
            && !arguments.without_destroy
        {
            return Err(Failure::work(format!(
                "`{name}` has not been destroyed, so nothing was deleted; run `destroy` first, or \
                 pass `--without-destroy` if that isn't possible"
            )));
        }
    }
    let work = async |session: &Session<'_>| {
        let client = client(session, arguments.limit);
        project.supply_values(session, &name).await?;
        project.offer_settings(session, &name).await;
        if arguments.dry_run {
            if let Some(record) = record.as_ref().filter(|_| arguments.without_destroy) {
                Box::pin(refuse_to_abandon(session, &client, record)).await?;
            }
            let found = unrecorded(session, &client, &requests).await?;
            return report(session, "nothing was deleted, since this was a dry run", &found);
        }
        consent::require_valid(project, session, &name).await?;
        if let Some(record) = &record {
            Box::pin(refuse_to_abandon(session, &client, record)).await?;
        }
        let is_empty = show_losses(session, &client, &requests).await?;
        if record.is_none() && !is_empty && !arguments.without_destroy {
            return Err(Failure::work(format!(
                "the state doesn't show whether `{name}` was destroyed or is protected, so \
                 nothing was deleted; pass `--without-destroy` to delete it even if it's live"
            )));
        }
        let forgets = |record: &Record| {
            record.has_resources() || arguments.delete_backups && !record.facts.backups.is_empty()
        };
        if is_empty && arguments.region.is_none() && record.as_ref().is_some_and(forgets) {
            consent::note_missing(
                session,
                &name,
                "the stack's resources and backups will be marked as deleted even though they \
                 still exist",
            );
        }
        let backups = if arguments.delete_backups { ", including its backups" } else { "" };
        let question = format!("Delete all remaining resources and data in `{name}`{backups}?");
        consent::require_agreement(session, arguments.yes, &question).await?;
        let done = if let Some(stack) = &mut stack {
            let mut change = stack.begin(session, &TEARDOWN, record.clone()).await?;
            let result = recorded(&mut change, &client, &requests).await;
            change.end(result, |record, done| complete(record, arguments, done)).await?
        } else {
            unrecorded(session, &client, &requests).await?
        };
        report(
            session,
            if done.deleted.is_empty() {
                "found nothing to delete"
            } else {
                "deleted the remaining resources"
            },
            &done,
        )
    };
    project.with_provider(provider, &[&TEARDOWN], work).await
}

/// A teardown that deletes no resources would leave them running, and the state would call them
/// destroyed.
async fn refuse_to_abandon(
    session: &Session<'_>,
    client: &Client,
    record: &Record,
) -> Result<(), Failure> {
    record.require_recorded()?;
    if record.facts.is_destroyed || !session.has_capability(TEARDOWN_NEEDS_DESTROY) {
        return Ok(());
    }

    let reason = match Preview::try_read(session, client, record).await {
        Ok(preview) if existing_resources(&preview.changes) == 0 => return Ok(()),
        Ok(_) => "still has resources",
        // After an incomplete change, the preview may fail for the same reason as that did.
        Err(_) if !record.has_resources() && session.unrecorded(&record.plan).await.is_empty() => {
            return Ok(());
        }
        Err(_) => "may still have resources",
    };
    Err(Failure::work(format!(
        "`{}` {reason}, and its provider's `teardown` can't delete them, so nothing was deleted; \
         run `destroy`, or run `state forget` to stop managing them",
        envelope(&record.plan).stack
    )))
}

/// Goes on without what is damaged. A state that is only locked or out of reach may still protect
/// the stack.
async fn lock_if_readable(
    project: &Project,
    arguments: &Teardown,
) -> Result<Option<Stack>, Failure> {
    let location = project.location()?;
    let name = project.stack_name(&arguments.stack.environment);
    let mut locked = None;
    let read = async {
        let Some(store) = Store::find(&location).await? else { return Ok(()) };
        let store = store.with_lock_wait(project.host.lock_wait());
        project.recover(locked.insert(Stack::lock(store, name, project.host.folder()).await?)).await
    };
    match read.await {
        Ok(()) => return Ok(locked),
        Err(StateError::Damaged(problem)) => {
            project.host.reporter.note(&format!("warning: {problem}"));
        }
        Err(error) => return Err(error.into()),
    }
    // If only the record is damaged, the store can still lock the stack and keep its history.
    let Some(mut stack) = locked else { return Ok(None) };
    Ok(stack.store.is_intact().await.then_some(stack))
}

/// A request for each region.
fn requests(
    arguments: &Teardown,
    envelope: &Envelope,
    regions: Vec<String>,
) -> Vec<TeardownRequest> {
    let Teardown { delete_backups, dry_run, .. } = *arguments;
    let mut requests = Vec::new();
    for region in regions {
        let project = envelope.project.clone();
        let marker = envelope.stack.clone();
        let region = arguments.region.clone().unwrap_or(region);
        let request =
            TeardownRequest { context: None, project, region, marker, delete_backups, dry_run };
        if !requests.contains(&request) {
            requests.push(request);
        }
    }
    requests
}

/// Returns whether there is nothing to delete.
async fn show_losses(
    session: &Session<'_>,
    client: &Client,
    requests: &[TeardownRequest],
) -> Result<bool, Failure> {
    let mut found = TeardownResult::default();
    for request in requests {
        add(&mut found, consent::inventory(session, client, request).await?);
    }
    session.reporter.note(if found.deleted.is_empty() {
        "the provider found nothing for `teardown` to delete"
    } else {
        "`teardown` will delete these resources, and their data will be lost:"
    });
    found
        .deleted
        .iter()
        .for_each(|resource| session.reporter.note(&consent::resource_line("delete", resource)));
    found
        .left
        .iter()
        .for_each(|resource| session.reporter.note(&consent::resource_line("keep", resource)));
    Ok(found.deleted.is_empty())
}

async fn recorded(
    change: &mut Change<'_>,
    client: &Client,
    requests: &[TeardownRequest],
) -> Result<TeardownResult, CallFailure> {
    let mut total = TeardownResult::default();
    for request in requests {
        let call =
            client.teardown(TeardownRequest { context: Some(change.context()), ..request.clone() });
        add(&mut total, change.call(0, call, |_| None).await?);
    }
    Ok(total)
}

async fn unrecorded(
    session: &Session<'_>,
    client: &Client,
    requests: &[TeardownRequest],
) -> Result<TeardownResult, Failure> {
    let mut total = TeardownResult::default();
    for request in requests {
        let call =
            client.teardown(TeardownRequest { context: Some(new_context()), ..request.clone() });
        add(
            &mut total,
            Box::pin(session.follow(call))
                .await
                .map_err(|failure| session.reporter.failed(&failure))?,
        );
    }
    Ok(total)
}

/// The record after a teardown, unless nothing is left of the stack.
fn complete(mut record: Record, arguments: &Teardown, done: &TeardownResult) -> Option<Record> {
    let was_visited =
        |region: &str| arguments.region.as_ref().is_none_or(|visited| visited == region);
    if arguments.delete_backups && done.left.is_empty() {
        record.facts.backups.retain(|backup| !was_visited(&backup.region));
    }
    if !record.regions().iter().all(|region| was_visited(region)) {
        return Some(record);
    }
    record.facts.is_destroyed = true;
    if arguments.delete_backups && done.left.is_empty() {
        return None;
    }
    if done.left.is_empty() {
        record.facts.elsewhere.clear();
    }
    Some(record.settled())
}

/// Resources without a region are found in each.
fn add(total: &mut TeardownResult, part: TeardownResult) {
    for (all, found) in [(&mut total.deleted, part.deleted), (&mut total.left, part.left)] {
        let new: Vec<OwnedResource> =
            found.into_iter().filter(|resource| !all.contains(resource)).collect();
        all.extend(new);
    }
}

fn report(session: &Session<'_>, summary: &str, done: &TeardownResult) -> Result<(), Failure> {
    const COLUMNS: &[&str] = &["action", "id", "type", "location", "protected"];
    let deleted = done.deleted.iter().map(|resource| row("delete", resource));
    let rows = deleted.chain(done.left.iter().map(|resource| row("keep", resource)));
    session.reporter.done(&Report::new(summary).table("resources", COLUMNS, rows))
}

fn row(action: &str, resource: &OwnedResource) -> Json {
    json!([action, resource.id, resource.r#type, resource.location, resource.protected])
}
