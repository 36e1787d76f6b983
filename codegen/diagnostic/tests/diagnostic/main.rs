//! Tests of the codes, of rendered diagnostics, and of the helpers for their text.

mod codes;
mod render;
mod suggest;
mod text;
