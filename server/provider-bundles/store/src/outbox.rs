//! The outbox: events that still have to be delivered to other systems.
//!
//! An event is written in the transaction of the change that it reports, so it is never lost and
//! never reports something that did not happen. A consumer delivers it afterwards, at least once.
//! Events about the same bundle or Cloud are delivered in order.

use crate::error::StoreError;
use counterpart::Json;
use std::future::Future;
use std::time::{Duration, SystemTime};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EventState {
    /// Waiting for delivery.
    Pending,
    /// Given up after too many failures. Later events about the same object wait until it is
    /// retried.
    Dead,
}

#[derive(Debug, Clone)]
pub struct Event {
    /// Increases with every event.
    pub id: i64,
    /// Such as `ProviderBundleCreated`.
    pub name: String,
    /// Id of the bundle or Cloud that has changed.
    pub aggregate: String,
    /// The content, as the contract defines it for this name.
    pub data: Json,
    /// Id of the request that caused the event.
    pub request_id: String,
    pub at: SystemTime,
    /// Number of failed deliveries. Outages of the receiving system do not count.
    pub attempts: u32,
    pub state: EventState,
    /// Message of the last failure.
    pub last_error: Option<String>,
}

/// The backlog of the outbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Lag {
    /// Number of pending events.
    pub pending: u64,
    /// Number of dead events.
    pub dead: u64,
    /// Age of the oldest pending event.
    pub oldest: Duration,
}

impl Lag {
    /// Larger numbers of events are reported as this one.
    pub const MAX_COUNT: u32 = 100_000;
}

/// Delivers events at least once, and in order for each object.
///
/// On PostgreSQL, a claim leases the events to this process. Others skip them until the lease ends,
/// and only the process with the latest lease can mark them as delivered or refused.
pub trait Outbox: Clone + Send + Sync + 'static {
    /// The next event of each object, if it is due, oldest first. Objects with a dead event have
    /// none.
    fn claim(&self, limit: u32) -> impl Future<Output = Result<Vec<Event>, StoreError>> + Send;

    /// Marks events as delivered. Repeating it has no effect.
    fn delivered(&self, ids: &[i64]) -> impl Future<Output = Result<(), StoreError>> + Send;

    /// Records a failed delivery. The event is due again after `retry_after`, or dead without it.
    fn refused(
        &self,
        id: i64,
        reason: &str,
        retry_after: Option<Duration>,
    ) -> impl Future<Output = Result<(), StoreError>> + Send;

    /// Undelivered events, by id.
    fn events(
        &self,
        state: Option<EventState>,
        limit: u32,
    ) -> impl Future<Output = Result<Vec<Event>, StoreError>> + Send;

    /// Makes one dead event pending again, or all of them, and returns their number.
    fn redrive(&self, id: Option<i64>) -> impl Future<Output = Result<u64, StoreError>> + Send;

    fn lag(&self) -> impl Future<Output = Result<Lag, StoreError>> + Send;
}
