//! Backups.

use std::time::SystemTime;

use counterpart_clients::console::Failure;
use counterpart_plugin_launcher::internal::HostRequest;
use itertools::Itertools;
use plugin::method::{BACKUP, RESTORE};
use plugin::types::{
    BackupItem, BackupRequest, BackupResult, DataClass, RestoreRequest, RestoreResult,
};
use prost_types::Timestamp;
use serde_json::{Value as Json, json};

use super::client;
use super::consent::{self, Protection};
use crate::arguments::{Backup, Restore, Stack};
use crate::event::{label, time};
use crate::host::Project;
use crate::report::Report;
use crate::session::Session;
use crate::stack::new_context;
use crate::store::record::{KnownBackup, Record, envelope};

const COLUMNS: &[&str] = &["id", "data", "bytes", "taken_at", "location"];

pub(super) async fn backup(project: &Project, arguments: &Backup) -> Result<(), Failure> {
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    let expires_at = SystemTime::now().checked_add(*arguments.keep).map(Timestamp::from);
    let work = async |session: &Session<'_>| {
        let record = project.renew(session, &record).await?;
        let shared = stack.store.is_shared().then_some(HostRequest::SharedState);
        let client = session.client_for(shared.as_slice(), arguments.limit.timeout);
        let mut change = stack.begin(session, &BACKUP, Some(record.clone())).await?;
        let request = BackupRequest {
            context: Some(change.context()),
            envelope: record.plan.envelope.clone(),
            plan: Some(record.plan.clone()),
            classes: arguments.classes.iter().map(|class| DataClass::from(*class).into()).collect(),
            expires_at,
        };
        let result = change.call(0, client.backup(request), |_| None).await;
        let mut ids =
            result.iter().flat_map(|done: &BackupResult| &done.items).map(|item| item.id.as_str());
        change.summary = ids.join(" ");
        let complete = |mut record: Record, done: &BackupResult| {
            let region = envelope(&record.plan).region;
            let known = |item: &BackupItem| KnownBackup {
                item: item.clone(),
                expires_at,
                region: region.clone(),
            };
            record.facts.backups.extend(done.items.iter().map(known));
            Some(record)
        };
        let done = change.end(result, complete).await?;
        session.reporter.done(&Report::default().table(
            "backups",
            COLUMNS,
            done.items.iter().map(row),
        ))
    };
    project.with_provider_of(&record.plan, &BACKUP, work).await
}

/// The contract cannot list backups, so these are the ones that `backup` has recorded.
pub(super) async fn backups(project: &Project, stack: &Stack) -> Result<(), Failure> {
    const COLUMNS: &[&str] = &["id", "data", "bytes", "taken_at", "location", "keep_until"];
    let backups = project.existing(&stack.environment).await?.facts.backups;
    let rows = backups
        .iter()
        .rev()
        .map(|backup| [row(&backup.item), vec![json!(time(backup.expires_at.as_ref()))]].concat());
    let summary = if backups.is_empty() { "no backups are recorded for this stack" } else { "" };
    project.host.reporter.done(&Report::new(summary).table("backups", COLUMNS, rows))
}

pub(super) async fn restore(project: &Project, arguments: &Restore) -> Result<(), Failure> {
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    let name = stack.name.clone();
    if !arguments.verify_only
        && !arguments.despite_protection
        && Protection::of(project, &name, Some(&record)).is_some()
    {
        return Err(Failure::work(format!(
            "`{name}` is protected, so nothing was restored; pass `--despite-protection` to \
             replace its data"
        )));
    }
    let work = async |session: &Session<'_>| {
        let record = project.renew(session, &record).await?;
        let request = |context, verify_only| RestoreRequest {
            context: Some(context),
            envelope: record.plan.envelope.clone(),
            plan: Some(record.plan.clone()),
            backup_ids: arguments.backups.clone(),
            verify_only,
        };
        let client = client(session, arguments.limit);
        let verify = || client.restore(request(new_context(), true));
        if arguments.verify_only {
            let done = Box::pin(session.follow(verify()))
                .await
                .map_err(|failure| session.reporter.failed(&failure))?;
            return report(session, "the backups are complete", &done);
        }
        consent::require_valid(project, session, &name).await?;
        let verified = Box::pin(session.read(|| consent::result(verify()))).await;
        show_losses(session, &name, &verified.map_err(|failure| consent::failed_check(&failure))?);
        consent::require_agreement(
            session,
            arguments.yes,
            &format!("Overwrite the current data in `{name}`?"),
        )
        .await?;

        let mut live = record.clone();
        live.facts.is_destroyed = false;
        let mut change = stack.begin(session, &RESTORE, Some(live)).await?;
        change.summary = arguments.backups.join(" ");
        let call = client.restore(request(change.context(), false));
        let result = change.call(0, call, |done: &RestoreResult| done.state.clone()).await;
        let complete = |mut record: Record, _: &RestoreResult| {
            // It does not complete any other operation.
            record.facts.unsettled.take_if(|unsettled| unsettled.operation == RESTORE.operation);
            Some(record)
        };
        report(session, "restored the backups", &change.end(result, complete).await?)
    };
    project.with_provider_of(&record.plan, &RESTORE, work).await
}

fn show_losses(session: &Session<'_>, stack: &str, verified: &RestoreResult) {
    session.reporter.note(&format!(
        "`restore` will overwrite data in `{stack}`, and all changes since the backup will be lost:"
    ));
    for item in &verified.restored {
        session.reporter.note(&format!(
            "  replace {} with backup {}",
            class(item),
            backup_name(item)
        ));
    }
}

fn report(session: &Session<'_>, summary: &str, done: &RestoreResult) -> Result<(), Failure> {
    session.reporter.done(&Report::new(summary).table(
        "backups",
        COLUMNS,
        done.restored.iter().map(row),
    ))
}

/// The ID, and the time if the provider has told it.
pub(super) fn backup_name(item: &BackupItem) -> String {
    let taken_at = item.taken_at.map_or_default(|at| format!(" from {at}"));
    format!("`{}`{taken_at}", item.id)
}

pub(super) fn class(item: &BackupItem) -> String {
    label(item.data_class().as_str_name(), "DATA_CLASS_")
}

fn row(item: &BackupItem) -> Vec<Json> {
    vec![
        json!(item.id),
        json!(class(item)),
        json!(item.bytes),
        json!(time(item.taken_at.as_ref())),
        json!(item.location),
    ]
}
