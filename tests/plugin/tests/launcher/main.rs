//! The launcher with real processes: what it refuses to start, and what it survives.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod dependencies;
mod installation;
mod lock_files;
mod mutations;
mod operations;
mod sockets;
mod starts;
mod support;
mod trust;
