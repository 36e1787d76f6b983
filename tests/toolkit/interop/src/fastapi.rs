//! The client of `service.py`, as a build script generates it.

#![allow(
    clippy::wildcard_imports,
    reason = "generated code; the lint is off when the crate is compiled for tests"
)]

include!(concat!(env!("OUT_DIR"), "/kilns/mod.rs"));
