//! The decisions behind the safeguards of the HTTP and gRPC runtimes.
//!
//! Each decision is written here once, so that every way of serving makes the same one. The
//! runtimes add what differs between them: timers, tasks, logs and statuses. That's why this module
//! only uses `std`, and takes headers as bytes. The exception is a strict gRPC service, which tells
//! an abandoned handler to stop, and aborts it after a grace period of its own.
//!
//! `tests/toolkit/tests/safeguards` runs each safeguard through each way of serving.

pub mod budget;
pub mod cross_site;
pub mod dot_segments;
pub mod panics;
pub mod retry_budget;
pub mod writes;
