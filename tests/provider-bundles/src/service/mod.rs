//! The provider-bundle service in one process, for tests.
//!
//! A [`World`] is the real service: handlers, a database on either [engine], the relationship graph
//! with the consumer that writes it, authentication with bearer tokens, and the generated router.
//! Two wrappers cause problems that no request can cause: [`Faulty`] around the database, and
//! [`Recording`] around the authorization checks.

#![allow(clippy::panic, reason = "a test that cannot go on fails")]

mod bodies;
pub mod engine;
mod faulty;
mod faulty_queue;
mod people;
mod problems;
mod recording;
mod send;
mod world;

pub use bodies::{MEDIA_TYPE, attached, bundle, largest_bundle, own, packages};
pub use faulty::{Fault, Faulty, FaultyChange};
pub use people::{EXPECTED_AUDIENCE, EXPECTED_ISSUER, People};
pub use problems::{Code, check_problem, codes};
pub use recording::Recording;
pub use send::send;
pub use world::{KEY, UNKNOWN, World, schema};
