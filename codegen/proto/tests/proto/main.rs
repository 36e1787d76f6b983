//! Tests of reading protos.

mod fixtures;
mod load;
