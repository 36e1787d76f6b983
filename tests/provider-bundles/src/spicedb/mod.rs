//! Compares the embedded authorization checks with SpiceDB, and both with a simple implementation
//! of the rules.

pub mod cost;
pub mod draw;
pub mod mixed;
pub mod model;
pub mod plain;
pub mod server;
