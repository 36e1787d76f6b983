//! Logs and counts the failures of watches.

use counterpart_hub_protocol::error_text;
use kube::runtime::watcher::{Error, Event};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use std::time::{Duration, Instant};

/// kcp serves a new kind or a new endpoint only after a moment, so a new watch may fail for this
/// long.
const START_TIME: Duration = Duration::from_secs(10);

type Labels = [(&'static str, &'static str); 1];

/// The metrics of all watches. Clones share them.
#[derive(Debug, Clone, Default)]
pub(crate) struct Watches {
    broken: Family<Labels, Gauge>,
    failures: Family<Labels, Counter>,
}

/// The state of one watch. A watch that is dropped is no longer broken.
#[derive(Debug)]
pub(crate) struct WatchReport {
    name: &'static str,
    endpoint: Option<String>,
    state: State,
    broken: Gauge,
    failures: Counter,
}

#[derive(Debug, PartialEq, Eq)]
enum State {
    Starting { since: Instant },
    Working,
    Broken { reason: String },
}

impl Watches {
    /// Watches of the same objects on several shards have the same name.
    pub(crate) fn report(&self, name: &'static str) -> WatchReport {
        let labels = [("watch", name)];
        WatchReport {
            name,
            endpoint: None,
            state: State::Starting { since: Instant::now() },
            broken: self.broken.get_or_create_owned(&labels),
            failures: self.failures.get_or_create_owned(&labels),
        }
    }

    pub(super) fn register(&self, registry: &mut Registry) {
        let help = "Watches that do not work at present, counted once for each shard";
        registry.register("counterpart_hub_broken_watches", help, self.broken.clone());
        registry.register(
            "counterpart_hub_watch_failures",
            "Times that a watch has broken",
            self.failures.clone(),
        );
    }
}

impl WatchReport {
    /// Names the shard in the log. Metrics omit it, because they need no token.
    pub(crate) fn at(mut self, endpoint: &str) -> Self {
        self.endpoint = Some(endpoint.to_owned());
        self
    }

    /// Takes note of an item of `watch_objects`, and returns its event.
    pub(crate) fn observe<K>(&mut self, item: Result<Event<K>, Error>) -> Option<Event<K>> {
        match &item {
            Ok(Event::InitDone) => self.works(),
            Ok(_) => {}
            Err(error) => self.fails(error),
        }
        item.ok()
    }

    pub(crate) fn works(&mut self) {
        if self.is_broken() {
            tracing::info!(watch = self.name, endpoint = self.endpoint, "a watch works again");
            self.broken.dec();
        }
        self.state = State::Working;
    }

    /// An outage is counted once, and logged once for each reason.
    pub(crate) fn fails(&mut self, error: &Error) {
        let text = error_text(error);
        match &self.state {
            State::Starting { since } if since.elapsed() < START_TIME => return,
            State::Broken { reason } if *reason == text => return,
            State::Broken { .. } => {}
            State::Starting { .. } | State::Working => {
                self.broken.inc();
                self.failures.inc();
            }
        }
        tracing::warn!(
            watch = self.name,
            endpoint = self.endpoint,
            error = text,
            "a watch is broken"
        );
        self.state = State::Broken { reason: text };
    }

    pub(crate) fn is_broken(&self) -> bool {
        matches!(self.state, State::Broken { .. })
    }
}

impl Drop for WatchReport {
    fn drop(&mut self) {
        if self.is_broken() {
            self.broken.dec();
        }
    }
}
