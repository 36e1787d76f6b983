//! Commands before a change: they change neither stacks nor stored states.

use std::collections::BTreeSet;

use counterpart_clients::console::Failure;
use counterpart_grpc::Method;
use plugin::method::{PLAN, PREVIEW, VALIDATE_CONFIG};
use plugin::types::{PlanResponse, StoredPlan};
use serde_json::json;
use uuid::Uuid;

use super::{client, renames};
use crate::arguments::{Operation, Stack};
use crate::config::Environment;
use crate::event::{action, label};
use crate::host::Project;
use crate::planning::require_same_provider;
use crate::report::Report;
use crate::session::Session;
use crate::stack::{call_context, stack_request};

const PLANNING: &[&Method] = &[&VALIDATE_CONFIG, &PLAN];

pub(super) async fn validate(project: &Project, only: Option<&str>) -> Result<(), Failure> {
    let mut environments: Vec<&Environment> = project.configuration.environments.iter().collect();
    if let Some(name) = only {
        environments = vec![project.environment(name)?];
    }
    let providers: BTreeSet<&str> =
        environments.iter().map(|environment| environment.target.provider.as_str()).collect();
    let mut problems = Vec::new();
    for provider in providers {
        let work = async |session: &Session<'_>| {
            for environment in environments.iter().filter(|environment| environment.target.provider == provider) {
                problems.extend(project.validate(session, environment).await?);
            }
            Ok(())
        };
        project.with_provider(provider, &[&VALIDATE_CONFIG], work).await?;
    }
    problems.sort();
    // Environments can share a block.
    problems.dedup();
    project.host.check(&problems)?;
    project.host.reporter.done(&Report::new("the configuration is valid"))
}

/// Plans the stack, and prints what `show` makes of the plan.
async fn with_plan(
    project: &Project,
    stack: &Stack,
    needed: &[&'static Method],
    show: impl AsyncFnOnce(&Session<'_>, StoredPlan, PlanResponse) -> Result<Report, Failure>,
) -> Result<(), Failure> {
    let environment = project.environment(&stack.environment)?;
    let record = project.observe(&environment.name).await?;
    let present = record.as_ref().map(|record| &record.plan);
    require_same_provider(environment, present)?;
    let work = async |session: &Session<'_>| {
        let (plan, response) = Box::pin(project.plan(session, environment, present)).await?;
        if let Some(mut store) = project.find_store().await? {
            renames::note_orphans(project, &mut store, &plan, record.as_ref()).await?;
        }
        session.reporter.done(&show(session, plan, response).await?)
    };
    project.with_provider(&environment.target.provider, needed, work).await
}

pub(super) async fn plan(project: &Project, stack: &Stack) -> Result<(), Failure> {
    let show = async |_: &Session<'_>, plan: StoredPlan, _| {
        let tier = label(plan.tier().as_str_name(), "TIER_");
        let StoredPlan { plan_id, runtime, image, .. } = plan;
        let summary = format!("`{}` can run on `{runtime}` ({tier})", project.stack_name(&stack.environment));
        let report = Report::new(summary).value("plan_id", plan_id).value("runtime", runtime);
        Ok(report.value("tier", tier).value("image", image))
    };
    with_plan(project, stack, PLANNING, show).await
}

pub(super) async fn cost(project: &Project, stack: &Stack) -> Result<(), Failure> {
    let show = async |_: &Session<'_>, _, response: PlanResponse| {
        let rows = response.cost_inputs.into_iter().map(|input| {
            vec![json!(input.resource), json!(input.sku), json!(input.quantity), json!(input.unit), json!(input.region)]
        });
        Ok(Report::default().table("cost_inputs", &["resource", "sku", "quantity", "unit", "region"], rows))
    };
    with_plan(project, stack, PLANNING, show).await
}

pub(super) async fn preview(project: &Project, arguments: &Operation) -> Result<(), Failure> {
    let show = async |session: &Session<'_>, plan, _| {
        let client = client(session, arguments.limit);
        let call = client.preview(stack_request(call_context(Uuid::now_v7()), plan));
        let changes = session.follow(call).await.map_err(|failure| session.reporter.failed(&failure))?;
        let rows = changes.changes.iter().map(|change| {
            vec![
                json!(action(change.action())),
                json!(change.resource),
                json!(change.r#type),
                json!(change.changed_paths),
            ]
        });
        let report = Report::counts("preview of `apply`", changes.counts);
        let report = report.table("changes", &["action", "resource", "type", "properties"], rows);
        Ok(report.value("truncated", changes.truncated))
    };
    with_plan(project, &arguments.stack, &[&VALIDATE_CONFIG, &PLAN, &PREVIEW], show).await
}
