//! An empty crate that enables features of the generator's dependencies.
//!
//! The generator is compiled for `cargo xtask`, for build scripts, and for the rest of the
//! workspace. If its dependencies have the same features each time, cargo compiles it once. To find
//! a difference, compare `cargo tree --format '{p} {f}'` with `--package xtask` and with
//! `--workspace --all-features`.
