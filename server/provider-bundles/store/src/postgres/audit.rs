//! The audit log on PostgreSQL.
//!
//! A request makes its row durable in `audit_unsealed`, without a lock. Sealing moves such rows
//! into the chain, in the order of their ids. Any process can seal. Only that and recording an
//! archive lock the head.

use super::{PooledSession, Postgres, Purpose};
use crate::audit::AuditRow;
use crate::error::StoreError;
use crate::queries::chain::{fields_text, seal};
use crate::queries::columns::corrupt;
use crate::queries::{Arg, Columns, Session, audit};
use counterpart::server::{AuditEntry, EventEntry};
use std::time::Duration;

/// Maximum number of rows that one transaction seals.
const BATCH: u32 = 500;
const SEALING_INTERVAL: Duration = Duration::from_millis(200);
const PAUSE_AFTER_FAILURE: Duration = Duration::from_secs(2);

macro_rules! content {
    () => {
        "at, relation, operation, subject, object, decision, item_count, fields, correlation_id, \
         request_id"
    };
}

macro_rules! insert_unsealed {
    () => {
        "INSERT INTO audit_unsealed (at, relation, operation, subject, object, decision, \
         item_count, fields, correlation_id, request_id) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, \
         $9, $10)"
    };
}

impl Postgres {
    pub(crate) async fn append(&self, row: AuditRow) -> Result<(), StoreError> {
        append(&mut self.session(Purpose::Request).await?, &row).await
    }

    /// Seals new rows five times per second, and never returns. Until a row is sealed, its removal
    /// would not be detected.
    pub async fn keep_sealing(self) {
        loop {
            if let Err(error) = self.sealed_session().await {
                tracing::warn!(%error, "cannot seal the audit log; trying again");
                tokio::time::sleep(PAUSE_AFTER_FAILURE).await;
            }
            tokio::time::sleep(SEALING_INTERVAL).await;
        }
    }

    /// Number of audit rows that are durable, and not yet in the chain.
    pub async fn unsealed_rows(&self) -> Result<u64, StoreError> {
        let row = self
            .session(Purpose::Background)
            .await?
            .row("SELECT count(*) FROM audit_unsealed", &[])
            .await?;
        Ok(row.ok_or_else(|| corrupt("count of rows"))?.integer(0)?.unsigned_abs())
    }

    /// Seals all rows that are committed at the time of the call. A user who may only read sees the
    /// sealed part.
    pub(crate) async fn sealed_session(&self) -> Result<PooledSession, StoreError> {
        const NEWEST: &str = "SELECT id, (has_table_privilege('audit', 'INSERT') AND NOT \
                              current_setting('transaction_read_only')::boolean)::integer::bigint \
                              FROM audit_unsealed ORDER BY id DESC LIMIT 1";
        let mut session = self.session(Purpose::Background).await?;
        let Some(row) = session.row(NEWEST, &[]).await? else { return Ok(session) };
        let newest = row.integer(0)?;
        let may_write = row.integer(1)? == 1;
        if may_write {
            while seal_batch(&mut session, newest).await? == BATCH as usize {}
        } else {
            tracing::warn!(
                "the newest audit rows are skipped: they are not sealed yet, and this user can \
                 only read"
            );
        }
        Ok(session)
    }
}

/// Writes a change's audit row and event in its transaction, with one statement.
pub(crate) async fn record_change(
    session: &mut impl Session,
    entry: Option<AuditEntry>,
    event: Option<EventEntry>,
) -> Result<(), StoreError> {
    const EVENT: &str =
        "INSERT INTO outbox (name, aggregate, body, request_id) VALUES ($1, $2, $3, $4)";
    const BOTH: &str = concat!(
        "WITH event AS (INSERT INTO outbox (name, aggregate, body, request_id) VALUES ($11, \
         $12, $13, $14)) ",
        insert_unsealed!()
    );
    match (entry.map(AuditRow::from), event) {
        (Some(row), Some(event)) => {
            let fields = fields_text(&row.fields);
            let args = [audit::content(&row, &fields).as_slice(), &event_columns(&event)].concat();
            session.execute(BOTH, &args).await?;
        }
        (Some(row), None) => append(session, &row).await?,
        (None, Some(event)) => drop(session.execute(EVENT, &event_columns(&event)).await?),
        (None, None) => {}
    }
    Ok(())
}

fn event_columns(event: &EventEntry) -> [Arg<'_>; 4] {
    [
        event.name.into(),
        (&event.aggregate).into(),
        event.event.as_raw().into(),
        (&event.request_id).into(),
    ]
}

async fn append(session: &mut impl Session, row: &AuditRow) -> Result<(), StoreError> {
    session.execute(insert_unsealed!(), &audit::content(row, &fields_text(&row.fields))).await?;
    Ok(())
}

/// Appends the row once for each object.
pub(crate) async fn append_for_each(
    session: &mut impl Session,
    row: &AuditRow,
    objects: &[String],
) -> Result<(), StoreError> {
    const SQL: &str = concat!(
        "INSERT INTO audit_unsealed (",
        content!(),
        ") SELECT $1, $2, $3, $4, object, $6, $7, $8, $9, $10 FROM unnest($5) AS object"
    );
    let objects: Vec<_> = objects.iter().map(String::as_str).collect();
    for batch in objects.chunks(BATCH as usize) {
        session.execute(SQL, &audit::content_for_each(row, batch)).await?;
    }
    Ok(())
}

/// Seals the oldest rows up to an id, and returns their number. No id is remembered, since a lower
/// one may be committed later.
async fn seal_batch(session: &mut PooledSession, newest: i64) -> Result<usize, StoreError> {
    const LOCK: &str = "SELECT sequence, hash FROM audit_head WHERE id = 1 FOR UPDATE";
    const OLDEST: &str = concat!(
        "SELECT id, ",
        content!(),
        " FROM audit_unsealed WHERE id <= $1 ORDER BY id LIMIT $2"
    );
    const MOVE: &str = concat!(
        "WITH taken AS (DELETE FROM audit_unsealed WHERE id = ANY ($1) RETURNING \
         array_position($1, id) AS number, *), head AS (UPDATE audit_head SET sequence = $3 + \
         cardinality($1), hash = $4 WHERE id = 1) INSERT INTO audit SELECT $3 + number, ",
        content!(),
        ", substr($2, number * 32 - 31, 32) FROM taken"
    );
    session.begin().await?;
    let Some(head) = session.row(LOCK, &[]).await? else {
        return Err(corrupt("head of the audit log"));
    };
    let last_sequence = head.integer(0)?;
    let mut hash = audit::hash(&head, 1)?;
    let rows = session.rows(OLDEST, &[newest.into(), BATCH.into()]).await?;
    let mut ids = Vec::new();
    let mut hashes = Vec::new();
    for (sequence, row) in (last_sequence + 1..).zip(&rows) {
        ids.push(row.integer(0)?);
        hash = seal(&hash, &AuditRow { sequence, ..audit::audit_row(row)? });
        hashes.extend(hash);
    }
    let args =
        [Arg::Ints(&ids), hashes.as_slice().into(), last_sequence.into(), hash.as_slice().into()];
    if !ids.is_empty() && session.execute(MOVE, &args).await? != ids.len() as u64 {
        return Err(StoreError::Corrupt(
            "an audit row was deleted while it was being sealed".to_owned(),
        ));
    }
    session.commit().await?;
    Ok(ids.len())
}
