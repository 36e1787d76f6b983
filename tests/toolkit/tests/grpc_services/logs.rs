//! Captures the warnings and errors that a test's thread logs.

use std::io::Write;
use std::sync::{Arc, Mutex};

use tracing::subscriber::{DefaultGuard, NoSubscriber};
use tracing::{Dispatch, Level};
use tracing_subscriber::fmt::format::FmtSpan;

pub(crate) struct Logs {
    buffer: Buffer,
    _guard: DefaultGuard,
    /// With only one dispatcher, tracing disables an event that another thread reaches first.
    _second: Dispatch,
}

#[derive(Clone, Default)]
struct Buffer(Arc<Mutex<Vec<u8>>>);

impl Logs {
    pub(crate) fn capture() -> Self {
        Self::capture_up_to(Level::WARN)
    }

    pub(crate) fn capture_up_to(level: Level) -> Self {
        Self::start(level, FmtSpan::NONE)
    }

    /// Also captures a line for each call when its span closes.
    pub(crate) fn capture_calls() -> Self {
        Self::start(Level::INFO, FmtSpan::CLOSE)
    }

    fn start(level: Level, span_events: FmtSpan) -> Self {
        let buffer = Buffer::default();
        let writer = buffer.clone();
        let builder = tracing_subscriber::fmt().with_max_level(level).with_ansi(false);
        let builder = builder.with_span_events(span_events);
        let subscriber = builder.with_writer(move || writer.clone()).finish();
        Self {
            buffer,
            _second: Dispatch::new(NoSubscriber::new()),
            _guard: tracing::subscriber::set_default(subscriber),
        }
    }

    pub(crate) fn count(&self, text: &str) -> usize {
        String::from_utf8_lossy(&self.buffer.0.lock().unwrap()).matches(text).count()
    }
}

impl Write for Buffer {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}
