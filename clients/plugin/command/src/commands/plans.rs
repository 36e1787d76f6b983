//! Commands before a change: they change neither stacks nor stored states.

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_clients::console::{Agreement, Failure, RiskFlags};
use counterpart_grpc::Method;
use plugin::method::{PLAN, PREVIEW, VALIDATE_CONFIG};
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport, PlanResponse, ResourceChange, StoredPlan};
use serde_json::json;

use super::consent::Subject;
use super::review::{Purpose, Review, is_complete, preview_metadata};
use super::words::Words;
use super::{Exit, client, renames, unapplied_edits};
use crate::arguments::{Plan, Preview, Stack};
use crate::config::Environment;
use crate::event::{Event, action, label};
use crate::host::Project;
use crate::planning::{planned_ownership, require_same_provider};
use crate::report::Report;
use crate::saved_plan::SavedPlan;
use crate::session::Session;
use crate::stack::{new_context, stack_request};
use crate::store::record::{Facts, Record};

const PLANNING: &[&Method] = &[&VALIDATE_CONFIG, &PLAN];

/// The exit code of `preview --exit-code` for a difference, as in the control plane.
const DRIFT: u8 = 3;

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
            for environment in
                environments.iter().filter(|environment| environment.target.provider == provider)
            {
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

/// A new plan, which is not stored.
struct Draft {
    /// The stored record.
    present: Option<Record>,
    /// The plan, with only those facts that requests contain.
    planned: Record,
    response: PlanResponse,
    /// What stacks that are no longer in the configuration demand of `apply`.
    for_names: Agreement,
}

/// Plans the stack, and passes the plan to `show`.
async fn with_plan<T>(
    project: &Project,
    stack: &Stack,
    needed: &[&'static Method],
    show: impl AsyncFnOnce(&Session<'_>, Draft) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let environment = project.environment(&stack.environment)?;
    let present = project.observe(&environment.name).await?;
    require_same_provider(environment, present.as_ref().map(|record| &record.plan))?;
    let work = async |session: &Session<'_>| {
        let (plan, response) =
            Box::pin(project.plan(session, environment, present.as_ref())).await?;
        let mut for_names = Agreement::Needless;
        if let Some(mut store) = project.find_store().await? {
            for_names = renames::note_orphans(project, &mut store, &plan, present.as_ref()).await?;
        }
        let facts = Facts {
            ownership: planned_ownership(environment, present.as_ref()),
            ..Facts::default()
        };
        Box::pin(show(
            session,
            Draft { present, planned: Record { plan, facts }, response, for_names },
        ))
        .await
    };
    project.with_provider(&environment.target.provider, needed, work).await
}

pub(super) async fn plan(project: &Project, arguments: &Plan) -> Result<(), Failure> {
    let name = project.stack_name(&arguments.stack.environment);
    let show = async |session: &Session<'_>, draft: Draft| {
        let tier = label(draft.planned.plan.tier().as_str_name(), "TIER_");
        let StoredPlan { plan_id, runtime, image, .. } = draft.planned.plan.clone();
        let report = Report::new(format!("`{name}` can run on `{runtime}` ({tier})"))
            .value("plan_id", plan_id);
        let mut report = report.value("runtime", runtime).value("tier", tier).value("image", image);
        if let Some(path) = &arguments.out {
            let client = client(session, arguments.limit);
            let stack = Subject { name: &name, record: draft.present.as_ref() };
            let review = Review {
                project,
                session,
                client: &client,
                limit: arguments.limit,
                stack,
                planned: &draft.planned,
                upgrades_modules: arguments.upgrade_modules,
                allowed_losses: &arguments.allowed_losses,
            };
            if let Some(preview) = Box::pin(save(review, draft.for_names, path)).await? {
                report = with_changes(session, report, &preview.changes, &preview.words);
            }
        }
        session.reporter.done(&report)
    };
    with_plan(project, &arguments.stack, PLANNING, show).await
}

/// Shows the risks as `apply` does, and returns the preview.
async fn save(
    review: Review<'_>,
    for_names: Agreement,
    path: &Path,
) -> Result<Option<super::preview::Preview>, Failure> {
    let Review { project, session, stack: Subject { name, .. }, .. } = review;
    let preview = review.preview(Purpose::Save).await?;
    let risks = review.risks(preview.as_ref()).await;
    // A plan is not saved if protection refuses its losses.
    let all = RiskFlags { allow_unknown_effect: true, allow_missing: true };
    review.judge(preview.as_ref(), &risks, all)?;
    let proposal = review.proposal(preview.as_ref(), &risks, for_names);
    SavedPlan::new(project, session, &proposal)?.save(path)?;

    let mut flags = String::new();
    for (flag, without) in [
        (" --allow-unknown-effect", RiskFlags { allow_unknown_effect: false, ..all }),
        (" --allow-missing", RiskFlags { allow_missing: false, ..all }),
    ] {
        if review.judge(preview.as_ref(), &risks, without).is_err() {
            flags += flag;
        }
    }
    let allowed = review.allowed_losses.addresses();
    if !allowed.is_empty() {
        flags = format!("{flags} {}", session.reporter.secrets().allow_loss_flags(allowed));
    }
    session.reporter.note(&format!(
        "note: run `apply {name} {}{flags}` to apply this plan without a confirmation prompt",
        path.display()
    ));
    Ok(preview)
}

pub(super) async fn cost(project: &Project, stack: &Stack) -> Result<(), Failure> {
    let show = async |session: &Session<'_>, draft: Draft| {
        if draft.response.cost_inputs.is_empty() {
            session.reporter.note(
                "note: the provider reports no cost inputs, which doesn't mean the stack is free",
            );
        }

        let rows = draft.response.cost_inputs.into_iter().map(|input| {
            json!([input.resource, input.sku, input.quantity, input.unit, input.region])
        });
        session.reporter.done(&Report::default().table(
            "cost_inputs",
            &["resource", "sku", "quantity", "unit", "region"],
            rows,
        ))
    };
    with_plan(project, stack, PLANNING, show).await
}

pub(super) async fn preview(project: &Project, arguments: &Preview) -> Result<(), Exit> {
    let show = async |session: &Session<'_>, draft: Draft| -> Result<ChangeReport, Failure> {
        let metadata = preview_metadata(session, arguments.upgrade_modules)?;
        let client = session.client_for(&metadata, arguments.limit.timeout);
        let planned = &draft.planned;
        let call =
            client.preview(stack_request(new_context(), planned.plan.clone(), planned.ownership()));

        let mut words = Words::default();
        let changes = session.follow_and_inspect(call, |event| {
            if let Event::Log(line) = event {
                words.add(line);
            }
        });
        let changes =
            Box::pin(changes).await.map_err(|failure| session.reporter.failed(&failure))?;
        if let Some(present) = &draft.present {
            unapplied_edits::warn(project, session, present).await;
        }
        let report = words.counts("preview of `apply`", changes.counts);
        session.reporter.done(&with_changes(session, report, &changes, &words))?;
        Ok(changes)
    };
    let changes =
        with_plan(project, &arguments.stack, &[&VALIDATE_CONFIG, &PLAN, &PREVIEW], show).await?;
    if arguments.exit_code { require_no_drift(&changes) } else { Ok(()) }
}

fn require_no_drift(changes: &ChangeReport) -> Result<(), Exit> {
    let ChangeCounts { create, update, delete, replace, .. } = changes.counts.unwrap_or_default();
    let is_change = |change: &ResourceChange| {
        !matches!(change.action(), Action::Same | Action::Read | Action::Unspecified)
    };
    if [create, update, delete, replace] != [0; 4] || changes.changes.iter().any(is_change) {
        return Err(Exit {
            failure: Failure::work("the stack differs from the configuration"),
            code: Some(DRIFT),
        });
    }
    if !is_complete(changes) {
        return Err(Failure::work(
            "can't tell whether the stack differs, because the preview is incomplete",
        )
        .into());
    }
    Ok(())
}

fn with_changes(
    session: &Session<'_>,
    report: Report,
    changes: &ChangeReport,
    words: &Words,
) -> Report {
    let rows = changes.changes.iter().map(|change| {
        let is_json = session.reporter.is_json();
        json!([
            if is_json { action(change.action()) } else { words.for_change(change) },
            change.resource,
            change.r#type,
            change.changed_paths
        ])
    });
    report
        .table("changes", &["action", "resource", "type", "properties"], rows)
        .value("truncated", changes.truncated)
}
