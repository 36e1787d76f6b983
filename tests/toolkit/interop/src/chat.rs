//! `tests/toolkit/grpc/connect/chat.proto`, as a build script generates it.

include!(concat!(env!("OUT_DIR"), "/chat/mod.rs"));
include!(concat!(env!("OUT_DIR"), "/chat/proto-json.rs"));
