//! `recover`: resolves the resources that an interrupted apply left unrecorded.

use std::collections::BTreeSet;

use counterpart_clients::console::Failure;
use counterpart_plugin_launcher::extensions::{CORRECTABLE_IMPORTS, Resolution, YES};
use counterpart_plugin_launcher::internal::HostRequest;
use plugin::method::REFRESH;
use plugin::types::{Check, StackResult};

use crate::arguments::Limit;
use crate::arguments::state::Recover;
use crate::call_failure::RECOVER;
use crate::host::Project;
use crate::report::Report;
use crate::session::Session;
use crate::stack::{Stack, stack_request, status_request};
use crate::store::record::{Record, Unrecorded};

const LIST: HostRequest<'_> = HostRequest::Recovery { value: YES };
/// The `layer` of a resource that the provider doesn't list, as for an apply by 0.2.0 elsewhere.
const ONLY_IN_RECORD: &str = "host";

pub(super) async fn recover(project: &Project, arguments: &Recover) -> Result<(), Failure> {
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    let work = async |session: &Session<'_>| {
        session.require_capability(LIST, "`recover`").map_err(|failure| {
            Failure::usage(format!(
                "{failure}\nif a newer version of the provider supports it, install that version \
                 with `counterpart-plugins install`"
            ))
        })?;
        let mut record = project.renew(session, &record).await?;
        let mut checks = list(session, &record, arguments.limit).await?;

        let resolutions = resolutions(arguments, &checks)?;
        if !resolutions.is_empty() {
            let limit = arguments.limit;
            Box::pin(resolve(&mut stack, session, &record, (&resolutions, &checks), limit)).await?;
            record = stack.record.clone().unwrap_or(record);
            checks = list(session, &record, arguments.limit).await?;
        }
        checks.retain(is_unrecorded);
        session.reporter.done(&report(&stack.name, checks))
    };
    project.with_provider_of(&record.plan, &REFRESH, work).await
}

/// Returns the unrecorded resources, and those that were recently imported or declared absent.
async fn list(session: &Session<'_>, record: &Record, limit: Limit) -> Result<Vec<Check>, Failure> {
    let request = status_request(&record.plan);
    let metadata = [LIST, HostRequest::CorrectableImports];
    let client = session.client_for(&metadata, limit.timeout.or(session.read_timeout()));
    let mut checks = session.read(|| client.status(request.clone())).await?.checks;

    if let Some(Unrecorded { author, addresses }) = &record.facts.unrecorded {
        for address in addresses {
            if !checks.iter().any(|check| check.id == *address && is_unrecorded(check)) {
                checks.push(Check {
                    id: address.clone(),
                    layer: ONLY_IN_RECORD.to_owned(),
                    detail: format!("left by an `apply` by {author}"),
                    ..Check::default()
                });
            }
        }
    }
    Ok(checks)
}

fn is_unrecorded(check: &Check) -> bool {
    check.layer != CORRECTABLE_IMPORTS
}

/// Collects the operator's decisions, and rejects repeated addresses and mistyped absent ones. The
/// provider checks an import's address.
fn resolutions(arguments: &Recover, checks: &[Check]) -> Result<Vec<Resolution>, Failure> {
    let imports = arguments.import.as_chunks().0;
    let mut seen = BTreeSet::new();
    for address in imports.iter().map(|[address, _]| address).chain(&arguments.absent) {
        if !seen.insert(address) {
            return Err(Failure::usage(format!(
                "`{address}` was given more than once; nothing was changed"
            )));
        }
    }
    let is_unknown = |address: &&String| checks.iter().all(|check| check.id != **address);
    if let Some(address) = arguments.absent.iter().find(is_unknown) {
        return Err(Failure::usage(format!(
            "`{address}` isn't listed as unrecorded; nothing was changed\ncheck the \
             address; if it's too late to undo an import there, follow \"Correcting an \
             import\" in the manual (`docs/reference/opentofu.md`)"
        )));
    }

    let imports = imports.iter().cloned().map(|[resource, id]| {
        if arguments.allow_duplicate_id.contains(&resource) {
            Resolution::ImportDuplicate { resource, id }
        } else {
            Resolution::Import { resource, id }
        }
    });
    let absent = arguments.absent.iter().cloned().map(|resource| Resolution::Absent { resource });
    Ok(imports.chain(absent).collect())
}

/// Sends one call per decision. If one fails, the earlier ones stay recorded.
async fn resolve(
    stack: &mut Stack,
    session: &Session<'_>,
    record: &Record,
    (resolutions, checks): (&[Resolution], &[Check]),
    limit: Limit,
) -> Result<(), Failure> {
    let mut change = stack.begin(session, &REFRESH, Some(record.clone())).await?;
    RECOVER.clone_into(&mut change.summary);
    let calls = async {
        let mut plan = record.plan.clone();
        for resolution in resolutions {
            let is_known_to_provider = checks
                .iter()
                .any(|check| check.id == resolution.resource() && check.layer != ONLY_IN_RECORD);
            if is_known_to_provider || !matches!(resolution, Resolution::Absent { .. }) {
                let value = resolution.to_value();
                let metadata = [HostRequest::Recovery { value: &value }];
                let client = session.client_for(&metadata, limit.timeout);
                let request = stack_request(change.context(), plan.clone(), record.ownership());
                let state = |done: &StackResult| done.state.clone();
                let done = change.call(0, client.refresh(request), state).await?;
                plan.state = done.state.or(plan.state);
            }
            if let Some(record) = &mut change.record {
                record.facts.resolve(resolution.resource());
            }
        }
        Ok(())
    };
    let result = calls.await;
    change.end(result, |record, ()| Some(record)).await
}

fn report(name: &str, unrecorded: Vec<Check>) -> Report {
    let summary = if unrecorded.is_empty() {
        format!("`{name}` has no unrecorded resources; review `preview`, then run `apply`")
    } else {
        "check whether each resource below exists, then rerun this command with `--import ADDRESS \
         ID` if it does, or `--absent ADDRESS` if it doesn't"
            .to_owned()
    };
    let rows = unrecorded.into_iter().map(|check| vec![check.id, check.detail]);
    Report::new(summary).table("unrecorded", &["address", "detail"], rows)
}
