//! The journal on real files and on a real server.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod files;
mod store;
#[cfg(unix)]
mod team;
