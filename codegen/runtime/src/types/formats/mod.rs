//! Rust types of formats, such as [`DateTime`] for `format: date-time`.
//!
//! `counterpart-core` contains the validators, and every format that has no type here.

mod base64;
mod date;
mod date_time;
mod decimal;
mod duration;
mod external;
mod numeric_times;
mod spellings;
mod uri;

pub use base64::Base64;
pub use date::{Date, Time};
pub use date_time::DateTime;
pub use decimal::Decimal;
pub use duration::Duration;
pub use uri::Uri;

use crate::json::Value;
use counterpart_core::formats::Format;

impl Value<'_> {
    /// Whether a string has a format; notes a violation if not.
    pub(crate) fn has_format(self, format: Format, text: &str) -> bool {
        format.is_match(text) || self.tolerates_or_notes(&format.message())
    }
}

/// For types that need nothing but the text.
fn any_text(_: &str) -> bool {
    true
}

/// Declares a type that keeps the validated string as it was received. Tolerant clients accept what
/// `$is_tolerable` does.
macro_rules! validated_string {
    ($(#[$meta:meta])* pub struct $name:ident: $format:path, $is_valid:path, $is_tolerable:path;) => {
        $(#[$meta])*
        #[derive(Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub struct $name(Box<str>);
        impl $name {
            /// Returns the original string.
            pub fn as_str(&self) -> &str {
                &self.0
            }
        }
        crate::types::formats::string_traits!(
            $name,
            |text| $is_valid(text).then(|| $name(text.into())),
            |text| $is_tolerable(text).then(|| $name(text.into())),
            $format
        );
    };
}

/// Implements the traits of a type that is parsed from a string and written as one.
macro_rules! string_traits {
    ($name:ident, $parse:expr, $parse_tolerantly:expr, $format:path) => {
        impl std::str::FromStr for $name {
            type Err = crate::json::Invalid;
            fn from_str(text: &str) -> Result<Self, crate::json::Invalid> {
                let parse: fn(&str) -> Option<Self> = $parse;
                parse(text).ok_or_else(|| {
                    crate::json::Invalid::one(
                        "",
                        crate::json::ViolationKind::Constraint,
                        $format.message(),
                    )
                })
            }
        }
        impl crate::json::Decode for $name {
            fn decode(value: crate::json::Value<'_>) -> Option<Self> {
                let parse: fn(&str) -> Option<Self> = $parse;
                let parse_tolerantly: fn(&str) -> Option<Self> = $parse_tolerantly;
                let text = match value.plain() {
                    Some(text) => std::borrow::Cow::Borrowed(text),
                    None => value.str_or_numeric_time($format)?,
                };
                parse(&text).or_else(|| value.respelled($format, || parse_tolerantly(&text)))
            }
        }
        impl crate::json::Encode for $name {
            fn encode(&self, w: &mut crate::json::Writer) {
                w.string(self.as_str());
            }
        }
        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.as_str())
            }
        }
        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                write!(f, "{} {}", stringify!($name), self.as_str())
            }
        }
        impl AsRef<str> for $name {
            fn as_ref(&self) -> &str {
                self.as_str()
            }
        }
    };
}

use string_traits;
use validated_string;
