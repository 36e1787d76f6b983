//! Tests of the running service with external programs.

mod docs;
mod schemathesis;
mod up;
