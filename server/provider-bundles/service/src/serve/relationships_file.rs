//! The file with relationships that the operator maintains.

use crate::checker::AnyChecker;
use crate::relationships_text::{RelationshipsText, refuse};
use counterpart_process::Failure;
use counterpart_relationships::Relationship;
use counterpart_store::{AccessChange, Actor, Database, RelationshipLog};
use std::path::PathBuf;

/// Grants the relationships of a file, except those that were revoked, and withdraws those that
/// have left it since any server last loaded one.
#[derive(Debug)]
pub(super) struct RelationshipsFile {
    pub(super) path: Option<PathBuf>,
    pub(super) store: Database,
    pub(super) checker: AnyChecker,
}

impl RelationshipsFile {
    /// Loads the file, if one is configured. If a single line is invalid, nothing changes.
    pub(super) async fn load(&self) -> Result<(), Failure> {
        let Some(path) = self.path.clone() else { return Ok(()) };
        let file = path.display().to_string();
        let content = tokio::task::spawn_blocking(move || {
            let content = RelationshipsText::read(&path)?;
            refuse(&path, &content.ineffective).map(|()| content)
        });
        let content = content.await??;
        if content.effective.is_empty() {
            tracing::warn!(%file, "the relationships file is empty, so nothing is withdrawn");
        }
        let mut count = content.effective.len();
        for relationship in self.store.revoked().await? {
            if relationship
                .parse::<Relationship>()
                .is_ok_and(|revoked| content.effective.contains(&revoked))
            {
                count -= 1;
                let help = "remove it from the file, or grant it again with `relationships touch`";
                tracing::warn!(%file, %relationship, "a relationship stays revoked; {help}");
            }
        }
        // The database skips the revoked ones, also those that are revoked at this moment.
        let relationships: Vec<_> = content.effective.iter().map(ToString::to_string).collect();
        let actor = Actor { subject: format!("file:{file}"), operation: "LoadRelationshipsFile" };
        let change = AccessChange::LoadFile(&relationships);
        for relationship in self.store.change_access(change, &actor).await?.withdrawn {
            tracing::warn!(%file, %relationship, "withdrawn, since it has left the file");
        }
        if let AnyChecker::SpiceDb(spicedb) = &self.checker
            && let Err(error) = spicedb.compare_and_copy().await
        {
            tracing::warn!(%file, %error, "the relationships are stored, and take effect when SpiceDB has them");
        }
        tracing::info!(%file, count, "relationships file loaded");
        Ok(())
    }
}
