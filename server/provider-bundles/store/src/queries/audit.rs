//! Statements of the audit log. The head of the chain has a table of its own with one row.

use super::chain::{Hash, decision_text, fields_text};
use super::clock::{micros, time};
use super::columns::corrupt;
use super::{Arg, Columns, Session, anchors};
use crate::audit::{AuditHead, AuditRow, Decision, Verdict};
use crate::error::StoreError;

macro_rules! columns {
    () => {
        "sequence, at, relation, operation, subject, object, decision, item_count, fields, \
         correlation_id, request_id, hash"
    };
}

/// Appends rows within the current transaction.
pub(crate) async fn append(
    session: &mut impl Session,
    rows: &mut [AuditRow],
) -> Result<(), StoreError> {
    let mut head = reserve(session, rows.len()).await?;
    for row in rows {
        row.sequence = head.sequence + 1;
        head = head.followed_by(row);
        insert(session, row, &head.hash).await?;
    }
    store_hash(session, &head).await
}

/// Takes sequence numbers, and returns the head before them. A concurrent transaction waits, and
/// cannot take the same.
pub(crate) async fn reserve(
    session: &mut impl Session,
    count: usize,
) -> Result<AuditHead, StoreError> {
    const SQL: &str =
        "UPDATE audit_head SET sequence = sequence + $1 WHERE id = 1 RETURNING sequence, hash";
    let count = i64::try_from(count).unwrap_or(i64::MAX);
    let row = session.row(SQL, &[count.into()]).await?.ok_or_else(no_head)?;
    Ok(AuditHead { sequence: row.integer(0)? - count, hash: hash(&row, 1)? })
}

pub(crate) async fn store_hash(
    session: &mut impl Session,
    head: &AuditHead,
) -> Result<(), StoreError> {
    session
        .execute("UPDATE audit_head SET hash = $1 WHERE id = 1", &[head.hash.as_slice().into()])
        .await?;
    Ok(())
}

async fn insert(session: &mut impl Session, row: &AuditRow, hash: &Hash) -> Result<(), StoreError> {
    const SQL: &str = concat!(
        "INSERT INTO audit (",
        columns!(),
        ") VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)"
    );
    let fields = fields_text(&row.fields);
    let args =
        [&[row.sequence.into()], content(row, &fields).as_slice(), &[hash.as_slice().into()]]
            .concat();
    session.execute(SQL, &args).await?;
    Ok(())
}

/// The columns between the sequence and the hash. `fields` is the result of [`fields_text`].
pub(crate) fn content<'a>(row: &'a AuditRow, fields: &'a str) -> [Arg<'a>; 10] {
    [
        micros(row.at).into(),
        (&row.relation).into(),
        (&row.operation).into(),
        (&row.subject).into(),
        (&row.object).into(),
        decision_text(row.decision).into(),
        row.item_count.into(),
        fields.into(),
        row.correlation_id.as_deref().into(),
        (&row.request_id).into(),
    ]
}

/// Like [`content`], with a list of objects as `$5`.
pub(crate) fn content_for_each<'a>(row: &'a AuditRow, objects: &'a [&'a str]) -> [Arg<'a>; 10] {
    let mut columns = content(row, "");
    columns[4] = Arg::Texts(objects);
    columns
}

pub(crate) async fn head(session: &mut impl Session) -> Result<AuditHead, StoreError> {
    const SQL: &str = "SELECT sequence, hash FROM audit_head WHERE id = 1";
    let row = session.row(SQL, &[]).await?.ok_or_else(no_head)?;
    Ok(AuditHead { sequence: row.integer(0)?, hash: hash(&row, 1)? })
}

pub(crate) async fn rows(
    session: &mut impl Session,
    after: i64,
    limit: u32,
) -> Result<Vec<AuditRow>, StoreError> {
    sealed(session, after, limit).await?.iter().map(audit_row).collect()
}

async fn sealed<S: Session>(
    session: &mut S,
    after: i64,
    limit: u32,
) -> Result<Vec<S::Row>, StoreError> {
    const SQL: &str = concat!(
        "SELECT ",
        columns!(),
        " FROM audit WHERE sequence > $1 ORDER BY sequence LIMIT $2 + 0"
    );
    Ok(session.rows(SQL, &[after.into(), limit.into()]).await?)
}

/// Verifies the chain up to the head at the time of the call. Rows never change, so this needs no
/// transaction, which would otherwise stay open for a long time.
pub(crate) async fn verify(session: &mut impl Session) -> Result<Verdict, StoreError> {
    let mut anchor = anchors::newest(session).await?;
    loop {
        let verdict = verify_from(session, &anchor).await?;
        // An archive may have taken rows away in the meantime.
        let newest = anchors::newest(session).await?;
        if newest == anchor {
            return Ok(verdict);
        }
        anchor = newest;
    }
}

async fn verify_from(
    session: &mut impl Session,
    anchor: &AuditHead,
) -> Result<Verdict, StoreError> {
    const BATCH: u32 = 500;
    const ENDS: &str = "SELECT sequence, hash, (SELECT coalesce(max(sequence), 0) FROM audit), \
                        (SELECT coalesce(min(sequence), 1) FROM audit) FROM audit_head WHERE id = \
                        1";
    let Some(ends) = session.row(ENDS, &[]).await? else {
        return Ok(broken(1, "the head of the chain is missing"));
    };
    let Ok(head) =
        ends.integer(0).and_then(|sequence| Ok(AuditHead { sequence, hash: hash(&ends, 1)? }))
    else {
        return Ok(broken(1, "the head of the chain cannot be read"));
    };
    let beyond = ends.integer(2)? > head.sequence;
    if ends.integer(3)? < 1 {
        return Ok(broken(ends.integer(3)?, "the row is before the first one"));
    }
    let mut position = anchor.clone();
    let mut is_anchor_recorded = *anchor == AuditHead::EMPTY;
    while position.sequence < head.sequence {
        let rows = sealed(session, position.sequence, BATCH).await?;
        if rows.is_empty() {
            break;
        }
        for row in rows
            .iter()
            .take_while(|row| row.integer(0).is_ok_and(|sequence| sequence <= head.sequence))
        {
            match follow(&mut position, row) {
                Ok(read) => is_anchor_recorded |= anchors::is_recorded_by(anchor, &read),
                Err(reason) => return Ok(broken(position.sequence + 1, reason)),
            }
        }
        if rows.iter().any(|row| row.integer(0).is_ok_and(|sequence| sequence > head.sequence)) {
            break;
        }
    }
    Ok(if position.sequence < head.sequence {
        broken(
            position.sequence + 1,
            "the row is missing, although the head of the chain includes it",
        )
    } else if position.hash != head.hash {
        broken(head.sequence.max(1), "the row does not match the head of the chain")
    } else if beyond {
        broken(head.sequence + 1, "the row is past the head of the chain")
    } else if is_anchor_recorded {
        Verdict::Sound(head)
    } else {
        broken(
            anchor.sequence,
            "the rows up to this one are marked as archived, but the log records no such archive",
        )
    })
}

/// Moves the position to the next row, if that continues the chain.
fn follow(position: &mut AuditHead, row: &impl Columns) -> Result<AuditRow, &'static str> {
    let read = audit_row(row).and_then(|read| Ok((read, hash(row, 11)?)));
    let (read, stored) = read.map_err(|_| "a column of the row cannot be read")?;
    if read.sequence != position.sequence + 1 {
        return Err("the row is missing");
    }
    let next = position.followed_by(&read);
    if next.hash != stored {
        return Err("the row was changed after it was written");
    }
    *position = next;
    Ok(read)
}

fn broken(sequence: i64, reason: &str) -> Verdict {
    Verdict::Broken { sequence, reason: reason.to_owned() }
}

fn no_head() -> StoreError {
    corrupt("head of the audit log")
}

pub(crate) fn hash(row: &impl Columns, column: usize) -> Result<Hash, StoreError> {
    row.bytes(column)?.try_into().map_err(|_| corrupt("hash"))
}

pub(crate) fn audit_row(row: &impl Columns) -> Result<AuditRow, StoreError> {
    let decision = match row.text(6)? {
        "granted" => Decision::Granted,
        "denied" => Decision::Denied,
        _ => return Err(corrupt("decision")),
    };
    Ok(AuditRow {
        sequence: row.integer(0)?,
        at: time(row.integer(1)?),
        relation: row.text(2)?.to_owned(),
        operation: row.text(3)?.to_owned(),
        subject: row.text(4)?.to_owned(),
        object: row.text(5)?.to_owned(),
        decision,
        item_count: row.optional_integer(7)?,
        fields: row
            .text(8)?
            .split(' ')
            .filter(|field| !field.is_empty())
            .map(str::to_owned)
            .collect(),
        correlation_id: row.optional_text(9)?.map(str::to_owned),
        request_id: row.text(10)?.to_owned(),
    })
}
