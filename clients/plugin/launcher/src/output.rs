//! Output of a provider, in bounded memory.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use counterpart_plugin_protocol::{LogEntry, LogLevel};
use parking_lot::Mutex;
use tokio::io::{AsyncRead, AsyncReadExt};
use tokio::sync::{mpsc, watch};
use tokio::time::timeout;

use crate::process::PATIENCE;
use crate::redact;

/// Longest line, in bytes. The rest of a longer one is dropped.
const MAX_LINE: usize = 8 << 10;
/// Lines that wait for the caller. Further ones are dropped.
const MAX_WAITING: usize = 1024;
/// Lines of each stream that are accepted in a second.
const MAX_RATE: u32 = 1000;
/// Lines that errors contain.
const RECENT: usize = 5;

/// A line of a provider's log, without control characters and without what looks like a secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogLine {
    pub level: LogLevel,
    pub text: String,
}

impl LogLine {
    /// `default` is the level of plain text that names none.
    fn parse(line: &str, default: LogLevel) -> Self {
        let LogEntry { level, message, module, fields } =
            LogEntry::parse_with_default(line, default);
        let mut text = if module.is_empty() { message } else { format!("{module}: {message}") };
        for (name, value) in fields {
            let separator = if value.contains(char::is_whitespace) { "\"" } else { "" };
            text.push_str(&format!(" {name}={separator}{value}{separator}"));
        }
        Self { level, text: printable(&text) }
    }
}

/// Makes text of a provider safe to print: on one line, without escape sequences and without what
/// looks like a secret.
pub(crate) fn printable(text: &str) -> String {
    redact(&text.replace(char::is_control, " "))
}

/// Receives the lines of all streams of a provider.
#[derive(Debug)]
pub(crate) struct Output {
    lines: tokio::sync::Mutex<mpsc::Receiver<LogLine>>,
    recent: Arc<Mutex<VecDeque<String>>>,
    streams: watch::Sender<()>,
}

/// Sends lines to an [`Output`], which ends when the last of its sinks is dropped.
#[derive(Debug, Clone)]
pub(crate) struct Sink {
    lines: mpsc::Sender<LogLine>,
    recent: Arc<Mutex<VecDeque<String>>>,
    _stream: watch::Receiver<()>,
}

impl Output {
    pub(crate) fn new() -> (Self, Sink) {
        let (sender, lines) = mpsc::channel(MAX_WAITING);
        let (streams, stream) = watch::channel(());
        let recent = Arc::default();
        let sink = Sink { lines: sender, recent: Arc::clone(&recent), _stream: stream };
        (Self { lines: lines.into(), recent, streams }, sink)
    }

    pub(crate) async fn line(&self) -> Option<LogLine> {
        self.lines.lock().await.recv().await
    }

    /// The lines that can be received without waiting.
    pub(crate) fn waiting_lines(&self) -> Vec<LogLine> {
        let Ok(mut lines) = self.lines.try_lock() else { return Vec::new() };
        std::iter::from_fn(|| lines.try_recv().ok()).take(MAX_WAITING).collect()
    }

    /// Waits for what an ended process has left in its pipes. A process that outlives it can keep
    /// them open.
    pub(crate) async fn ended(&self, limit: Duration) {
        let _ = timeout(limit, self.streams.closed()).await;
    }

    /// The last lines of a provider that has ended, or the first ones of its panic.
    pub(crate) async fn recent(&self) -> Vec<String> {
        self.ended(PATIENCE).await;
        let recent = self.recent.lock();
        recent.iter().map(|line| LogLine::parse(line, LogLevel::Debug).text).collect()
    }
}

/// Splits the bytes of one stream into lines.
pub(crate) struct Lines {
    sink: Sink,
    line: Vec<u8>,
    second: Instant,
    accepted: u32,
    dropped: u64,
    /// Number of lines since the beginning of a panic, which lasts until the process ends.
    panic_length: usize,
}

impl Lines {
    pub(crate) fn new(sink: Sink) -> Self {
        Self {
            sink,
            line: Vec::new(),
            second: Instant::now(),
            accepted: 0,
            dropped: 0,
            panic_length: 0,
        }
    }

    /// Reads a stream to its end.
    pub(crate) async fn read(mut self, mut stream: impl AsyncRead + Unpin) {
        let mut buffer = vec![0; MAX_LINE];
        while let Ok(size @ 1..) = stream.read(&mut buffer).await {
            self.push(&buffer[..size]);
            // An endless log must not delay calls.
            tokio::task::yield_now().await;
        }
        self.finish_line();
    }

    pub(crate) fn push(&mut self, bytes: &[u8]) {
        let mut parts = bytes.split(|byte| *byte == b'\n');
        self.extend_line(parts.next().unwrap_or_default());
        for part in parts {
            self.finish_line();
            self.extend_line(part);
        }
    }

    fn extend_line(&mut self, part: &[u8]) {
        let free = MAX_LINE - self.line.len();
        self.line.extend_from_slice(&part[..part.len().min(free)]);
    }

    fn finish_line(&mut self) {
        let line = String::from_utf8_lossy(&self.line).trim_end().to_owned();
        self.line.clear();
        if line.is_empty() {
            return;
        }
        if self.panic_length > 0 || LogEntry::begins_panic(&line) {
            self.panic_length += 1;
        }
        let default = if self.panic_length > 0 { LogLevel::Error } else { LogLevel::Debug };
        let is_sent = self.is_in_time() && {
            self.report_dropped();
            self.sink.lines.try_send(LogLine::parse(&line, default)).is_ok()
        };
        self.dropped += u64::from(!is_sent);
        // A panic begins with its reason, which the stack trace would push out.
        if self.panic_length <= RECENT {
            self.remember(line);
        }
    }

    fn remember(&self, line: String) {
        let mut recent = self.sink.recent.lock();
        recent.push_back(line);
        if recent.len() > RECENT {
            recent.pop_front();
        }
    }

    fn is_in_time(&mut self) -> bool {
        if self.second.elapsed() > Duration::from_secs(1) {
            (self.second, self.accepted) = (Instant::now(), 0);
        }
        self.accepted += 1;
        self.accepted <= MAX_RATE
    }

    fn report_dropped(&mut self) {
        if self.dropped > 0 {
            let text = format!("{} lines were dropped, because there were too many", self.dropped);
            if self.sink.lines.try_send(LogLine { level: LogLevel::Warn, text }).is_ok() {
                self.dropped = 0;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn endless_output_needs_little_memory() {
        let (output, sink) = Output::new();
        let mut lines = Lines::new(sink);
        lines.push(&vec![b'x'; 10 * MAX_LINE]);
        assert_eq!(lines.line.len(), MAX_LINE);
        for number in 0..10_000 {
            lines.push(format!("\nline {number}").as_bytes());
        }
        drop(lines);
        let recent = output.recent().await;
        assert_eq!(recent, ["line 9994", "line 9995", "line 9996", "line 9997", "line 9998"]);
        let mut received = 0;
        while output.line().await.is_some() {
            received += 1;
        }
        assert!(received <= MAX_WAITING, "{received}");
    }

    #[test]
    fn lines_are_printable_and_have_no_secrets() {
        let line = r#"{"@level":"warn","@message":"\u001b[2Jsigned in","@module":"aws","password":"two words"}"#;
        let expected = LogLine {
            level: LogLevel::Warn,
            text: "aws:  [2Jsigned in password=[redacted]".to_owned(),
        };
        assert_eq!(LogLine::parse(line, LogLevel::Debug), expected);
    }

    #[tokio::test]
    async fn a_panic_is_an_error_and_keeps_its_reason() {
        let (output, sink) = Output::new();
        Lines::new(sink).push(b"before\npanic: quota exceeded\n\n1\n2\n3\n4\n5\n6\n");
        assert_eq!(output.recent().await, ["panic: quota exceeded", "1", "2", "3", "4"]);
        let levels: Vec<LogLevel> = output.waiting_lines().iter().map(|line| line.level).collect();
        assert_eq!(levels, [&[LogLevel::Debug][..], &[LogLevel::Error; 7]].concat());
    }
}
