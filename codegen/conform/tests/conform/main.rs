//! Tests of the conformance check and of its validator.

mod guard;
mod harm;
mod mock;
mod requests;
mod selection;
mod server;
mod shop;
mod support;
mod validator;
