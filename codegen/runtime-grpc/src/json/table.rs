//! Caches what reading and writing need to know about each message and its fields.
//!
//! Asking prost-reflect for every value would hash a name and clone several `Arc`s each time.

use std::cmp::Ordering;
use std::collections::HashMap;
use std::sync::OnceLock;

use prost_reflect::{DescriptorPool, FieldDescriptor, Kind, MessageDescriptor, OneofDescriptor};

use crate::field_guards::FieldGuards;

/// The table of each message in a pool, sorted by name length and name, and built on first use.
#[derive(Debug)]
pub(crate) struct Tables {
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
pub(super) struct Table {
    pub(super) descriptor: MessageDescriptor,
    pub(super) form: Form,
    /// The declared fields, sorted by number.
    pub(super) fields: Vec<Field>,
    /// The extensions, sorted by number.
    pub(super) extensions: Vec<Field>,
    /// The index in `fields` for each JSON name and proto name.
    names: HashMap<Vec<u8>, usize>,
}

/// A declared field or an extension.
#[derive(Debug)]
pub(super) struct Field {
    pub(super) number: u32,
    pub(super) json_name: String,
    pub(super) name: String,
    pub(super) kind: Kind,
    pub(super) shape: Shape,
    pub(super) is_group: bool,
    /// The field has no property while it's unset, even with `Unset::Write`.
    pub(super) is_omitted_if_unset: bool,
    pub(super) oneof: Option<OneofDescriptor>,
    /// The numbers of the other fields in `oneof`.
    pub(super) alternatives: Vec<u32>,
    /// A bit that the field shares with its alternatives, and sometimes with other `oneof`s.
    pub(super) oneof_bit: u64,
    /// The index of the field's message in [`Tables`], unless it's a scalar.
    message: Option<usize>,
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
    /// The value of its only field.
    Wrapper,
    /// Any JSON value.
    Value,
    /// Any JSON object.
    Struct,
    /// Any JSON array.
    List,
    Timestamp,
    Duration,
    FieldMask,
}

/// Builds a [`Field`] outside any `oneof`. The descriptors of fields and extensions have the same
/// methods, but no common trait.
macro_rules! new_field {
    ($field:ident, $tables:ident) => {
        Field {
            number: $field.number(),
            json_name: $field.json_name().to_owned(),
            name: $field.name().to_owned(),
            kind: $field.kind(),
            shape: match $field {
                _ if $field.is_map() => Shape::Map,
                _ if $field.is_list() && $field.is_packed() => Shape::Packed,
                _ if $field.is_list() => Shape::List,
                _ if $field.supports_presence() => Shape::Optional,
                _ => Shape::Implicit,
            },
            is_group: $field.is_group(),
            is_omitted_if_unset: false,
            oneof: None,
            alternatives: Vec::new(),
            oneof_bit: 0,
            message: $field.kind().as_message().and_then(|inner| $tables.index(inner.full_name())),
        }
    };
}

impl Tables {
    pub(crate) fn new(pool: &DescriptorPool) -> Self {
        let entry = |message: MessageDescriptor| Entry {
            name_length: message.full_name().len(),
            message,
            table: OnceLock::new(),
        };
        let mut entries: Vec<_> = pool.all_messages().map(entry).collect();
        entries.sort_unstable_by(|left, right| left.compare(right.message.full_name()));
        Self { entries, guards: FieldGuards::NONE }
    }

    pub(super) fn message(&self, message: &MessageDescriptor) -> &Table {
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
        let fields: Vec<_> = message.fields().map(|field| declared_field(&field, tables)).collect();
        let mut extensions: Vec<_> =
            message.extensions().map(|field| new_field!(field, tables)).collect();
        extensions.sort_by_key(|field| field.number);

        // One field's JSON name takes precedence over another's proto name.
        let proto_names = fields.iter().map(|field| field.name.clone().into_bytes()).zip(0..);
        let json_names = fields.iter().map(|field| field.json_name.clone().into_bytes()).zip(0..);
        let names = proto_names.chain(json_names).collect();

        Self { descriptor: message.clone(), form: Form::of(message), fields, extensions, names }
    }

    #[inline]
    pub(super) fn numbered(&self, number: u32) -> Option<&Field> {
        self.fields.iter().find(|field| field.number == number)
    }

    /// Finds a declared field by its JSON name or its proto name.
    ///
    /// Most writers follow the order of the fields and omit a few, so this tries the fields from
    /// the index `expected` on before it hashes the name. It then moves `expected` past the result.
    #[inline(always)]
    pub(super) fn named(&self, name: &[u8], expected: &mut usize) -> Option<&Field> {
        const LOOKAHEAD: usize = 8;
        let later = self.fields.get(*expected..)?;
        let mut next = later.get(..LOOKAHEAD).unwrap_or(later).iter();
        let index = match next.position(|field| field.json_name.as_bytes() == name) {
            Some(omitted) => *expected + omitted,
            None => *self.names.get(name)?,
        };
        *expected = index + 1;
        self.fields.get(index)
    }
}

impl Form {
    fn of(message: &MessageDescriptor) -> Self {
        match message.full_name().strip_prefix("google.protobuf.") {
            Some("Any") => Self::Any,
            Some("Value") => Self::Value,
            Some("Struct") => Self::Struct,
            Some("ListValue") => Self::List,
            Some("Timestamp") => Self::Timestamp,
            Some("Duration") => Self::Duration,
            Some("FieldMask") => Self::FieldMask,
            Some(
                "BoolValue" | "BytesValue" | "DoubleValue" | "FloatValue" | "Int32Value"
                | "Int64Value" | "StringValue" | "UInt32Value" | "UInt64Value",
            ) => Self::Wrapper,
            _ => Self::Fields,
        }
    }
}

/// Returns true if a message reserves a field name, in its proto spelling or in camel case.
pub(crate) fn is_reserved_name(message: &MessageDescriptor, name: &[u8]) -> bool {
    message.reserved_names().any(|reserved| {
        reserved.as_bytes() == name || default_json_name(reserved).eq(name.iter().copied())
    })
}

/// The JSON name of a field without `json_name`: `page_size` becomes `pageSize`.
fn default_json_name(name: &str) -> impl Iterator<Item = u8> {
    let mut previous = 0;
    name.bytes().filter_map(move |letter| {
        match (std::mem::replace(&mut previous, letter), letter) {
            (_, b'_') => None,
            (b'_', _) => Some(letter.to_ascii_uppercase()),
            _ => Some(letter),
        }
    })
}

fn declared_field(field: &FieldDescriptor, tables: &Tables) -> Field {
    let oneof = field.containing_oneof();
    let others = oneof.iter().flat_map(OneofDescriptor::fields).filter(|other| other != field);
    let alternatives = others.map(|other| other.number()).collect();
    let index = field.field_descriptor_proto().oneof_index;
    let oneof_bit = index.map_or(0, |index| 1_u64.rotate_left(index.cast_unsigned()));
    // A caller that sends a fetched resource back would erase the field with its default.
    let holder = field.parent_message().full_name();
    let is_omitted_if_unset =
        oneof.is_some() || tables.guards.input_only.clears(holder, field.number());
    Field { is_omitted_if_unset, oneof, alternatives, oneof_bit, ..new_field!(field, tables) }
}
