//! `apply` and `refresh`.

use std::io::IsTerminal;

use counterpart_clients::console::Failure;
use plugin::method::{APPLY, PLAN, PREVIEW, REFRESH, VALIDATE_CONFIG};
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport, ResourceChange, StackResult, StoredPlan};

use super::consent::{self, Protection};
use super::{client, renames, report};
use crate::arguments::{Apply, Operation};
use crate::event::action;
use crate::host::Project;
use crate::planning::require_same_provider;
use crate::session::Session;
use crate::stack::{Stack, stack_request};
use crate::store::record::{Record, envelope, is_same_place, place};

pub(super) async fn apply(project: &Project, arguments: &Apply) -> Result<(), Failure> {
    let environment = project.environment(&arguments.stack.environment)?;
    let mut stack = project.lock(project.store().await?, &environment.name).await?;
    let before = stack.record.clone();
    let present = before.as_ref().map(|before| &before.plan);
    require_same_provider(environment, present)?;
    let work = async |session: &Session<'_>| {
        let (plan, _) = Box::pin(project.plan(session, environment, present)).await?;
        let review = Review { project, session, arguments, plan: &plan };
        let announced = review.run(&mut stack).await?;

        let mut change = stack.begin(session, &APPLY, Some(Record::attempt(before.as_ref(), plan.clone()))).await?;
        let (client, request) = (client(session, arguments.limit), stack_request(change.context(), plan));
        let result = change.call(0, client.apply(request), |done: &StackResult| done.state.clone()).await;
        let complete = |mut record: Record, _: &StackResult| {
            record.applied(before.as_ref());
            Some(record)
        };
        let done = change.end(result, complete).await?;

        if announced.is_some_and(|announced| losses(done.counts) > announced) {
            session.reporter.note("warning: the provider has deleted or replaced more than its preview announced");
        }
        for other in stack.record.iter().flat_map(|record| &record.facts.elsewhere) {
            let place = place(other);
            session.reporter.note(&format!(
                "note: an incomplete `apply` may have left resources in {place}; `destroy` looks there too"
            ));
        }
        report(session, &format!("applied `{}`", stack.name), &done)
    };
    project.with_provider(&environment.target.provider, &[&VALIDATE_CONFIG, &PLAN, &APPLY], work).await
}

pub(super) async fn refresh(project: &Project, arguments: &Operation) -> Result<(), Failure> {
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    let work = async |session: &Session<'_>| {
        let mut change = stack.begin(session, &REFRESH, Some(record.clone())).await?;
        let (client, request) =
            (client(session, arguments.limit), stack_request(change.context(), record.plan.clone()));
        let result = change.call(0, client.refresh(request), |done: &StackResult| done.state.clone()).await;
        let done = change.end(result, |record, _| Some(record.settled())).await?;
        report(session, &format!("read the present state of `{}`", stack.name), &done)
    };
    project.with_provider_of(&record.plan, &REFRESH, work).await
}

/// Decides whether a plan may be applied.
struct Review<'r> {
    project: &'r Project,
    session: &'r Session<'r>,
    arguments: &'r Apply,
    plan: &'r StoredPlan,
}

/// Whether the operator has to agree.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Agreement {
    Needless,
    /// Nothing is known to be lost, so a script goes on after the warning.
    OnTerminal,
    Required,
}

impl Review<'_> {
    /// Returns the number of resources that the provider will delete or replace, if it tells.
    async fn run(&self, stack: &mut Stack) -> Result<Option<usize>, Failure> {
        let Self { project, session, arguments, plan } = *self;
        let mut changes = None;
        if consent::offers(session, &PREVIEW) {
            changes = Some(consent::preview(session, &client(session, arguments.limit), plan).await?);
        }
        if stack.record.is_none() && !arguments.take_over {
            renames::refuse_take_over(project, &stack.name, changes.as_ref()).await?;
        }
        // An incomplete preview can show a loss, but cannot rule one out.
        let changes = changes.filter(|changes| is_complete(changes) || announced_losses(changes) > 0);
        let for_names = renames::note_orphans(project, &mut stack.store, plan, stack.record.as_ref()).await?;
        let for_data = match &changes {
            Some(changes) => self.show_losses(stack, changes)?,
            None => self.without_preview(stack)?,
        };
        if let Some(record) = &stack.record {
            self.note_surprises(record, changes.as_ref());
        }
        let is_terminal = std::io::stdin().is_terminal() && std::io::stderr().is_terminal();
        match for_names.max(for_data) {
            Agreement::Needless => {}
            Agreement::OnTerminal if !is_terminal => {}
            _ => {
                consent::require_agreement(session, arguments.yes, &format!("Apply this to `{}`?", stack.name)).await?;
            }
        }
        Ok(changes.as_ref().map(announced_losses))
    }

    /// Warns about effects that delete nothing, but that the operator may not intend.
    fn note_surprises(&self, record: &Record, changes: Option<&ChangeReport>) {
        let planned = envelope(self.plan);
        if record.facts.is_protected && !planned.protected {
            self.session.reporter.note(&format!("warning: this `apply` ends the protection of `{}`", planned.stack));
        }
        let finds_nothing = changes.is_some_and(|changes| renames::existing_resources(changes) == 0);
        if finds_nothing && record.has_resources() && is_same_place(&record.plan, self.plan) {
            consent::note_missing(self.session, &planned.stack, "`apply` creates a second stack without its data");
        }
    }

    fn show_losses(&self, stack: &Stack, changes: &ChangeReport) -> Result<Agreement, Failure> {
        let (count, reporter) = (announced_losses(changes), self.session.reporter);
        if count == 0 {
            return Ok(Agreement::Needless);
        }
        reporter.note(&format!(
            "`apply` will delete or replace resources of `{}`, and their data will be lost:",
            stack.name
        ));
        let listed: Vec<&ResourceChange> = changes.changes.iter().filter(|change| is_loss(change)).collect();
        for change in &listed {
            let ResourceChange { resource, r#type, changed_paths, .. } = change;
            let cause = if changed_paths.is_empty() {
                String::new()
            } else {
                format!(", because of {}", changed_paths.join(", "))
            };
            reporter
                .note(&format!("  {} `{resource}`{cause}", format!("{} {type}", action(change.action())).trim_end()));
        }
        if count > listed.len() {
            reporter.note(&format!("  {} that the provider does not name", count - listed.len()));
        }
        if !is_complete(changes) {
            reporter.note("  and possibly more, since the provider has truncated this list");
        }
        if let Some(record) = &stack.record {
            reporter.note(&consent::backup_line(record));
        }
        consent::require_unprotected(self.project, &stack.name, stack.record.as_ref())?;
        Ok(Agreement::Required)
    }

    /// Refusing every change would make such a provider useless, so the host goes by what it can see itself.
    fn without_preview(&self, stack: &Stack) -> Result<Agreement, Failure> {
        let Some(record) = stack.record.as_ref().filter(|record| !record.facts.is_destroyed) else {
            return Ok(Agreement::Needless);
        };
        let (name, reporter) = (&stack.name, self.session.reporter);
        reporter.note("warning: the provider has no complete preview, so it is unknown whether `apply` deletes data");
        if !is_same_place(&record.plan, self.plan) {
            let (from, to) = (place(&record.plan), place(self.plan));
            reporter.note(&format!("`{name}` moves from {from} to {to}; expect that all its data will be lost"));
            consent::require_unprotected(self.project, name, Some(record))?;
            return Ok(Agreement::Required);
        }
        if Protection::of(self.project, name, Some(record)).is_none() {
            return Ok(Agreement::OnTerminal);
        }
        reporter.note(&format!("`{name}` is protected, but only the provider can enforce that for this change"));
        Ok(Agreement::Required)
    }
}

/// Whether a preview lists or counts all changes.
fn is_complete(changes: &ChangeReport) -> bool {
    changes.counts.is_some() || !changes.truncated
}

fn is_loss(change: &ResourceChange) -> bool {
    matches!(change.action(), Action::Delete | Action::Replace)
}

fn losses(counts: Option<ChangeCounts>) -> usize {
    counts.map_or(0, |counts| counts.delete.saturating_add(counts.replace) as usize)
}

/// The list can be truncated, and the counts can be missing.
fn announced_losses(changes: &ChangeReport) -> usize {
    losses(changes.counts).max(changes.changes.iter().filter(|change| is_loss(change)).count())
}
