//! The gRPC services of `tests/toolkit/grpc/protos`, as a build script generates it.

include!(concat!(env!("OUT_DIR"), "/shop/mod.rs"));

/// Before the interface `v3`, a program can implement the handlers both for a type and for its
/// `Arc`.
#[derive(Debug)]
pub struct Idle;

impl shop::PartialHandlers for Idle {}
impl shop::PartialHandlers for std::sync::Arc<Idle> {}
