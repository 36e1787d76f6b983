//! Tests of reading protos.

mod diff;
mod evolution;
mod fixtures;
mod inputs;
mod load;
