//! Types that come from other generated crates, as `[extern-schemas]` asks.
//!
//! - [`shared`] re-exports the types of a crate that's generated from a file of schemas, and
//!   [`imports`] finds them there.
//! - [`borrowed`] takes types from another contract's crate, if [`comparison`] finds them equal.

pub(crate) mod borrowed;
mod comparison;
mod imports;
pub(crate) mod shared;

pub use borrowed::{BorrowError, Lender, borrow_types};
pub use imports::{SchemaCrate, shared_types};
pub use shared::SharedTypes;
