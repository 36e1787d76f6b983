//! Messages that are far larger decoded than encoded, with the interface `v4`.

include!(concat!(env!("OUT_DIR"), "/sizes/mod.rs"));
