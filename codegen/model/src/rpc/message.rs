//! Messages, fields and enumerations of protocol buffers.

use crate::{Docs, Name, Origin};

/// The name of a message or enumeration.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct TypeName {
    /// The full name: `provider.v1.Progress.Phase`.
    pub wire: String,
    /// The path in the generated module of types, `progress::Phase`, or an absolute one that starts
    /// with `::`.
    pub rust: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    pub name: TypeName,
    pub docs: Docs,
    pub origin: Origin,
    pub fields: Vec<Field>,
    pub oneofs: Vec<Oneof>,
}

/// A `oneof`: a group of fields of which at most one is set.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Oneof {
    pub name: Name,
    /// The Rust enum: `apply_event::Event`.
    pub rust: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "options that do not depend on each other")]
pub struct Field {
    pub name: Name,
    /// The variant of the enum, if the field is in a `oneof`.
    pub variant: String,
    pub number: u32,
    pub kind: FieldKind,
    pub cardinality: Cardinality,
    /// An index into [`Message::oneofs`].
    pub oneof: Option<usize>,
    /// The value is never logged, and hidden in `Debug` output.
    pub secret: bool,
    /// The receiver sends the value back without reading it.
    pub opaque: bool,
    /// The declarations next to the proto demand a value in requests.
    pub required: bool,
    pub deprecated: bool,
    /// The default value of proto2, as it is written.
    pub default: Option<String>,
    /// prost puts the value into a `Box`, because it can contain the message that has the field.
    pub boxed: bool,
    pub docs: Docs,
    pub origin: Origin,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cardinality {
    /// A field without a label. Its zero value is the same as its absence.
    Implicit,
    /// `optional`
    Optional,
    /// `required`, in proto2. prost generates no `Option` for it, not even for a message.
    Required,
    /// `repeated`
    Repeated,
    /// `map`, with the type of its keys.
    Map(Scalar),
}

/// The type of a field, or of the values of a map or list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FieldKind {
    Scalar(Scalar),
    Message(TypeName),
    Enum(TypeName),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scalar {
    Double,
    Float,
    Int32,
    Int64,
    Uint32,
    Uint64,
    Sint32,
    Sint64,
    Fixed32,
    Fixed64,
    Sfixed32,
    Sfixed64,
    Bool,
    String,
    Bytes,
}

impl Scalar {
    /// The keyword in a `.proto` file.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Double => "double",
            Self::Float => "float",
            Self::Int32 => "int32",
            Self::Int64 => "int64",
            Self::Uint32 => "uint32",
            Self::Uint64 => "uint64",
            Self::Sint32 => "sint32",
            Self::Sint64 => "sint64",
            Self::Fixed32 => "fixed32",
            Self::Fixed64 => "fixed64",
            Self::Sfixed32 => "sfixed32",
            Self::Sfixed64 => "sfixed64",
            Self::Bool => "bool",
            Self::String => "string",
            Self::Bytes => "bytes",
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Enum {
    pub name: TypeName,
    pub docs: Docs,
    pub origin: Origin,
    pub values: Vec<EnumValue>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EnumValue {
    /// The value without the prefix that all values share, and its variant: `NOT_FOUND`,
    /// `NotFound`.
    pub name: Name,
    pub number: i32,
    pub docs: Docs,
    pub origin: Origin,
}

impl std::fmt::Display for FieldKind {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Scalar(scalar) => f.write_str(scalar.word()),
            Self::Message(name) | Self::Enum(name) => f.write_str(&name.wire),
        }
    }
}

impl Field {
    /// The type as in a `.proto` file: `repeated string`, `map<string, provider.v1.Value>`.
    pub fn written(&self) -> String {
        match &self.cardinality {
            Cardinality::Implicit => self.kind.to_string(),
            Cardinality::Optional => format!("optional {}", self.kind),
            Cardinality::Required => format!("required {}", self.kind),
            Cardinality::Repeated => format!("repeated {}", self.kind),
            Cardinality::Map(key) => format!("map<{}, {}>", key.word(), self.kind),
        }
    }
}
