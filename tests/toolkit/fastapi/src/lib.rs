//! The client of `service.py`, as a build script generates it.

#![expect(clippy::wildcard_imports, reason = "generated code")]

include!(concat!(env!("OUT_DIR"), "/kilns/mod.rs"));
