//! A database whose user stalls or fails at chosen points of the copy.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use counterpart_store::{
    CopyProgress, Database, LogState, RelationshipChange, RelationshipLog, Relationships,
    StoreError,
};
use tokio::sync::Notify;

#[derive(Clone)]
pub(super) struct SlowLog {
    store: Database,
    pub(super) control: Arc<Control>,
}

#[derive(Default)]
pub(super) struct Control {
    /// The next read of changes signals `stalled`, and returns its result after `resume`.
    pub(super) stall: AtomicBool,
    /// The same for the next read of the state.
    pub(super) stall_state: AtomicBool,
    pub(super) stalled: Notify,
    pub(super) resume: Notify,
    /// No position from this one on can be recorded, unless it is 0.
    pub(super) fail_from: AtomicUsize,
    pub(super) fail_announcements: AtomicBool,
    pub(super) changes_read: AtomicUsize,
}

impl Control {
    async fn stall_if(&self, switch: &AtomicBool) {
        if switch.swap(false, Ordering::SeqCst) {
            self.stalled.notify_one();
            self.resume.notified().await;
        }
    }
}

impl SlowLog {
    pub(super) fn new(store: &Database) -> Self {
        Self { store: store.clone(), control: Arc::default() }
    }
}

impl RelationshipLog for SlowLog {
    async fn changes(&self, after: i64, limit: u32) -> Result<Vec<RelationshipChange>, StoreError> {
        let changes = self.store.changes(after, limit).await?;
        self.control.changes_read.fetch_add(changes.len(), Ordering::SeqCst);
        self.control.stall_if(&self.control.stall).await;
        Ok(changes)
    }

    async fn record_copy(
        &self,
        expected: &str,
        progress: &CopyProgress,
    ) -> Result<bool, StoreError> {
        if (1..=usize::try_from(progress.position).unwrap())
            .contains(&self.control.fail_from.load(Ordering::SeqCst))
        {
            return Err(StoreError::Unavailable("as the test wants".to_owned()));
        }
        self.store.record_copy(expected, progress).await
    }

    async fn announce(&self, marker: &str) -> Result<(), StoreError> {
        if self.control.fail_announcements.load(Ordering::SeqCst) {
            return Err(StoreError::Unavailable("as the test wants".to_owned()));
        }
        self.store.announce(marker).await
    }

    async fn is_announced(&self, marker: &str) -> Result<bool, StoreError> {
        self.store.is_announced(marker).await
    }

    async fn revoked(&self) -> Result<Vec<String>, StoreError> {
        self.store.revoked().await
    }

    async fn log_state(&self) -> Result<LogState, StoreError> {
        let state = self.store.log_state().await;
        self.control.stall_if(&self.control.stall_state).await;
        state
    }
}

impl Relationships for SlowLog {
    async fn load(&self) -> Result<Vec<String>, StoreError> {
        Err(StoreError::Failed("a replica on SpiceDB must not load all relationships".to_owned()))
    }

    async fn touch(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        self.store.touch(relationships).await
    }

    async fn delete(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        self.store.delete(relationships).await
    }

    async fn delete_object(&self, object: &str, id: &str) -> Result<(), StoreError> {
        self.store.delete_object(object, id).await
    }

    async fn revived(&self) -> Result<Vec<(String, String)>, StoreError> {
        self.store.revived().await
    }
}
