//! The code of `protos/shop.proto`, as a build script generates it.

include!(concat!(env!("OUT_DIR"), "/shop/mod.rs"));
