//! Sends the output of the user's command as the log of a stack.

use std::collections::VecDeque;
use std::io;

use counterpart_plugin_sdk::event::now;
use counterpart_plugin_sdk::events::LogsEventSender;
use counterpart_plugin_sdk::operations::LogsError;
use counterpart_plugin_sdk::problem::Upstream;
use counterpart_plugin_sdk::types::{LogsDone, LogsRequest, WorkloadLog};
use counterpart_plugin_sdk::{Outcome, redacted};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::net::unix::pipe::Receiver;
use tokio::process::{Child, Command};

use crate::failure::machine;

const DEFAULT_LIMIT: u32 = 100;
const MAX_LIMIT: u32 = 10_000;

/// Longer lines are split.
const MAX_LINE: u64 = 64 << 10;

/// Sends the last lines that contain the filter, or with `follow` all of them as they arrive.
pub(crate) async fn send(
    command: Command,
    request: &LogsRequest,
    events: &LogsEventSender,
) -> Result<LogsDone, LogsError> {
    let failed = machine("run `commands.logs`");
    let limit = if request.limit == 0 { DEFAULT_LIMIT } else { request.limit.min(MAX_LIMIT) };
    let (mut child, mut output) = start(command, request).map_err(&failed)?;
    let mut done = LogsDone::default();
    let mut last = VecDeque::new();
    while let Some(message) = next_line(&mut output).await.map_err(&failed)? {
        if !message.contains(&request.filter) {
            continue;
        }
        let entry = WorkloadLog {
            at: now(),
            workload: request.workload.clone(),
            message,
            ..WorkloadLog::default()
        };
        if request.follow {
            events.entry(entry).await?;
        } else if done.returned == limit {
            last.pop_front();
            last.push_back(entry);
            done.truncated = true;
            continue;
        } else {
            last.push_back(entry);
        }
        done.returned = done.returned.saturating_add(1);
    }
    for entry in last {
        events.entry(entry).await?;
    }
    let status = child.wait().await.map_err(&failed)?;
    if !status.success() {
        return Err(Upstream::new(
            Outcome::NothingChanged,
            format!("`commands.logs` has ended with {status}"),
        )
        .into());
    }
    Ok(done)
}

/// Both streams go to one pipe, since programs such as `docker logs` use both. Dropping `command`
/// closes our end of it.
fn start(mut command: Command, request: &LogsRequest) -> io::Result<(Child, BufReader<Receiver>)> {
    command.env("COUNTERPART_WORKLOAD", &request.workload);
    command.env("COUNTERPART_LOGS_SINCE", request.since.unwrap_or_default().to_string());
    command.env("COUNTERPART_LOGS_FOLLOW", request.follow.to_string());
    let (reader, writer) = io::pipe()?;
    command.stdout(writer.try_clone()?).stderr(writer);
    Ok((command.spawn()?, BufReader::new(Receiver::from_owned_fd(reader.into())?)))
}

async fn next_line(output: &mut BufReader<Receiver>) -> io::Result<Option<String>> {
    let mut line = Vec::new();
    let length = output.take(MAX_LINE).read_until(b'\n', &mut line).await?;
    Ok((length > 0)
        .then(|| redacted(String::from_utf8_lossy(&line).trim_end_matches(['\r', '\n']))))
}
