//! `destroy`.

use counterpart_clients::console::Failure;
use counterpart_grpc::standard::Transport;
use counterpart_plugin_launcher::TEARDOWN_NEEDS_DESTROY;
use counterpart_plugin_launcher::extensions::encode_directory;
use counterpart_plugin_launcher::internal::HostRequest;
use itertools::Itertools;
use plugin::client::Client;
use plugin::method::{DESTROY, PREVIEW, TEARDOWN};
use plugin::types::{StackResult, StoredPlan, TeardownRequest};

use super::preview::Preview;
use super::{client, consent, renames, report, unapplied_edits};
use crate::arguments::Destroy;
use crate::call_failure::CallFailure;
use crate::host::Project;
use crate::session::Session;
use crate::stack::{Change, stack_request};
use crate::store::record::{Record, envelope, place};

pub(super) async fn destroy(project: &Project, arguments: &Destroy) -> Result<(), Failure> {
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    let name = stack.name.clone();
    consent::require_unprotected(project, &name, Some(&record))?;
    let work = async |session: &Session<'_>| {
        let client = client(session, arguments.limit);
        let no_refresh = arguments.no_refresh.then_some(HostRequest::NoRefresh);
        if let Some(capability) = no_refresh {
            session.require_capability(capability, "`--no-refresh`")?;
        }
        consent::require_valid(project, session, &name).await?;
        let record = project.renew_everywhere(session, &record).await?;
        project.offer_settings(session, &name).await;
        show_losses(session, &client, &record, arguments).await?;
        record.require_recorded()?;
        unapplied_edits::warn(project, session, &record).await;
        consent::require_agreement(
            session,
            arguments.yes,
            &format!("Delete all resources and data in `{name}`?"),
        )
        .await?;

        let mut change = stack.begin(session, &DESTROY, Some(record.clone())).await?;
        let directory = encode_directory(project.folder());
        let mut requests = vec![HostRequest::ConfigDirectory { value: &directory }];
        requests.extend(no_refresh);
        let client = session.client_for(&requests, arguments.limit.timeout);
        let result = destroy_everywhere(&mut change, &client, &record).await;
        let complete = |mut record: Record, _: &StackResult| {
            record.facts.is_destroyed = true;
            Some(record.settled())
        };
        report(session, &format!("destroyed `{name}`"), &change.end(result, complete).await?)
    };
    project.with_provider_of(&record.plan, &DESTROY, work).await
}

/// The contract has no preview of `Destroy`. That of the stored plan counts the resources, and a
/// dry run names some.
async fn show_losses(
    session: &Session<'_>,
    client: &Client,
    record: &Record,
    arguments: &Destroy,
) -> Result<(), Failure> {
    let ours = envelope(&record.plan);
    let mut lines = Vec::new();
    if arguments.no_refresh {
        lines.push("  skipped checking which resources still exist (`--no-refresh`)".to_owned());
        // The dry run below carries no state, and names the resources in the one that the provider
        // saw last. Without a preview, this call delivers that state and reads no resources.
        Box::pin(session.unrecorded(&record.plan)).await;
    } else if session.offers(&PREVIEW) {
        let preview = Preview::try_read(session, client, record).await;
        let preview = preview.map_err(|failure| with_way_on(session, &failure))?;
        let count = renames::existing_resources(&preview.changes);
        lines.push(format!("  resources found by the provider: {count}"));
        if count == 0 && record.has_resources() {
            consent::note_missing(
                session,
                &ours.stack,
                "the stack will be marked as destroyed even though it still exists",
            );
        }
    }
    if session.offers(&TEARDOWN) {
        let request = TeardownRequest {
            project: ours.project,
            region: ours.region,
            marker: ours.stack.clone(),
            ..TeardownRequest::default()
        };
        let mut found = consent::inventory(session, client, &request).await?;
        // Such a teardown leaves exactly what `destroy` deletes, apart from protected backups.
        if session.has_capability(TEARDOWN_NEEDS_DESTROY) {
            found.deleted.extend(found.left.into_iter().filter(|resource| !resource.protected));
        }
        lines.extend(
            found
                .deleted
                .iter()
                .map(|resource| consent::resource_line("belongs to this stack:", resource)),
        );
    }
    let places = record.plans().map(place).join(" and in ");
    session.reporter.note(&format!(
        "`destroy` will delete all resources belonging to `{}` in {places}, and their data will be \
         lost",
        ours.stack
    ));
    lines.iter().for_each(|line| session.reporter.note(line));
    session.reporter.note(&consent::backup_line(record));
    Ok(())
}

fn with_way_on(session: &Session<'_>, cause: &CallFailure) -> Failure {
    let failure = consent::failed_check(&session.reporter.failed(cause));
    // A problem with the state, such as unrecorded resources, stops the deletion either way.
    if cause.code == "INTEGRITY" || !session.has_capability(HostRequest::NoRefresh.key()) {
        return failure;
    }
    Failure::work(format!(
        "{failure}\nif the stack reads something that no longer exists, pass `--no-refresh` to \
         skip reading it"
    ))
}

/// Destroys the stack in each place where it may have resources, and adds up the results.
async fn destroy_everywhere(
    change: &mut Change<'_>,
    client: &Client<impl Transport>,
    record: &Record,
) -> Result<StackResult, CallFailure> {
    let mut total = StackResult::default();
    for (index, plan) in record.plans().enumerate() {
        let call = client.destroy(stack_request(
            change.context(),
            without_protection(plan.clone()),
            record.ownership(),
        ));
        let done = change.call(index, call, |done: &StackResult| done.state.clone()).await?;
        let deleted = done.counts.unwrap_or_default().delete;
        match &mut total.counts {
            Some(counts) => counts.delete = counts.delete.saturating_add(deleted),
            None => total.counts = done.counts,
        }
        total.warnings.extend(done.warnings);
    }
    Ok(total)
}

/// A plan can be older than the end of the protection, as after `state unprotect`, and its provider
/// would then refuse.
fn without_protection(mut plan: StoredPlan) -> StoredPlan {
    if let Some(envelope) = &mut plan.envelope {
        envelope.protected = false;
    }
    plan
}
