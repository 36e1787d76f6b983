//! Storage for relationships, which are plain text here: `object:id#relation@subject:id`.

use crate::error::StoreError;
use std::future::Future;

/// Stores the relationships of the authorization graph. Checkers work on copies of them.
pub trait Relationships: Clone + Send + Sync + 'static {
    /// All relationships, sorted.
    fn load(&self) -> impl Future<Output = Result<Vec<String>, StoreError>> + Send;

    /// Adds relationships. Those that exist already or were revoked are ignored.
    fn touch(
        &self,
        relationships: Vec<String>,
    ) -> impl Future<Output = Result<(), StoreError>> + Send;

    /// Deletes relationships. Those that do not exist are ignored.
    fn delete(
        &self,
        relationships: Vec<String>,
    ) -> impl Future<Output = Result<(), StoreError>> + Send;

    /// Deletes all relationships of an object, given as type and id.
    fn delete_object(
        &self,
        object: &str,
        id: &str,
    ) -> impl Future<Output = Result<(), StoreError>> + Send;

    /// Deleted objects that have relationships again, as type and id. An event that was delivered
    /// late can cause this.
    fn revived(&self) -> impl Future<Output = Result<Vec<(String, String)>, StoreError>> + Send;
}

/// The latest change of each relationship, numbered in the order of the commits. A copy of the
/// relationships stays current by applying the changes after the last one that it has seen.
pub trait RelationshipLog: Relationships {
    /// All revoked relationships, sorted.
    fn revoked(&self) -> impl Future<Output = Result<Vec<String>, StoreError>> + Send;

    /// Changes after a sequence number, in order.
    fn changes(
        &self,
        after: i64,
        limit: u32,
    ) -> impl Future<Output = Result<Vec<RelationshipChange>, StoreError>> + Send;

    fn log_state(&self) -> impl Future<Output = Result<LogState, StoreError>> + Send;

    /// Stores the progress of the copy, and returns `true`, provided that the stored marker is the
    /// expected one. If the position moves back, all changes become urgent.
    fn record_copy(
        &self,
        expected_marker: &str,
        progress: &CopyProgress,
    ) -> impl Future<Output = Result<bool, StoreError>> + Send;

    /// Commits the marker of a write before the external checker gets it. It is kept for at least
    /// 30 days.
    fn announce(&self, marker: &str) -> impl Future<Output = Result<(), StoreError>> + Send;

    fn is_announced(&self, marker: &str) -> impl Future<Output = Result<bool, StoreError>> + Send;
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RelationshipChange {
    /// Unique and increasing, with gaps.
    pub sequence: i64,
    pub relationship: String,
    /// `false` if it was deleted or revoked.
    pub present: bool,
}

/// How far an external checker has applied the changes. The store does not interpret the texts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CopyProgress {
    /// Sequence of the last change that was applied.
    pub position: i64,
    /// Identifies the write that has applied it.
    pub marker: String,
    /// The consistency token of that write.
    pub token: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogState {
    /// Sequence of the newest change; 0 without any.
    pub head: i64,
    /// Sequence of the newest change that a checker must apply before its next decision.
    pub urgent: i64,
    pub copy: CopyProgress,
}

/// What an operator does to relationships, for
/// [`Database::change_access`](crate::Database::change_access).
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum AccessChange<'a> {
    /// Like [`Relationships::touch`], for the lines of a relationships file. It also withdraws the
    /// previous file's other lines, whoever else has granted them. That's urgent, but no
    /// revocation, so a later file can grant them again. An empty list changes nothing.
    LoadFile(&'a [String]),
    /// Adds relationships, even revoked ones. Each is an urgent change, even if it was present.
    Grant(&'a [String]),
    /// Deletes relationships, and keeps [`Relationships::touch`] from adding them again. Each is an
    /// urgent change, even if it was absent.
    Revoke(&'a [String]),
    /// Revokes the stored relationships of a subject, and the `pending` ones that events are going
    /// to add. The subject `group:board` includes `group:board#member`.
    RemoveSubject { subject: &'a str, pending: &'a [String] },
    /// Like [`RelationshipLog::announce`], for a take-over that deletes and adds these
    /// relationships in the external checker. Those of the database do not change.
    TakeOver { marker: &'a str, deleted: &'a [String], added: &'a [String] },
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct AccessReport {
    /// The relationships that were not yet granted, or not yet revoked; sorted.
    pub changed: Vec<String>,
    /// Those of them that were revoked, and are granted again.
    pub restored: Vec<String>,
    /// The grants that ended because their lines have left the relationships file; sorted.
    pub withdrawn: Vec<String>,
}
