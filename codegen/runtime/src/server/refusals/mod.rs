//! The error responses that the server sends by itself. Those of a handler are in `handling`.
//!
//! A failed check is a `rejection.rs`. `error_response.rs` gives it the form of the contract, with
//! the properties of `error_value.rs` and the texts of `response_text.rs`. `refusal.rs` lets the
//! application write the response instead.

pub(super) mod error_response;
pub(super) mod error_value;
pub(super) mod refusal;
pub(super) mod rejection;
pub(super) mod response_text;
