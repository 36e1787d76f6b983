//! Runs the program `counterpart-server` in tests.
//!
//! A [`World`] is a folder with everything that the program needs. A [`Server`] is the running
//! program. When it ends, its log is searched for [values that must stay secret](Known). A
//! [`Caller`] sends plain HTTP requests. [`World::on`] adds a real PostgreSQL, a real [`SpiceDb`]
//! or both.

#![allow(clippy::panic, reason = "a test that cannot go on fails")]

mod binary;
mod bodies;
mod caller;
mod engines;
mod known;
mod server;
mod spicedb;
mod world;

pub use binary::server as binary;
pub use bodies::{MARK, attached, bundle, content, own};
pub use caller::{Answer, Caller};
pub use counterpart_test_support::namespace::Namespace;
pub use counterpart_test_support::wait::eventually;
pub use engines::Engines;
pub use known::Known;
pub use server::{Server, wait};
pub use spicedb::SpiceDb;
pub use world::{Log, World, run};
