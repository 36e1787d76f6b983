//! The outbox on PostgreSQL. Each replica runs a consumer, so a claim is a lease. All times are
//! those of the server.

use super::{Postgres, Purpose};
use crate::error::StoreError;
use crate::outbox::{Event, EventState, Lag, Outbox};
use crate::queries::columns::corrupt;
use crate::queries::{Arg, Columns, Session, outbox};
use std::time::Duration;

impl Outbox for Postgres {
    async fn claim(&self, limit: u32) -> Result<Vec<Event>, StoreError> {
        // Claiming again does not extend a lease, so a replica that cannot deliver has to let
        // others try. `OFFSET 0` keeps the search for earlier events a lookup in the index.
        const SQL: &str = "UPDATE outbox SET leased_by = $1, leased_until = CASE WHEN leased_until > \
             now_micros() THEN leased_until ELSE now_micros() + $2 END WHERE id = ANY (ARRAY \
             (SELECT id FROM outbox due WHERE state = 'pending' AND next_at <= now_micros() AND \
             (leased_by = $1 OR leased_until <= now_micros()) AND NOT EXISTS (SELECT FROM outbox \
             earlier WHERE earlier.aggregate = due.aggregate AND earlier.id < due.id OFFSET 0) \
             ORDER BY id LIMIT $3 FOR UPDATE SKIP LOCKED)) RETURNING id, name, aggregate, body, \
             request_id, at, attempts, state, last_error";
        let args = [self.consumer.into(), micros(self.pool.options.lease).into(), limit.into()];
        let rows = self.session(Purpose::Background).await?.rows(SQL, &args).await?;
        let mut events = rows.iter().map(outbox::event).collect::<Result<Vec<_>, _>>()?;
        events.sort_by_key(|event| event.id);
        Ok(events)
    }

    async fn delivered(&self, ids: &[i64]) -> Result<(), StoreError> {
        const SQL: &str = "DELETE FROM outbox WHERE id = ANY ($1) AND leased_by = $2";
        let args = [Arg::Ints(ids), self.consumer.into()];
        let in_time = self.session(Purpose::Background).await?.execute(SQL, &args).await?;
        let late = (ids.len() as u64).saturating_sub(in_time);
        if late > 0 {
            tracing::warn!(
                events = late,
                "events were delivered after another replica had taken them over"
            );
        }
        Ok(())
    }

    async fn refused(
        &self,
        id: i64,
        reason: &str,
        retry_after: Option<Duration>,
    ) -> Result<(), StoreError> {
        const SQL: &str = "UPDATE outbox SET attempts = attempts + 1, last_error = $3, leased_by \
                           = NULL, leased_until = 0, state = CASE WHEN $4 IS NULL THEN 'dead' \
                           ELSE 'pending' END, next_at = coalesce(now_micros() + $4, next_at) \
                           WHERE id = $1 AND leased_by = $2";
        let reason = outbox::storable_reason(reason);
        let args =
            [id.into(), self.consumer.into(), (&reason).into(), retry_after.map(micros).into()];
        self.session(Purpose::Background).await?.execute(SQL, &args).await?;
        Ok(())
    }

    async fn events(
        &self,
        state: Option<EventState>,
        limit: u32,
    ) -> Result<Vec<Event>, StoreError> {
        outbox::events(&mut self.session(Purpose::Background).await?, state, limit).await
    }

    async fn redrive(&self, id: Option<i64>) -> Result<u64, StoreError> {
        // The time 0 has passed on every clock.
        outbox::redrive(&mut self.session(Purpose::Background).await?, id, 0).await
    }

    async fn lag(&self) -> Result<Lag, StoreError> {
        let mut session = self.session(Purpose::Background).await?;
        let now = session
            .row("SELECT now_micros()", &[])
            .await?
            .ok_or_else(|| corrupt("time"))?
            .integer(0)?;
        outbox::lag(&mut session, now).await
    }
}

/// The limit leaves room to add the current time.
fn micros(duration: Duration) -> i64 {
    i64::try_from(duration.as_micros()).unwrap_or(i64::MAX).min(i64::MAX / 2)
}
