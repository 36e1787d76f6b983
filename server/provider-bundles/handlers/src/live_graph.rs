//! The embedded checker: a graph in memory that follows the relationships in the database.
//!
//! Writes go only to the database, which numbers each change. Before a check, the graph reads the
//! newest number and applies what it has missed. So a revocation is in force when it is committed,
//! whichever process has written it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use counterpart_relationships::{
    CheckError, Checker, Decision, Graph, Object, Relationship, Schema, SharedGraph, Subject,
    SyntaxError, WriteError, Writer,
};
use counterpart_store::{RelationshipChange, RelationshipLog, StoreError};
use parking_lot::RwLock;
use tokio::sync::Mutex;

use crate::authorizer::Explainer;

/// Changes that are read at once.
const BATCH: u32 = 1000;

/// A graph that is never behind the database. While the database cannot be read, checks fail.
/// Clones share it.
#[derive(Debug, Clone)]
pub struct LiveGraph<R> {
    log: R,
    view: Arc<RwLock<View>>,
    /// Held while changes are applied, to keep their order.
    following: Arc<Mutex<()>>,
    /// See [`note_outages`](Self::note_outages).
    outages: Arc<AtomicU64>,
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

#[derive(Debug, Clone)]
struct View {
    graph: SharedGraph,
    /// The graph contains all changes up to this one.
    position: i64,
    /// The number of outages before it was loaded.
    outages: u64,
}

impl View {
    async fn load(
        log: &impl RelationshipLog,
        schema: Arc<Schema>,
        outages: u64,
    ) -> Result<Self, LoadError> {
        // Changes between the two reads are applied a second time, which has no effect.
        let position = log.log_state().await.map_err(LoadError::Store)?.head;
        let mut graph = Graph::new(schema);
        for text in log.load().await.map_err(LoadError::Store)? {
            let relationship: Relationship = match text.parse() {
                Ok(relationship) => relationship,
                Err(error) => return Err(LoadError::Syntax { text, error }),
            };
            if let Err(invalid) = graph.touch(&relationship) {
                return Err(LoadError::Schema { relationship, reason: invalid.to_string() });
            }
        }
        Ok(Self { graph: SharedGraph::new(graph), position, outages })
    }

    async fn apply(&self, change: &RelationshipChange) {
        let applied = match change.relationship.parse() {
            Ok(relationship) if change.present => self.graph.touch(vec![relationship]).await,
            Ok(relationship) => self.graph.delete(vec![relationship]).await,
            Err(error) => Err(WriteError::Invalid(format!("{error}"))),
        };
        if let Err(error) = applied {
            tracing::error!(%error, sequence = change.sequence, "a relationship in the database has no effect");
        }
    }
}

impl<R: RelationshipLog> LiveGraph<R> {
    pub async fn load(log: R, schema: Arc<Schema>) -> Result<Self, LoadError> {
        let view = View::load(&log, schema, 0).await?;
        Ok(Self {
            log,
            view: Arc::new(RwLock::new(view)),
            following: Arc::default(),
            outages: Arc::default(),
        })
    }

    /// Takes the number of outages of the database so far. After each new one, the next check loads
    /// all relationships again: a standby that has taken over may lack changes, and gives their
    /// numbers to others.
    pub fn note_outages(&self, outages: u64) {
        self.outages.fetch_max(outages, Ordering::Relaxed);
    }

    fn view(&self) -> View {
        self.view.read().clone()
    }

    /// The graph with all changes that were committed before this call.
    async fn current(&self) -> Result<SharedGraph, CheckError> {
        let view = self.view();
        let state = self
            .log
            .log_state()
            .await
            .map_err(|error| CheckError::Unavailable(error.to_string()))?;
        if state.head == view.position && view.outages == self.outages.load(Ordering::Relaxed) {
            return Ok(view.graph);
        }
        self.follow().await.map_err(|error| match error {
            LoadError::Store(error) => CheckError::Unavailable(error.to_string()),
            LoadError::Syntax { .. } | LoadError::Schema { .. } => {
                CheckError::Unavailable(error.to_string())
            }
        })
    }

    async fn follow(&self) -> Result<SharedGraph, LoadError> {
        let _guard = self.following.lock().await;
        let mut view = self.view();
        let head = self.log.log_state().await.map_err(LoadError::Store)?.head;
        let outages = self.outages.load(Ordering::Relaxed);
        if head < view.position || outages > view.outages {
            tracing::warn!(
                "the database may have an older state than before; loading all relationships again"
            );
            view = View::load(&self.log, view.graph.schema().clone(), outages).await?;
            self.publish(&view);
        }
        while view.position < head {
            let changes = self.log.changes(view.position, BATCH).await.map_err(LoadError::Store)?;
            for change in &changes {
                view.apply(change).await;
            }
            view.position = changes.last().map_or(head, |last| last.sequence);
            self.publish(&view);
        }
        Ok(view.graph)
    }

    fn publish(&self, view: &View) {
        *self.view.write() = view.clone();
    }
}

impl<R: RelationshipLog> Checker for LiveGraph<R> {
    async fn check(
        &self,
        subject: &Subject,
        object: &Object,
        permission: &str,
    ) -> Result<Decision, CheckError> {
        self.current().await?.check(subject, object, permission).await
    }

    async fn check_bulk(
        &self,
        subject: &Subject,
        objects: &[Object],
        permission: &str,
    ) -> Result<Vec<Decision>, CheckError> {
        self.current().await?.check_bulk(subject, objects, permission).await
    }
}

impl<R: RelationshipLog> Explainer for LiveGraph<R> {
    fn explain(&self, object: &Object, permission: &str) -> Vec<String> {
        self.view().graph.explain(object, permission)
    }
}

/// `touch` skips relationships that were revoked.
impl<R: RelationshipLog> Writer for LiveGraph<R> {
    async fn touch(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        self.view().graph.validate(&relationships)?;
        self.log.touch(to_texts(&relationships)).await.map_err(|error| unavailable(&error))
    }

    async fn delete(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        self.log.delete(to_texts(&relationships)).await.map_err(|error| unavailable(&error))
    }

    async fn delete_object(&self, object: &Object) -> Result<(), WriteError> {
        self.log
            .delete_object(object.object_type(), object.id())
            .await
            .map_err(|error| unavailable(&error))
    }
}

fn to_texts(relationships: &[Relationship]) -> Vec<String> {
    relationships.iter().map(Relationship::to_string).collect()
}

/// The relationships were validated before, so an error of the database may be temporary.
fn unavailable(error: &StoreError) -> WriteError {
    WriteError::Unavailable(error.to_string())
}
