//! The types of expressions, and those of fields in CEL.

use std::fmt;

use cel::common::types::Kind as CelKind;
use prost_reflect::{DescriptorPool, FieldDescriptor, Kind, MessageDescriptor};

/// What `this` is in a rule.
#[derive(Debug, Clone)]
pub enum Subject {
    Message(MessageDescriptor),
    /// The whole value of a field, also of a list or map.
    Field(FieldDescriptor),
    /// A key of a map.
    Key(FieldDescriptor),
    /// An item of a list, or a value of a map.
    Element(FieldDescriptor),
}

impl Subject {
    pub(crate) fn pool(&self) -> &DescriptorPool {
        match self {
            Self::Message(message) => message.parent_pool(),
            Self::Field(field) | Self::Key(field) | Self::Element(field) => field.parent_pool(),
        }
    }

    pub(crate) fn value_type(&self) -> Type {
        match self {
            Self::Field(field) => Type::of_field(field),
            Self::Message(_) | Self::Key(_) | Self::Element(_) => Type::of_kind(&self.kind()),
        }
    }

    /// For a whole list or map, the kind of its elements.
    pub(crate) fn kind(&self) -> Kind {
        match self {
            Self::Message(message) => Kind::Message(message.clone()),
            Self::Key(field) => entry_kinds(field).map_or_else(|| field.kind(), |(key, _)| key),
            Self::Field(field) | Self::Element(field) => {
                entry_kinds(field).map_or_else(|| field.kind(), |(_, value)| value)
            }
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Type {
    /// Only known when the expression is evaluated.
    Dyn,
    Null,
    Bool,
    Int,
    Uint,
    Double,
    String,
    Bytes,
    Duration,
    Timestamp,
    /// The result of `type(x)`, or a name such as `int`.
    Name,
    List(Box<Type>),
    Map(Box<Type>, Box<Type>),
    Message(MessageDescriptor),
}

impl Type {
    pub(crate) fn of_field(field: &FieldDescriptor) -> Self {
        match entry_kinds(field) {
            Some((key, value)) => Self::map(Self::of_kind(&key), Self::of_kind(&value)),
            None if field.is_list() => Self::list(Self::of_kind(&field.kind())),
            None => Self::of_kind(&field.kind()),
        }
    }

    pub(crate) fn of_kind(kind: &Kind) -> Self {
        match kind {
            Kind::Bool => Self::Bool,
            Kind::Double | Kind::Float => Self::Double,
            Kind::Int32
            | Kind::Sint32
            | Kind::Sfixed32
            | Kind::Int64
            | Kind::Sint64
            | Kind::Sfixed64
            | Kind::Enum(_) => Self::Int,
            Kind::Uint32 | Kind::Uint64 | Kind::Fixed32 | Kind::Fixed64 => Self::Uint,
            Kind::String => Self::String,
            Kind::Bytes => Self::Bytes,
            Kind::Message(message) => match Form::of(message) {
                Form::Fields => Self::Message(message.clone()),
                Form::Any | Form::Json => Self::Dyn,
                Form::Duration => Self::Duration,
                Form::Timestamp => Self::Timestamp,
                Form::Wrapper | Form::Collection => {
                    message.get_field(1).map_or(Self::Dyn, |field| Self::of_field(&field))
                }
            },
        }
    }

    pub(crate) fn list(item: Self) -> Self {
        Self::List(item.into())
    }

    pub(crate) fn map(key: Self, value: Self) -> Self {
        Self::Map(key.into(), value.into())
    }

    /// The type of a value that has one of two types.
    pub(crate) fn or(&self, other: &Self) -> Self {
        if self == other { self.clone() } else { Self::Dyn }
    }

    pub(crate) fn is_number(&self) -> bool {
        matches!(self, Self::Int | Self::Uint | Self::Double)
    }

    /// Whether a value can have this type when the expression is evaluated.
    pub(crate) fn can_be(&self, other: &Self) -> bool {
        *self == Self::Dyn || self == other
    }

    /// Whether `==` can be true. An unset wrapper such as `StringValue` is `null`.
    pub(crate) fn can_equal(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Dyn | Self::Null, _) | (_, Self::Dyn | Self::Null) => true,
            (Self::List(left), Self::List(right)) => left.can_equal(right),
            (Self::Map(left_key, left), Self::Map(right_key, right)) => {
                left_key.can_equal(right_key) && left.can_equal(right)
            }
            _ => self == other || (self.is_number() && other.is_number()),
        }
    }

    /// Whether a function of the interpreter accepts it for a parameter.
    pub(crate) fn fits(&self, parameter: CelKind) -> bool {
        let own = match self {
            Self::Dyn => return true,
            Self::Null => CelKind::NullType,
            Self::Bool => CelKind::Boolean,
            Self::Int => CelKind::Int,
            Self::Uint => CelKind::UInt,
            Self::Double => CelKind::Double,
            Self::String => CelKind::String,
            Self::Bytes => CelKind::Bytes,
            Self::Duration => CelKind::Duration,
            Self::Timestamp => CelKind::Timestamp,
            Self::Name => CelKind::Type,
            Self::List(_) => CelKind::List,
            Self::Map(..) => CelKind::Map,
            Self::Message(_) => CelKind::Struct,
        };
        own == parameter || matches!(parameter, CelKind::Dyn | CelKind::TypeParam)
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Dyn => "dyn",
            Self::Null => "null",
            Self::Bool => "bool",
            Self::Int => "int",
            Self::Uint => "uint",
            Self::Double => "double",
            Self::String => "string",
            Self::Bytes => "bytes",
            Self::Duration => "google.protobuf.Duration",
            Self::Timestamp => "google.protobuf.Timestamp",
            Self::Name => "type",
            Self::List(item) => return write!(f, "list({item})"),
            Self::Map(key, value) => return write!(f, "map({key}, {value})"),
            Self::Message(message) => message.full_name(),
        })
    }
}

/// What a message is in CEL.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    Fields,
    /// The message that it contains.
    Any,
    /// The value of its only field, or `null` if it is not set.
    Wrapper,
    /// The list or map in its only field.
    Collection,
    /// The value of the field that is set.
    Json,
    Duration,
    Timestamp,
}

impl Form {
    pub(crate) fn of(message: &MessageDescriptor) -> Self {
        match message.full_name().strip_prefix("google.protobuf.") {
            Some("Any") => Self::Any,
            Some("Value") => Self::Json,
            Some("Struct" | "ListValue") => Self::Collection,
            Some("Duration") => Self::Duration,
            Some("Timestamp") => Self::Timestamp,
            Some(
                "BoolValue" | "BytesValue" | "DoubleValue" | "FloatValue" | "Int32Value"
                | "Int64Value" | "StringValue" | "UInt32Value" | "UInt64Value",
            ) => Self::Wrapper,
            _ => Self::Fields,
        }
    }
}

/// The kinds of the keys and values of a map.
fn entry_kinds(field: &FieldDescriptor) -> Option<(Kind, Kind)> {
    let kind = field.kind();
    let entry = kind.as_message().filter(|_| field.is_map())?;
    Some((entry.map_entry_key_field().kind(), entry.map_entry_value_field().kind()))
}
