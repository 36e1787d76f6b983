//! Messages with rules, and a way to compile others.

pub mod program;

/// Generated from the files in `tests/toolkit/validation/protos`.
pub mod rules {
    include!(concat!(env!("OUT_DIR"), "/rules/mod.rs"));
}
