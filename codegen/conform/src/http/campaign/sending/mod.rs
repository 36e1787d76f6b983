//! The way that each request to an operation, a [`Probe`](exchange::Probe), takes:
//!
//! 1. `own_references` replaces the ids of existing resources in it, and `unique` their names
//!    and keys.
//!    Before a creation, `survey` reads what is in its collection.
//! 2. `lookup` asks the guard, and reads the addresses that the guard needs to know about.
//! 3. `exchange` passes it to the `sender`, and compares the response with the document. Only the
//!    sender has a client and a clock, and it knows nothing about resources.

pub(super) mod exchange;
pub(super) mod lookup;
pub(super) mod own_references;
pub(super) mod sender;
pub(super) mod survey;
pub(super) mod unique;
