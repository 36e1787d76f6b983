//! The outbox on SQLite. Only one process writes to the file, and it runs one consumer, so events
//! need not be locked.

use super::Sqlite;
use crate::error::StoreError;
use crate::outbox::{Event, EventState, Lag, Outbox};
use crate::queries::outbox;
use std::time::Duration;

impl Outbox for Sqlite {
    async fn claim(&self, limit: u32) -> Result<Vec<Event>, StoreError> {
        outbox::claim(&mut self.reader().await?, limit, self.0.clock.micros()).await
    }

    async fn delivered(&self, ids: &[i64]) -> Result<(), StoreError> {
        let mut transaction = self.transaction().await?;
        outbox::delivered(transaction.session()?, ids).await?;
        transaction.commit().await
    }

    async fn refused(
        &self,
        id: i64,
        reason: &str,
        retry_after: Option<Duration>,
    ) -> Result<(), StoreError> {
        let next = retry_after.map(|delay| self.0.clock.now() + delay);
        let mut transaction = self.transaction().await?;
        outbox::refused(transaction.session()?, id, reason, next).await?;
        transaction.commit().await
    }

    async fn events(
        &self,
        state: Option<EventState>,
        limit: u32,
    ) -> Result<Vec<Event>, StoreError> {
        outbox::events(&mut self.reader().await?, state, limit).await
    }

    async fn redrive(&self, id: Option<i64>) -> Result<u64, StoreError> {
        let mut transaction = self.transaction().await?;
        let driven = outbox::redrive(transaction.session()?, id, self.0.clock.micros()).await?;
        transaction.commit().await?;
        Ok(driven)
    }

    async fn lag(&self) -> Result<Lag, StoreError> {
        outbox::lag(&mut self.reader().await?, self.0.clock.micros()).await
    }
}
