//! Captures the warnings that PostgreSQL sends during a statement.
//!
//! If an operator cancels a commit that waits for a synchronous standby, PostgreSQL reports
//! success, and only a warning reveals that the standby lacks the change. sqlx passes warnings to
//! nothing but `tracing`, so a statement that commits runs with a subscriber of its own. The text
//! depends on the server's language, so a second commit tells this warning from others, such as
//! those of a trigger or of an overdue vacuum.

use super::connection::{Connection, Route};
use super::health::EMPTY_WRITE;
use std::cell::Cell;
use std::fmt::Debug;
use std::sync::LazyLock;
use tracing::field::Field;
use tracing::instrument::WithSubscriber;
use tracing::level_filters::LevelFilter;
use tracing::span::{Attributes, Id, Record};
use tracing::{Dispatch, Event, Level, Metadata, Subscriber};

tokio::task_local! {
    static WARNING: Cell<Option<String>>;
}

/// While a process has only one subscriber, `tracing` disables an event for good if it first occurs
/// outside of that subscriber's scope. The second one prevents this.
static LISTENERS: LazyLock<[Dispatch; 2]> =
    LazyLock::new(|| [Dispatch::new(Listener), Dispatch::new(Listener)]);

/// Runs a statement, and returns its result with the last warning.
pub(super) async fn listen<T>(statement: impl Future<Output = T>) -> (T, Option<String>) {
    let listening = async {
        let result = statement.with_subscriber(LISTENERS[0].clone()).await;
        (result, WARNING.with(Cell::take))
    };
    WARNING.scope(Cell::new(None), listening).await
}

/// Finds out whether the standby has a commit that came with this warning. Returns a warning if
/// that stays in doubt.
///
/// The standby confirms a later commit only when it has all earlier ones.
pub(super) async fn confirm(
    connection: &mut Connection,
    warning: String,
) -> Result<Option<String>, sqlx::Error> {
    // A pooler could send the second commit to a promoted standby. Behind it, only `COMMIT` itself
    // is listened to.
    if connection.route == Route::Pooler {
        return Ok(Some(warning));
    }
    tracing::warn!(%warning, "PostgreSQL has sent a warning with a commit");
    sqlx::raw_sql("BEGIN").execute(&mut connection.raw).await?;
    sqlx::raw_sql(EMPTY_WRITE).execute(&mut connection.raw).await?;
    let (result, warning) =
        listen(sqlx::raw_sql("COMMIT /* confirmation */").execute(&mut connection.raw)).await;
    result.map(|_| warning)
}

struct Listener;

impl Subscriber for Listener {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.target() == "sqlx::postgres::notice" && *metadata.level() == Level::WARN
    }

    fn max_level_hint(&self) -> Option<LevelFilter> {
        Some(LevelFilter::WARN)
    }

    fn event(&self, event: &Event<'_>) {
        event.record(&mut |_: &Field, message: &dyn Debug| {
            WARNING.with(|warning| warning.set(Some(format!("{message:?}"))));
        });
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}

    fn record_follows_from(&self, _: &Id, _: &Id) {}

    fn enter(&self, _: &Id) {}

    fn exit(&self, _: &Id) {}
}
