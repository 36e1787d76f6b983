//! A client from the OpenAPI document of `tests/toolkit/grpc/rest`.

#![allow(
    clippy::wildcard_imports,
    reason = "generated code; the lint is off when the crate is compiled for tests"
)]

include!(concat!(env!("OUT_DIR"), "/library-client/mod.rs"));
