//! The log of a provider.

use std::convert::Infallible;
use std::sync::LazyLock;

use counterpart_plugin_launcher::{LogLevel, LogLine};
use plugin::types::{self, log_line::Level};

use super::Session;
use crate::event::level;

/// The lowest level that is printed. `RUST_LOG` only lowers it, since users often set it for other
/// programs.
static LOWEST: LazyLock<LogLevel> = LazyLock::new(|| {
    let requested =
        std::env::var("RUST_LOG").ok().and_then(|filter| LogLevel::from_filter(&filter));
    requested.map_or(LogLevel::Warn, |level| level.min(LogLevel::Warn))
});

impl Session<'_> {
    /// Prints the provider's log while `work` runs, and what has arrived by its end.
    pub(super) async fn with_log<T>(&self, work: impl Future<Output = T>) -> T {
        let result = tokio::select! {
            biased;
            result = work => result,
            never = self.forward_log() => match never {},
        };
        self.print_waiting_log();
        result
    }

    pub(super) fn print_waiting_log(&self) {
        self.provider.waiting_log_lines().iter().for_each(|line| self.print_log(line));
    }

    /// Prints a log event that the reporter skips because of its level, if `RUST_LOG` asks for it.
    pub(super) fn print_detail(&self, log: &types::LogLine) {
        let detail = match log.level() {
            Level::Trace => LogLevel::Trace,
            Level::Debug => LogLevel::Debug,
            Level::Unspecified | Level::Info | Level::Warn | Level::Error => return,
        };
        if detail >= *LOWEST && !self.reporter.is_json() {
            self.reporter.note(&format!("{}: {}: {}", level(log.level()), log.source, log.message));
        }
    }

    async fn forward_log(&self) -> Infallible {
        while let Some(line) = self.provider.log_line().await {
            self.print_log(&line);
        }
        std::future::pending().await
    }

    fn print_log(&self, line: &LogLine) {
        if line.level >= *LOWEST {
            self.reporter.note(&line.text);
        }
    }
}
