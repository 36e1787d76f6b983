//! The program `counterpart-plugins` as a process, with real providers.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod configuration;
mod errors;
mod go;
mod guards;
mod interruptions;
mod memory;
mod sdk;
mod stories;
mod template;
mod world;
