//! Turns the result of a handler into an HTTP response.
//!
//! `completion.rs` filters rows, seals cursors and writes audit entries. `response_check.rs` compares
//! the result with the contract. `response.rs` writes it, and `response_stream.rs` a body that is
//! still being produced.

pub(super) mod completion;
pub(super) mod response;
pub(super) mod response_check;
pub(super) mod response_stream;
