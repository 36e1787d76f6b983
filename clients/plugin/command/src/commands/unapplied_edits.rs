//! The warning about edits that a `destroy` would ignore, since it uses the stored plan.

use counterpart_plugin_launcher::extensions::encode_directory;
use counterpart_plugin_launcher::internal::HostRequest;

use crate::host::Project;
use crate::renewal::request_as_applied;
use crate::session::Session;
use crate::store::record::{Record, envelope};

/// Prints what the provider finds. Nothing here can fail the command.
pub(super) async fn warn(project: &Project, session: &Session<'_>, record: &Record) {
    let Ok(environment) = project.environment(&envelope(&record.plan).stack) else { return };
    let target = &environment.target;
    if record.facts.is_destroyed
        || target.provider != record.plan.provider_id
        || !session.has_capability(HostRequest::UnappliedEdits.key())
    {
        return;
    }

    // A deletion does not need the values of `!env` and `!file`.
    let settings = target.peek_available(project.folder());
    let request = request_as_applied(&record.plan, &settings, None);
    let directory = HostRequest::ConfigDirectory { value: &encode_directory(project.folder()) };
    let client =
        session.client_for(&[HostRequest::AsApplied, HostRequest::UnappliedEdits, directory], None);
    let response = Box::pin(session.try_read(|| client.plan(request.clone()))).await;
    for warning in response.map_or_default(|response| response.warnings) {
        session.reporter.note(&format!("warning: {}", warning.message));
    }
}
