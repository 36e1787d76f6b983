//! Consumes the outbox and updates the authorization graph.
//!
//! Events about the same object are applied in order, each at least once. An event that the graph
//! rejects is retried with increasing delays, and is dead after [`SyncOptions::attempts`]. Failures
//! of the database or the graph are retried forever, and do not count as attempts.
//!
//! If an event is delivered very late, it can add relationships of an object that was deleted in
//! the meantime. The consumer looks for these regularly and deletes them.

use std::error::Error;
use std::time::Duration;

use counterpart_relationships::{Object, Relationship, WriteError, Writer};
use counterpart_store::{Event, Outbox, Relationships, StoreError};
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use crate::graph_change::{GraphChange, InvalidEvent, graph_change};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SyncOptions {
    /// Pause between polls of an empty outbox.
    pub interval: Duration,
    /// Maximum number of events per poll.
    pub batch: u32,
    /// Number of failures after which an event is dead.
    pub attempts: u32,
    /// Delay after the first failure of an event. It doubles with each further failure.
    pub first_delay: Duration,
    /// Maximum delay after a failure of an event.
    pub max_delay: Duration,
    /// Maximum pause while the database or the graph is unavailable. It starts with `interval` and
    /// doubles.
    pub max_outage_pause: Duration,
    /// Time between searches for relationships of deleted objects.
    pub cleanup_interval: Duration,
}

impl Default for SyncOptions {
    fn default() -> Self {
        Self {
            interval: Duration::from_millis(200),
            batch: 100,
            attempts: 10,
            first_delay: Duration::from_millis(500),
            max_delay: Duration::from_mins(1),
            max_outage_pause: Duration::from_secs(5),
            cleanup_interval: Duration::from_mins(1),
        }
    }
}

impl SyncOptions {
    fn retry_delay(&self, failures: u32) -> Duration {
        doubled(self.first_delay, failures).min(self.max_delay)
    }

    fn outage_pause(&self, failures: u32) -> Duration {
        doubled(self.interval.max(Duration::from_millis(1)), failures).min(self.max_outage_pause)
    }
}

/// Doubles a duration for each repetition after the first.
fn doubled(first: Duration, times: u32) -> Duration {
    first.saturating_mul(2_u32.saturating_pow(times.saturating_sub(1)))
}

#[derive(Debug)]
pub struct AuthzSync<S, W> {
    store: S,
    writer: W,
    options: SyncOptions,
}

/// The database or the graph is unavailable. This does not count as a failure of an event.
#[derive(Debug, thiserror::Error)]
pub enum SyncError {
    #[error("the outbox cannot be read or written")]
    Store(#[from] StoreError),
    #[error("the authorization graph cannot be written: {0}")]
    Graph(String),
}

/// Why an event was not delivered.
enum DeliveryError {
    Invalid(String),
    Unreachable(SyncError),
}

impl From<InvalidEvent> for DeliveryError {
    fn from(error: InvalidEvent) -> Self {
        Self::Invalid(error.to_string())
    }
}

impl From<WriteError> for DeliveryError {
    fn from(error: WriteError) -> Self {
        match error {
            WriteError::Unavailable(reason) => Self::Unreachable(SyncError::Graph(reason)),
            WriteError::Invalid(reason) => Self::Invalid(reason),
        }
    }
}

impl<S: Outbox + Relationships, W: Writer> AuthzSync<S, W> {
    pub fn new(store: S, writer: W, options: SyncOptions) -> Self {
        Self { store, writer, options }
    }

    /// Runs until `stop` contains `true` or its sender is dropped. Completes the events that it is
    /// working on.
    pub async fn run(self, mut stop: watch::Receiver<bool>) {
        let mut failures = 0_u32;
        let mut cleaned_up = None;
        loop {
            let wait = match self.run_once(&mut cleaned_up).await {
                Ok(processed) => {
                    failures = 0;
                    if processed == 0 { self.options.interval } else { Duration::ZERO }
                }
                Err(error) => {
                    failures = failures.saturating_add(1);
                    let wait = self.options.outage_pause(failures);
                    tracing::warn!(
                        error = &error as &dyn Error,
                        failures,
                        ?wait,
                        "cannot process the outbox; trying again"
                    );
                    wait
                }
            };
            tokio::select! {
                biased;
                stopped = stop.wait_for(|stopped| *stopped) => {
                    drop(stopped);
                    break;
                }
                () = sleep(wait) => {}
            }
        }
    }

    /// Processes one batch, and cleans up if it is time. Returns the number of processed events.
    async fn run_once(&self, cleaned_up: &mut Option<Instant>) -> Result<usize, SyncError> {
        let processed = self.process_due().await?;
        if cleaned_up.is_none_or(|at| at.elapsed() >= self.options.cleanup_interval) {
            self.clean_up().await?;
            *cleaned_up = Some(Instant::now());
        }
        Ok(processed)
    }

    /// Processes the events that are due, up to one batch, and returns their number.
    pub async fn process_due(&self) -> Result<usize, SyncError> {
        let events = self.store.claim(self.options.batch).await?;
        // A batch has at most one event per object, so their order does not matter.
        let mut batch = Vec::new();
        let mut single = Vec::new();
        let mut relationships = Vec::new();
        for event in &events {
            match graph_change(event) {
                Ok(GraphChange::Touch(more)) => {
                    relationships.extend(more);
                    batch.push(event.id);
                }
                Ok(GraphChange::Nothing) => batch.push(event.id),
                Ok(GraphChange::DeleteObject(_)) | Err(_) => single.push(event),
            }
        }
        if !self.apply_together(&batch, relationships).await? {
            single = events.iter().collect();
        }
        for event in single {
            self.process(event).await?;
        }
        Ok(events.len())
    }

    /// Applies events that only add relationships with a single write. Separate transactions would
    /// delay the requests that write at the same time. Returns `false` if the graph rejects any of
    /// them; then none is applied.
    async fn apply_together(
        &self,
        events: &[i64],
        relationships: Vec<Relationship>,
    ) -> Result<bool, SyncError> {
        if !relationships.is_empty() {
            match self.writer.touch(relationships).await {
                Ok(()) => {}
                Err(WriteError::Invalid(_)) => return Ok(false),
                Err(WriteError::Unavailable(reason)) => return Err(SyncError::Graph(reason)),
            }
        }
        if !events.is_empty() {
            self.store.delivered(events).await?;
        }
        Ok(true)
    }

    async fn process(&self, event: &Event) -> Result<(), SyncError> {
        match self.deliver(event).await {
            Ok(()) => self.store.delivered(&[event.id]).await?,
            Err(DeliveryError::Invalid(reason)) => {
                let failures = event.attempts.saturating_add(1);
                let retry_after =
                    (failures < self.options.attempts).then(|| self.options.retry_delay(failures));
                let id = event.id;
                let name = &event.name;
                let aggregate = &event.aggregate;
                tracing::error!(id, %name, %aggregate, %reason, ?retry_after, "cannot apply an event");
                self.store.refused(event.id, &reason, retry_after).await?;
            }
            Err(DeliveryError::Unreachable(error)) => return Err(error),
        }
        Ok(())
    }

    async fn deliver(&self, event: &Event) -> Result<(), DeliveryError> {
        match graph_change(event)? {
            GraphChange::Touch(relationships) => self.writer.touch(relationships).await?,
            GraphChange::DeleteObject(object) => self.writer.delete_object(&object).await?,
            GraphChange::Nothing => {}
        }
        Ok(())
    }

    /// Deletes relationships of objects that no longer exist.
    pub async fn clean_up(&self) -> Result<(), SyncError> {
        for (object, id) in self.store.revived().await? {
            let purged = match Object::new(&object, &id) {
                Ok(object) => self.writer.delete_object(&object).await,
                Err(error) => Err(WriteError::Invalid(error.to_string())),
            };
            match purged {
                Ok(()) => {
                    tracing::info!(%object, %id, "deleted relationships of an object that no longer exists");
                }
                Err(WriteError::Invalid(reason)) => {
                    tracing::error!(%object, %id, %reason, "cannot delete relationships of an object that no longer exists");
                }
                Err(WriteError::Unavailable(reason)) => return Err(SyncError::Graph(reason)),
            }
        }
        Ok(())
    }
}
