//! The program `counterpart-plugins` as a process, with real providers.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod checkpoints;
mod cloud;
mod configuration;
mod credentials;
mod deletions;
mod deploy;
mod errors;
mod first_steps;
mod go;
mod guards;
mod interruptions;
mod local;
mod memory;
mod missing;
mod model;
mod operation;
mod plans;
mod redaction;
mod releases;
mod sdk;
mod state;
mod stories;
mod supervision;
mod team;
mod template;
mod tofu;
mod world;
