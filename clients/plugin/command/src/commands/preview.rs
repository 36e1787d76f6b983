//! The preview that a command reads before a change. Its events are not printed, since programs
//! would take them for those of the change.

use counterpart_clients::console::Failure;
use counterpart_grpc::standard::Transport;
use counterpart_plugin_launcher::preview::{
    CREDENTIAL, DESCRIPTION, FINGERPRINT, MISSING, NAMES_MISSING,
};
use plugin::client::Client;
use plugin::types::log_line::Level;
use plugin::types::preview_event::Event;
use plugin::types::{ChangeReport, LogLine};
use uuid::Uuid;

use super::consent::failed_check;
use super::words::Words;
use crate::call_failure::CallFailure;
use crate::session::Session;
use crate::stack::{call_context, stack_request};
use crate::store::record::Record;

/// What `apply` would do with the plan of a record.
#[derive(Default)]
pub(super) struct Preview {
    pub(super) changes: ChangeReport,
    /// The resources that the provider's state has and that it does not find, if it names them.
    pub(super) missing: Vec<String>,
    /// Only if the client asks for one, and the provider has one.
    pub(super) fingerprint: Option<String>,
    /// The JSON pointers of the settings that the fingerprint leaves out on purpose.
    pub(super) credentials: Vec<String>,
    /// The provider's other lines with the level `warn`.
    pub(super) warnings: Vec<String>,
    /// The lines of a text for people. Like `words`, only if the client asks for it.
    pub(super) description: Vec<String>,
    pub(super) words: Words,
}

impl Preview {
    pub(super) async fn read(
        session: &Session<'_>,
        client: &Client<impl Transport>,
        record: &Record,
    ) -> Result<Self, Failure> {
        let result = Self::try_read(session, client, record).await;
        result.map_err(|failure| failed_check(&session.reporter.failed(&failure)))
    }

    /// Like [`Self::read`], for a preview whose failure is not that of the command.
    pub(super) async fn try_read(
        session: &Session<'_>,
        client: &Client<impl Transport>,
        record: &Record,
    ) -> Result<Self, CallFailure> {
        let names_missing = session.has_capability(NAMES_MISSING);
        let call = || async {
            let context = call_context(Uuid::now_v7());
            let request = stack_request(context, record.plan.clone(), record.ownership());
            let events = Box::pin(client.preview(request)).await?;

            let mut preview = Self::default();
            let changes = events.done_after(|next| {
                let Event::Log(line) = next.event else { return };
                preview.words.add(&line);
                let LogLine { source, message, level, .. } = line;
                match source.as_str() {
                    MISSING if names_missing => preview.missing.push(message),
                    FINGERPRINT => preview.fingerprint = Some(message),
                    CREDENTIAL => preview.credentials.push(message),
                    DESCRIPTION => preview.description.push(message),
                    MISSING => {}
                    _ if level == i32::from(Level::Warn) => preview.warnings.push(message),
                    _ => {}
                }
            });
            let changes = changes.await;
            changes.map(|changes| Self { changes, ..preview })
        };
        Box::pin(session.try_read(call)).await
    }
}
