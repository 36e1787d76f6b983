//! The Rust types that generated structs contain, besides their own and those of the standard
//! library. Each implements `Decode` and `Encode`; none needs HTTP.
//!
//! | subject | place |
//! |---|---|
//! | `format: date-time`, `uri` and the like | `formats/` |
//! | a type that the user chose in `counterpart.toml` | `own/` |
//! | the cursor of a paged list | `cursor.rs` |
//! | a value whose constraints the handler checks | `unchecked.rs` |
//! | an enum over the kinds of events in a stream | `named_event.rs` |
//!
//! `comparison.rs` and `serde_bridge.rs` give generated types the traits of the standard library
//! and of serde, by way of their JSON.

pub(crate) mod comparison;
mod cursor;
mod formats;
pub(crate) mod named_event;
mod optional;
#[doc(hidden)]
pub mod own;
#[cfg(feature = "serde")]
pub(crate) mod serde_bridge;
#[cfg(any(feature = "client", feature = "server"))]
mod unchecked;

pub use cursor::Cursor;
pub use formats::{Base64, Date, DateTime, Decimal, Duration, Time, Uri};
pub use optional::Optional;
#[cfg(any(feature = "client", feature = "server"))]
pub use unchecked::{ConstraintError, Unchecked};
