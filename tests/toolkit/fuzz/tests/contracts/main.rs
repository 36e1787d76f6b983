//! Tests of the generated types of two contracts.

mod closed;
mod formats;
mod fuzz;
mod harness;
mod planted;
mod tables;
mod unions;
