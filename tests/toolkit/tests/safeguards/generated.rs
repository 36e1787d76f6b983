//! The code that the build script generates from `contracts`.

#![allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "libraries in a test"
)]

pub(crate) mod openapi {
    include!(concat!(env!("OUT_DIR"), "/safeguards/mod.rs"));
}

pub(crate) mod protos {
    include!(concat!(env!("OUT_DIR"), "/safeguards-protos/mod.rs"));
}
