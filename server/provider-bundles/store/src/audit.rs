//! The audit log: rows in a hash chain, where each row depends on all rows before it.

use crate::error::StoreError;
use crate::queries::chain::seal;
use std::future::Future;
use std::time::SystemTime;
use uuid::Uuid;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Decision {
    Granted,
    Denied,
}

/// One authorized or denied request, or a change by an [`Actor`]. It contains names and ids, and
/// never a value of the request.
#[derive(Debug, Clone, PartialEq)]
pub struct AuditRow {
    /// Position in the log, from 1. Set to 0 for a row to be appended.
    pub sequence: i64,
    /// Stored with microsecond precision.
    pub at: SystemTime,
    /// The relation that the contract assigns to the operation, such as `provider_bundle.update`.
    pub relation: String,
    /// Such as `PatchProviderBundle`.
    pub operation: String,
    /// Such as `user:ada`.
    pub subject: String,
    /// Such as `provider_bundle:<id>`, or only the type for a list.
    pub object: String,
    pub decision: Decision,
    /// Number of items in the response, for lists.
    pub item_count: Option<i64>,
    /// Names of the properties in the request, for changes.
    pub fields: Vec<String>,
    /// The id in the response to a denied request, which callers quote when they ask for help.
    pub correlation_id: Option<String>,
    pub request_id: String,
}

/// The end of the hash chain. Two logs with the same head have the same rows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AuditHead {
    /// Sequence of the newest row; 0 for an empty log.
    pub sequence: i64,
    pub hash: [u8; 32],
}

impl AuditHead {
    /// The head of a log without rows.
    pub const EMPTY: Self = Self { sequence: 0, hash: [0; 32] };

    /// The head of the chain if this row comes next.
    #[must_use]
    pub fn followed_by(&self, row: &AuditRow) -> Self {
        Self { sequence: row.sequence, hash: seal(&self.hash, row) }
    }

    /// The hash in hexadecimal digits.
    pub fn hash_text(&self) -> String {
        hex::encode(self.hash)
    }
}

/// The author of a change that is no request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Actor {
    /// Such as `operator:ada@laptop`.
    pub subject: String,
    /// Such as `TouchRelationships`.
    pub operation: &'static str,
}

impl Actor {
    /// A row with the present time and a new request id, which still lacks its object.
    pub(crate) fn row(&self, relation: &str) -> AuditRow {
        AuditRow {
            sequence: 0,
            at: SystemTime::now(),
            relation: relation.to_owned(),
            operation: self.operation.to_owned(),
            subject: self.subject.clone(),
            object: String::new(),
            decision: Decision::Granted,
            item_count: None,
            fields: Vec::new(),
            correlation_id: None,
            request_id: Uuid::now_v7().simple().to_string(),
        }
    }
}

/// The result of verifying the chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    /// Each row matches its hash. Whoever controls the database can still rewrite the whole chain.
    Sound(AuditHead),
    /// The chain is broken at this row, which is the first one that does not match.
    Broken { sequence: i64, reason: String },
}

/// Appends to the audit log, and reads it.
pub trait AuditLog: Clone + Send + Sync + 'static {
    /// Appends a row. It is durable when this returns. Rows that arrive at the same time share one
    /// transaction.
    fn append(&self, row: AuditRow) -> impl Future<Output = Result<(), StoreError>> + Send;

    /// Rows after a sequence number, in order.
    fn rows(
        &self,
        after: i64,
        limit: u32,
    ) -> impl Future<Output = Result<Vec<AuditRow>, StoreError>> + Send;

    fn head(&self) -> impl Future<Output = Result<AuditHead, StoreError>> + Send;

    /// Recomputes the hashes of all rows that are not archived, and compares them.
    fn verify(&self) -> impl Future<Output = Result<Verdict, StoreError>> + Send;
}
