//! Strings that hold a number, such as those with `type: string` and `format: int64`.
//!
//! The model does not check these formats, but a server that declares one refuses words.

use counterpart_model::Text;

const FORMATS: [&str; 11] = [
    "int16", "uint16", "int32", "uint32", "int64", "uint64", "integer", "bigint", "float",
    "double", "number",
];

/// Whether the `format` of a string is that of a number.
pub fn is_number_format(format: &str) -> bool {
    let format = format.to_ascii_lowercase();
    FORMATS.contains(&format.as_str()) || format.contains("decimal")
}

/// The digits of a number, repeated or cut off to the length that a string must have.
pub fn digits(number: usize, limits: &Text) -> String {
    let digits = number.to_string();
    let least = limits.min_length.unwrap_or(0).min(crate::LONGEST);
    let length = (digits.len() as u64).max(least).min(limits.max_length.unwrap_or(u64::MAX));
    digits.chars().cycle().take(usize::try_from(length).unwrap_or(0)).collect()
}
