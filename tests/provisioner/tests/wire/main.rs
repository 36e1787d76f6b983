//! The generated server and client of the provisioner contract against each other over TCP.

#![expect(clippy::panic, reason = "a test that cannot go on fails")]

mod client;
mod drift;
mod examples;
mod faults;
mod proxy;
mod scene;
mod waiting;
