//! Copies the changes of relationships from the database to SpiceDB.
//!
//! The database numbers the changes, and records how far they are copied. Any replica copies the
//! next batch. Moving from the embedded checker is the same work, beginning at the first change.
//!
//! A write can reach SpiceDB long after it was sent, and must not bring back what was revoked in
//! the meantime. No lease prevents that, so SpiceDB itself refuses it: each write replaces a
//! [`Marker`], on the condition that the marker is still the one that was read before the changes
//! were.
//!
//! The database records the marker too, and a write begins only while the two agree. The database
//! also announces each marker, in a commit between reading the changes and sending them. So a
//! backup or a standby that has the announcement has those changes, even one that was visible on
//! the primary before it was replicated. If the markers differ, SpiceDB has one of these:
//!
//! - An announced marker that follows the recorded one. Its writer has not recorded it, and the
//!   copy continues.
//! - Another announced marker, or none. SpiceDB was restored or emptied, and everything is copied
//!   again.
//! - A marker that was not announced. The database is behind, and neither decides nor writes: it
//!   was restored, or it is a copy whose original still needs this SpiceDB, and only the operator
//!   knows which.

pub(crate) mod marker;

use std::sync::atomic::Ordering;
use std::time::Duration;

use counterpart_relationships::{Object, Relationship, WriteError, Writer};
use counterpart_store::{CopyProgress, LogState, RelationshipChange, RelationshipLog};
use spicedb::types::authzed::api::v1 as api;

use self::marker::Marker;
use crate::client::{Error, ErrorKind};
use crate::{SpiceDb, messages};

/// SpiceDB accepts 1,000 updates in a write, and the marker takes two.
pub(crate) const BATCH: u32 = 998;
/// Time between comparisons of the markers.
const INTERVAL: Duration = Duration::from_secs(1);
/// A long copy is logged each time it has passed this many changes.
const REPORT_EVERY: i64 = 50_000;

impl<R: RelationshipLog> SpiceDb<R> {
    /// Copies what commands and failed replicas have left, and fills a SpiceDB that has lost its
    /// data. Never returns.
    pub async fn keep_copying(self) {
        let mut has_failed = false;
        loop {
            tokio::time::sleep(INTERVAL).await;
            let result = self.compare_and_copy().await;
            match &result {
                Err(error) if !has_failed => {
                    tracing::warn!(%error, "cannot copy relationships to SpiceDB; trying again");
                }
                Ok(()) if has_failed => tracing::info!("SpiceDB has all relationships again"),
                Ok(()) | Err(_) => {}
            }
            has_failed = result.is_err();
        }
    }

    /// Copies all changes that the database has now, however many they are.
    pub async fn compare_and_copy(&self) -> Result<(), Error> {
        let state = self.log.log_state().await?;
        self.compare_markers(&state.copy).await?;
        self.copy_up_to(state.head).await.map(drop)
    }

    /// The copy that a check has to see. If a grant or a revocation by an operator is not copied
    /// yet, this does it first. Relationships from events need not be waited for, since their
    /// delivery includes the copy.
    pub(crate) async fn required_copy(&self) -> Result<CopyProgress, Error> {
        let mut state = self.log.log_state().await?;
        while self.is_behind.load(Ordering::Relaxed) && !self.compare_markers(&state.copy).await? {
            state = self.log.log_state().await?;
        }
        if has_reached(&state.copy, state.urgent) {
            Ok(state.copy)
        } else {
            self.copy_up_to(state.urgent).await
        }
    }

    async fn copy_up_to(&self, target: i64) -> Result<CopyProgress, Error> {
        loop {
            let _guard = self.copying.lock().await;
            let state = self.log.log_state().await?;
            if has_reached(&state.copy, target.min(state.head)) {
                return Ok(state.copy);
            }
            if self.compare_markers(&state.copy).await? {
                match self.copy_batch(&state).await {
                    Err(error) if error.kind == ErrorKind::Conflict => {
                        tokio::time::sleep(Duration::from_millis(fastrand::u64(1..10))).await;
                    }
                    result => result?,
                }
            }
        }
    }

    /// Returns whether SpiceDB has the recorded marker. Otherwise corrects the record, unless it
    /// has changed since. Fails if the database is behind.
    pub(crate) async fn compare_markers(&self, recorded: &CopyProgress) -> Result<bool, Error> {
        let (found, lacks_schema) = match Marker::read(&self.client).await {
            Err(error) if error.kind == ErrorKind::Undefined => (Marker::default(), true),
            found => (found?, false),
        };
        let expected = Marker(recorded.marker.clone());
        if found != expected && !self.is_own(&found).await? {
            return self.confirm_behind(&expected).await.map(|()| false);
        }
        if found.follows(&expected) {
            // Its writer may have died before it recorded the position. Copying its batch again
            // does no harm.
            let progress = CopyProgress {
                position: recorded.position,
                marker: found.0.clone(),
                token: String::new(),
            };
            self.log.record_copy(&expected.0, &progress).await?;
        } else if found != expected {
            let restart = CopyProgress { marker: found.0.clone(), ..CopyProgress::default() };
            if self.log.record_copy(&expected.0, &restart).await? {
                tracing::warn!(
                    "SpiceDB was replaced, restored or taken over; copying all relationships again"
                );
            }
        }
        self.is_behind.store(false, Ordering::Relaxed);
        if lacks_schema {
            self.install().await?;
        }
        Ok(found == expected)
    }

    /// Whether SpiceDB has no write of another database while it has this marker.
    pub(crate) async fn is_own(&self, marker: &Marker) -> Result<bool, Error> {
        Ok(marker.0.is_empty() || self.log.is_announced(&marker.0).await?)
    }

    /// Fails, unless the record has changed since it was read.
    async fn confirm_behind(&self, expected: &Marker) -> Result<(), Error> {
        if self.log.log_state().await?.copy.marker != expected.0 {
            return Ok(());
        }
        let was_behind = self.is_behind.swap(true, Ordering::Relaxed);
        self.refuse_other_owner().await?;
        if !was_behind {
            tracing::error!(spicedb = self.client.url, "{}", Error::BEHIND);
        }
        Err(Error::behind())
    }

    async fn copy_batch(&self, state: &LogState) -> Result<(), Error> {
        // Another installation may have claimed an emptied SpiceDB first. Checks wait for this
        // copy, so they fail too.
        if state.copy.position == 0 {
            self.claim().await?;
        }
        let changes = self.log.changes(state.copy.position, BATCH).await?;
        let position = changes.last().map_or(state.head, |last| last.sequence);
        let previous = Marker(state.copy.marker.clone());
        let next = previous.next();
        let updates = changes.iter().filter_map(|change| self.update(change)).collect();
        self.log.announce(&next.0).await?;
        let token = self.client.write(previous.replace(&next, updates)).await?;
        let progress = CopyProgress { position, marker: next.0, token };
        // Another replica may have found the new marker already, and recorded it without the
        // position.
        if !self.log.record_copy(&previous.0, &progress).await? {
            self.log.record_copy(&progress.marker, &progress).await?;
        }
        if position < state.head && position / REPORT_EVERY > state.copy.position / REPORT_EVERY {
            tracing::info!(
                copied = position,
                total = state.head,
                "copying relationships to SpiceDB"
            );
        }
        Ok(())
    }

    /// A change that SpiceDB would refuse is skipped, since it would block all later ones,
    /// including revocations.
    fn update(&self, change: &RelationshipChange) -> Option<api::Update> {
        let Some(relationship) = self.parse_valid(&change.relationship) else {
            tracing::error!(
                sequence = change.sequence,
                "a relationship in the database is invalid and has no effect"
            );
            return None;
        };
        let action = if change.present { api::Action::Touch } else { api::Action::Delete };
        Some(api::Update {
            action: action.into(),
            relationship: Some(messages::relationship(&relationship)),
        })
    }

    pub(crate) fn parse_valid(&self, text: &str) -> Option<Relationship> {
        text.parse().ok().filter(|relationship| self.schema.validate(relationship).is_ok())
    }

    /// Copies everything that is in the database now. The limit lets a server stop during a long
    /// copy.
    async fn flush(&self) -> Result<(), WriteError> {
        let copy = async { self.copy_up_to(self.log.log_state().await?.head).await };
        self.client.within(self.client.timeout.saturating_mul(3), copy).await?;
        Ok(())
    }
}

/// Checks need a marker, so even a database without relationships writes once.
fn has_reached(copy: &CopyProgress, position: i64) -> bool {
    copy.position >= position && !copy.marker.is_empty()
}

/// A write is one transaction of the database, and returns when checks see it. SpiceDB gets a large
/// one in parts. `touch` skips relationships that were revoked.
impl<R: RelationshipLog> Writer for SpiceDb<R> {
    async fn touch(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        for relationship in &relationships {
            let valid = self.schema.validate(relationship);
            valid.map_err(|invalid| WriteError::Invalid(format!("`{relationship}`: {invalid}")))?;
        }
        self.log
            .touch(relationships.iter().map(ToString::to_string).collect())
            .await
            .map_err(Error::from)?;
        self.flush().await
    }

    async fn delete(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        self.log
            .delete(relationships.iter().map(ToString::to_string).collect())
            .await
            .map_err(Error::from)?;
        self.flush().await
    }

    async fn delete_object(&self, object: &Object) -> Result<(), WriteError> {
        self.log.delete_object(object.object_type(), object.id()).await.map_err(Error::from)?;
        self.flush().await
    }
}
