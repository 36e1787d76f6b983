//! `tests/toolkit/grpc/rest/archive.proto`, as a build script generates it.

include!(concat!(env!("OUT_DIR"), "/archive/mod.rs"));
include!(concat!(env!("OUT_DIR"), "/archive/proto-json.rs"));
