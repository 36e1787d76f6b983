//! JSON: scanning, decoding, the rules of a schema, and encoding. This part knows nothing of HTTP.
//!
//! A text is read in two passes:
//!
//! ```text
//!                     tape/                           decoding/, rules/
//! {"name":"Ada"} ──▶ a node for each key and value ──▶ Entry { name }, or all violations
//! ```
//!
//! The first pass only checks the syntax. In the second, generated code asks a [`Value`] for what
//! its type needs, such as "the property `name`, a string of 1 to 64 characters". Properties can so
//! be read in any order, a union can try several variants without parsing again, and a property
//! that no type declares is skipped in one step.
//!
//! | to change | look at |
//! |---|---|
//! | what is valid JSON | `tape/build.rs`, which reports syntax errors; `scan.rs` finds tokens |
//! | how a Rust value is built from a JSON value | `decoding/` |
//! | a keyword that only restricts values, such as `pattern` | `rules/` |
//! | the JSON that is written | `encoding/` |
//! | the text of a violation | `error_text.rs`; `violation.rs` has the error types |
//! | checking a Rust value | `validation.rs` |
//! | values without a schema | `untyped.rs` |
//! | the undeclared properties that a client sends back | `undeclared.rs` |

#[cfg(any(feature = "client", feature = "server"))]
mod arrived;
mod children;
pub(crate) mod decoding;
pub(crate) mod encoding;
pub(crate) mod error_text;
pub(crate) mod rules;
pub(crate) mod scan;
pub(crate) mod small_string;
pub(crate) mod tape;
pub(crate) mod undeclared;
pub(crate) mod untyped;
mod validation;
pub(crate) mod violation;

pub(crate) use decoding::Mode;
pub use decoding::array::{Items, Positions, Unique};
pub use decoding::map::Names;
pub use decoding::object::Members;
pub use decoding::union::Selector;
pub use decoding::value::{JsonType, Kind, Value};
pub use decoding::{Decode, decode, decode_tolerantly, read};
pub use encoding::{Encode, Writer, encode, encode_to_string};
pub use rules::assertion::{Assertion, Rules};
pub use rules::constant::Pin;
pub use rules::number::Number;
pub use rules::pattern::{Pattern, Text};
pub use tape::Tape;
pub use undeclared::UndeclaredProperties;
pub use untyped::{Json, JsonObject};
pub use validation::validate;
pub use violation::{DecodeError, Invalid, SyntaxError, Violation, ViolationKind};
