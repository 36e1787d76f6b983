//! The rules for one string or number: formats such as `date-time`, those of
//! [Kubernetes](kubernetes), patterns, and exact [decimal numbers](decimal).
//!
//! The generator validates defaults with the same code that generated crates use for received
//! values, so that the two always agree.
//!
//! To add a format, write its rule and its test cases in a file of its own, and add a line to the
//! table below. The compiler then names the places that have to decide which Rust type such strings
//! get.
//!
//! ```
//! use counterpart_core::formats::Format;
//!
//! let date = Format::from_name("date").unwrap();
//! assert!(date.is_match("2024-02-29"));
//! assert!(!date.is_match("2023-02-29"));
//! ```

pub mod base64;
pub mod date_time;
pub mod decimal;
pub mod duration;
pub mod email;
#[doc(hidden)]
pub mod go_duration;
#[doc(hidden)]
pub mod go_url;
pub mod hostname;
pub mod ip_address;
pub mod json_pointer;
pub mod kubernetes;
pub mod protovalidate;
pub mod re2;
pub mod regex;
pub mod uri;
pub mod uri_template;
pub mod uuid;

/// The size in bytes to which the crate `regex` may compile a pattern of an OpenAPI document. Each
/// repetition of a class such as `\p{L}` takes about 50 KB, so its default of 10 MiB is too small
/// for `\p{L}{1,255}`.
pub const MAX_PATTERN_BYTES: usize = 64 << 20;

macro_rules! formats {
    ($($(#[$docs:meta])* $format:ident = $name:literal, $is_valid:path, $message:literal;)*) => {
        /// A string format that is validated.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
        pub enum Format {
            $($(#[$docs])* $format,)*
        }

        impl Format {
            /// Every format.
            pub const ALL: &'static [Self] = &[$(Self::$format),*];

            /// The name of the format in an OpenAPI document.
            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$format => $name,)*
                }
            }
            /// The name of the variant, which generated code refers to.
            pub fn rust_name(self) -> &'static str {
                match self {
                    $(Self::$format => stringify!($format),)*
                }
            }
            /// Whether a string has this format.
            pub fn is_match(self, text: &str) -> bool {
                match self {
                    $(Self::$format => $is_valid(text),)*
                }
            }
            /// The end of an error message about a string that does not have this format.
            pub fn message(self) -> &'static str {
                match self {
                    $(Self::$format => $message,)*
                }
            }
        }
    };
}

formats! {
    /// `uuid`: RFC 9562, 36 characters.
    Uuid = "uuid", uuid::is_uuid, "must be a UUID of 36 characters";
    /// `date-time`: RFC 3339.
    DateTime = "date-time", date_time::is_date_time, "must be a date and time such as 2026-02-28T12:30:00Z";
    /// `date`: RFC 3339, `full-date`.
    Date = "date", date_time::is_date, "must be a date such as 2026-02-28";
    /// `time`: RFC 3339, `full-time`.
    Time = "time", date_time::is_time, "must be a time with an offset such as 12:30:00Z";
    /// `duration`: RFC 3339, appendix A.
    Duration = "duration", duration::is_duration, "must be a duration such as PT30S";
    /// `uri`: RFC 3986.
    Uri = "uri", uri::is_uri, "must be a URI with a scheme, and with special characters percent-encoded";
    /// `ipv4`
    Ipv4 = "ipv4", ip_address::is_ipv4, "must be an IPv4 address";
    /// `ipv6`: RFC 4291.
    Ipv6 = "ipv6", ip_address::is_ipv6, "must be an IPv6 address";
    /// `byte`: base64 with padding, RFC 4648.
    Base64 = "byte", base64::is_base64, "must be base64";
    /// `email`: RFC 5321.
    Email = "email", email::is_email, "must be an e-mail address";
    /// `idn-email`: RFC 6531.
    IdnEmail = "idn-email", email::is_idn_email, "must be an e-mail address";
    /// `hostname`: RFC 1123.
    Hostname = "hostname", hostname::is_hostname, "must be a host name";
    /// `uri-reference`: RFC 3986.
    UriReference = "uri-reference", uri::is_uri_reference, "must be a URI or a relative reference";
    /// `iri`: RFC 3987.
    Iri = "iri", uri::is_iri, "must be an IRI with a scheme";
    /// `iri-reference`: RFC 3987.
    IriReference = "iri-reference", uri::is_iri_reference, "must be an IRI or a relative reference";
    /// `uri-template`: RFC 6570.
    UriTemplate = "uri-template", uri_template::is_uri_template, "must be a URI template";
    /// `json-pointer`: RFC 6901.
    JsonPointer = "json-pointer", json_pointer::is_json_pointer, "must be a JSON pointer";
    /// `relative-json-pointer`
    RelativeJsonPointer = "relative-json-pointer", json_pointer::is_relative_json_pointer, "must be a relative JSON pointer";
    /// `regex`: ECMA-262 with the flag `u`.
    Regex = "regex", regex::is_regex, "must be a regular expression";
}

impl Format {
    /// Finds a format by its name in an OpenAPI document.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|format| format.name() == name)
    }
}

/// Tests a validator with strings that it accepts and strings that it rejects.
#[cfg(test)]
pub(crate) fn check(is_valid: fn(&str) -> bool, valid: &[&str], invalid: &[&str]) {
    for text in valid {
        assert!(is_valid(text), "rejected {text:?}");
    }
    for text in invalid {
        assert!(!is_valid(text), "accepted {text:?}");
    }
}

/// All texts of up to `most` tokens.
#[cfg(test)]
fn texts(tokens: &[&str], most: usize) -> Vec<String> {
    let shorter = if most == 0 { Vec::new() } else { texts(tokens, most - 1) };
    let longer =
        shorter.iter().flat_map(|text| tokens.iter().map(move |token| format!("{text}{token}")));
    longer.chain([String::new()]).collect()
}
