//! Three replicas on PostgreSQL and SpiceDB.

#![expect(clippy::unwrap_used, clippy::panic, reason = "a test fails by a panic")]

mod crash;
