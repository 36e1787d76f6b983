//! Resolves the features of a linked file.
//!
//! Each feature that affects Rust is set on the field or enum itself, or else on its file.

use prost_reflect::{
    DynamicMessage, EnumDescriptor, ExtensionDescriptor, FieldDescriptor, FileDescriptor, Kind,
    Syntax,
};

/// A field of `google.protobuf.FeatureSet`, and the number of one of its values.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Feature(&'static str, i32);

const EXPLICIT: Feature = Feature("field_presence", 1);
pub(super) const IMPLICIT: Feature = Feature("field_presence", 2);
pub(super) const LEGACY_REQUIRED: Feature = Feature("field_presence", 3);
const OPEN: Feature = Feature("enum_type", 1);
pub(super) const CLOSED: Feature = Feature("enum_type", 2);
pub(super) const PACKED: Feature = Feature("repeated_field_encoding", 1);
pub(super) const EXPANDED: Feature = Feature("repeated_field_encoding", 2);
pub(super) const DELIMITED: Feature = Feature("message_encoding", 2);

impl Feature {
    /// Whether the feature has this value for the item with these options. The value must not be
    /// the default.
    pub(super) fn holds(self, options: &DynamicMessage, file: &FileDescriptor) -> bool {
        self.number_in(options).or_else(|| self.number_in(&file.options())) == Some(self.1)
    }

    fn is_in(self, options: &DynamicMessage) -> bool {
        self.number_in(options) == Some(self.1)
    }

    fn number_in(self, options: &DynamicMessage) -> Option<i32> {
        let features = options.get_field_by_name("features")?;
        let number = features.as_message()?.get_field_by_name(self.0)?.as_enum_number();
        number.filter(|number| *number != 0)
    }
}

/// Whether an enum of a lowered file drops the numbers that it does not list. proto2 has no words
/// for an open enum, so such an enum has the feature in its own options.
pub(crate) fn is_closed(enumeration: &EnumDescriptor) -> bool {
    enumeration.parent_file().syntax() == Syntax::Proto2 && !OPEN.is_in(&enumeration.options())
}

/// A field or an extension.
pub(super) struct Field {
    pub(super) full_name: String,
    pub(super) path: Vec<i32>,
    /// The type of its values, also for a map.
    pub(super) kind: Kind,
    shape: Shape,
    pub(super) has_default: bool,
    options: DynamicMessage,
    file: FileDescriptor,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    Single,
    /// A variant of a `oneof`, or a single extension. It has presence regardless of features.
    AlwaysOptional,
    List,
    Map,
}

impl Field {
    pub(super) fn new(field: &FieldDescriptor) -> Self {
        let (shape, kind) = match field.kind() {
            Kind::Message(entry) if field.is_map() => {
                (Shape::Map, entry.map_entry_value_field().kind())
            }
            kind if field.is_list() => (Shape::List, kind),
            kind if field.containing_oneof().is_some() => (Shape::AlwaysOptional, kind),
            kind => (Shape::Single, kind),
        };
        Self {
            full_name: field.full_name().to_owned(),
            path: field.path().to_vec(),
            kind,
            shape,
            has_default: field.field_descriptor_proto().default_value.is_some(),
            options: field.options(),
            file: field.parent_file(),
        }
    }

    pub(super) fn of_extension(extension: &ExtensionDescriptor) -> Self {
        Self {
            full_name: extension.full_name().to_owned(),
            path: extension.path().to_vec(),
            kind: extension.kind(),
            shape: if extension.is_list() { Shape::List } else { Shape::AlwaysOptional },
            has_default: extension.field_descriptor_proto().default_value.is_some(),
            options: extension.options(),
            file: extension.parent_file(),
        }
    }

    /// Whether a feature applies to this kind of field, and has this value.
    pub(super) fn is(&self, feature: Feature) -> bool {
        self.can_be(feature) && feature.holds(&self.options, &self.file)
    }

    /// Whether a value of a feature applies to this kind of field.
    pub(super) fn can_be(&self, feature: Feature) -> bool {
        let is_message = self.kind.as_message().is_some();
        match feature {
            IMPLICIT => self.shape == Shape::Single && !is_message,
            EXPLICIT | LEGACY_REQUIRED => self.shape == Shape::Single,
            EXPANDED => self.shape == Shape::List || self.shape == Shape::Map,
            PACKED => {
                self.shape == Shape::List
                    && !is_message
                    && !matches!(self.kind, Kind::String | Kind::Bytes)
            }
            DELIMITED => self.shape != Shape::Map && is_message,
            _ => false,
        }
    }

    /// The name of a feature that the field sets to a value that cannot apply to it.
    pub(super) fn misplaced_feature(&self) -> Option<&'static str> {
        let mut features =
            [EXPLICIT, IMPLICIT, LEGACY_REQUIRED, PACKED, EXPANDED, DELIMITED].into_iter();
        let feature = features.find(|one| one.is_in(&self.options) && !self.can_be(*one))?;
        Some(feature.0)
    }
}
