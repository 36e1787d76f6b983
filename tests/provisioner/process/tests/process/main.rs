//! Provisioners, the conformance kit and the control plane as processes.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod commands;
mod foreign;
mod kills;
mod kit;
mod model;
mod mutations;
mod planted;
mod postgres;
mod team;
mod template;
