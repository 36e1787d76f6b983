//! Commands that change a stack.

use counterpart_console::Failure;
use plugin::method::{APPLY, DESTROY, PLAN, REFRESH, TEARDOWN, VALIDATE_CONFIG};
use plugin::types::{OwnedResource, StackResult, StoredPlan, TeardownRequest};
use serde_json::{Value as Json, json};

use crate::arguments::{Destroy, Stack, Teardown};
use crate::host::Project;
use crate::planning::require_same_provider;
use crate::report::Report;
use crate::session::Session;
use crate::stack::Effect;

fn new_state(done: &StackResult) -> Effect {
    Effect::NewState(done.state.clone())
}

/// Prints the result of an operation and its warnings.
fn report(session: &Session<'_>, summary: &str, done: &StackResult) -> Result<(), Failure> {
    for warning in &done.warnings {
        session.reporter.note(&format!("warning: {}", warning.message));
    }
    session.reporter.done(&Report::counts(summary, done.counts))
}

pub(super) async fn apply(project: &Project, arguments: &Stack) -> Result<(), Failure> {
    let environment = project.environment(&arguments.environment)?;
    let provider = &environment.target.provider;
    let mut stack = project.lock(&environment.name).await?;
    require_same_provider(environment, stack.plan.as_ref())?;
    let work = async |session: &Session<'_>| {
        stack.plan = Some(project.plan(session, environment, stack.plan.as_ref()).await?.0);
        let call = session.provider.apply(stack.request());
        let done = stack.change(session, call, new_state).await?;
        report(session, &format!("applied `{}`", stack.name), &done)
    };
    project.with_provider(provider, &[&VALIDATE_CONFIG, &PLAN, &APPLY], work).await
}

pub(super) async fn refresh(project: &Project, arguments: &Stack) -> Result<(), Failure> {
    let mut stack = project.lock(&arguments.environment).await?;
    let provider = stack.applied()?.provider_id.clone();
    let work = async |session: &Session<'_>| {
        let call = session.provider.refresh(stack.request());
        let done = stack.change(session, call, new_state).await?;
        report(session, &format!("read the present state of `{}`", stack.name), &done)
    };
    project.with_provider(&provider, &[&REFRESH], work).await
}

pub(super) async fn destroy(project: &Project, arguments: &Destroy) -> Result<(), Failure> {
    let name = project.stack_name(&arguments.stack.environment);
    if !arguments.yes.confirm(&format!("Delete all resources and data of `{name}`?"))? {
        return Err(Failure::work("nothing was deleted"));
    }
    let mut stack = project.lock(&arguments.stack.environment).await?;
    let plan = stack.applied()?;
    require_unprotected(project, &arguments.stack, Some(plan))?;
    let provider = plan.provider_id.clone();
    let work = async |session: &Session<'_>| {
        let call = session.provider.destroy(stack.request());
        let done = stack.change(session, call, new_state).await?;
        report(session, &format!("destroyed `{name}`"), &done)
    };
    project.with_provider(&provider, &[&DESTROY], work).await
}

/// Needs no stored plan, so it also helps after the states of the stacks were lost.
pub(super) async fn teardown(project: &Project, arguments: &Teardown) -> Result<(), Failure> {
    let Teardown { delete_backups, dry_run, .. } = *arguments;
    let name = project.stack_name(&arguments.stack.environment);
    let backups = if delete_backups { " and its backups" } else { "" };
    if !dry_run && !arguments.yes.confirm(&format!("Delete all remaining resources and data of `{name}`{backups}?"))? {
        return Err(Failure::work("nothing was deleted"));
    }
    let mut stack = project.lock_unread(&arguments.stack.environment).await?;
    if let Err(failure) = stack.read_plan().await {
        project.host.reporter.note(&format!("warning: {failure}"));
    }
    let (provider, envelope) = if let Some(plan) = &stack.plan {
        (plan.provider_id.clone(), plan.envelope.clone().unwrap_or_default())
    } else {
        let environment = project.environment(&arguments.stack.environment)?;
        (environment.target.provider.clone(), environment.envelope.clone())
    };
    if !dry_run {
        require_unprotected(project, &arguments.stack, stack.plan.as_ref())?;
        if !arguments.without_destroy && stack.needs_destroy().await? {
            return Err(Failure::work(format!(
                "`{name}` has not been destroyed, so nothing was deleted; run `destroy` first, \
                 or pass `--without-destroy` if that cannot succeed"
            )));
        }
    }
    let request = TeardownRequest {
        context: Some(stack.context()),
        project: envelope.project,
        region: envelope.region,
        marker: name.clone(),
        delete_backups,
        dry_run,
    };
    let work = async |session: &Session<'_>| {
        let call = session.provider.teardown(request);
        let done = if dry_run {
            session.follow(call).await.map_err(|failure| session.reporter.failed(&failure))?
        } else {
            let is_gone = |left: &[OwnedResource]| delete_backups && left.is_empty();
            stack.change(session, call, |done| if is_gone(&done.left) { Effect::Forget } else { Effect::None }).await?
        };
        let summary = if dry_run { "nothing was deleted, since this was a dry run" } else { "deleted what remained" };
        let deleted = done.deleted.iter().map(|resource| row("delete", resource));
        let rows = deleted.chain(done.left.iter().map(|resource| row("keep", resource)));
        session.reporter.done(&Report::new(summary).table("resources", RESOURCE, rows))
    };
    project.with_provider(&provider, &[&TEARDOWN], work).await
}

/// Protection begins as soon as the file asks for it, and ends only when its removal has been applied.
fn require_unprotected(project: &Project, stack: &Stack, stored: Option<&StoredPlan>) -> Result<(), Failure> {
    let configured = project.environment(&stack.environment).ok().map(|environment| &environment.envelope);
    let steps = if stored.and_then(|plan| plan.envelope.as_ref()).is_some_and(|envelope| envelope.protected) {
        "set `protected: false` and run `apply`"
    } else if configured.is_some_and(|envelope| envelope.protected) {
        "set `protected: false`"
    } else {
        return Ok(());
    };
    Err(Failure::work(format!("`{}` is protected; {steps} first", project.stack_name(&stack.environment))))
}

const RESOURCE: &[&str] = &["action", "id", "type", "location", "protected"];

fn row(action: &str, resource: &OwnedResource) -> Vec<Json> {
    vec![json!(action), json!(resource.id), json!(resource.r#type), json!(resource.location), json!(resource.protected)]
}
