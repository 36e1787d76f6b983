//! Reports about a contract. None of them is part of the generated crate.
//!
//! - [`signatures`] lists positional arguments, so that `generate` can report a new order.
//! - [`page`] writes a Markdown page with a contract's operations and errors.

pub(crate) mod page;
pub(crate) mod signatures;
