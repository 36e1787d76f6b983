//! A graph behind a lock, which checks and writes.

use parking_lot::{RwLock, RwLockReadGuard};
use std::sync::Arc;

use crate::check::{self, Decision};
use crate::checker::{CheckError, Checker, WriteError, Writer};
use crate::graph::Graph;
use crate::object::{Object, Subject};
use crate::relationship::Relationship;
use crate::schema::Schema;

/// A graph that many tasks check at the same time while others write. Clones share it.
#[derive(Debug, Clone)]
pub struct SharedGraph {
    schema: Arc<Schema>,
    graph: Arc<RwLock<Graph>>,
}

impl SharedGraph {
    #[must_use]
    pub fn new(graph: Graph) -> Self {
        Self { schema: Arc::clone(graph.schema()), graph: Arc::new(RwLock::new(graph)) }
    }

    #[must_use]
    pub fn schema(&self) -> &Arc<Schema> {
        &self.schema
    }

    /// Locks the graph for reading. Do not hold the guard across an `await`.
    pub fn read(&self) -> RwLockReadGuard<'_, Graph> {
        self.graph.read()
    }

    /// Checks all relationships against the schema before any is written, so that a write is all or
    /// nothing.
    pub fn validate(&self, relationships: &[Relationship]) -> Result<(), WriteError> {
        relationships.iter().try_for_each(|relationship| {
            let valid = self.schema.validate(relationship);
            valid.map_err(|invalid| WriteError::Invalid(format!("`{relationship}`: {invalid}")))
        })
    }
}

impl Checker for SharedGraph {
    async fn check(
        &self,
        subject: &Subject,
        object: &Object,
        permission: &str,
    ) -> Result<Decision, CheckError> {
        Ok(check::check(&self.read(), subject, object, permission)?)
    }

    async fn check_bulk(
        &self,
        subject: &Subject,
        objects: &[Object],
        permission: &str,
    ) -> Result<Vec<Decision>, CheckError> {
        Ok(check::check_bulk(&self.read(), subject, objects, permission)?)
    }
}

impl Writer for SharedGraph {
    async fn touch(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        self.validate(&relationships)?;
        let mut graph = self.graph.write();
        for relationship in &relationships {
            graph
                .touch(relationship)
                .map_err(|invalid| WriteError::Invalid(invalid.to_string()))?;
        }
        Ok(())
    }

    async fn delete(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        let mut graph = self.graph.write();
        relationships.iter().for_each(|relationship| {
            graph.delete(relationship);
        });
        Ok(())
    }

    async fn delete_object(&self, object: &Object) -> Result<(), WriteError> {
        self.graph.write().delete_object(object);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn graph() -> SharedGraph {
        let schema = "definition user {}\ndefinition folder {\n relation own: user\n permission all = own\n}";
        SharedGraph::new(Graph::new(Arc::new(Schema::parse(schema).expect("a valid schema"))))
    }

    #[tokio::test]
    async fn checks_see_writes_at_once() {
        let graph = graph();
        let ada = Subject::new("user", "ada").expect("valid");
        let plans = Object::new("folder", "plans").expect("valid");
        let owns: Relationship = "folder:plans#own@user:ada".parse().expect("valid");
        assert_eq!(graph.touch(vec![owns.clone()]).await, Ok(()));
        assert_eq!(graph.clone().check(&ada, &plans, "all").await, Ok(Decision::Held));
        assert_eq!(
            graph.check_bulk(&ada, std::slice::from_ref(&plans), "own").await,
            Ok(vec![Decision::Held])
        );
        assert_eq!(graph.delete_object(&plans).await, Ok(()));
        assert_eq!(graph.check(&ada, &plans, "all").await, Ok(Decision::NotHeld));
        assert!(matches!(graph.check(&ada, &plans, "fly").await, Err(CheckError::Invalid(_))));
        assert_eq!(graph.delete(vec![owns]).await, Ok(()));
    }

    #[tokio::test]
    async fn one_invalid_relationship_rejects_the_whole_write() {
        let graph = graph();
        let all = ["folder:plans#own@user:ada", "folder:plans#all@user:ada"]
            .map(|text| text.parse().expect("valid"));
        let error = "`folder:plans#all@user:ada`: `folder#all` is a permission, and only \
                     relations can be written"
            .to_owned();
        assert_eq!(graph.touch(all.to_vec()).await, Err(WriteError::Invalid(error)));
        assert!(graph.read().is_empty());
    }
}
