//! What the environment demands, and the texts of all operations.

use std::fs::OpenOptions;
use std::io::Write;
use std::path::Path;
use std::time::Duration;

use counterpart_grpc::{ErrorDetail, MethodError};
use counterpart_plugin_sdk::problem::Internal;
use counterpart_plugin_sdk::types::progress::{Action, Phase};
use counterpart_plugin_sdk::types::{LogLine, OperationError, Progress, log_line};
use counterpart_plugin_sdk::{Call, Secret, State, checkpoint};
use serde::{Deserialize, Serialize};

/// A secret that the host does not know.
pub(crate) const KEY: &str = "key-in-the-state";

/// The state of a stack.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Site {
    pub(crate) password: String,
    /// Increases with each change.
    pub(crate) revision: u32,
    pub(crate) exists: bool,
    /// [`KEY`], once the stack is planned.
    pub(crate) key: Option<Secret>,
    pub(crate) padding: String,
}

impl State for Site {}

pub(crate) fn variable(name: &str) -> String {
    std::env::var(name).unwrap_or_default()
}

fn record(line: &str) {
    let Some(path) = std::env::var_os("EXAMPLE_RECORD") else { return };
    let file = OpenOptions::new().create(true).append(true).open(path);
    // One call, so that a test never reads half a line.
    let _ = file.and_then(|mut file| file.write_all(format!("{line}\n").as_bytes()));
}

/// Waits or fails, if the environment demands it.
pub(crate) async fn obey<E: MethodError<Detail = OperationError>>(
    call: &Call,
    password: &str,
) -> Result<(), E> {
    let operation = call.method().operation;
    record(&format!("{operation} {}", std::process::id()));
    if !variable("EXAMPLE_LIMITS").is_empty() {
        let limit = call.metadata().get("grpc-timeout").and_then(|limit| limit.to_str().ok());
        record(&format!("limit of {operation}: {}", limit.unwrap_or_default()));
    }
    if variable("EXAMPLE_WAIT") == operation {
        call.cancelled().await;
        // Cleaning up takes a moment.
        tokio::time::sleep(Duration::from_millis(50)).await;
        let gate = variable("EXAMPLE_GATE");
        while !gate.is_empty() && !Path::new(&gate).exists() {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        record("cancelled");
    }
    assert!(variable("EXAMPLE_PANIC") != operation, "failed with {password} and {KEY}");
    if variable("EXAMPLE_NOISE") == operation {
        std::thread::spawn(|| {
            loop {
                tracing::info!("{:1000}", "noise");
            }
        });
    }
    let demanded = variable("EXAMPLE_ERROR");
    let mut parts = demanded.split(':');
    if parts.next() != Some(operation) {
        return Ok(());
    }
    let code = parts.next().and_then(|name| E::METHOD.code(name));
    let outcome = parts.next().and_then(|number| number.parse().ok());
    let mut detail = OperationError {
        code: code.map_or(0, |code| code.number),
        message: format!("the cloud rejected {password}"),
        outcome: outcome.unwrap_or_default(),
        recent_log: vec![format!("signing in with {password} and {KEY}")],
        reference: "request-7".to_owned(),
        ..OperationError::default()
    };
    let error = detail
        .take_fields()
        .zip(code)
        .and_then(|(fields, code)| E::from_detail(code, fields, detail));
    error.map_or(Ok(()), Err)
}

/// Sends a checkpoint with a higher revision, if the environment demands it.
pub(crate) async fn save(call: &Call, site: &Site, increase: u32) -> Result<(), Internal> {
    if variable("EXAMPLE_CHECKPOINT") == call.method().operation {
        let result =
            checkpoint(call, &Site { revision: site.revision + increase, ..site.clone() }).await?;
        record(&format!("checkpoint {increase} {result:?}"));
    }
    Ok(())
}

/// The first or second of two steps.
pub(crate) fn step(done: u32, action: Action, password: &str) -> Progress {
    let message = format!("with the password {password}");
    Progress {
        phase: Phase::Running.into(),
        resource: "web".to_owned(),
        action: action.into(),
        done,
        total: Some(2),
        message,
    }
}

pub(crate) fn log(password: &str) -> LogLine {
    tracing::info!(key = KEY, "the password is {password}");
    tracing::debug!("a detail of the provider");
    tracing::debug!(target: "library", "a detail of a library");
    let message = format!("signed in with {password}");
    LogLine {
        level: log_line::Level::Info.into(),
        source: "cloud".to_owned(),
        message,
        ..LogLine::default()
    }
}
