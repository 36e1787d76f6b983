//! Statements for relationships. They are stored as text, with their object in a second, indexed
//! column.
//!
//! A write runs in a transaction, and has three steps. It locks the head of the log, so that
//! sequence numbers are in the order of the commits. It logs its changes. Then it applies the new
//! part of the log to the table of relationships.

use super::columns::corrupt;
use super::{Arg, Columns, Dialects, Session};
use crate::error::StoreError;
use crate::relationships::{CopyProgress, LogState, RelationshipChange};
use std::collections::BTreeSet;

/// Maximum number of relationships per statement, which has to end within the timeout.
pub(crate) const BATCH: u32 = 5_000;

/// A statement that reads the list `$1` as the table `given`, with numbers from 1.
macro_rules! with_given {
    ($($sql:expr),*) => {
        Dialects {
            sqlite: concat!("WITH given (relationship, number) AS (SELECT value, key + 1 FROM json_each($1)) ", $($sql),*),
            postgres: concat!("WITH given (relationship, number) AS (SELECT * FROM unnest($1) WITH ORDINALITY) ", $($sql),*),
        }
    };
}

/// Logs the rows of a query, each in place of the earlier change of its relationship.
macro_rules! log {
    ($query:expr) => {
        concat!(
            "INSERT INTO relationship_changes (relationship, sequence, state) ",
            $query,
            " ON CONFLICT (relationship) DO UPDATE SET sequence = excluded.sequence, state = \
             excluded.state"
        )
    };
}

/// Whether checkers must apply a change before their next decision.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Urgency {
    Normal,
    Urgent,
}

#[derive(Clone, Copy)]
pub(crate) enum State {
    Present,
    /// Never added, or deleted without a revocation.
    Absent,
    Revoked,
}

impl State {
    fn text(self) -> &'static str {
        match self {
            Self::Present => "present",
            Self::Absent => "deleted",
            Self::Revoked => "revoked",
        }
    }
}

pub(crate) async fn load(session: &mut impl Session) -> Result<Vec<String>, StoreError> {
    const SQL: &str = "SELECT relationship FROM relationships WHERE relationship > $1 ORDER BY \
                       relationship LIMIT $2 + 0";
    let mut all: Vec<String> = Vec::new();
    loop {
        let after = all.last().map_or_default(String::as_str);
        let page = texts(&session.rows(SQL, &[after.into(), BATCH.into()]).await?)?;
        if page.is_empty() {
            return Ok(all);
        }
        all.extend(page);
    }
}

pub(crate) async fn touch(
    session: &mut impl Session,
    relationships: &[String],
) -> Result<(), StoreError> {
    const SQL: Dialects = with_given!(
        log!("SELECT relationship, $2 + number, 'present' FROM given WHERE true"),
        " WHERE relationship_changes.state = 'deleted'"
    );
    write(session, &SQL, relationships, Urgency::Normal).await
}

pub(crate) async fn delete(
    session: &mut impl Session,
    relationships: &[String],
) -> Result<(), StoreError> {
    // PostgreSQL could turn `EXISTS` into a join that reads all relationships.
    const SQL: Dialects = with_given!(log!(
        "SELECT relationship, $2 + number, 'deleted' FROM given WHERE (SELECT 1 FROM \
         relationships WHERE relationships.relationship = given.relationship) = 1"
    ));
    write(session, &SQL, relationships, Urgency::Normal).await
}

/// Deletes relationships that are present, as an urgent change.
pub(crate) async fn withdraw(
    session: &mut impl Session,
    relationships: &[String],
) -> Result<(), StoreError> {
    const SQL: Dialects =
        with_given!(log!("SELECT relationship, $2 + number, 'deleted' FROM given WHERE true"));
    write(session, &SQL, relationships, Urgency::Urgent).await
}

/// Stores the lines of a relationships file, and returns those that only the previous one had.
pub(crate) async fn replace_file(
    session: &mut impl Session,
    lines: &[String],
) -> Result<Vec<String>, StoreError> {
    const ADD: Dialects = with_given!(
        "INSERT INTO file_relationships SELECT relationship FROM given WHERE true ON CONFLICT DO \
         NOTHING"
    );
    const REMOVE: Dialects = with_given!(
        "DELETE FROM file_relationships WHERE relationship IN (SELECT relationship FROM given)"
    );
    let previous = texts(&session.rows("SELECT relationship FROM file_relationships", &[]).await?)?;
    let previous: BTreeSet<&str> = previous.iter().map(String::as_str).collect();
    let next: BTreeSet<&str> = lines.iter().map(String::as_str).collect();
    let added = Vec::from_iter(&next - &previous);
    let removed = Vec::from_iter(&previous - &next);

    for (statement, changed) in [(&ADD, &added), (&REMOVE, &removed)] {
        for batch in changed.chunks(BATCH as usize) {
            session.execute(session.dialect(statement), &[Arg::Texts(batch)]).await?;
        }
    }
    Ok(removed.into_iter().map(str::to_owned).collect())
}

pub(crate) async fn revoke(
    session: &mut impl Session,
    relationships: &[String],
) -> Result<(), StoreError> {
    const SQL: Dialects =
        with_given!(log!("SELECT relationship, $2 + number, 'revoked' FROM given WHERE true"));
    write(session, &SQL, relationships, Urgency::Urgent).await
}

/// Returns the relationships that had been revoked.
pub(crate) async fn grant(
    session: &mut impl Session,
    relationships: &[String],
) -> Result<Vec<String>, StoreError> {
    const SQL: Dialects =
        with_given!(log!("SELECT relationship, $2 + number, 'present' FROM given WHERE true"));
    lock_head(session).await?;
    let granted: BTreeSet<&String> = relationships.iter().collect();
    let mut restored = revoked(session).await?;
    restored.retain(|relationship| granted.contains(relationship));
    write(session, &SQL, relationships, Urgency::Urgent).await?;
    Ok(restored)
}

pub(crate) async fn delete_object(
    session: &mut impl Session,
    object: &str,
) -> Result<(), StoreError> {
    const SQL: &str = log!(
        "SELECT relationship, $2 + row_number() OVER (), 'deleted' FROM relationships WHERE \
         object = $1"
    );
    let head = lock_head(session).await?;
    if session.execute(SQL, &[object.into(), head.into()]).await? > 0 {
        session.execute("DELETE FROM relationships WHERE object = $1", &[object.into()]).await?;
        advance_head(session, Urgency::Normal).await?;
    }
    session.execute("DELETE FROM revivals WHERE object = $1", &[object.into()]).await?;
    Ok(())
}

/// Triggers note the candidates, so this does not depend on the number of deletions.
pub(crate) async fn revived(
    session: &mut impl Session,
) -> Result<Vec<(String, String)>, StoreError> {
    const SQL: &str = "SELECT object FROM revivals WHERE (SELECT 1 FROM relationships WHERE \
                       relationships.object = revivals.object LIMIT 1) = 1 ORDER BY object";
    session.rows(SQL, &[]).await?.iter().map(deleted_object).collect()
}

pub(crate) async fn revoked(session: &mut impl Session) -> Result<Vec<String>, StoreError> {
    const SQL: &str = "SELECT relationship FROM relationship_changes WHERE state = 'revoked' \
                       ORDER BY relationship";
    texts(&session.rows(SQL, &[]).await?)
}

pub(crate) async fn absent(
    session: &mut impl Session,
    relationships: &[String],
) -> Result<Vec<String>, StoreError> {
    const SQL: Dialects = with_given!(
        "SELECT relationship FROM given WHERE (SELECT 1 FROM relationships WHERE \
         relationships.relationship = given.relationship) IS NULL ORDER BY number"
    );
    let given: Vec<_> = relationships.iter().map(String::as_str).collect();
    let mut absent = Vec::new();
    for batch in given.chunks(BATCH as usize) {
        absent.extend(texts(&session.rows(session.dialect(&SQL), &[Arg::Texts(batch)]).await?)?);
    }
    Ok(absent)
}

/// Those of the relationships that are in one of the states, sorted and without repetitions.
pub(crate) async fn in_states(
    session: &mut impl Session,
    relationships: &[String],
    states: &[State],
) -> Result<Vec<String>, StoreError> {
    const SQL: Dialects = with_given!(
        "SELECT relationship, coalesce((SELECT state FROM relationship_changes WHERE \
         relationship_changes.relationship = given.relationship), 'deleted') FROM given ORDER BY \
         number"
    );
    let distinct =
        Vec::from_iter(relationships.iter().map(String::as_str).collect::<BTreeSet<_>>());
    let mut found = Vec::new();
    for batch in distinct.chunks(BATCH as usize) {
        for row in session.rows(session.dialect(&SQL), &[Arg::Texts(batch)]).await? {
            let stored = row.text(1)?;
            if states.iter().any(|state| state.text() == stored) {
                found.push(row.text(0)?.to_owned());
            }
        }
    }
    Ok(found)
}

/// Reads the whole table: an index for this rare query would slow down every write.
pub(crate) async fn of_subject(
    session: &mut impl Session,
    subject: &str,
) -> Result<Vec<String>, StoreError> {
    const SQL: Dialects = Dialects {
        sqlite: "SELECT relationship FROM relationships WHERE instr(relationship || '#', $1) > 0",
        postgres: "SELECT relationship FROM relationships WHERE strpos(relationship || '#', $1) > \
                   0",
    };
    // No id contains `@` or `#`.
    let delimited = format!("@{subject}#");
    texts(&session.rows(session.dialect(&SQL), &[(&delimited).into()]).await?)
}

pub(crate) async fn installation(session: &mut impl Session) -> Result<String, StoreError> {
    const SQL: &str = "SELECT installation FROM relationship_head WHERE id = 1";
    Ok(session.row(SQL, &[]).await?.ok_or_else(no_head)?.text(0)?.to_owned())
}

pub(crate) async fn changes(
    session: &mut impl Session,
    after: i64,
    limit: u32,
) -> Result<Vec<RelationshipChange>, StoreError> {
    const SQL: &str = "SELECT sequence, relationship, state FROM relationship_changes \
                       WHERE sequence > $1 ORDER BY sequence LIMIT $2 + 0";
    session.rows(SQL, &[after.into(), limit.into()]).await?.iter().map(change).collect()
}

pub(crate) async fn log_state(session: &mut impl Session) -> Result<LogState, StoreError> {
    const SQL: &str = "SELECT head, urgent, copy_position, copy_marker, copy_token FROM \
                       relationship_head WHERE id = 1";
    let row = session.row(SQL, &[]).await?.ok_or_else(no_head)?;
    let copy = CopyProgress {
        position: row.integer(2)?,
        marker: row.text(3)?.to_owned(),
        token: row.text(4)?.to_owned(),
    };
    Ok(LogState { head: row.integer(0)?, urgent: row.integer(1)?, copy })
}

pub(crate) async fn record_copy(
    session: &mut impl Session,
    expected_marker: &str,
    progress: &CopyProgress,
) -> Result<bool, StoreError> {
    const SQL: &str = "UPDATE relationship_head SET urgent = CASE WHEN $1 < copy_position THEN \
                       head ELSE urgent END, copy_position = $1, copy_marker = $2, copy_token = \
                       $3 WHERE id = 1 AND copy_marker = $4";
    let CopyProgress { position, marker, token } = progress;
    Ok(session
        .execute(SQL, &[(*position).into(), marker.into(), token.into(), expected_marker.into()])
        .await?
        == 1)
}

/// Runs a statement that logs changes of the relationships `$1` with sequence numbers after `$2`,
/// and applies them.
async fn write(
    session: &mut impl Session,
    log: &Dialects,
    relationships: &[String],
    urgency: Urgency,
) -> Result<(), StoreError> {
    // PostgreSQL refuses to change a row twice in one statement.
    let distinct =
        Vec::from_iter(relationships.iter().map(String::as_str).collect::<BTreeSet<_>>());
    let mut head = lock_head(session).await?;
    for batch in distinct.chunks(BATCH as usize) {
        if session.execute(session.dialect(log), &[Arg::Texts(batch), head.into()]).await? > 0 {
            apply_changes(session, head).await?;
            head = advance_head(session, urgency).await?;
        }
    }
    Ok(())
}

pub(crate) async fn lock_head(session: &mut impl Session) -> Result<i64, StoreError> {
    const SQL: Dialects = Dialects {
        sqlite: "SELECT head FROM relationship_head WHERE id = 1",
        postgres: "SELECT head FROM relationship_head WHERE id = 1 FOR UPDATE",
    };
    session.row(session.dialect(&SQL), &[]).await?.ok_or_else(no_head)?.integer(0)
}

async fn apply_changes(session: &mut impl Session, after: i64) -> Result<(), StoreError> {
    // The object is the text before `#`.
    const ADD: Dialects = Dialects {
        sqlite: "INSERT INTO relationships (relationship, object) SELECT relationship, \
                 substr(relationship, 1, instr(relationship || '#', '#') - 1) FROM \
                 relationship_changes WHERE sequence > $1 AND state = 'present' ON CONFLICT DO \
                 NOTHING",
        postgres: "INSERT INTO relationships (relationship, object) SELECT relationship, \
                   split_part(relationship, '#', 1) FROM relationship_changes WHERE sequence > $1 \
                   AND state = 'present' ON CONFLICT DO NOTHING",
    };
    const REMOVE: Dialects = Dialects {
        sqlite: "DELETE FROM relationships WHERE relationship IN (SELECT relationship FROM \
                 relationship_changes WHERE sequence > $1 AND state <> 'present')",
        postgres: "DELETE FROM relationships WHERE relationship = ANY (ARRAY (SELECT relationship \
                   FROM relationship_changes WHERE sequence > $1 AND state <> 'present'))",
    };
    session.execute(session.dialect(&ADD), &[after.into()]).await?;
    session.execute(session.dialect(&REMOVE), &[after.into()]).await?;
    Ok(())
}

/// Moves the head to the newest change, and returns it.
async fn advance_head(session: &mut impl Session, urgency: Urgency) -> Result<i64, StoreError> {
    const SQL: &str = "UPDATE relationship_head SET head = (SELECT max(sequence) FROM \
                       relationship_changes), urgent = CASE WHEN $1 = 1 THEN (SELECT \
                       max(sequence) FROM relationship_changes) ELSE urgent END WHERE id = 1 \
                       RETURNING head";
    session
        .row(SQL, &[i64::from(urgency == Urgency::Urgent).into()])
        .await?
        .ok_or_else(no_head)?
        .integer(0)
}

fn no_head() -> StoreError {
    corrupt("head of the log of relationships")
}

fn texts(rows: &[impl Columns]) -> Result<Vec<String>, StoreError> {
    rows.iter().map(|row| row.text(0).map(str::to_owned)).collect()
}

fn change(row: &impl Columns) -> Result<RelationshipChange, StoreError> {
    let sequence = row.integer(0)?;
    let relationship = row.text(1)?.to_owned();
    Ok(RelationshipChange { sequence, relationship, present: row.text(2)? == "present" })
}

/// Splits the object in the first column into type and id.
fn deleted_object(row: &impl Columns) -> Result<(String, String), StoreError> {
    let object = row.text(0)?;
    let (name, id) = object.split_once(':').unwrap_or((object, ""));
    Ok((name.to_owned(), id.to_owned()))
}
