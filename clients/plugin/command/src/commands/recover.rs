//! `recover`: resolves the resources that an interrupted apply left unrecorded.

use std::collections::BTreeSet;

use counterpart_clients::console::Failure;
use counterpart_plugin_launcher::extensions::{CORRECTABLE_IMPORTS, Resolution, YES};
use counterpart_plugin_launcher::internal::HostRequest;
use plugin::method::REFRESH;
use plugin::types::{Check, StackResult, StatusRequest};

use crate::arguments::Limit;
use crate::arguments::state::Recover;
use crate::call_failure::RECOVER;
use crate::host::Project;
use crate::report::Report;
use crate::session::Session;
use crate::stack::{Stack, stack_request};
use crate::store::record::{Record, Unrecorded};

const LIST: HostRequest<'_> = HostRequest::Recovery { value: YES };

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
            // This machine's list is the authority, if it has one.
            checks.retain(is_unrecorded);
            if !checks.is_empty()
                && let Some(unrecorded) = &mut record.facts.unrecorded
            {
                unrecorded.addresses = checks.into_iter().map(|check| check.id).collect();
            }
            Box::pin(resolve(&mut stack, session, &record, &resolutions, arguments.limit)).await?;
            record = stack.record.clone().unwrap_or(record);
            checks = list(session, &record, arguments.limit).await?;
        }
        checks.retain(is_unrecorded);

        let elsewhere = record.facts.unrecorded.as_ref().filter(|_| checks.is_empty());
        // In text, this warning is part of the summary, which JSON omits.
        if let Some(elsewhere) = elsewhere
            && session.reporter.is_json()
        {
            session.reporter.note(&format!("note: {}", elsewhere.describe()));
        }
        session.reporter.done(&report(&stack.name, checks, elsewhere))
    };
    project.with_provider_of(&record.plan, &REFRESH, work).await
}

/// Returns the unrecorded resources, and those that were recently imported or declared absent.
async fn list(session: &Session<'_>, record: &Record, limit: Limit) -> Result<Vec<Check>, Failure> {
    let plan = &record.plan;
    let request = StatusRequest { envelope: plan.envelope.clone(), plan: Some(plan.clone()) };
    let metadata = [LIST, HostRequest::CorrectableImports];
    let client = session.client_for(&metadata, limit.timeout.or(session.read_timeout()));
    Ok(session.read(|| client.status(request.clone())).await?.checks)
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
            "`{address}` isn't listed as unrecorded on this machine; nothing was changed\ncheck \
             the address; if it's too late to undo an import there, follow \"Correcting an \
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
    resolutions: &[Resolution],
    limit: Limit,
) -> Result<(), Failure> {
    let mut change = stack.begin(session, &REFRESH, Some(record.clone())).await?;
    RECOVER.clone_into(&mut change.summary);
    let calls = async {
        let mut plan = record.plan.clone();
        for resolution in resolutions {
            let value = resolution.to_value();
            let metadata = [HostRequest::Recovery { value: &value }];
            let client = session.client_for(&metadata, limit.timeout);
            let request = stack_request(change.context(), plan.clone(), record.ownership());
            let state = |done: &StackResult| done.state.clone();
            plan.state = change.call(0, client.refresh(request), state).await?.state.or(plan.state);
            if let Some(record) = &mut change.record {
                record.facts.resolve(resolution.resource());
            }
        }
        Ok(())
    };
    let result = calls.await;
    change.end(result, |record, ()| Some(record)).await
}

fn report(name: &str, unrecorded: Vec<Check>, elsewhere: Option<&Unrecorded>) -> Report {
    let summary = if unrecorded.is_empty() {
        let usual = "unless the apply was interrupted on another machine, review `preview`, then \
                     run `apply`";
        let advice = elsewhere.map_or_else(|| usual.to_owned(), Unrecorded::describe);
        format!("`{name}` has no unrecorded resources on this machine; {advice}")
    } else {
        "check whether each resource below exists, then rerun this command with `--import ADDRESS \
         ID` if it does, or `--absent ADDRESS` if it doesn't"
            .to_owned()
    };
    let rows = unrecorded.into_iter().map(|check| vec![check.id.into(), check.detail.into()]);
    Report::new(summary).table("unrecorded", &["address", "detail"], rows)
}
