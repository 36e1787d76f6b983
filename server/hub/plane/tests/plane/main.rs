//! Tests of the control plane over HTTP.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod access;
mod admission;
mod bindings;
mod client;
mod controller;
mod files;
mod kubectl;
mod malformed;
mod objects;
mod recordings;
mod restart;
mod roles;
mod versions;
