//! `plan` and `apply`.

use std::collections::BTreeMap;
use std::path::Path;

use control_plane::{
    ChangeOutcome, ControlError, ControlPlane, Proposal, ResourceKey, SavedPlan, Scope,
};
use counterpart_clients::console::{Agreement, Failure, YesFlag, print};
use counterpart_clients::journal::{JournalError, SubjectLock};
use serde_json::{Value, json};

use super::arguments::ApplyFlags;
use super::{Output, fail_if_unknown, failure, inform};
use crate::text;

pub(super) async fn plan(
    control: &ControlPlane,
    scope: &Scope,
    out: Option<&Path>,
    output: Output,
) -> Result<(), Failure> {
    note_new_state(control).await?;
    let proposal = control.propose(scope).await.map_err(failure)?;
    output.show(&proposal, text::plan)?;
    let changes = &proposal.plan.changes;
    fail_if(
        changes.iter().filter(|change| change.objection.is_some()).count(),
        changes.len(),
        "changes can't be applied",
    )?;
    fail_if_unknown(proposal.unknown.len())?;
    out.map_or(Ok(()), |path| SavedPlan::new(&proposal).save(path).map_err(failure))
}

pub(super) async fn apply(
    control: &ControlPlane,
    flags: &ApplyFlags,
    output: Output,
) -> Result<(), Failure> {
    let saved = flags.saved.as_deref().map(SavedPlan::read).transpose().map_err(failure)?;
    let scope = match &saved {
        Some(saved) => flags.planning.accept_risks(saved.scope().clone()),
        None => flags.planning.scope(),
    };
    note_new_state(control).await?;
    let lock = control.lock().await?;
    control.require_secrets(&scope).await.map_err(failure)?;
    let resumed = while_locked(&lock, control.resume()).await?;
    if !output.is_json() {
        print(&text::resumed(&resumed))?;
    }
    let mut proposal = control.propose(&scope).await.map_err(failure)?;
    saved.iter().try_for_each(|saved| saved.check(&proposal)).map_err(failure)?;
    if !output.is_json() {
        print(&text::plan(&proposal))?;
    }
    if get_agreement(&proposal, flags, output)? {
        Box::pin(control.confirm(&mut proposal)).await.map_err(failure)?;
    }
    let outcomes = while_locked(&lock, control.execute(&proposal)).await?;
    let mut report = json!(proposal);
    (report["resumed"], report["outcomes"]) = (with_keys(&resumed), with_keys(&outcomes));
    // The changes are made, so their outcomes are reported even if this check fails.
    let stale = control.stale_resources(&outcomes).await;
    if let Some(stale) = stale.as_ref().ok().filter(|stale| !stale.is_empty()) {
        report["stale"] = json!(stale);
    }
    output.show(&report, |_| text::outcomes(&outcomes))?;
    let stale = stale?;
    for resource in &stale {
        inform(&format!(
            "warning: `{resource}` is stale, because this run changed an output that it uses"
        ));
    }
    fail_if(
        outcomes.values().filter(|outcome| !outcome.is_success()).count(),
        outcomes.len(),
        "changes were not applied",
    )?;
    // A change that has succeeded tells the state of its resource as well as an inspection does.
    fail_if_unknown(
        proposal
            .unknown
            .iter()
            .filter(|key| outcomes.get(key) != Some(&ChangeOutcome::Succeeded))
            .count(),
    )?;
    if !stale.is_empty() {
        return Err(Failure::work(format!(
            "{} resource(s) still use outdated outputs; plan and apply again to update them",
            stale.len()
        )));
    }
    Ok(())
}

/// Abandons the work if the lock is lost. That is as safe as a kill: the next holder continues it.
async fn while_locked<T>(
    lock: &SubjectLock,
    work: impl Future<Output = Result<T, JournalError>>,
) -> Result<T, JournalError> {
    tokio::select! {
        biased;
        error = lock.lost() => Err(error),
        result = Box::pin(work) => result,
    }
}

/// Asks for confirmation if necessary, and returns whether it waited for an answer. Applying a
/// saved plan confirms everything that the plan shows.
fn get_agreement(proposal: &Proposal, flags: &ApplyFlags, output: Output) -> Result<bool, Failure> {
    if let Some(reason) = text::renames(&proposal.renames).filter(|_| !flags.allow_delete) {
        return Err(Failure::usage(format!("nothing was changed, because {reason}")));
    }
    if let Some(names) = proposal.take_overs().filter(|_| !flags.take_over) {
        return Err(Failure::usage(format!(
            "nothing was changed, because these resources exist but aren't in this state, so \
             another state may manage and protect them: {names}; use that state (`--state`, \
             `state import`), or pass `--take-over` if there isn't one"
        )));
    }
    let mut questions = proposal.questions();
    let warnings = proposal.warnings();
    let agreement = match (questions.is_empty(), warnings.is_empty()) {
        (false, _) => Agreement::Required,
        (true, false) => Agreement::OnTerminal,
        (true, true) => Agreement::Needless,
    };
    let is_asked = if flags.saved.is_some() {
        proposal.unknown_forgotten_parts().is_some() && Agreement::OnTerminal.needs_question()
    } else {
        agreement.needs_question()
    };
    if is_asked && output.is_json() {
        inform(text::plan(proposal).trim_end());
    }
    warnings.iter().for_each(|warning| inform(&format!("warning: {warning}")));
    if !is_asked {
        return Ok(false);
    }
    if questions.is_empty() {
        questions.push("Apply these changes?".to_owned());
    }
    let advice = if proposal.only_asks_about_unknown_effects() {
        "if updates to this type never delete data, set `updates: keep-data` in the catalog; to \
         apply such changes anyway, set `unknown-effects: warn` in the application file"
    } else {
        YesFlag::ADVICE
    };
    if flags.yes.confirm_with_advice(&questions.join("\n"), advice)? {
        Ok(!flags.yes.yes)
    } else {
        Err(Failure::work("nothing was changed"))
    }
}

/// A first run looks the same as one with a mistyped state.
async fn note_new_state(control: &ControlPlane) -> Result<(), Failure> {
    match control.require_state().await {
        Err(ControlError::Refused(_)) => {
            inform(&format!(
                "note: the state at `{}` doesn't contain this application yet",
                control.location().await
            ));
            Ok(())
        }
        result => result.map_err(failure),
    }
}

fn with_keys(outcomes: &BTreeMap<ResourceKey, ChangeOutcome>) -> Value {
    outcomes
        .iter()
        .map(|(resource, outcome)| json!({ "resource": resource, "result": outcome }))
        .collect()
}

fn fail_if(count: usize, all: usize, what: &str) -> Result<(), Failure> {
    if count == 0 { Ok(()) } else { Err(Failure::work(format!("{count} of {all} {what}"))) }
}
