//! Keeps a client from renewing its watches in a busy loop.
//!
//! While a workspace is inactive, kcp 0.32.3 accepts each watch across the workspaces of that shard
//! and ends it at once. kube-rs takes this for a regular end, and sends the next request without a
//! pause.
//!
//! Such a watch must not count as a failure: about every second request still delivers a pending
//! event, whereas the list that follows a failure would not succeed until the workspace is active
//! again.

use crate::connection::lock;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::{Instant, sleep_until};

const INTERVAL: Duration = Duration::from_millis(250);

/// The time at which a client has begun its last watch. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct WatchPace(Arc<Mutex<Option<Instant>>>);

impl WatchPace {
    /// Waits for at most [`INTERVAL`], however many watches share the client.
    pub(crate) async fn wait_for_turn(&self) {
        let last = *lock(&self.0);
        if let Some(last) = last {
            sleep_until(last + INTERVAL).await;
        }
        *lock(&self.0) = Some(Instant::now());
    }
}
