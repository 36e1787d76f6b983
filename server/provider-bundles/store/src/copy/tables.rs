//! Streams the rows of a table, in the binary format of `COPY`.
//!
//! That format needs no escaping and no conversion: an integer is 8 bytes, and texts, hashes and
//! UUIDs are the bytes that SQLite stores.

use super::Progress;
use crate::error::StoreError;
use crate::postgres::PooledSession;
use crate::queries::outbox::storable_reason;
use crate::sqlite::classify::store_error;
use sqlx::sqlite::SqliteRow;
use sqlx::{AssertSqlSafe, Column, Row, SqliteConnection, TypeInfo, ValueRef};
use std::future::poll_fn;

/// A batch is sent when it has this size.
const BATCH_BYTES: usize = 1 << 20;
/// The signature, no flags, and no extension.
const HEADER: &[u8] = b"PGCOPY\n\xff\r\n\0\0\0\0\0\0\0\0\0";
/// In place of the number of columns, it ends the data. In place of the length of a value, it is
/// NULL.
const NOTHING: i16 = -1;

pub(super) struct Table {
    pub(super) name: &'static str,
    pub(super) count: &'static str,
    columns: &'static str,
}

macro_rules! table {
    ($name:literal, $columns:literal) => {
        Table { name: $name, count: concat!("SELECT count(*) FROM ", $name), columns: $columns }
    };
}

/// In the order of their foreign keys. Triggers fill `revivals`.
pub(super) const TABLES: [Table; 13] = [
    table!(
        "bundles",
        "id, display_name, slug, provider, packages, config_api_version, latest_version, \
         created_at, updated_at, revision"
    ),
    table!("versions", "bundle_id, version, packages, config_api_version, created_by, created_at"),
    table!(
        "clouds",
        "id, display_name, slug, provider, bundle_id, bundle_version, packages, \
         config_api_version, created_at, updated_at, revision"
    ),
    table!("relationships", "relationship, object"),
    table!("relationship_changes", "relationship, sequence, state"),
    table!(
        "relationship_head",
        "id, head, urgent, copy_position, copy_marker, copy_token, installation"
    ),
    table!("file_relationships", "relationship"),
    table!("announcements", "marker, at"),
    table!("deletions", "object, at"),
    table!(
        "outbox",
        "id, name, aggregate, body, request_id, at, next_at, attempts, state, last_error"
    ),
    table!(
        "audit",
        "sequence, at, relation, operation, subject, object, decision, item_count, fields, \
         correlation_id, request_id, hash"
    ),
    table!("audit_head", "id, sequence, hash"),
    table!("audit_anchors", "sequence, hash"),
];

impl Table {
    pub(super) async fn copy(
        &self,
        source: &mut SqliteConnection,
        target: &mut PooledSession,
        report: &mut (dyn FnMut(Progress) + Send),
    ) -> Result<Progress, StoreError> {
        let Self { name, columns, count: _ } = self;
        let mut progress =
            Progress { table: name, copied: 0, total: super::count(source, self).await? };
        let statement = format!("COPY {name} ({columns}) FROM STDIN (FORMAT binary)");
        let mut rows =
            sqlx::query(AssertSqlSafe(format!("SELECT {columns} FROM {name}"))).fetch(source);
        let mut batch = HEADER.to_vec();
        loop {
            let row = poll_fn(|context| rows.as_mut().poll_next(context)).await;
            let row = row.transpose().map_err(|error| store_error(&error))?;
            if let Some(row) = &row {
                encode_row(row, &mut batch).map_err(|error| store_error(&error))?;
                progress.copied += 1;
            }
            let is_last = row.is_none();
            if is_last || batch.len() >= BATCH_BYTES {
                batch.extend(NOTHING.to_be_bytes());
                target.copy_in(&statement, &batch).await?;
                batch.truncate(HEADER.len());
                report(progress);
            }
            if is_last {
                return Ok(progress);
            }
        }
    }
}

fn encode_row(row: &SqliteRow, batch: &mut Vec<u8>) -> Result<(), sqlx::Error> {
    batch.extend(i16::try_from(row.len()).unwrap_or(i16::MAX).to_be_bytes());
    for (index, column) in row.columns().iter().enumerate() {
        let value = row.try_get_raw(index)?;
        if value.is_null() {
            batch.extend(i32::from(NOTHING).to_be_bytes());
        } else if value.type_info().name() == "INTEGER" {
            encode_value(&row.try_get::<i64, _>(index)?.to_be_bytes(), batch);
        } else if column.name() == "last_error" {
            encode_value(storable_reason(row.try_get(index)?).as_bytes(), batch);
        } else {
            encode_value(row.try_get(index)?, batch);
        }
    }
    Ok(())
}

/// SQLite limits a value to less than 2 GiB.
fn encode_value(bytes: &[u8], batch: &mut Vec<u8>) {
    batch.extend(i32::try_from(bytes.len()).unwrap_or(i32::MAX).to_be_bytes());
    batch.extend(bytes);
}
