//! The rules that Counterpart's generator and runtimes have to agree on.
//!
//! - [`formats`] validates a single string or number.
//! - [`redaction`] removes secrets from text.
//! - `guards` decides the safeguards of both the HTTP and the gRPC runtime.
//! - The other hidden modules let those runtimes work together, although neither depends on the
//!   other.

#![warn(missing_docs)]

mod byte_set;
#[doc(hidden)]
pub mod cel;
#[doc(hidden)]
pub mod coverage;
#[doc(hidden)]
pub mod erasure;
pub mod formats;
#[doc(hidden)]
pub mod forwarding;
#[doc(hidden)]
pub mod guards;
pub mod json_numbers;
#[doc(hidden)]
pub mod json_text;
#[doc(hidden)]
pub mod media_type;
#[doc(hidden)]
pub mod names;
pub mod path_template;
pub mod redaction;
