//! What every deletion needs: a check without errors, no protection, and the agreement of the
//! operator.
//!
//! The stack stays locked from the check to the end of the deletion, so no other host changes it in
//! between.

use std::collections::BTreeMap;

use counterpart_clients::console::{
    Agreement, Failure, Refusal, Risk, RiskFlags, Safeguards, YesFlag, printable,
};
use counterpart_grpc::{CallError, EventMessage, EventStream, MethodError};
use plugin::client::Client;
use plugin::method::VALIDATE_CONFIG;
use plugin::types::{BackupItem, OperationError, OwnedResource, TeardownRequest, TeardownResult};
use tokio::sync::oneshot;

use super::data::{backup_name, class};
use crate::host::Project;
use crate::session::Session;
use crate::stack::new_context;
use crate::store::record::Record;

/// A stack, which need not be locked.
#[derive(Clone, Copy)]
pub(super) struct Subject<'s> {
    pub(super) name: &'s str,
    /// Nothing for a new stack.
    pub(super) record: Option<&'s Record>,
}

/// Who asks for the protection of a stack.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Protection {
    File,
    State,
}

impl Protection {
    /// Protection begins as soon as the file asks for it, and ends only when `protected: false` has
    /// been applied.
    pub(super) fn of(project: &Project, stack: &str, record: Option<&Record>) -> Option<Self> {
        if record.is_some_and(|record| record.facts.is_protected) {
            return Some(Self::State);
        }
        project
            .environment(stack)
            .is_ok_and(|environment| environment.envelope.protected)
            .then_some(Self::File)
    }
}

pub(super) fn require_unprotected(
    project: &Project,
    stack: &str,
    record: Option<&Record>,
) -> Result<(), Failure> {
    let steps = match Protection::of(project, stack, record) {
        Some(Protection::State) => {
            "set `protected: false`, then run `state unprotect` or an `apply` that doesn't delete \
             anything"
        }
        Some(Protection::File) => "set `protected: false`",
        None => return Ok(()),
    };
    Err(Failure::work(format!("`{stack}` is protected, so nothing was changed; first {steps}")))
}

/// Returns the agreement that a change with this risk requires. The control plane uses the same
/// rule.
pub(super) fn judge(
    project: &Project,
    subject: Subject<'_>,
    flags: RiskFlags,
    risk: Risk,
) -> Result<Agreement, Failure> {
    let Subject { name, record } = subject;
    let is_protected = Protection::of(project, name, record).is_some();
    match (Safeguards {
        is_protected,
        unknown_effects: project.configuration.unknown_effects,
        flags,
    })
    .judge(risk)
    {
        Ok(agreement) => Ok(agreement),
        // No flag helps, so the message tells how to end the protection.
        Err(Refusal(Risk::Loss)) => {
            require_unprotected(project, name, record).map(|()| Agreement::Required)
        }
        Err(refusal) => Err(Failure::work(format!("`{name}` was not changed: {refusal}"))),
    }
}

/// Checks the provider's block, into which a `protected: true` with the wrong indentation may have
/// slipped.
pub(super) async fn require_valid(
    project: &Project,
    session: &Session<'_>,
    stack: &str,
) -> Result<(), Failure> {
    let provider = &session.provider.description().provider_id;
    match project.environment(stack) {
        Ok(environment)
            if environment.target.provider == *provider && session.offers(&VALIDATE_CONFIG) =>
        {
            project
                .host
                .check(&Box::pin(project.validate_without_secrets(session, environment)).await?)
        }
        _ => Ok(()),
    }
}

/// Asks the operator. Ctrl-C means no.
pub(super) async fn require_agreement(
    session: &Session<'_>,
    yes: YesFlag,
    question: &str,
) -> Result<(), Failure> {
    require_agreement_with_advice(session, yes, question, YesFlag::ADVICE).await
}

/// Like [`require_agreement`], with other advice for scripts than `--yes`.
pub(super) async fn require_agreement_with_advice(
    session: &Session<'_>,
    yes: YesFlag,
    question: &str,
    advice: &'static str,
) -> Result<(), Failure> {
    let question = printable(question, usize::MAX);
    let (sender, answer) = oneshot::channel();
    // Not a task: the program would wait for a read that never ends.
    std::thread::spawn(move || drop(sender.send(yes.confirm_with_advice(&question, advice))));
    let agrees = tokio::select! {
        biased;
        () = session.interrupt.raised() => false,
        answer = answer => answer??,
    };
    if agrees { Ok(()) } else { Err(Failure::work("not confirmed; nothing was changed")) }
}

/// What a teardown would delete and keep.
pub(super) async fn inventory(
    session: &Session<'_>,
    client: &Client,
    request: &TeardownRequest,
) -> Result<TeardownResult, Failure> {
    let call = || async {
        let context = Some(new_context());
        match result(client.teardown(TeardownRequest { context, dry_run: true, ..request.clone() }))
            .await
        {
            Err(CallError::Problem(problem)) if problem.code().name == "NOT_FOUND" => {
                Ok(TeardownResult::default())
            }
            found => found,
        }
    };
    Box::pin(session.read(call)).await.map_err(|failure| failed_check(&failure))
}

/// The result of a check. Its events are not printed, since programs would take them for those of
/// the change.
pub(super) async fn result<V: EventMessage, E: MethodError<Detail = OperationError>>(
    call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
) -> Result<V::Done, CallError<E>> {
    Box::pin(call).await?.done().await
}

pub(super) fn failed_check(failure: &Failure) -> Failure {
    Failure::work(format!("a preflight check failed, so nothing was changed\n{failure}"))
}

/// A line in a list of what will be lost or kept.
pub(super) fn resource_line(verb: &str, resource: &OwnedResource) -> String {
    let OwnedResource { id, r#type, location, .. } = resource;
    let location = if location.is_empty() { String::new() } else { format!(" in {location}") };
    format!("  {verb} {type} `{id}`{location}")
}

/// The latest backups in words, since they decide what a deletion costs. One of the secrets says
/// nothing about the database.
pub(super) fn backup_line(record: &Record) -> String {
    let latest: BTreeMap<i32, &BackupItem> =
        record.facts.backups.iter().map(|backup| (backup.item.data_class, &backup.item)).collect();
    let parts = latest
        .values()
        .map(|item| format!("the latest {} backup is {}", class(item), backup_name(item)));
    parts
        .reduce(|line, part| format!("{line}; {part}"))
        .unwrap_or_else(|| "no backups are recorded for this stack".to_owned())
}

/// Warns that the provider finds nothing of a stack of which the state knows resources or backups.
pub(super) fn note_missing(session: &Session<'_>, stack: &str, consequence: &str) {
    session.reporter.note(&format!(
        "warning: `{stack}` is in the state, but the provider found none of its resources; if the \
         provider is looking in the wrong place, such as another account, {consequence}"
    ));
}
