//! `refresh`.

use counterpart_clients::console::{Agreement, Failure, Risk, RiskFlags};
use plugin::method::REFRESH;
use plugin::types::StackResult;

use super::consent::Subject;
use super::missing::Search;
use super::preview::Preview;
use super::{client, consent, report};
use crate::arguments::Refresh;
use crate::host::Project;
use crate::session::Session;
use crate::stack::stack_request;
use crate::store::record::{Record, Unrecorded};

pub(super) async fn refresh(project: &Project, arguments: &Refresh) -> Result<(), Failure> {
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    let name = stack.name.clone();
    // Only the result of the call tells whether this is needed.
    let flags = RiskFlags { allow_missing: arguments.allow_missing, ..RiskFlags::default() };
    let to_forget = consent::judge(
        project,
        Subject { name: &name, record: Some(&record) },
        flags,
        Risk::Missing,
    );
    let accept_missing = async |session: &Session<'_>, is_named: bool| {
        let agreement = if is_named { Agreement::OnTerminal } else { to_forget? };
        if !agreement.needs_question() {
            return Ok(());
        }
        let question = format!("Forget the resources that are missing from `{name}`?");
        consent::require_agreement(session, arguments.yes, &question).await
    };
    let work = async |session: &Session<'_>| {
        let record = project.renew(session, &record).await?;
        let client = client(session, arguments.limit);
        let mut change = stack.begin(session, &REFRESH, Some(record.clone())).await?;
        let call = client.refresh(stack_request(
            change.context(),
            record.plan.clone(),
            record.ownership(),
        ));
        let result = change.call(0, call, |done: &StackResult| done.state.clone()).await;
        let search = Search { project, session, client: &client, record: &record };
        if let Ok(done) = &result
            && Box::pin(search.after_refresh(done.counts.unwrap_or_default())).await.is_some()
        {
            let is_named = Box::pin(names_all_missing(arguments, &search, done)).await;
            if let Err(failure) = accept_missing(session, is_named).await {
                change.reject().await?;
                return Err(failure);
            }
        }

        // A killed host couldn't record these resources, and nothing else hints at them once the
        // stack is settled.
        let mut unrecorded = Vec::new();
        if result.is_ok()
            && record.facts.unsettled.is_some()
            && record.facts.unrecorded.is_none()
            && let Some(refreshed) = &change.record
        {
            unrecorded = Box::pin(session.unrecorded(&refreshed.plan)).await;
        }
        let complete = |mut record: Record, _: &StackResult| {
            if !unrecorded.is_empty() {
                record.facts.unrecorded = Some(Unrecorded::on_this_machine(unrecorded));
            }
            Some(record.settled())
        };
        let done = change.end(result, complete).await?;
        report(session, &format!("refreshed `{name}`"), &done)
    };
    project.with_provider_of(&record.plan, &REFRESH, work).await
}

/// Whether `--allow-loss` covers each resource that the state would forget.
async fn names_all_missing(arguments: &Refresh, search: &Search<'_>, done: &StackResult) -> bool {
    let allowed = &arguments.allowed_losses;
    if allowed.addresses().is_empty() {
        return false;
    }

    let preview = Preview::try_read(search.session, search.client, search.record).await;
    let missing = preview.map_or_default(|preview| preview.missing);
    let forgotten = done.counts.unwrap_or_default().delete as usize;
    missing.len() >= forgotten.max(1) && missing.iter().all(|resource| allowed.covers(resource))
}
