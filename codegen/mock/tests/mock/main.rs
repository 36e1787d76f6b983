//! Tests of the mock server. `tests/toolkit` compares its rejections with those of generated
//! servers.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod browser;
mod content;
mod corpus;
mod implied;
mod location;
mod preferences;
mod protos;
mod refusals;
mod requests;
mod routes;
mod server;
mod settings;
mod state;
mod support;
mod values;
