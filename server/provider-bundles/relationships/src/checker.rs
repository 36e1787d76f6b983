//! The traits that a service is written against. The graph in this process implements them, and a
//! client of a SpiceDB server can too.

use std::future::Future;

use crate::check::{Decision, InvalidCheck};
use crate::object::{Object, Subject};
use crate::relationship::Relationship;

/// Decides whether subjects have permissions.
pub trait Checker: Send + Sync + 'static {
    fn check(
        &self,
        subject: &Subject,
        object: &Object,
        permission: &str,
    ) -> impl Future<Output = Result<Decision, CheckError>> + Send;

    /// Checks several objects and returns the decisions in their order.
    fn check_bulk(
        &self,
        subject: &Subject,
        objects: &[Object],
        permission: &str,
    ) -> impl Future<Output = Result<Vec<Decision>, CheckError>> + Send;
}

/// Adds and deletes relationships. Each call takes effect completely or not at all, and can be
/// repeated.
pub trait Writer: Send + Sync + 'static {
    /// Adds relationships. Those that exist already stay as they are.
    fn touch(
        &self,
        relationships: Vec<Relationship>,
    ) -> impl Future<Output = Result<(), WriteError>> + Send;

    /// Deletes relationships. Those that do not exist are ignored.
    fn delete(
        &self,
        relationships: Vec<Relationship>,
    ) -> impl Future<Output = Result<(), WriteError>> + Send;

    /// Deletes all relationships of an object. Relationships in which it is the subject are kept.
    fn delete_object(&self, object: &Object)
    -> impl Future<Output = Result<(), WriteError>> + Send;
}

/// Why a check has no decision.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CheckError {
    /// The checker cannot be reached at the moment, for this reason.
    #[error("the relationship checker is unavailable: {0}")]
    Unavailable(String),
    #[error("the check does not fit the authorization schema")]
    Invalid(#[from] InvalidCheck),
}

/// Why relationships were not written.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum WriteError {
    /// A failure that may be temporary, for this reason. It is unknown whether the write took
    /// effect, so repeat it.
    #[error("relationships cannot be written: {0}")]
    Unavailable(String),
    /// The relationships do not fit the schema. Repeating the write is useless.
    #[error("invalid relationship: {0}")]
    Invalid(String),
}
