//! Log lines of plugins, in the JSON format of HashiCorp's hclog.
//!
//! Hosts written in Go depend on details: every member that begins with `@` has to be a string, and
//! the time needs exactly six fractional digits.

use std::fmt;
use std::time::SystemTime;

use prost_types::Timestamp;
use serde_json::{Map, Value};

/// The severity of a [`LogEntry`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogLevel {
    /// Fine-grained details.
    Trace,
    /// Information for debugging.
    Debug,
    /// General information.
    Info,
    /// A potential problem.
    Warn,
    /// A failure.
    Error,
}

impl LogLevel {
    const ALL: [Self; 5] = [Self::Trace, Self::Debug, Self::Info, Self::Warn, Self::Error];

    /// The name in log lines, such as `info`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Trace => "trace",
            Self::Debug => "debug",
            Self::Info => "info",
            Self::Warn => "warn",
            Self::Error => "error",
        }
    }

    /// The lowest level of a provider's log that a filter in the syntax of `RUST_LOG` selects, if
    /// it names one.
    ///
    /// ```
    /// use counterpart_plugin_protocol::LogLevel;
    ///
    /// assert_eq!(LogLevel::from_filter("DEBUG"), Some(LogLevel::Debug));
    /// assert_eq!(LogLevel::from_filter("provider=trace, info"), Some(LogLevel::Trace));
    /// assert_eq!(LogLevel::from_filter("hyper=trace"), None);
    /// ```
    pub fn from_filter(filter: &str) -> Option<Self> {
        let directives = || filter.rsplit(',').map(str::trim);
        let targeted = directives().filter_map(|directive| directive.strip_prefix("provider="));
        targeted.chain(directives()).find_map(Self::from_name)
    }

    fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.name().eq_ignore_ascii_case(name))
    }
}

/// One line of a plugin's log. `Display` writes it as JSON, without the end of the line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogEntry {
    /// The severity.
    pub level: LogLevel,
    /// The text.
    pub message: String,
    /// The part of the plugin that wrote the entry, or an empty string.
    pub module: String,
    /// Further values by name.
    pub fields: Vec<(String, String)>,
}

impl LogEntry {
    /// Parses a line in JSON or in plain text.
    ///
    /// The level of plain text is that of a prefix such as `[WARN]`, [`LogLevel::Error`] if it
    /// [begins a panic](Self::begins_panic), and otherwise [`LogLevel::Debug`].
    pub fn parse(line: &str) -> Self {
        Self::parse_with_default(
            line,
            if Self::begins_panic(line) { LogLevel::Error } else { LogLevel::Debug },
        )
    }

    /// Whether this is the first line that a crashing Go program prints. Its stack trace follows.
    pub fn begins_panic(line: &str) -> bool {
        line.starts_with("panic: ") || line.starts_with("fatal error: ")
    }

    /// Like [`parse`](Self::parse), with the level for plain text that names none.
    pub fn parse_with_default(line: &str, default: LogLevel) -> Self {
        let Ok(Value::Object(mut members)) = serde_json::from_str(line) else {
            let prefix = line.strip_prefix('[').and_then(|rest| rest.split_once(']'));
            let level = prefix.and_then(|(name, _)| LogLevel::from_name(name)).unwrap_or(default);
            return Self {
                level,
                message: line.to_owned(),
                module: String::new(),
                fields: Vec::new(),
            };
        };
        let mut take = |name: &str| members.remove(name).map_or_default(text);
        let level = take("@level");
        let message = take("@message");
        let module = take("@module");
        take("@timestamp");
        let level = LogLevel::from_name(&level).unwrap_or(LogLevel::Debug);
        Self {
            level,
            message,
            module,
            fields: members.into_iter().map(|(name, value)| (name, text(value))).collect(),
        }
    }
}

fn text(value: Value) -> String {
    match value {
        Value::String(text) => text,
        other => other.to_string(),
    }
}

impl fmt::Display for LogEntry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let own = [
            ("@level", self.level.name()),
            ("@message", &self.message),
            ("@module", &self.module),
            ("@timestamp", &timestamp(SystemTime::now())),
        ];
        let fields = self.fields.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        // The own members come last, so that no field replaces them.
        let members = fields.chain(own).map(|(name, value)| (name.to_owned(), Value::from(value)));
        Value::Object(members.collect::<Map<_, _>>()).fmt(f)
    }
}

/// RFC 3339 with microseconds.
fn timestamp(time: SystemTime) -> String {
    let time = Timestamp::from(time);
    let seconds = Timestamp { nanos: 0, ..time }.to_string();
    format!("{}.{:06}Z", seconds.trim_end_matches('Z'), time.nanos / 1000)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn timestamps_have_six_fractional_digits() {
        let at = |nanos| timestamp(SystemTime::UNIX_EPOCH + Duration::new(1_700_000_000, nanos));
        assert_eq!(at(0), "2023-11-14T22:13:20.000000Z");
        assert_eq!(at(120_000_999), "2023-11-14T22:13:20.120000Z");
    }

    #[test]
    fn entries_are_written_and_parsed() {
        let entry = LogEntry {
            level: LogLevel::Warn,
            message: "a \"quoted\"\nline".to_owned(),
            module: "store".to_owned(),
            fields: vec![("stack".to_owned(), "shop".to_owned())],
        };
        let line = entry.to_string();
        assert!(!line.contains('\n'), "{line}");
        assert_eq!(LogEntry::parse(&line), entry);
    }

    #[test]
    fn plain_text_has_the_level_of_its_prefix() {
        for (line, level) in [
            ("[TRACE] a", LogLevel::Trace),
            ("[INFO] a", LogLevel::Info),
            ("[WARN] a", LogLevel::Warn),
            ("[ERROR] disk nearly full", LogLevel::Error),
            ("panic: quota exceeded", LogLevel::Error),
            ("fatal error: out of memory", LogLevel::Error),
            ("[LOUD] a", LogLevel::Debug),
            ("no [ERROR] so far", LogLevel::Debug),
        ] {
            assert_eq!(LogEntry::parse(line).level, level, "{line}");
        }
    }

    #[test]
    fn any_line_becomes_an_entry() {
        for line in ["panic: out of range", "", "[1]", "{\"@message\""] {
            assert_eq!(LogEntry::parse(line).message, line);
        }
        let entry = LogEntry::parse(r#"{"@message":1,"@level":"loud","count":2}"#);
        assert_eq!((entry.message.as_str(), entry.level), ("1", LogLevel::Debug));
        assert_eq!(entry.fields, [("count".to_owned(), "2".to_owned())]);
    }
}
