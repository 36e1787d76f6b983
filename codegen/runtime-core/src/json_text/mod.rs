//! The tokens of JSON text, which the HTTP runtime and ProtoJSON read and write in the same way.

pub mod scan;
pub mod strings;

/// The reasons why a text isn't JSON.
pub mod syntax {
    pub const TOO_LONG: &str = "longer than 2 GiB";
    pub const BYTE_ORDER_MARK: &str = "unexpected byte order mark";
    pub const UTF_8: &str = "invalid UTF-8";
    pub const VALUE: &str = "expected a value";
    pub const PROPERTY_NAME: &str = "expected a property name";
    pub const COLON: &str = "expected `:`";
    pub const COMMA: &str = "expected `,` or a closing bracket";
    pub const TRAILING: &str = "trailing characters";
    pub const TOO_DEEP: &str = "nested too deeply";
    pub const UNTERMINATED: &str = "unterminated string";
    pub const CONTROL_CHARACTER: &str = "control character in a string";
    pub const ESCAPE: &str = "invalid escape";
    pub const SURROGATE: &str = "unpaired surrogate";
}
