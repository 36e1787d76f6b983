//! Tests of the conformance check and of its validator.

mod server;
mod validator;
