//! `import-state` and `export-state`: the state file of the tool that a provider wraps.

use std::fs::File;
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;

use counterpart_clients::console::Failure;
use counterpart_plugin_launcher::internal::HostRequest;
use plugin::method::{OUTPUTS, PLAN, VALIDATE_CONFIG};
use plugin::types::value::Kind;
use plugin::types::{OutputsRequest, output};

use crate::arguments::state::{ExportState, ImportState};
use crate::host::Project;
use crate::planning::{Prior, planned_ownership, require_same_provider};
use crate::renewal::origin;
use crate::report::Report;
use crate::session::Session;
use crate::store::Update;
use crate::store::record::{Expectation, Record};

pub(super) async fn import(project: &Project, arguments: &ImportState) -> Result<(), Failure> {
    let environment = project.environment(&arguments.stack.environment)?;
    let path = arguments.path.display();
    let file = std::fs::read(&arguments.path)
        .map_err(|error| Failure::usage(format!("failed to read `{path}`: {error}")))?;

    let mut stack = project.lock(project.store().await?, &environment.name).await?;
    let name = stack.name.clone();
    let before = stack.record.clone();
    require_same_provider(environment, before.as_ref().map(|before| &before.plan))?;
    if before.as_ref().is_some_and(|before| !before.facts.is_destroyed) {
        return Err(Failure::work(format!(
            "`{name}` is already in the state, so nothing was imported; to stop managing its \
             current resources, run `state forget` first"
        )));
    }

    let work = async |session: &Session<'_>| {
        session.require_capability(HostRequest::NativeState, "`import-state`")?;
        let prior = Prior { record: before.as_ref(), native_state: Some(&file) };
        let (plan, _) = Box::pin(project.plan_from(session, environment, prior)).await?;

        let mut record = Record::attempt(before.as_ref(), plan).settled();
        record.set_origin(origin(environment, &project.configuration.application));
        record.facts.ownership = planned_ownership(environment, before.as_ref());
        // The resources exist, but the module can have more than the file.
        record.facts.set_expectation(Expectation::Part);
        stack.store.edit(&name, Update::Replace(&record), "import-state").await?;
        session.reporter.done(&Report::new(format!(
            "imported `{path}` as the state of `{name}`; run `preview` to compare it with the \
             configuration"
        )))
    };
    project.with_provider(&environment.target.provider, &[&VALIDATE_CONFIG, &PLAN], work).await
}

pub(super) async fn export(project: &Project, arguments: &ExportState) -> Result<(), Failure> {
    // The lock keeps a running change from outdating the file.
    let (stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    record.require_settled()?;

    let work = async |session: &Session<'_>| {
        session.require_capability(HostRequest::NativeState, "`export-state`")?;
        let client = session.client_for(&[HostRequest::NativeState], None);
        let request = OutputsRequest {
            envelope: record.plan.envelope.clone(),
            plan: Some(record.plan.clone()),
            keys: Vec::new(),
        };
        let mut response = session.read(|| client.outputs(request.clone())).await?;
        let value = match response
            .outputs
            .remove(HostRequest::NativeState.key())
            .and_then(|output| output.value)
        {
            Some(output::Value::Secret(secret)) => secret.value.and_then(|value| value.kind),
            Some(output::Value::Plain(_)) | None => None,
        };
        let Some(Kind::Text(text)) = value else {
            return Err(Failure::work(format!("`{}` doesn't have a state file yet", stack.name)));
        };

        let path = arguments.path.display();
        write_private(&arguments.path, &text)
            .map_err(|error| Failure::work(format!("failed to create `{path}`: {error}")))?;

        // Asking the provider for its list would leave a copy of the state on this machine.
        if let Some(unrecorded) = &record.facts.unrecorded {
            session.reporter.note(&unrecorded.list_after(
                "warning: the export is missing unrecorded resources that an interrupted apply \
                 may have created; before `state forget`, run `recover`, delete the export and \
                 export again",
            ));
        }
        session.reporter.done(&Report::new(format!(
            "exported the state of `{}` to `{path}`, which contains secrets; run `state forget` \
             before another program changes its resources",
            stack.name
        )))
    };
    project.with_provider_of(&record.plan, &OUTPUTS, work).await
}

fn write_private(path: &Path, text: &str) -> std::io::Result<()> {
    let mut file = File::options().write(true).create_new(true).mode(0o600).open(path)?;
    file.write_all(text.as_bytes())?;
    file.sync_all()
}
