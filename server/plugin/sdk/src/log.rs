//! The log of a plugin: lines on standard error that hosts read and show.

use std::fmt::Debug;
use std::io::Write;

use counterpart_plugin_protocol::{LogEntry, LogLevel};
use tracing::field::{Field, Visit};
use tracing::{Event, Level, Metadata, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::filter::filter_fn;
use tracing_subscriber::layer::{Context, SubscriberExt};
use tracing_subscriber::util::SubscriberInitExt;

use crate::secret::redacted;

/// Longest text in an entry, in bytes. Hosts in Go do not recognize entries of more than 64 KiB.
const MAX_TEXT: usize = 8 << 10;

/// Sends entries of `tracing` to the host.
///
/// `RUST_LOG` adds lower levels only for the crate that defines the provider `P`: libraries would
/// log what they receive.
pub(crate) fn start<P>() {
    let lowest =
        match std::env::var("RUST_LOG").ok().and_then(|filter| LogLevel::from_filter(&filter)) {
            Some(LogLevel::Trace) => Level::TRACE,
            Some(LogLevel::Debug) => Level::DEBUG,
            _ => Level::INFO,
        };
    let own_crate = std::any::type_name::<P>().split("::").next().unwrap_or_default();
    let is_sent = move |entry: &Metadata<'_>| {
        let is_own = entry.target().split("::").next() == Some(own_crate);
        *entry.level() <= if is_own { lowest } else { Level::INFO }
    };
    let filter = filter_fn(is_sent).with_max_level_hint(lowest);
    // Fails if the provider has set up a log of its own.
    let _ = tracing_subscriber::registry().with(HostLog.with_filter(filter)).try_init();
    std::panic::set_hook(Box::new(|panic| {
        let place = panic.location().map_or_default(ToString::to_string);
        // The message can contain anything, also secrets that are not known as such.
        tracing::error!(place, "the provider panicked");
    }));
}

struct HostLog;

impl<S: Subscriber> Layer<S> for HostLog {
    fn on_event(&self, event: &Event<'_>, _: Context<'_, S>) {
        let mut entry = LogEntry {
            level: level(*event.metadata().level()),
            message: String::new(),
            module: event.metadata().target().to_owned(),
            fields: Vec::new(),
        };
        event.record(&mut Fields(&mut entry));
        // One call, so that lines of several threads do not mix. If standard error is closed, the
        // host is gone.
        let _ = std::io::stderr().write_all(format!("{entry}\n").as_bytes());
    }
}

fn level(level: Level) -> LogLevel {
    match level {
        Level::ERROR => LogLevel::Error,
        Level::WARN => LogLevel::Warn,
        Level::INFO => LogLevel::Info,
        Level::DEBUG => LogLevel::Debug,
        Level::TRACE => LogLevel::Trace,
    }
}

struct Fields<'e>(&'e mut LogEntry);

impl Fields<'_> {
    fn add(&mut self, field: &Field, value: &str) {
        let text = shortened(redacted(value));
        match field.name() {
            "message" => self.0.message = text,
            name => self.0.fields.push((name.to_owned(), text)),
        }
    }
}

impl Visit for Fields<'_> {
    fn record_str(&mut self, field: &Field, value: &str) {
        self.add(field, value);
    }

    fn record_debug(&mut self, field: &Field, value: &dyn Debug) {
        self.add(field, &format!("{value:?}"));
    }
}

/// Cuts a text that is longer than [`MAX_TEXT`].
pub(crate) fn shortened(mut text: String) -> String {
    if text.len() > MAX_TEXT {
        text.truncate(text.floor_char_boundary(MAX_TEXT));
        text.push('…');
    }
    text
}
