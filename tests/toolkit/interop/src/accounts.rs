//! The code for `tests/toolkit/grpc/guards`.

include!(concat!(env!("OUT_DIR"), "/accounts/mod.rs"));

pub mod locks {
    include!(concat!(env!("OUT_DIR"), "/locks/mod.rs"));
}
