//! Tests of reading protos.

mod fixtures;
mod inputs;
mod load;
