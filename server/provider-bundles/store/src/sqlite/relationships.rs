//! Relationships on SQLite.

use super::Sqlite;
use crate::audit::Actor;
use crate::error::StoreError;
use crate::queries::announcements;
use crate::queries::{access, relationships};
use crate::relationships::{
    AccessChange, AccessReport, CopyProgress, LogState, RelationshipChange, RelationshipLog,
    Relationships,
};

impl Sqlite {
    pub(crate) async fn change_access(
        &self,
        wanted: AccessChange<'_>,
        actor: &Actor,
    ) -> Result<AccessReport, StoreError> {
        let mut change = self.change().await?;
        let report = access::apply(change.session()?, wanted).await?;
        for rows in access::audit_rows(wanted, &report, actor) {
            super::audit::append_for_each(change.session()?, rows.template, &rows.objects).await?;
        }
        change.commit_change().await?;
        Ok(report)
    }

    pub(crate) async fn absent(&self, relationships: &[String]) -> Result<Vec<String>, StoreError> {
        relationships::absent(&mut self.0.readers.get().await?, relationships).await
    }

    pub(crate) async fn installation(&self) -> Result<String, StoreError> {
        relationships::installation(&mut self.0.readers.get().await?).await
    }
}

impl Relationships for Sqlite {
    async fn load(&self) -> Result<Vec<String>, StoreError> {
        relationships::load(&mut self.0.readers.get().await?).await
    }

    async fn touch(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let mut change = self.change().await?;
        relationships::touch(change.session()?, &relationships).await?;
        change.commit_change().await
    }

    async fn delete(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let mut change = self.change().await?;
        relationships::delete(change.session()?, &relationships).await?;
        change.commit_change().await
    }

    async fn delete_object(&self, object: &str, id: &str) -> Result<(), StoreError> {
        let mut change = self.change().await?;
        relationships::delete_object(change.session()?, &format!("{object}:{id}")).await?;
        change.commit_change().await
    }

    async fn revived(&self) -> Result<Vec<(String, String)>, StoreError> {
        relationships::revived(&mut self.0.readers.get().await?).await
    }
}

impl RelationshipLog for Sqlite {
    async fn revoke(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let mut change = self.change().await?;
        relationships::revoke(change.session()?, &relationships).await?;
        change.commit_change().await
    }

    async fn grant(&self, relationships: Vec<String>) -> Result<Vec<String>, StoreError> {
        let mut change = self.change().await?;
        let restored = relationships::grant(change.session()?, &relationships).await?;
        change.commit_change().await?;
        Ok(restored)
    }

    async fn revoked(&self) -> Result<Vec<String>, StoreError> {
        relationships::revoked(&mut self.0.readers.get().await?).await
    }

    async fn changes(&self, after: i64, limit: u32) -> Result<Vec<RelationshipChange>, StoreError> {
        relationships::changes(&mut self.0.readers.get().await?, after, limit).await
    }

    async fn log_state(&self) -> Result<LogState, StoreError> {
        relationships::log_state(&mut self.0.readers.get().await?).await
    }

    async fn announce(&self, marker: &str) -> Result<(), StoreError> {
        let mut change = self.change().await?;
        announcements::insert(change.session()?, marker).await?;
        change.commit_change().await
    }

    async fn is_announced(&self, marker: &str) -> Result<bool, StoreError> {
        announcements::contains(&mut self.0.readers.get().await?, marker).await
    }

    async fn record_copy(
        &self,
        expected_marker: &str,
        progress: &CopyProgress,
    ) -> Result<bool, StoreError> {
        let mut change = self.change().await?;
        let is_recorded =
            relationships::record_copy(change.session()?, expected_marker, progress).await?;
        change.commit_change().await?;
        Ok(is_recorded)
    }
}
