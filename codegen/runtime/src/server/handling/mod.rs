//! Calls the handler, and takes its error.
//!
//! `exchange.rs` decodes the request, and calls the generated `handler.rs` with a `call.rs`.
//! `guard.rs` catches its panic. The handler's error is a `failure.rs`. `error_mapping.rs` may turn
//! an internal one into a problem, and `widening.rs` lets another handler pass it on. `adapter.rs`
//! encodes the handler's result. `write.rs` lets a handler outlive its caller.

pub(super) mod adapter;
pub(super) mod call;
pub(super) mod error_mapping;
pub(super) mod exchange;
pub(super) mod failure;
pub(super) mod guard;
pub(super) mod handler;
pub(super) mod widening;
pub(super) mod write;
