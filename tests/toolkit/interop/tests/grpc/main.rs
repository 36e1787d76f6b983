//! Tests of generated code for protos without our options.

#![expect(clippy::panic, clippy::unwrap_used, reason = "a test fails by a panic")]

mod archive;
mod backends;
mod calls;
mod client_failures;
mod connections;
mod coverage;
mod declarations;
mod decoded_size;
mod desk;
mod drift;
mod errors;
mod etcd;
mod guide;
mod interop;
mod library;
mod names;
mod projects;
mod proto_json;
mod public;
mod rest;
mod rest_document;
mod shop;
mod streams;
mod strict;
