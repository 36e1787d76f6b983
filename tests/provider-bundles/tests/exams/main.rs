//! Tests of the running service with external programs.

mod chart;
mod docs;
mod schemathesis;
mod up;
