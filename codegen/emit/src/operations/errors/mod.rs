//! The error types of an OpenAPI contract.
//!
//! | File | Prints |
//! |---|---|
//! | `error_enums.rs` | Each operation's closed error enum |
//! | `conversions.rs` | `From` conversions between those enums |
//! | `problem_structs.rs` | The `problem` module, with a struct for each error code |
//! | `constructors.rs` | Those structs' `because` functions and setters |
//! | `map_error_enum.rs` | The server's `Problem` enum, which `map_error` returns |
//! | `documented_error.rs` | The client's `DocumentedError` enum |
//! | `taxonomy.rs` | `TAXONOMY`, which lists each operation's statuses and codes |

mod constructors;
mod conversions;
mod documented_error;
mod error_enums;
mod map_error_enum;
mod problem_structs;
mod taxonomy;

pub(super) use conversions::conversions_text;
pub use conversions::missing_conversions;
pub(crate) use documented_error::documented_error_file;
pub(super) use error_enums::declare_errors;
pub(crate) use error_enums::problem_bodies;
pub(crate) use map_error_enum::declare_any_problem;
pub(crate) use problem_structs::{fields_of, problem_files};
pub(crate) use taxonomy::taxonomy_file;
