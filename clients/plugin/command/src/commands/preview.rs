//! The preview that a command reads before a change. Its events are not printed, since programs
//! would take them for those of the change.

use counterpart_clients::console::Failure;
use counterpart_grpc::standard::Transport;
use counterpart_plugin_launcher::internal::PreviewNote;
use counterpart_plugin_launcher::preview::NAMES_MISSING;
use plugin::client::Client;
use plugin::types::log_line::Level;
use plugin::types::preview_event::Event;
use plugin::types::{ChangeReport, LogLine};

use super::consent::failed_check;
use super::words::Words;
use crate::call_failure::CallFailure;
use crate::session::Session;
use crate::stack::{new_context, stack_request};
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
        let call = || async {
            let context = new_context();
            let request = stack_request(context, record.plan.clone(), record.ownership());
            let events = Box::pin(client.preview(request)).await?;

            let mut preview = Self::default();
            let changes = events.done_after(|next| {
                if let Event::Log(line) = next.event {
                    preview.add(&line);
                }
            });
            let changes = changes.await;
            if !session.has_capability(NAMES_MISSING) {
                preview.missing.clear();
            }
            changes.map(|changes| Self { changes, ..preview })
        };
        Box::pin(session.try_read(call)).await
    }

    fn add(&mut self, line: &LogLine) {
        self.words.add(line);
        match PreviewNote::from_log_line(&line.source, &line.message) {
            Some(PreviewNote::Missing(resource)) => self.missing.push(resource.to_owned()),
            Some(PreviewNote::Fingerprint(text)) => self.fingerprint = Some(text.to_owned()),
            Some(PreviewNote::Credential(pointer)) => self.credentials.push(pointer.to_owned()),
            Some(PreviewNote::Description(text)) => self.description.push(text.to_owned()),
            Some(PreviewNote::Action { .. }) | None => {
                self.warnings.extend((line.level() == Level::Warn).then(|| line.message.clone()));
            }
        }
    }
}
