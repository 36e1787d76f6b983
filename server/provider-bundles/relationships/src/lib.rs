//! Authorization by relationships, in memory: schemas in SpiceDB's language, a graph of
//! relationships, and checks.
//!
//! A *relationship* states that a subject is in a relation to an object:
//! `folder:plans#owner@user:ada`. A *schema* defines which relations exist and which *permissions*
//! follow from them. A *check* decides whether a subject has a permission, and gives the same
//! result as SpiceDB for the same schema and relationships.
//!
//! ```
//! use std::sync::Arc;
//! use counterpart_relationships::{Decision, Graph, Object, Schema, Subject, check};
//!
//! let schema = Schema::parse("
//!     definition user {}
//!     definition folder {
//!         relation owner: user
//!         permission view = owner
//!     }
//! ")?;
//! let mut graph = Graph::new(Arc::new(schema));
//! graph.touch(&"folder:plans#owner@user:ada".parse()?)?;
//!
//! let plans = Object::new("folder", "plans")?;
//! assert_eq!(check(&graph, &Subject::new("user", "ada")?, &plans, "view")?, Decision::Held);
//! assert_eq!(check(&graph, &Subject::new("user", "bob")?, &plans, "view")?, Decision::NotHeld);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Services depend on the traits [`Checker`] and [`Writer`], which [`SharedGraph`] implements. A
//! client of a SpiceDB server can take its place without a change to the service. This crate does
//! no I/O: whoever keeps relationships in a database writes them there first, and then to the
//! graph.
//!
//! Caveats, expiring relationships and schema features behind `use` are not supported, and rejected
//! with an error.

mod check;
mod checker;
pub mod document;
mod graph;
mod name;
mod object;
mod relationship;
mod schema;
mod shared_graph;

pub use check::explain::{arrows, grants};
pub use check::{Decision, InvalidCheck, MAX_DEPTH, check, check_bulk};
pub use checker::{CheckError, Checker, WriteError, Writer};
pub use graph::Graph;
pub use object::{Object, Subject};
pub use relationship::{Relationship, SyntaxError};
pub use schema::{ConflictingDefinition, InvalidRelationship, Schema, SchemaError};
pub use shared_graph::SharedGraph;
