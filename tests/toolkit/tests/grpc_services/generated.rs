//! The code that the build script generates from `tests/toolkit/grpc`.

#![allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "libraries in a test"
)]

pub(crate) mod services {
    include!(concat!(env!("OUT_DIR"), "/shop/mod.rs"));
}

pub(crate) mod catalog {
    include!(concat!(env!("OUT_DIR"), "/catalog/mod.rs"));
}

pub(crate) mod office {
    include!(concat!(env!("OUT_DIR"), "/office/mod.rs"));
}

/// Messages that are far larger decoded than encoded.
pub(crate) mod sizes {
    include!(concat!(env!("OUT_DIR"), "/sizes/mod.rs"));
}

/// An HTTP backend for gRPC services.
pub(crate) mod relay {
    include!(concat!(env!("OUT_DIR"), "/relay/mod.rs"));
}
