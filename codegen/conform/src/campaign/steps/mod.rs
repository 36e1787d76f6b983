//! The steps of a run, roughly in their order. Undeclared methods are only tried after the trials,
//! and `DELETE` operations get their security checks and trials after the other operations.
//!
//! - [`outside`] finds the base path in `servers`, and expects undeclared paths and methods to be
//!   rejected, with an `Allow` header on a 405.
//! - [`first_reads`] records each list and singleton before the first test.
//! - [`baseline`] finds each operation's first successful request. `baseline/roles.rs` learns
//!   whether a `POST` is an upsert, and by which fields.
//! - [`security`] resends that request with missing, wrong and malformed credentials.
//! - [`trials`] sends valid and invalid variants of that request, such as boundary values, omitted
//!   inputs and malformed bodies, and judges the responses. It also shares the time among the
//!   operations.
//! - [`life_cycle`] creates, uses and deletes a resource, and expects it to be gone.
//! - [`clean_up`] deletes the remaining test data, and lists the leftovers.
//! - [`damage`] rereads the existing data, and finds what has changed or disappeared.
//! - [`conclusion`] writes the results into the report, and explains untested operations.

pub(super) mod baseline;
pub(super) mod clean_up;
pub(super) mod conclusion;
pub(super) mod damage;
pub(super) mod first_reads;
pub(super) mod life_cycle;
pub(super) mod outside;
pub(super) mod security;
pub(super) mod trials;
