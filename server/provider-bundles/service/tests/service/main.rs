//! Runs the server within the test process, and sends requests over TCP.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod command;
mod lifecycle;
mod limits;
mod pages;
mod support;
