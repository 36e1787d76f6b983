//! Events of operations that consist of steps.
//!
//! ```
//! use counterpart_plugin_sdk::event::Steps;
//! use counterpart_plugin_sdk::events::ApplyEventSender;
//! use counterpart_plugin_sdk::types::{Started, progress::Action};
//! use counterpart_plugin_sdk::Interrupted;
//!
//! async fn create(events: ApplyEventSender) -> Result<(), Interrupted> {
//!     let mut steps = Steps::start(events, Started::default(), 2).await?;
//!     steps.next(Action::Create, "database", "20 GB").await?;
//!     steps.next(Action::Create, "web", "").await
//! }
//! ```

use std::time::SystemTime;

use counterpart_grpc::Interrupted;
use plugin::events;
use plugin::types::progress::{Action, Phase};
use plugin::types::{LogLine, Progress, Started, log_line};
use prost_types::Timestamp;

use crate::log::shortened;
use crate::secret::redacted;

/// The present time.
pub fn now() -> Option<Timestamp> {
    Some(SystemTime::now().into())
}

/// A line of the log that the user sees. Secrets are replaced, and a long text is cut.
pub fn log(level: log_line::Level, source: &str, text: &str) -> LogLine {
    let redacted = redacted(text);
    let message = shortened(redacted.clone());
    let truncated = message != redacted;
    LogLine { at: now(), level: level.into(), source: source.to_owned(), message, truncated }
}

/// Reports the steps of an operation. Each function waits while the host is slow, and fails when it
/// has cancelled the call.
#[derive(Debug)]
pub struct Steps<E> {
    events: E,
    begun: u32,
    total: u32,
}

impl<E: StepSender> Steps<E> {
    /// Sends the first event.
    pub async fn start(events: E, started: Started, total: u32) -> Result<Self, Interrupted> {
        events.started(started).await?;
        Ok(Self { events, begun: 0, total })
    }

    /// Reports that the next step begins, and thereby that the one before is done. The message adds
    /// details, if any.
    pub async fn next(
        &mut self,
        action: Action,
        resource: &str,
        message: &str,
    ) -> Result<(), Interrupted> {
        let progress = Progress {
            phase: Phase::Running.into(),
            resource: resource.to_owned(),
            action: action.into(),
            done: self.begun,
            total: Some(self.total),
            message: redacted(message),
        };
        self.begun += 1;
        self.events.progress(progress).await
    }

    /// Sends a line of the log.
    pub async fn log(&self, line: LogLine) -> Result<(), Interrupted> {
        self.events.log(line).await
    }
}

/// The generated senders of operations with steps.
pub trait StepSender: Send + Sync {
    /// Sends the first event.
    fn started(&self, started: Started) -> impl Future<Output = Result<(), Interrupted>> + Send;

    /// Sends the progress of the operation.
    fn progress(&self, progress: Progress) -> impl Future<Output = Result<(), Interrupted>> + Send;

    /// Sends a line of the log.
    fn log(&self, line: LogLine) -> impl Future<Output = Result<(), Interrupted>> + Send;
}

macro_rules! step_senders {
    ($($sender:ident)*) => {
        $(impl StepSender for events::$sender {
            fn started(&self, started: Started) -> impl Future<Output = Result<(), Interrupted>> + Send {
                events::$sender::started(self, started)
            }

            fn progress(&self, progress: Progress) -> impl Future<Output = Result<(), Interrupted>> + Send {
                events::$sender::progress(self, progress)
            }

            fn log(&self, line: LogLine) -> impl Future<Output = Result<(), Interrupted>> + Send {
                events::$sender::log(self, line)
            }
        })*
    };
}

step_senders! {
    PreviewEventSender ApplyEventSender DestroyEventSender RefreshEventSender
    BackupEventSender RestoreEventSender TeardownEventSender
}
