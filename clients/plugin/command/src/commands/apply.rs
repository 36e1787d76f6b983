//! `apply`.

use counterpart_clients::console::{Agreement, Failure, Risk, YesFlag};
use plugin::method::{APPLY, PLAN, VALIDATE_CONFIG};
use plugin::types::StackResult;

use super::consent::{self, Subject};
use super::preview::Preview;
use super::review::{Purpose, Review, announced_losses, is_conclusive, losses};
use super::{client, renames, report_with};
use crate::arguments::Apply;
use crate::host::Project;
use crate::planning::{planned_ownership, require_same_provider};
use crate::renewal::origin;
use crate::saved_plan::SavedPlan;
use crate::session::Session;
use crate::stack::stack_request;
use crate::store::Store;
use crate::store::record::{Record, place};

pub(super) async fn apply(project: &Project, arguments: &Apply) -> Result<(), Failure> {
    let environment = project.environment(&arguments.stack.environment)?;
    let saved = arguments.saved.as_deref().map(SavedPlan::read).transpose()?;
    let mut stack = project.lock(project.store().await?, &environment.name).await?;
    let before = stack.record.clone();
    require_same_provider(environment, before.as_ref().map(|before| &before.plan))?;
    let work = async |session: &Session<'_>| {
        let (plan, _) = Box::pin(project.plan(session, environment, before.as_ref())).await?;
        let mut attempt = Record::attempt(before.as_ref(), plan.clone());
        attempt.set_origin(origin(environment, &project.configuration.application));
        attempt.facts.ownership = planned_ownership(environment, before.as_ref());
        let planned = Record { plan, facts: attempt.facts.clone() };
        let client = client(session, arguments.limit);
        let subject = Subject { name: &environment.envelope.stack, record: before.as_ref() };
        let review = Review {
            project,
            session,
            client: &client,
            limit: arguments.limit,
            stack: subject,
            planned: &planned,
            upgrades_modules: saved
                .as_ref()
                .map_or(arguments.upgrade_modules, |saved| saved.upgrades_modules),
            allowed_losses: &arguments.allowed_losses,
        };
        let preview =
            Box::pin(approve(review, &mut stack.store, arguments, saved.as_ref())).await?;

        let mut change = stack.begin(session, &APPLY, Some(attempt)).await?;
        let request = stack_request(change.context(), planned.plan.clone(), planned.ownership());
        let result =
            change.call(0, client.apply(request), |done: &StackResult| done.state.clone()).await;
        let complete = |mut record: Record, _: &StackResult| {
            record.applied(before.as_ref());
            Some(record)
        };
        let done = change.end(result, complete).await?;

        let changes = preview.as_ref().map(|preview| &preview.changes);
        let announced = changes.filter(|changes| is_conclusive(changes)).map(announced_losses);
        for other in stack.record.iter().flat_map(|record| &record.facts.elsewhere) {
            let place = place(other);
            session.reporter.note(&format!(
                "note: an incomplete `apply` may have left resources in {place}; `destroy` will \
                 clean those up too"
            ));
        }
        let words = preview.map_or_default(|preview| preview.words);
        report_with(session, &format!("applied `{}`", stack.name), &done, &words)?;
        if announced.is_some_and(|announced| losses(done.counts) > announced) {
            return Err(Failure::work(
                "the provider deleted or replaced more resources than its preview showed; check \
                 the stack's data",
            ));
        }
        Ok(())
    };
    project
        .with_provider(&environment.target.provider, &[&VALIDATE_CONFIG, &PLAN, &APPLY], work)
        .await
}

/// Fails unless the plan may be applied. Returns its preview, if the provider has one.
async fn approve(
    review: Review<'_>,
    store: &mut Store,
    arguments: &Apply,
    saved: Option<&SavedPlan>,
) -> Result<Option<Preview>, Failure> {
    let Review { project, session, stack: Subject { name, record }, planned, .. } = review;
    let preview = review.preview(saved.map_or(Purpose::Apply, Purpose::ApplySaved)).await?;
    let changes = preview.as_ref().map(|preview| &preview.changes);
    if record.is_none() && !arguments.take_over {
        renames::refuse_take_over(project, name, changes).await?;
    }
    let for_names = renames::note_orphans(project, store, &planned.plan, record).await?;
    let risks = review.risks(preview.as_ref()).await;
    if let Some(saved) = saved {
        let proposal = review.proposal(preview.as_ref(), &risks, for_names);
        saved.check(project, session, &proposal)?;
    }
    let agreement = review.judge(preview.as_ref(), &risks, arguments.risks)?.max(for_names);
    record.map_or(Ok(()), Record::require_recorded)?;
    // To apply a saved plan is to agree to it.
    if saved.is_none() && agreement.needs_question() {
        let advice = if risks == [Risk::Unknown] && for_names != Agreement::Required {
            "to apply changes with unknown effects anyway, set `unknown_effects: warn` in the \
             config file"
        } else {
            YesFlag::ADVICE
        };
        let question = format!("Apply these changes to `{name}`?");
        consent::require_agreement_with_advice(session, arguments.yes, &question, advice).await?;
    }
    Ok(preview)
}
