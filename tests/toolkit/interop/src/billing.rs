//! The server of the billing service that the example `portal` calls.

#![allow(
    clippy::wildcard_imports,
    reason = "generated code; the lint is off when the crate is compiled for tests"
)]

include!(concat!(env!("OUT_DIR"), "/billing/mod.rs"));
