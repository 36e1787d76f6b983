//! Tests of the comparison between versions of a contract.

mod evolution;
mod properties;
mod verdicts;
