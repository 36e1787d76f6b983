//! The gRPC services of `tests/toolkit/grpc/protos`, as a build script generates it.

include!(concat!(env!("OUT_DIR"), "/shop/mod.rs"));
