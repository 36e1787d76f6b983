//! Events of long-running operations, in one form for all operations.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_grpc::EventHead;
use itertools::Itertools;
use plugin::types::log_line::Level;
use plugin::types::progress::{Action, Phase};
use plugin::types::{self, LogLine, Progress, Started, WorkloadLog};
use prost_types::Timestamp;
use serde_json::{Value as Json, json};

#[derive(Debug)]
pub(crate) enum Event {
    Started(Started),
    Progress(Progress),
    Log(LogLine),
    Entry(WorkloadLog),
    Stdout(Vec<u8>),
    Stderr(Vec<u8>),
    /// The last event. Its content is the result of the call.
    Done,
}

macro_rules! events {
    ($($module:ident { $($variant:ident)* })*) => { $(
        impl From<types::$module::Event> for Event {
            fn from(event: types::$module::Event) -> Self {
                match event {
                    $(types::$module::Event::$variant(event) => Self::$variant(event),)*
                    types::$module::Event::Done(_) => Self::Done,
                }
            }
        }
    )* };
}

events! {
    preview_event { Started Progress Log }
    apply_event { Started Progress Log }
    destroy_event { Started Progress Log }
    refresh_event { Started Progress Log }
    backup_event { Started Progress Log }
    restore_event { Started Progress Log }
    teardown_event { Started Progress Log }
    logs_event { Started Entry }
    exec_event { Started Stdout Stderr }
}

impl Event {
    /// The line that `--json` prints.
    pub(crate) fn to_json(&self, head: EventHead) -> Json {
        let mut line = match self {
            Self::Started(started) => json!({
                "event": "started", "operation_id": started.operation_id, "provider_version": started.provider_version,
            }),
            Self::Progress(progress) => json!({
                "event": "progress", "phase": phase(progress.phase()), "action": action(progress.action()),
                "resource": progress.resource, "message": progress.message,
                "done": progress.done, "total": progress.total,
            }),
            Self::Log(log) => json!({
                "event": "log", "level": level(log.level()), "source": log.source, "message": log.message,
            }),
            Self::Entry(entry) => json!({
                "event": "entry", "logged_at": time(entry.at.as_ref()), "workload": entry.workload,
                "source": entry.source, "message": entry.message,
            }),
            Self::Stdout(bytes) => json!({"event": "stdout", "base64": STANDARD.encode(bytes)}),
            Self::Stderr(bytes) => json!({"event": "stderr", "base64": STANDARD.encode(bytes)}),
            Self::Done => json!({"event": "done"}),
        };
        line["sequence"] = head.sequence.into();
        line["at"] = time(head.at.as_ref()).into();
        line
    }

    /// Whether the event shows that the operation has changed something.
    pub(crate) fn is_change(&self) -> bool {
        let Self::Progress(progress) = self else { return false };
        let is_read =
            matches!(progress.action(), Action::Unspecified | Action::Same | Action::Read);
        progress.phase() == Phase::RollingBack || progress.done > 0 && !is_read
    }
}

/// The progress in words, such as `2 of 5: waiting, create bucket/media`.
pub(crate) fn describe(progress: &Progress) -> String {
    let count = progress.total.map_or_default(|total| format!("{} of {total}: ", progress.done));
    let phase = match progress.phase() {
        Phase::Unspecified | Phase::Running => String::new(),
        other @ (Phase::Queued | Phase::Waiting | Phase::RollingBack) => {
            phase(other).replace('-', " ")
        }
    };
    let verb = match progress.action() {
        Action::Unspecified => String::new(),
        Action::Same => "no change to".to_owned(),
        other @ (Action::Create
        | Action::Update
        | Action::Delete
        | Action::Replace
        | Action::Read
        | Action::Import) => action(other),
    };
    let step = format!("{verb} {}", progress.resource);
    let parts = [phase.as_str(), step.trim(), &progress.message];
    count + &parts.into_iter().filter(|part| !part.is_empty()).join(", ")
}

/// The name of an enum value of the contract, without its prefix: `PHASE_ROLLING_BACK` becomes
/// `rolling-back`.
pub(crate) fn label(name: &str, prefix: &str) -> String {
    name.trim_prefix(prefix).to_ascii_lowercase().replace('_', "-")
}

fn phase(phase: Phase) -> String {
    label(phase.as_str_name(), "PHASE_")
}

pub(crate) fn action(action: Action) -> String {
    label(action.as_str_name(), "ACTION_")
}

pub(crate) fn level(level: Level) -> String {
    label(level.as_str_name(), "LEVEL_")
}

/// Empty if the time is missing.
pub(crate) fn time(time: Option<&Timestamp>) -> String {
    time.map_or_default(ToString::to_string)
}
