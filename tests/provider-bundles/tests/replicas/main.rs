//! Replicas on PostgreSQL and SpiceDB, under load and with faults.

#![expect(clippy::unwrap_used, clippy::panic, reason = "a test fails by a panic")]

mod crash;
