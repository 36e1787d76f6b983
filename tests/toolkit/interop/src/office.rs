//! The service of `tests/toolkit/grpc/desk/desk.proto`, with the interface `v3`.

include!(concat!(env!("OUT_DIR"), "/desk/mod.rs"));
