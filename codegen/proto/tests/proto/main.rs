//! Tests of reading protos.

mod diff;
mod editions;
mod evolution;
mod fixtures;
mod inputs;
mod load;
mod model;
