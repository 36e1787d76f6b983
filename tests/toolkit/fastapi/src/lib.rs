//! The client of `service.py`, as a build script generates it.

include!(concat!(env!("OUT_DIR"), "/kilns/mod.rs"));
