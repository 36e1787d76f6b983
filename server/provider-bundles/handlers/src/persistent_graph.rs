//! The authorization graph, in memory for checks and in the database for restarts.

use std::sync::Arc;

use counterpart_relationships::{
    CheckError, Checker, Decision, Graph, Object, Relationship, Schema, SharedGraph, Subject,
    SyntaxError, WriteError, Writer,
};
use counterpart_store::{Relationships, StoreError};
use tokio::sync::Mutex;

use crate::authorizer::Explainer;

/// A graph that is loaded from the database. Writes go to the database first, so nothing is in
/// effect that a restart would lose. Clones share it.
///
/// It does not see what other processes write, and knows no revocations.
/// [`LiveGraph`](crate::LiveGraph) does.
#[derive(Debug, Clone)]
pub struct PersistentGraph<R> {
    relationships: R,
    memory: SharedGraph,
    /// Held during both writes, so that memory sees changes in the order of the database.
    write_order: Arc<Mutex<()>>,
}

/// Why the graph cannot be loaded.
#[derive(Debug, thiserror::Error)]
pub enum LoadError {
    #[error("cannot load relationships")]
    Store(#[source] StoreError),
    /// A stored text is not a valid relationship.
    #[error("`{text}` in the database is not a valid relationship")]
    Syntax {
        text: String,
        #[source]
        error: SyntaxError,
    },
    /// A stored relationship does not fit the authorization schema.
    #[error("`{relationship}` in the database does not fit the authorization schema: {reason}")]
    Schema { relationship: Relationship, reason: String },
}

impl<R: Relationships> PersistentGraph<R> {
    pub async fn load(relationships: R, schema: Arc<Schema>) -> Result<Self, LoadError> {
        let mut graph = Graph::new(schema);
        for text in relationships.load().await.map_err(LoadError::Store)? {
            let relationship: Relationship = match text.parse() {
                Ok(relationship) => relationship,
                Err(error) => return Err(LoadError::Syntax { text, error }),
            };
            if let Err(invalid) = graph.touch(&relationship) {
                return Err(LoadError::Schema { relationship, reason: invalid.to_string() });
            }
        }
        Ok(Self { relationships, memory: SharedGraph::new(graph), write_order: Arc::default() })
    }

    /// The part in memory.
    pub fn memory(&self) -> &SharedGraph {
        &self.memory
    }
}

impl<R: Relationships> Checker for PersistentGraph<R> {
    async fn check(
        &self,
        subject: &Subject,
        object: &Object,
        permission: &str,
    ) -> Result<Decision, CheckError> {
        self.memory.check(subject, object, permission).await
    }

    async fn check_bulk(
        &self,
        subject: &Subject,
        objects: &[Object],
        permission: &str,
    ) -> Result<Vec<Decision>, CheckError> {
        self.memory.check_bulk(subject, objects, permission).await
    }
}

impl<R: Relationships> Explainer for PersistentGraph<R> {
    fn explain(&self, object: &Object, permission: &str) -> Vec<String> {
        self.memory.explain(object, permission)
    }
}

impl<R: Relationships> Writer for PersistentGraph<R> {
    async fn touch(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        self.memory.validate(&relationships)?;
        let _guard = self.write_order.lock().await;
        self.relationships
            .touch(to_texts(&relationships))
            .await
            .map_err(|error| unavailable(&error))?;
        self.memory.touch(relationships).await
    }

    async fn delete(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        let _guard = self.write_order.lock().await;
        self.relationships
            .delete(to_texts(&relationships))
            .await
            .map_err(|error| unavailable(&error))?;
        self.memory.delete(relationships).await
    }

    async fn delete_object(&self, object: &Object) -> Result<(), WriteError> {
        let _guard = self.write_order.lock().await;
        self.relationships
            .delete_object(object.object_type(), object.id())
            .await
            .map_err(|error| unavailable(&error))?;
        self.memory.delete_object(object).await
    }
}

pub(crate) fn to_texts(relationships: &[Relationship]) -> Vec<String> {
    relationships.iter().map(Relationship::to_string).collect()
}

/// The relationships were validated before, so an error of the database may be temporary.
pub(crate) fn unavailable(error: &StoreError) -> WriteError {
    WriteError::Unavailable(error.to_string())
}
