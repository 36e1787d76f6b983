//! Tests of the list of codes and of rendered diagnostics.

mod codes;
mod render;
