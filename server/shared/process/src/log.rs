//! The log on standard error.
//!
//! Log lines contain names: operations, properties, ids of requests. Never log values of requests,
//! tokens or keys.

use tracing::Level;
use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::prelude::*;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LogFormat {
    /// Lines for people.
    Text,
    /// One JSON object per line.
    Json,
}

impl LogFormat {
    /// Parses the setting `COUNTERPART_LOG`; the default is text.
    pub fn parse(value: Option<&str>) -> Result<Self, String> {
        match value {
            None | Some("text") => Ok(Self::Text),
            Some("json") => Ok(Self::Json),
            Some(other) => {
                Err(format!("COUNTERPART_LOG (--log): `{other}` is neither `text` nor `json`"))
            }
        }
    }
}

/// Starts the log of this process. Has no effect if a log was started before, as in tests.
///
/// With the feature `traces`, it also starts their export. Invalid settings for that are logged,
/// and do not stop a service.
pub fn start(format: LogFormat) {
    let log = tracing_subscriber::fmt::layer().with_writer(std::io::stderr);
    let log = match format {
        LogFormat::Text => log.with_target(false).with_ansi(false).boxed(),
        LogFormat::Json => log.json().flatten_event(true).with_span_list(false).boxed(),
    };
    // kube logs each failed request, and the whole body of a response that it cannot read, which
    // may be a Secret. rmcp logs several lines for each message, and names no provider in its
    // errors.
    let silent = ["kube_client", "kube_runtime", "rmcp"].map(|target| (target, LevelFilter::OFF));
    let targets = Targets::new().with_default(Level::INFO).with_targets(silent);
    let subscriber = tracing_subscriber::registry().with(log.with_filter(targets));
    #[cfg(feature = "traces")]
    match crate::traces::start() {
        Ok(traces) => drop(subscriber.with(traces).try_init()),
        Err(error) => {
            let _ = subscriber.try_init();
            tracing::error!("{error}");
        }
    }
    #[cfg(not(feature = "traces"))]
    let _ = subscriber.try_init();
}
