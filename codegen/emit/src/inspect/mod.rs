//! Reports about a contract or its generated code. None of them is part of the generated crate.
//!
//! - [`losses`] warns about data that an earlier interface's types lose.
//! - [`required_runtime`] finds code that an older runtime can't compile.
//! - [`signatures`] lists positional arguments, so that `generate` can report a new order.
//! - [`page`] writes a Markdown page with a contract's operations and errors.

pub(crate) mod losses;
pub(crate) mod page;
pub mod required_runtime;
pub(crate) mod signatures;
