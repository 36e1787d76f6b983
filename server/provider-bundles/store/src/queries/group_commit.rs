//! Group commit for audit rows.
//!
//! Making a transaction durable costs the same for one row as for hundreds. So rows that arrive
//! while a transaction is being written are collected, and written together in the next one.

use crate::audit::AuditRow;
use crate::error::StoreError;
use std::future::Future;
use tokio::sync::{mpsc, oneshot};

/// Maximum number of rows per transaction.
const MAX_ROWS: usize = 512;

type QueuedRow = (AuditRow, oneshot::Sender<Result<(), StoreError>>);

/// Queues rows for the next transaction.
#[derive(Clone)]
pub(crate) struct GroupCommit(mpsc::Sender<QueuedRow>);

impl GroupCommit {
    /// Starts the task that calls `write` for each group. It ends when the last clone is dropped.
    pub(crate) fn start<W, F>(write: W) -> Self
    where
        W: Fn(Vec<AuditRow>) -> F + Send + 'static,
        F: Future<Output = Result<(), StoreError>> + Send,
    {
        let (sender, mut receiver) = mpsc::channel(MAX_ROWS);
        tokio::spawn(async move {
            let mut waiting: Vec<QueuedRow> = Vec::with_capacity(MAX_ROWS);
            while receiver.recv_many(&mut waiting, MAX_ROWS).await > 0 {
                let (rows, answers): (Vec<_>, Vec<_>) = waiting.drain(..).unzip();
                let written = write(rows).await;
                for answer in answers {
                    // A caller that has gone away does not need the result.
                    let _ = answer.send(written.clone());
                }
            }
        });
        Self(sender)
    }

    /// Waits until the row is durable.
    pub(crate) async fn append(&self, row: AuditRow) -> Result<(), StoreError> {
        let gone = || StoreError::Unavailable("the audit log is closed".to_owned());
        let (answer, written) = oneshot::channel();
        self.0.send((row, answer)).await.map_err(|_| gone())?;
        written.await.map_err(|_| gone())?
    }
}
