//! `tests/toolkit/grpc/connect/chat.proto`, as a build script generates it for the interface `v4`.

include!(concat!(env!("OUT_DIR"), "/chat/mod.rs"));
include!(concat!(env!("OUT_DIR"), "/chat/proto-json.rs"));
