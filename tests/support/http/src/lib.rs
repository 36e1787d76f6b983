//! HTTP messages byte by byte and servers over TCP, for tests that check both generated sides of a
//! contract at once.
//!
//! ```text
//! test ── bytes ──▶ generated server ──▶ handlers ──▶ generated client ── bytes ──▶ Origin
//! ```
//!
//! The test sends an [`HttpMessage`] to the generated server. The handlers pass the request on
//! through the generated client and return its result. The client reaches an [`Origin`], which
//! records requests and sends responses that the test has chosen. One exchange therefore covers
//! decoding and encoding in both directions.

#![allow(clippy::panic, reason = "test support fails the test")]

mod compare;
mod examples;
mod message;
mod origin;
mod tcp;

pub use compare::{Tolerance, check_request, check_response};
pub use examples::{Examples, example_request, example_response};
pub use message::{HttpMessage, exchange};
pub use origin::Origin;
pub use tcp::{forward, serve, transport};
