//! The user's settings for prost, and the Rust types that prost chooses without them.

/// Settings of the generator of messages. Their paths have prost's syntax: see [`path_matches`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ProstSettings {
    /// Paths of the fields that are `Bytes` instead of `Vec<u8>`.
    pub bytes: Vec<String>,
    /// Paths of the fields that are `BTreeMap` instead of `HashMap`.
    pub btree_map: Vec<String>,
    /// Attributes for messages, enums and the enums of `oneof`s.
    pub type_attributes: Vec<PathSetting>,
    pub message_attributes: Vec<PathSetting>,
    /// Attributes for enums, including those of `oneof`s.
    pub enum_attributes: Vec<PathSetting>,
    /// Attributes for fields and variants.
    pub field_attributes: Vec<PathSetting>,
    /// Messages implement `prost::Name`.
    pub has_type_names: bool,
    /// The domains in the type URLs of messages.
    pub type_name_domains: Vec<PathSetting>,
}

/// A value for all items that a path matches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PathSetting {
    pub path: String,
    pub value: String,
}

/// Returns true if a path selects the item with this full name, which has no leading dot.
///
/// `.` selects everything. Any other path with a leading dot is the beginning of a name, and one
/// without is its end.
pub fn path_matches(path: &str, full_name: &str) -> bool {
    match path.strip_prefix('.') {
        Some("") => true,
        Some(start) => full_name
            .strip_prefix(start)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with('.')),
        None => {
            full_name.strip_suffix(path).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        }
    }
}

/// The Rust type that prost uses for some well-known messages, unless they come from another crate.
pub fn primitive_type(full_name: &str) -> Option<&'static str> {
    Some(match full_name.strip_prefix("google.protobuf.")? {
        "Empty" => "()",
        "BoolValue" => "bool",
        "BytesValue" => "::prost::alloc::vec::Vec<u8>",
        "DoubleValue" => "f64",
        "FloatValue" => "f32",
        "Int32Value" => "i32",
        "Int64Value" => "i64",
        "StringValue" => "::prost::alloc::string::String",
        "UInt32Value" => "u32",
        "UInt64Value" => "u64",
        _ => return None,
    })
}
