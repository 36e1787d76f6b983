//! Names in the Rust code that prost generates. They are computed here, since our own code refers
//! to them.

use heck::{ToSnakeCase, ToUpperCamelCase};

/// The name of a field, function or module.
pub(crate) fn snake(name: &str) -> String {
    sanitized(name.to_snake_case())
}

/// The name of a type.
pub(crate) fn pascal(name: &str) -> String {
    sanitized(name.to_upper_camel_case())
}

/// The name of a variant, without the prefix of the enum: `NotFound` for `ERROR_CODE_NOT_FOUND` of
/// `ErrorCode`.
pub(crate) fn variant(enumeration: &str, value: &str) -> String {
    let prefix = pascal(enumeration);
    let name = pascal(value);
    let stripped = name.strip_prefix(&prefix).filter(|rest| rest.starts_with(char::is_uppercase));
    sanitized(stripped.unwrap_or(&name).to_owned())
}

/// The name of a value without the prefix of the enum: `NOT_FOUND` for `ERROR_CODE_NOT_FOUND` of
/// `ErrorCode`.
pub(crate) fn short_value(enumeration: &str, value: &str) -> String {
    let prefix = format!("{}_", enumeration.to_snake_case().to_uppercase());
    let stripped = value
        .strip_prefix(&prefix)
        .filter(|rest| rest.starts_with(|first: char| first.is_ascii_alphabetic()));
    stripped.unwrap_or(value).to_owned()
}

/// The name of a method. Appends an underscore if generated clients already have a function of this
/// name, such as `new`.
pub(crate) fn method(name: &str) -> String {
    match snake(name).as_str() {
        taken @ ("new"
        | "from_tonic_client"
        | "with_timeout"
        | "with_origin"
        | "with_interceptor"
        | "accept_compressed"
        | "send_compressed"
        | "max_decoding_message_size"
        | "max_encoding_message_size") => format!("{taken}_"),
        free => free.to_owned(),
    }
}

/// The function of a standard client. Appends an underscore if every client has a function of this
/// name.
pub(crate) fn client_function(name: &str) -> String {
    match method(name).as_str() {
        // A function of a trait that takes `self` would be found first, and an own `clone` would
        // hide that of `Clone`.
        taken @ ("clone" | "into" | "try_into" | "with_metadata") => format!("{taken}_"),
        free => free.to_owned(),
    }
}

/// The beginning of the names of a method's types, such as its error enum.
pub(crate) fn type_prefix(method: &str) -> String {
    without_leading_digit(method.to_upper_camel_case())
}

/// The constant of a strict method or error code. Appends an underscore if it is named like one of
/// its module's `tables`.
pub(crate) fn constant(name: &str, tables: &[&str]) -> String {
    match name.to_snake_case().to_uppercase() {
        taken if tables.contains(&taken.as_str()) => taken + "_",
        free => without_leading_digit(free),
    }
}

fn without_leading_digit(name: String) -> String {
    if name.starts_with(char::is_numeric) { format!("_{name}") } else { name }
}

/// The trait that tonic generates for a service: its name as written, unless that is a keyword or
/// tonic's code uses it.
pub(crate) fn tonic_trait(name: &str) -> String {
    let is_used =
        ["core", "counterpart_grpc", "http", "i32", "std", "str", "tonic", "usize"].contains(&name);
    if is_used || sanitized(name.to_owned()) != name { pascal(name) } else { name.to_owned() }
}

/// Turns Rust keywords into raw identifiers, or appends an underscore if this is not possible.
fn sanitized(name: String) -> String {
    match name.as_str() {
        "as" | "break" | "const" | "continue" | "else" | "enum" | "false" | "fn" | "for" | "if"
        | "impl" | "in" | "let" | "loop" | "match" | "mod" | "move" | "mut" | "pub" | "ref"
        | "return" | "static" | "struct" | "trait" | "true" | "type" | "unsafe" | "use"
        | "where" | "while" | "dyn" | "abstract" | "become" | "box" | "do" | "final" | "macro"
        | "override" | "priv" | "typeof" | "unsized" | "virtual" | "yield" | "async" | "await"
        | "try" | "gen" => format!("r#{name}"),
        "" | "_" | "super" | "self" | "Self" | "extern" | "crate" => format!("{name}_"),
        _ => without_leading_digit(name),
    }
}
