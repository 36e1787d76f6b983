//! Functions that only generated code calls.

use crate::json::{Decode, Encode, Invalid, Tape, Value, ViolationKind, encode, error_text};
use std::fmt;

pub use crate::json::encoding::{debug, same};
pub use crate::json::undeclared::WithoutUndeclared;
pub use crate::types::comparison::hash;

/// Checks the constraints of a value that was created in Rust.
pub fn checked<T: Decode>(value: &dyn Encode) -> Result<T, Invalid> {
    read_own(&encode(value), T::decode)
}

/// Decodes a default value of the contract into a type of the user.
///
/// # Panics
///
/// If that type refuses the value, which the generator cannot know.
#[track_caller]
pub fn from_contract_with<T>(json: &str, read: fn(Value<'_>) -> Option<T>) -> T {
    crate::json::read(json.as_bytes(), read)
        .expect("the type for a format or schema accepts the defaults of the contract")
}

/// Decodes a type from the text of a string.
pub fn from_text<T: Decode>(text: &str) -> Result<T, Invalid> {
    read_own(&encode(text), T::decode)
}

/// Decodes JSON that this crate has written.
fn read_own<T>(bytes: &[u8], read: fn(Value<'_>) -> Option<T>) -> Result<T, Invalid> {
    match Tape::new(bytes) {
        Ok(tape) => tape.finish(read(Value::root(&tape))),
        // this crate writes valid JSON, so the only possible error is the depth
        Err(_) => Err(Invalid::one("", ViolationKind::Constraint, error_text::TOO_DEEP)),
    }
}

/// Decodes a default value of the contract.
///
/// # Panics
///
/// If the default does not match its type, which the generator rules out.
pub fn from_contract<T: Decode>(json: &str) -> T {
    crate::json::decode(json.as_bytes()).expect("defaults were checked when this was generated")
}

/// Whether a value can be decoded as a type.
pub fn reads<T: Decode>(value: Value<'_>) -> bool {
    T::decode(value).is_some()
}

/// Access to an optional property with a default value, owned or borrowed.
pub trait OrDefault<'a, D> {
    /// The value, or the default.
    fn or_default(&'a self, default: fn() -> D) -> D;
}

impl<T: Clone> OrDefault<'_, T> for Option<T> {
    fn or_default(&self, default: fn() -> T) -> T {
        self.clone().unwrap_or_else(default)
    }
}

impl<'a> OrDefault<'a, &'a str> for Option<String> {
    fn or_default(&'a self, default: fn() -> &'a str) -> &'a str {
        self.as_deref().unwrap_or_else(default)
    }
}

/// The field of a problem that explains it to people.
pub trait Explanation {
    /// Writes a colon and the text, if there is one.
    fn append_to(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result;
}

impl Explanation for String {
    fn append_to(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, ": {self}")
    }
}

impl<T: Explanation> Explanation for Option<T> {
    fn append_to(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_ref().map_or(Ok(()), |text| text.append_to(f))
    }
}
