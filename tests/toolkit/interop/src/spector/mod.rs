//! Tests generated servers and clients with TypeSpec Spector, which has a mock client and a mock
//! server for many APIs.
//!
//! ```text
//! mock client ──▶ generated server ──▶ handlers ──▶ generated client ──▶ mock server
//! ```
//!
//! Spector checks each message at both ends, so every scenario covers decoding and encoding on both
//! generated sides.

pub mod documents;
pub mod relay;
pub mod score;
pub mod tools;
pub mod workspace;
