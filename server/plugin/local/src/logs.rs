//! Reads the application's log, which can be of any length: only one line of it is in memory at a
//! time.

use std::collections::VecDeque;
use std::io::{self, SeekFrom};
use std::time::{Duration, SystemTime};

use counterpart_plugin_sdk::events::LogsEventSender;
use counterpart_plugin_sdk::operations::LogsError;
use counterpart_plugin_sdk::types::{LogsDone, LogsRequest, WorkloadLog};
use counterpart_plugin_sdk::{Timestamp, redacted};
use tokio::fs::File;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncSeekExt, BufReader};
use tokio::time::sleep;

use crate::local::WORKLOAD;
use crate::site::Site;
use crate::stack::unchanged;

const DEFAULT_LIMIT: u32 = 100;
const MAX_LIMIT: u32 = 10_000;

/// Longer lines are split.
const MAX_LINE: u64 = 8 << 10;

/// The limit of the contract for the log in an error.
const RECENT_LINES: usize = 5;

const PAUSE: Duration = Duration::from_millis(200);

/// Sends the last entries that match the request, and with `follow` also those that are added from
/// then on.
pub(crate) async fn send(
    site: &Site,
    source: &str,
    request: &LogsRequest,
    events: &LogsEventSender,
) -> Result<LogsDone, LogsError> {
    let limit = if request.limit == 0 { DEFAULT_LIMIT } else { request.limit.min(MAX_LIMIT) };
    let mut lines = Lines::open(site).await.map_err(unchanged)?;
    let mut matching = 0_u64;
    while let Some(line) = lines.next().await.map_err(unchanged)? {
        matching += u64::from(line.matches(request));
    }
    let mut skipped = matching.saturating_sub(limit.into());
    let mut done = LogsDone { truncated: skipped > 0, ..LogsDone::default() };
    lines.restart().await.map_err(unchanged)?;
    loop {
        match lines.next().await.map_err(unchanged)? {
            Some(line) if !line.matches(request) => {}
            Some(_) if skipped > 0 => skipped -= 1,
            Some(line) => {
                events.entry(line.into_entry(source)).await?;
                done.returned = done.returned.saturating_add(1);
            }
            None if request.follow => sleep(PAUSE).await,
            None => return Ok(done),
        }
        if !request.follow && done.returned == limit {
            return Ok(done);
        }
    }
}

/// The last lines after a position in the log.
pub(crate) async fn last_lines(site: &Site, position: u64) -> io::Result<Vec<String>> {
    let mut lines = Lines::open(site).await?;
    let mut last = VecDeque::new();
    lines.file.seek(SeekFrom::Start(position)).await?;
    while let Some(line) = lines.next().await? {
        last.extend(Some(line.text).filter(|text| !text.is_empty()));
        if last.len() > RECENT_LINES {
            last.pop_front();
        }
    }
    Ok(last.into())
}

struct Lines {
    file: BufReader<File>,
    position: u64,
    /// The time of lines that have none, such as those of a panic.
    last: Timestamp,
}

struct Line {
    position: u64,
    at: Timestamp,
    text: String,
}

impl Lines {
    async fn open(site: &Site) -> io::Result<Self> {
        let file = BufReader::with_capacity(64 << 10, File::open(site.log()).await?);
        Ok(Self { file, position: 0, last: Timestamp::default() })
    }

    async fn restart(&mut self) -> io::Result<()> {
        (self.position, self.last) = (0, Timestamp::default());
        self.file.seek(SeekFrom::Start(0)).await.map(drop)
    }

    async fn next(&mut self) -> io::Result<Option<Line>> {
        let mut bytes = Vec::new();
        let read = (&mut self.file).take(MAX_LINE).read_until(b'\n', &mut bytes).await?;
        let position = self.position;
        self.position += read as u64;
        let line = String::from_utf8_lossy(&bytes);
        // Only the line end: an empty line of a command is a time and a space.
        let line = line.trim_end_matches(['\n', '\r']);
        let (at, text) = match line.split_once(' ').map(|(time, text)| (time.parse(), text)) {
            Some((Ok(at), text)) => (at, text),
            _ => (self.last, line),
        };
        self.last = at;
        Ok((read > 0).then(|| Line { position, at, text: text.to_owned() }))
    }
}

impl Line {
    fn matches(&self, request: &LogsRequest) -> bool {
        let time = |time: Timestamp| SystemTime::try_from(time).unwrap_or(SystemTime::UNIX_EPOCH);
        let at = time(self.at);
        request.since.is_none_or(|since| at >= time(since))
            && request.until.is_none_or(|until| at <= time(until))
            && self.text.contains(&request.filter)
    }

    fn into_entry(self, source: &str) -> WorkloadLog {
        WorkloadLog {
            at: Some(self.at),
            workload: WORKLOAD.to_owned(),
            source: source.to_owned(),
            message: redacted(&self.text),
            event_id: self.position.to_string(),
            ingested_at: Some(self.at),
        }
    }
}
