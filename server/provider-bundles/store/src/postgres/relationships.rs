//! Relationships on PostgreSQL.

use super::{Postgres, Purpose};
use crate::audit::Actor;
use crate::error::StoreError;
use crate::queries::announcements;
use crate::queries::{access, relationships};
use crate::relationships::{
    AccessChange, AccessReport, CopyProgress, LogState, RelationshipChange, RelationshipLog,
    Relationships,
};

impl Postgres {
    pub(crate) async fn change_access(
        &self,
        wanted: AccessChange<'_>,
        actor: &Actor,
    ) -> Result<AccessReport, StoreError> {
        let mut session = self.transaction(Purpose::Background).await?;
        let report = access::apply(&mut session, wanted).await?;
        for rows in access::audit_rows(wanted, &report, actor) {
            super::audit::append_for_each(&mut session, &rows.template, &rows.objects).await?;
        }
        session.commit().await?;
        Ok(report)
    }

    pub(crate) async fn absent(&self, relationships: &[String]) -> Result<Vec<String>, StoreError> {
        relationships::absent(&mut self.session(Purpose::Background).await?, relationships).await
    }

    pub(crate) async fn installation(&self) -> Result<String, StoreError> {
        relationships::installation(&mut self.session(Purpose::Background).await?).await
    }
}

impl Relationships for Postgres {
    async fn load(&self) -> Result<Vec<String>, StoreError> {
        relationships::load(&mut self.session(Purpose::Background).await?).await
    }

    async fn touch(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let mut session = self.transaction(Purpose::Background).await?;
        relationships::touch(&mut session, &relationships).await?;
        session.commit().await
    }

    async fn delete(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let mut session = self.transaction(Purpose::Background).await?;
        relationships::delete(&mut session, &relationships).await?;
        session.commit().await
    }

    async fn delete_object(&self, object: &str, id: &str) -> Result<(), StoreError> {
        let mut session = self.transaction(Purpose::Background).await?;
        relationships::delete_object(&mut session, &format!("{object}:{id}")).await?;
        session.commit().await
    }

    async fn revived(&self) -> Result<Vec<(String, String)>, StoreError> {
        relationships::revived(&mut self.session(Purpose::Background).await?).await
    }
}

impl RelationshipLog for Postgres {
    async fn revoke(&self, relationships: Vec<String>) -> Result<(), StoreError> {
        let mut session = self.transaction(Purpose::Background).await?;
        relationships::revoke(&mut session, &relationships).await?;
        session.commit().await
    }

    async fn grant(&self, relationships: Vec<String>) -> Result<Vec<String>, StoreError> {
        let mut session = self.transaction(Purpose::Background).await?;
        let restored = relationships::grant(&mut session, &relationships).await?;
        session.commit().await?;
        Ok(restored)
    }

    async fn revoked(&self) -> Result<Vec<String>, StoreError> {
        relationships::revoked(&mut self.session(Purpose::Background).await?).await
    }

    async fn changes(&self, after: i64, limit: u32) -> Result<Vec<RelationshipChange>, StoreError> {
        relationships::changes(&mut self.session(Purpose::Request).await?, after, limit).await
    }

    async fn log_state(&self) -> Result<LogState, StoreError> {
        relationships::log_state(&mut self.session(Purpose::Request).await?).await
    }

    async fn announce(&self, marker: &str) -> Result<(), StoreError> {
        announcements::insert(&mut self.session(Purpose::Background).await?, marker).await
    }

    async fn is_announced(&self, marker: &str) -> Result<bool, StoreError> {
        announcements::contains(&mut self.session(Purpose::Request).await?, marker).await
    }

    async fn record_copy(
        &self,
        expected_marker: &str,
        progress: &CopyProgress,
    ) -> Result<bool, StoreError> {
        relationships::record_copy(
            &mut self.session(Purpose::Background).await?,
            expected_marker,
            progress,
        )
        .await
    }
}
