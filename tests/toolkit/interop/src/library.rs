//! The service of `tests/toolkit/grpc/rest`, as a build script generates it.

include!(concat!(env!("OUT_DIR"), "/library/mod.rs"));
include!(concat!(env!("OUT_DIR"), "/library/proto-json.rs"));
