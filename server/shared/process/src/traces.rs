//! The export of traces, which begins with the [log](crate::log::start) and ends with the
//! [command](crate::command::exit_code).

use counterpart_traces::{InvalidSettings, Traces};
use std::sync::{Mutex, PoisonError};
use tracing::Subscriber;
use tracing_subscriber::Layer;
use tracing_subscriber::registry::LookupSpan;

pub use counterpart_traces::traceparent;

static RUNNING: Mutex<Option<Traces>> = Mutex::new(None);

/// Starts the export under the name of the program, and returns its layer.
pub(crate) fn start<S: Subscriber + for<'s> LookupSpan<'s>>()
-> Result<Option<impl Layer<S>>, InvalidSettings> {
    let mut running = RUNNING.lock().unwrap_or_else(PoisonError::into_inner);
    if running.is_some() {
        return Ok(None);
    }
    let program = std::env::current_exe().unwrap_or_default();
    let traces = Traces::from_env(&program.file_name().unwrap_or_default().to_string_lossy())?;
    Ok(running.insert(traces).layer())
}

/// Sends the remaining spans.
pub(crate) fn finish() {
    drop(RUNNING.lock().unwrap_or_else(PoisonError::into_inner).take());
}
