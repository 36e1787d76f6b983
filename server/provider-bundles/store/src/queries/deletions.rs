//! Ids of deleted objects. They allow finding relationships that were written after the deletion.

use super::{Session, StatementError};

/// Records a deletion, such as `provider_bundle:<id>`. Ids are never reused, so each is inserted
/// only once.
pub(crate) async fn record(
    session: &mut impl Session,
    object: &str,
    at: i64,
) -> Result<(), StatementError> {
    session
        .execute("INSERT INTO deletions (object, at) VALUES ($1, $2)", &[object.into(), at.into()])
        .await?;
    Ok(())
}
