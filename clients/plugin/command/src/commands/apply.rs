//! `apply`.

use counterpart_clients::console::{Failure, Risk};
use plugin::method::{APPLY, PLAN, PREVIEW, VALIDATE_CONFIG};
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport, ResourceChange, StackResult, StoredPlan};

use super::missing::Search;
use super::{client, consent, renames, report};
use crate::arguments::Apply;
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

/// Decides whether a plan may be applied.
struct Review<'r> {
    project: &'r Project,
    session: &'r Session<'r>,
    arguments: &'r Apply,
    plan: &'r StoredPlan,
}

impl Review<'_> {
    /// Returns the number of resources that the provider will delete or replace, if it tells.
    async fn run(&self, stack: &mut Stack) -> Result<Option<usize>, Failure> {
        let Self { project, session, arguments, plan } = *self;
        let (client, mut changes) = (client(session, arguments.limit), None);
        if consent::offers(session, &PREVIEW) {
            changes = Some(consent::preview(session, &client, plan).await?);
        }
        if stack.record.is_none() && !arguments.take_over {
            renames::refuse_take_over(project, &stack.name, changes.as_ref()).await?;
        }
        // An incomplete preview can show a loss, but cannot rule one out.
        let changes = changes.filter(|changes| is_complete(changes) || announced_losses(changes) > 0);
        let for_names = renames::note_orphans(project, &mut stack.store, plan, stack.record.as_ref()).await?;
        let for_losses = match &changes {
            Some(changes) => self.show_losses(stack, changes),
            None => self.without_preview(stack),
        };
        let mut for_missing = None;
        if let Some((record, changes)) = stack.record.as_ref().zip(changes.as_ref()) {
            for_missing = Box::pin(Search { session, client: &client, record }.before_apply(changes)).await;
        }
        let mut agreement = for_names;
        for risk in for_losses.into_iter().chain(for_missing) {
            agreement = agreement.max(consent::judge(project, stack, arguments.risks, risk)?);
        }
        if stack.record.as_ref().is_some_and(|record| record.facts.is_protected) && !envelope(plan).protected {
            session.reporter.note(&format!("warning: this `apply` ends the protection of `{}`", stack.name));
        }
        if agreement.needs_question() {
            consent::require_agreement(session, arguments.yes, &format!("Apply this to `{}`?", stack.name)).await?;
        }
        Ok(changes.as_ref().map(announced_losses))
    }

    fn show_losses(&self, stack: &Stack, changes: &ChangeReport) -> Option<Risk> {
        let (count, reporter) = (announced_losses(changes), self.session.reporter);
        if count == 0 {
            return None;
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
        Some(Risk::Loss)
    }

    /// Even a stack that is new to the state may exist, since only a preview would find it.
    fn without_preview(&self, stack: &Stack) -> Option<Risk> {
        if stack.record.as_ref().is_some_and(|record| record.facts.is_destroyed) {
            return None;
        }
        let (name, reporter) = (&stack.name, self.session.reporter);
        reporter.note("warning: this change may delete data: without a complete preview, it is unknown whether `apply` deletes any");
        let Some(moved) = stack.record.as_ref().filter(|record| !is_same_place(&record.plan, self.plan)) else {
            return Some(Risk::Unknown);
        };
        let (from, to) = (place(&moved.plan), place(self.plan));
        reporter.note(&format!("`{name}` moves from {from} to {to}; expect that all its data will be lost"));
        Some(Risk::Loss)
    }
}

/// Returns true if a preview has counts, or lists every change with its action.
fn is_complete(changes: &ChangeReport) -> bool {
    let has_action = |change: &ResourceChange| change.action() != Action::Unspecified;
    changes.counts.is_some() || !changes.truncated && changes.changes.iter().all(has_action)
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
