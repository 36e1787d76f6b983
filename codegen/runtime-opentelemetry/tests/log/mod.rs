//! A subscriber with a log filter, for tests that read its log.

use std::io;
use std::sync::{Arc, Mutex};

use opentelemetry::trace::TracerProvider;
use opentelemetry_sdk::trace::SdkTracerProvider;
use tracing::subscriber::DefaultGuard;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::prelude::*;

#[derive(Clone, Default)]
pub(crate) struct Log(Arc<Mutex<Vec<u8>>>);

impl Log {
    /// Records this thread's log, with a global filter such as `warn,my_app=debug`.
    pub(crate) fn capture(&self, filter: &str) -> DefaultGuard {
        let tracer = SdkTracerProvider::builder().build().tracer("shop");
        let log = self.clone();
        tracing_subscriber::registry()
            .with(filter.parse::<Targets>().unwrap())
            .with(tracing_opentelemetry::layer().with_tracer(tracer))
            .with(tracing_subscriber::fmt::layer().with_writer(move || log.clone()))
            .set_default()
    }

    /// Counts the warnings that name the filter which works.
    pub(crate) fn warnings(&self) -> usize {
        String::from_utf8_lossy(&self.0.lock().unwrap()).matches("`counterpart=info`").count()
    }
}

impl io::Write for Log {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
