//! Caches what reading and writing need to know about each message and its fields.
//!
//! Asking prost-reflect for every value would hash a name and clone several `Arc`s each time.

use std::cmp::Ordering;
use std::collections::HashMap;
use std::sync::OnceLock;

use prost_reflect::{DescriptorPool, FieldDescriptor, Kind, MessageDescriptor, Value};

use super::{Names, camel_case};
use crate::field_guards::FieldGuards;

/// It's greater than any field's number.
const FIRST_EXTENSION_RANK: u32 = 1 << 29;

/// The table of each message in a pool, sorted by name length and name, and built on first use.
#[derive(Debug)]
pub struct Tables {
    entries: Vec<Entry>,
    /// Only a server's tables know which fields are `INPUT_ONLY` or `OUTPUT_ONLY`.
    pub(crate) guards: FieldGuards,
}

#[derive(Debug)]
struct Entry {
    /// Full names share long prefixes, so their lengths tell them apart sooner.
    name_length: usize,
    message: MessageDescriptor,
    table: OnceLock<Table>,
}

/// The fields of one message.
#[derive(Debug)]
pub(crate) struct Table {
    pub(super) descriptor: MessageDescriptor,
    pub(super) form: Form,
    /// The declared fields and the extensions, sorted by rank and then by number.
    pub(super) fields: Vec<Field>,
    /// The index in `fields` for each JSON name and proto name.
    names: HashMap<String, (usize, Names)>,
}

/// A declared field or an extension.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a field")]
pub(super) struct Field {
    pub(super) number: u32,
    /// Orders the fields as prost writes them. It's the field's number, except that all members of
    /// a `oneof` share their lowest one, and that extensions come last.
    pub(super) rank: u32,
    /// One for each of the [`Names`].
    pub(super) labels: [Label; 2],
    pub(super) kind: Kind,
    pub(super) shape: Shape,
    /// The numbers and names of an enum's values.
    pub(super) values: Vec<(i32, String)>,
    pub(super) default: Value,
    pub(super) is_group: bool,
    pub(super) is_extension: bool,
    /// The field has no property while it's unset, even with `Unset::Write`.
    pub(super) is_omitted_if_unset: bool,
    /// The kind is one of the two that have `null` as a value.
    pub(super) has_null: bool,
    /// The index of the field's message in [`Tables`], unless it's a scalar.
    message: Option<usize>,
}

/// The start of a property: its name in quotes, and a colon.
#[derive(Debug)]
pub(super) struct Label {
    pub(super) name: String,
    pub(super) text: Vec<u8>,
    /// The text with padding, unless it's too long. A copy of a fixed size needs no call.
    short: Option<[u8; 32]>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    /// One value, which has no record if it is the default.
    Implicit,
    /// One value or none.
    Optional,
    /// A record for each item.
    List,
    /// One record for all items.
    Packed,
    /// A record for each entry. The kind of the field is the message of an entry.
    Map,
}

/// How a message appears in JSON.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// An object with a property for each field.
    Fields,
    Any,
    /// The value of its only field, as for a wrapper, a `Struct` or a `ListValue`.
    OnlyField,
    /// Any JSON value.
    Value,
    Timestamp,
    Duration,
    FieldMask,
}

/// Builds the [`Field`] for an extension, or the basis of a declared one. Their descriptors have the
/// same methods, but no common trait.
macro_rules! new_field {
    ($field:ident, $tables:ident) => {
        Field {
            number: $field.number(),
            rank: FIRST_EXTENSION_RANK + $field.number(),
            labels: [$field.json_name(); 2].map(Label::new),
            kind: $field.kind(),
            shape: match $field {
                _ if $field.is_map() => Shape::Map,
                _ if $field.is_list() && $field.is_packed() => Shape::Packed,
                _ if $field.is_list() => Shape::List,
                _ if $field.supports_presence() => Shape::Optional,
                _ => Shape::Implicit,
            },
            values: enum_values(&$field.kind()),
            default: Value::default_value(&$field.kind()),
            is_group: $field.is_group(),
            is_extension: true,
            is_omitted_if_unset: true,
            has_null: has_null(&$field.kind()),
            message: $field.kind().as_message().and_then(|inner| $tables.index(inner.full_name())),
        }
    };
}

impl Tables {
    /// Indexes the messages of a pool.
    pub fn new(pool: &DescriptorPool) -> Self {
        let entry = |message: MessageDescriptor| Entry {
            name_length: message.full_name().len(),
            message,
            table: OnceLock::new(),
        };
        let mut entries: Vec<_> = pool.all_messages().map(entry).collect();
        entries.sort_unstable_by(|left, right| left.compare(right.message.full_name()));
        Self { entries, guards: FieldGuards::NONE }
    }

    pub(crate) fn message(&self, message: &MessageDescriptor) -> &Table {
        self.named(message.full_name()).expect("the message is from the same pool")
    }

    pub(super) fn field(&self, field: &FieldDescriptor) -> &Field {
        let table = self.message(field.parent_message());
        table.numbered(field.number()).expect("the field is from the same pool")
    }

    /// Finds the message that the URL of an `Any` names.
    pub(super) fn packed_type(&self, type_url: &str) -> Option<&Table> {
        self.named(type_url.rsplit('/').next()?)
    }

    /// Returns the table of a field's message or map entry, or `None` for a scalar.
    #[inline]
    pub(super) fn nested(&self, field: &Field) -> Option<&Table> {
        self.at(field.message?)
    }

    /// Returns the two fields of a map's entries.
    pub(super) fn key_and_value(&self, map: &Field) -> (&Field, &Field) {
        let fields = self.nested(map).and_then(|entry| entry.fields.first_chunk());
        let [key, value] = fields.expect("a map entry has a key and a value");
        (key, value)
    }

    /// Finds a message by its full name, which may start with a dot.
    pub(super) fn named(&self, name: &str) -> Option<&Table> {
        self.at(self.index(name.trim_prefix('.'))?)
    }

    fn index(&self, full_name: &str) -> Option<usize> {
        self.entries.binary_search_by(|entry| entry.compare(full_name)).ok()
    }

    #[inline]
    fn at(&self, index: usize) -> Option<&Table> {
        let Entry { message, table, .. } = self.entries.get(index)?;
        Some(table.get_or_init(|| Table::new(message, self)))
    }
}

impl Entry {
    fn compare(&self, full_name: &str) -> Ordering {
        self.name_length.cmp(&full_name.len()).then_with(|| self.message.full_name().cmp(full_name))
    }
}

impl Table {
    fn new(message: &MessageDescriptor, tables: &Tables) -> Self {
        let declared = message.fields().map(|field| declared_field(&field, tables));
        let extensions = message.extensions().map(|field| new_field!(field, tables));
        let mut fields: Vec<_> = declared.chain(extensions).collect();
        fields.sort_unstable_by_key(|field| (field.rank, field.number));

        // One field's JSON name takes precedence over another's proto name.
        let mut names = HashMap::new();
        for (index, field) in fields.iter().enumerate() {
            let [json, proto] = &field.labels;
            names.insert(json.name.clone(), (index, Names::Json));
            names.entry(proto.name.clone()).or_insert((index, Names::Proto));
        }

        Self { descriptor: message.clone(), form: Form::of(message), fields, names }
    }

    #[inline]
    pub(super) fn numbered(&self, number: u32) -> Option<&Field> {
        self.fields.iter().find(|field| field.number == number)
    }

    /// Returns the fields from the one with this JSON name or proto name on.
    pub(super) fn named(&self, name: &str) -> Option<(&[Field], Names)> {
        let (index, spelling) = *self.names.get(name)?;
        Some((self.fields.get(index..)?, spelling))
    }
}

impl Label {
    fn new(name: &str) -> Self {
        let text = format!("{}:", serde_json::Value::from(name)).into_bytes();
        let padded = std::array::from_fn(|index| text.get(index).copied().unwrap_or(0));
        let short = Some(padded).filter(|padded| padded.len() >= text.len());
        Self { name: name.to_owned(), text, short }
    }

    #[inline(always)]
    pub(super) fn push(&self, out: &mut Vec<u8>) {
        let Some(short) = &self.short else { return out.extend_from_slice(&self.text) };
        let end = out.len() + self.text.len();
        out.extend_from_slice(short);
        out.truncate(end);
    }
}

impl Shape {
    pub(super) fn is_single(self) -> bool {
        matches!(self, Self::Implicit | Self::Optional)
    }
}

impl Form {
    fn of(message: &MessageDescriptor) -> Self {
        match message.full_name().strip_prefix("google.protobuf.") {
            Some("Any") => Self::Any,
            Some("Value") => Self::Value,
            Some("Timestamp") => Self::Timestamp,
            Some("Duration") => Self::Duration,
            Some("FieldMask") => Self::FieldMask,
            Some(
                "BoolValue" | "BytesValue" | "DoubleValue" | "FloatValue" | "Int32Value"
                | "Int64Value" | "StringValue" | "UInt32Value" | "UInt64Value" | "Struct"
                | "ListValue",
            ) => Self::OnlyField,
            _ => Self::Fields,
        }
    }
}

/// Returns true if a message reserves a field name, in its proto spelling or in camel case.
pub(crate) fn is_reserved_name(message: &MessageDescriptor, name: &str) -> bool {
    let is_meant = |reserved: &str| camel_case(reserved.as_bytes()).eq(name.bytes());
    message.reserved_names().any(|reserved| reserved == name || is_meant(reserved))
}

fn declared_field(field: &FieldDescriptor, tables: &Tables) -> Field {
    let oneof = field.containing_oneof();
    let lowest = oneof.as_ref().and_then(|oneof| oneof.fields().map(|one| one.number()).min());
    // A caller that sends a fetched resource back would erase the field with its default.
    let holder = field.parent_message().full_name();
    let is_input_only = tables.guards.input_only.clears(holder, field.number());
    Field {
        rank: lowest.unwrap_or(field.number()),
        labels: [field.json_name(), field.name()].map(Label::new),
        default: Value::default_value_for_field(field),
        is_extension: false,
        is_omitted_if_unset: oneof.is_some() || is_input_only,
        ..new_field!(field, tables)
    }
}

fn enum_values(kind: &Kind) -> Vec<(i32, String)> {
    let values = kind.as_enum().into_iter().flat_map(|named| &named.enum_descriptor_proto().value);
    values.map(|value| (value.number(), value.name().to_owned())).collect()
}

fn has_null(kind: &Kind) -> bool {
    match kind {
        Kind::Message(message) => message.full_name() == "google.protobuf.Value",
        Kind::Enum(enumeration) => enumeration.full_name() == "google.protobuf.NullValue",
        _ => false,
    }
}
