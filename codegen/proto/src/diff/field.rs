//! Fields and extensions in one form, and the pairing of those of two versions.

use std::collections::BTreeMap;

use counterpart_diff::verdict::Position;
use prost_reflect::{
    Cardinality, ExtensionDescriptor, FieldDescriptor, Kind, MessageDescriptor, Value,
};

use super::version::Version;
use crate::options::flag;

pub(super) struct Field {
    pub(super) number: u32,
    /// For an extension, its full name.
    pub(super) name: String,
    pub(super) full_name: String,
    pub(super) json_name: String,
    /// For a map, its entry.
    pub(super) kind: Kind,
    pub(super) label: Label,
    pub(super) is_group: bool,
    pub(super) is_packed: bool,
    pub(super) is_deprecated: bool,
    /// Without the `oneof` that the compiler adds for `optional`.
    pub(super) oneof: Option<String>,
    pub(super) default: Value,
    pub(super) position: Position,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Label {
    /// Zero is the same as unset.
    Implicit,
    Optional,
    Required,
    List,
    Map,
}

impl Label {
    pub(super) fn is_single(self) -> bool {
        !matches!(self, Self::List | Self::Map)
    }
}

impl Field {
    pub(super) fn all_of(message: &MessageDescriptor, version: &Version<'_>) -> Vec<Self> {
        message.fields().map(|field| Self::new(&field, version)).collect()
    }

    fn new(field: &FieldDescriptor, version: &Version<'_>) -> Self {
        let label = match field.cardinality() {
            Cardinality::Repeated if field.is_map() => Label::Map,
            Cardinality::Repeated => Label::List,
            Cardinality::Required => Label::Required,
            Cardinality::Optional if field.supports_presence() => Label::Optional,
            Cardinality::Optional => Label::Implicit,
        };
        let oneof = field.containing_oneof().filter(|oneof| !oneof.is_synthetic());
        Self {
            number: field.number(),
            name: field.name().to_owned(),
            full_name: field.full_name().to_owned(),
            json_name: field.json_name().to_owned(),
            kind: field.kind(),
            label,
            is_group: field.is_group(),
            is_packed: field.is_packed(),
            is_deprecated: flag(&field.options(), "deprecated"),
            oneof: oneof.map(|oneof| oneof.name().to_owned()),
            default: field.default_value(),
            position: version.position(&field.parent_file(), field.path()),
        }
    }

    pub(super) fn of_extension(extension: &ExtensionDescriptor, version: &Version<'_>) -> Self {
        Self {
            number: extension.number(),
            name: extension.full_name().to_owned(),
            full_name: extension.full_name().to_owned(),
            json_name: extension.json_name().to_owned(),
            kind: extension.kind(),
            label: if extension.is_list() { Label::List } else { Label::Optional },
            is_group: extension.is_group(),
            is_packed: extension.is_packed(),
            is_deprecated: flag(&extension.options(), "deprecated"),
            oneof: None,
            default: extension.default_value(),
            position: version.position(&extension.parent_file(), extension.path()),
        }
    }

    /// The kinds of the keys and of the values, for a map.
    pub(super) fn entry(&self) -> Option<[Kind; 2]> {
        let entry = self.kind.as_message().filter(|_| self.label == Label::Map)?;
        Some([entry.map_entry_key_field().kind(), entry.map_entry_value_field().kind()])
    }

    pub(super) fn value_kind(&self) -> Kind {
        self.entry().map_or_else(|| self.kind.clone(), |[_, value]| value)
    }

    /// The type without its label: `int32`, `map<string, shop.v1.Item>`.
    pub(super) fn written_type(&self) -> String {
        match self.entry() {
            Some([key, value]) => format!("map<{}, {}>", written(&key), written(&value)),
            None if self.is_group => format!("group {}", written(&self.kind)),
            None => written(&self.kind),
        }
    }
}

fn written(kind: &Kind) -> String {
    match kind {
        Kind::Message(message) => message.full_name().to_owned(),
        Kind::Enum(enumeration) => enumeration.full_name().to_owned(),
        // The keyword, such as `sint32`.
        scalar => format!("{scalar:?}"),
    }
}

pub(super) struct Pairs<'f> {
    pub(super) kept: Vec<[&'f Field; 2]>,
    pub(super) removed: Vec<&'f Field>,
    pub(super) added: Vec<&'f Field>,
}

/// Pairs fields by number. A name that both versions have wins, since swapped numbers are worse
/// than two new names.
pub(super) fn pair_fields<'f>(old: &'f [Field], new: &'f [Field]) -> Pairs<'f> {
    let mut by_name: BTreeMap<&str, &Field> =
        new.iter().map(|field| (field.name.as_str(), field)).collect();
    let named: Vec<Option<&Field>> =
        old.iter().map(|field| by_name.remove(field.name.as_str())).collect();
    let mut by_number: BTreeMap<u32, &Field> =
        by_name.into_values().map(|field| (field.number, field)).collect();
    let mut kept = Vec::new();
    let mut removed = Vec::new();
    for (field, named) in old.iter().zip(named) {
        match named.or_else(|| by_number.remove(&field.number)) {
            Some(successor) => kept.push([field, successor]),
            None => removed.push(field),
        }
    }
    Pairs { kept, removed, added: by_number.into_values().collect() }
}
