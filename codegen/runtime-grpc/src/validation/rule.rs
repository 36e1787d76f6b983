//! Names and numbers of `buf.validate.FieldRules`, by which a violation refers to its rule.

use std::fmt::Display;

use prost_types::field_descriptor_proto::Type;

use super::path::Field;
use super::violations::Violation;

macro_rules! groups {
    ($($group:ident = $number:literal $name:literal of $operand:ident,)*) => {
        /// The rules for one type.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Group {
            $($group,)*
        }

        impl Group {
            pub(super) fn field(self) -> Field {
                match self {
                    $(Self::$group => Field::new($number, $name, Type::Message),)*
                }
            }

            /// The type of rules such as `const`.
            pub(super) fn operand(self) -> Type {
                match self {
                    $(Self::$group => Type::$operand,)*
                }
            }
        }
    };
}

groups! {
    Float = 1 "float" of Float,
    Double = 2 "double" of Double,
    Int32 = 3 "int32" of Int32,
    Int64 = 4 "int64" of Int64,
    Uint32 = 5 "uint32" of Uint32,
    Uint64 = 6 "uint64" of Uint64,
    Sint32 = 7 "sint32" of Sint32,
    Sint64 = 8 "sint64" of Sint64,
    Fixed32 = 9 "fixed32" of Fixed32,
    Fixed64 = 10 "fixed64" of Fixed64,
    Sfixed32 = 11 "sfixed32" of Sfixed32,
    Sfixed64 = 12 "sfixed64" of Sfixed64,
    Bool = 13 "bool" of Bool,
    String = 14 "string" of String,
    Bytes = 15 "bytes" of Bytes,
    Enum = 16 "enum" of Int32,
    Repeated = 18 "repeated" of Uint64,
    Map = 19 "map" of Uint64,
    Any = 20 "any" of String,
    Duration = 21 "duration" of Message,
    Timestamp = 22 "timestamp" of Message,
    FieldMask = 28 "field_mask" of String,
}

impl Group {
    /// A rule whose value has the group's [type](Self::operand).
    pub(super) fn rule(self, number: i32, name: &'static str) -> RuleField {
        self.typed(number, name, self.operand())
    }

    pub(super) fn typed(self, number: i32, name: &'static str, kind: Type) -> RuleField {
        RuleField { group: Some(self), field: Field::new(number, name, kind), index: None }
    }

    /// A violation of a rule such as `min_len`.
    pub(super) fn size(self, number: i32, name: &'static str, message: String) -> Violation {
        self.typed(number, name, Type::Uint64).violation(message)
    }

    /// A violation of a well-known format. An empty value has an id and a message of its own.
    pub(super) fn format(
        self,
        number: i32,
        name: &'static str,
        noun: &str,
        value: &[u8],
    ) -> Violation {
        let rule = self.typed(number, name, Type::Bool);
        if value.is_empty() {
            rule.violation_with_id(
                &format!("{name}_empty"),
                format!("value is empty, which is not a valid {noun}"),
            )
        } else {
            rule.violation(format!("must be a valid {noun}"))
        }
    }
}

/// The option that specifies a rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct RuleField {
    pub(super) group: Option<Group>,
    pub(super) field: Field,
    /// In a list such as `cel`.
    pub(super) index: Option<u64>,
}

impl RuleField {
    pub(super) const REQUIRED: Self =
        Self { group: None, field: Field::new(25, "required", Type::Bool), index: None };

    pub(super) fn violation(self, message: impl AsRef<str>) -> Violation {
        self.violation_with_id(self.field.name, message)
    }

    /// For an id that is not the rule's name: `gt_lt` for `gt`.
    pub(super) fn violation_with_id(self, id: &str, message: impl AsRef<str>) -> Violation {
        let id = self
            .group
            .map_or_else(|| id.to_owned(), |group| format!("{}.{id}", group.field().name));
        Violation::new(id, message).of_rule(self)
    }
}

/// The part of a list or map that a rule applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Items,
    Keys,
    Values,
}

impl Part {
    pub(super) fn fields(self) -> [Field; 2] {
        match self {
            Self::Items => [Group::Repeated.field(), Field::new(4, "items", Type::Message)],
            Self::Keys => [Group::Map.field(), Field::new(4, "keys", Type::Message)],
            Self::Values => [Group::Map.field(), Field::new(5, "values", Type::Message)],
        }
    }
}

/// `[a, b]`
pub(super) fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    format!("[{}]", items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", "))
}
