//! Converts the encoding of a message to JSON.

mod scalar;
#[cfg(any(feature = "rest", test))]
mod text;
mod untyped;

use std::cmp::Reverse;

use prost::Message as _;
use prost_reflect::{DynamicMessage, Kind, MessageDescriptor, ReflectMessage as _, Value};
use serde::ser::{Error, SerializeMap, SerializeSeq as _};
use serde::{Serialize, Serializer};

use self::scalar::{Key, write_content, write_default};
use super::MAX_DEPTH;
use super::fields::{FieldRecords, Fields, Run, is_in_order, only_record, split_entry};
use super::table::{Field, Form, Shape, Table, Tables};
use super::time;
use super::wire::{Content, Malformed, Record, Records};

/// How many entries of a map are collected before those with repeated keys are first dropped.
const FIRST_ENTRIES: usize = 1024;

/// The treatment of fields that are not set.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unset {
    /// They have no property, which is the canonical form.
    Omit,
    /// As in grpc-gateway, they are `null` if they have presence, and else their default. Fields of
    /// a `oneof`, `optional` fields of proto3 and a server's `INPUT_ONLY` fields are omitted.
    Write,
}

/// The names of the properties for fields.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Names {
    /// `pageSize`, which is the canonical form.
    #[default]
    Json,
    /// `page_size`
    #[cfg_attr(not(feature = "rest"), allow(dead_code, reason = "only REST has the option"))]
    Proto,
}

/// The departures from the canonical form that a REST server can choose.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Spelling {
    pub(crate) names: Names,
    /// ProtoJSON has no form for a path such as `labels.myKey` or `address_2` in a `FieldMask`.
    /// With this, it is written as it is, instead of being an error.
    pub(crate) writes_any_path: bool,
}

/// How the value of a `string` field reaches the serializer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Strings {
    /// As a `str`, which any serializer takes.
    Checked,
    /// As bytes, which only the formatter in `text.rs` takes for a string.
    #[cfg_attr(not(feature = "rest"), allow(dead_code, reason = "only REST writes text itself"))]
    Unchecked,
}

#[derive(Debug, Clone, Copy)]
struct Style<'a> {
    tables: &'a Tables,
    unset: Unset,
    spelling: Spelling,
    strings: Strings,
    depth: usize,
}

/// The JSON of a dynamic message.
#[derive(Debug)]
pub struct MessageJson<'a> {
    message: &'a DynamicMessage,
    unset: Unset,
}

impl<'a> MessageJson<'a> {
    /// Borrows a message until it is serialized.
    pub fn new(message: &'a DynamicMessage, unset: Unset) -> Self {
        Self { message, unset }
    }
}

impl Serialize for MessageJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let encoded = self.message.encode_to_vec();
        let descriptor = self.message.descriptor();
        let tables = Tables::new(descriptor.parent_pool());
        EncodedJson::new(&tables, &descriptor, &encoded, self.unset).serialize(serializer)
    }
}

/// The JSON of an encoded message.
pub(crate) struct EncodedJson<'a> {
    table: &'a Table,
    bytes: &'a [u8],
    style: Style<'a>,
}

impl<'a> EncodedJson<'a> {
    pub(crate) fn new(
        tables: &'a Tables,
        message: &MessageDescriptor,
        bytes: &'a [u8],
        unset: Unset,
    ) -> Self {
        Self::with_table(tables, tables.message(message), bytes, unset)
    }

    pub(super) fn with_table(
        tables: &'a Tables,
        table: &'a Table,
        bytes: &'a [u8],
        unset: Unset,
    ) -> Self {
        let style = Style {
            tables,
            unset,
            spelling: Spelling::default(),
            strings: Strings::Checked,
            depth: 0,
        };
        Self { table, bytes, style }
    }

    #[cfg(feature = "rest")]
    pub(crate) fn with_spelling(self, spelling: Spelling) -> Self {
        Self { style: Style { spelling, ..self.style }, ..self }
    }

    /// Writes only the field with this number. If it is not set, it has its default value.
    #[inline(never)]
    fn serialize_field<S: Serializer>(
        &self,
        number: u32,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        let field = self.table.numbered(number).ok_or_else(|| Error::custom(Malformed))?;
        if let Some(run) = Run::only(self.bytes).filter(|run| run.number == number) {
            let records = FieldRecords::new(&run);
            return FieldJson { field, records, style: self.style }.serialize(serializer);
        }

        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        let json = FieldJson::new(&fields, field, self.style);
        let is_scalar = field.shape == Shape::Optional && field.kind.as_message().is_none();
        if is_scalar
            && json.records.is_empty()
            && let Some(declared) = self.table.descriptor.get_field(number)
        {
            // In proto2, the field can specify its default.
            let default = Value::default_value_for_field(&declared);
            return write_default(&default, &field.kind, serializer);
        }
        json.serialize(serializer)
    }

    /// The same bytes, one level deeper.
    fn entered(&self) -> Self {
        Self { style: Style { depth: self.style.depth + 1, ..self.style }, ..*self }
    }

    #[inline(never)]
    fn write_fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        if !is_in_order(self.bytes, self.table) {
            return self.write_unordered_fields(map);
        }

        let mut rest = self.bytes;
        let mut fields = self.table.fields.iter();
        while let Some(run) = Run::take(&mut rest) {
            for field in fields.by_ref() {
                if field.number == run.number {
                    self.write_field(field, FieldRecords::new(&run), map)?;
                    break;
                }
                self.write_unset(field, map)?;
            }
        }
        fields.try_for_each(|field| self.write_unset(field, map))
    }

    #[inline(always)]
    fn write_unset<M: SerializeMap>(&self, field: &Field, map: &mut M) -> Result<(), M::Error> {
        match self.style.unset {
            Unset::Omit => Ok(()),
            Unset::Write => self.write_field(field, FieldRecords::default(), map),
        }
    }

    #[inline(never)]
    fn write_unordered_fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        for (field, records) in fields.of_each(&self.table.fields) {
            if self.style.unset == Unset::Write || !records.is_empty() {
                self.write_field(field, records, map)?;
            }
        }

        for extension in &self.table.extensions {
            let json = FieldJson::new(&fields, extension, self.style);
            if json.is_set() {
                map.serialize_entry(&extension.json_name, &json)?;
            }
        }
        Ok(())
    }

    #[inline(always)]
    fn write_field<M: SerializeMap>(
        &self,
        field: &Field,
        records: FieldRecords<'_, '_>,
        map: &mut M,
    ) -> Result<(), M::Error> {
        let json = FieldJson { field, records, style: self.style };
        let is_wanted = self.style.unset == Unset::Write && !field.is_omitted_if_unset;
        let name = match self.style.spelling.names {
            Names::Json => &field.json_name,
            Names::Proto => &field.name,
        };
        if (is_wanted && field.shape != Shape::Optional) || json.is_set() {
            map.serialize_entry(name, &json)
        } else if is_wanted {
            map.serialize_entry(name, &())
        } else {
            Ok(())
        }
    }

    #[inline(never)]
    fn write_any<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        let bytes_of =
            |number| fields.numbered(number).last().map_or(Ok(&[][..]), Content::message);
        let type_url =
            str::from_utf8(bytes_of(1).map_err(Error::custom)?).map_err(Error::custom)?;
        let bytes = bytes_of(2).map_err(Error::custom)?;
        if type_url.is_empty() && bytes.is_empty() {
            return Ok(());
        }

        let table = self.style.tables.packed_type(type_url).ok_or_else(|| {
            M::Error::custom(format_args!("the type `{type_url}` of an `Any` is unknown"))
        })?;
        let packed = EncodedJson { table, bytes, style: self.style };
        map.serialize_entry("@type", type_url)?;
        if table.form == Form::Fields {
            packed.write_fields(map)
        } else {
            map.serialize_entry("value", &packed)
        }
    }

    /// Writes a `Timestamp` or a `Duration`.
    #[inline(never)]
    fn write_time<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let is_timestamp = self.table.form == Form::Timestamp;
        let format = if is_timestamp { time::format_timestamp } else { time::format_duration };
        if let Some(text) = format(self.bytes, &mut time::Buffer::default()) {
            return serializer.serialize_str(text);
        }

        let message = DynamicMessage::decode(self.table.descriptor.clone(), self.bytes)
            .map_err(Error::custom)?;
        if has_invalid_nanos(&message) {
            return Err(Error::custom("`nanos` is out of range"));
        }
        message.serialize(serializer)
    }

    /// prost-reflect needs 70 times the length of short paths, so it gets one at a time.
    #[inline(never)]
    fn mask_text<E: Error>(&self) -> Result<String, E> {
        let mut text = String::new();
        for record in Records(self.bytes) {
            let record = record.map_err(E::custom)?;
            let mask = DynamicMessage::decode(self.table.descriptor.clone(), record.bytes);
            let mask = mask.map_err(E::custom)?;
            // Any other record is an unknown field.
            let paths = mask.get_field_by_name("paths");
            let Some(path) = paths.as_ref().and_then(|paths| paths.as_list()?.first()?.as_str())
            else {
                continue;
            };

            if !text.is_empty() {
                text.push(',');
            }
            match serde_json::to_value(&mask) {
                Ok(converted) => text.extend(converted.as_str()),
                Err(_) if self.style.spelling.writes_any_path => text.push_str(path),
                Err(error) => return Err(E::custom(error)),
            }
        }
        Ok(text)
    }
}

impl Serialize for EncodedJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let form = self.table.form;
        // prost's limit starts anew inside each `Any`, so the writer has to count too. Untyped JSON
        // contains no `Any`, and may be as deep as prost allows in the innermost one.
        let is_untyped = matches!(form, Form::Value | Form::Struct | Form::List);
        if self.style.depth >= if is_untyped { 2 * MAX_DEPTH } else { MAX_DEPTH } {
            return Err(Error::custom("the message is nested too deeply"));
        }

        let message = self.entered();
        match form {
            Form::Wrapper | Form::List => message.serialize_field(1, serializer),
            Form::Struct => message.write_struct(serializer),
            Form::Value => message.write_untyped(serializer),
            Form::Timestamp | Form::Duration => message.write_time(serializer),
            Form::FieldMask => serializer.serialize_str(&message.mask_text()?),
            Form::Fields | Form::Any => {
                let mut map = serializer.serialize_map(None)?;
                if form == Form::Any {
                    message.write_any(&mut map)?;
                } else {
                    message.write_fields(&mut map)?;
                }
                map.end()
            }
        }
    }
}

/// The JSON of one field. Without records, it has the default of its kind.
struct FieldJson<'a, 'w> {
    field: &'a Field,
    records: FieldRecords<'a, 'w>,
    style: Style<'a>,
}

impl<'a, 'w> FieldJson<'a, 'w> {
    fn new(fields: &'a Fields<'w>, field: &'a Field, style: Style<'a>) -> Self {
        Self { field, records: fields.of(field), style }
    }

    /// A malformed value counts as set, so that writing it reports the error.
    #[inline(always)]
    fn is_set(&self) -> bool {
        let kind = &self.field.kind;
        match self.field.shape {
            Shape::Optional | Shape::Map => !self.records.is_empty(),
            Shape::List | Shape::Packed => self.records.has_items(kind),
            Shape::Implicit => self.records.last().is_some_and(|last| !last.is_default(kind)),
        }
    }

    #[inline]
    fn write_message<S: Serializer>(
        &self,
        table: &Table,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        let bytes = self.records.merged().map_err(Error::custom)?;
        EncodedJson { table, bytes: &bytes, style: self.style }.serialize(serializer)
    }

    #[inline(never)]
    fn write_list<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let kind = &self.field.kind;
        let mut list = serializer.serialize_seq(Some(self.records.count_items(kind)))?;
        for item in self.records.items(kind) {
            let content = item.map_err(Error::custom)?;
            list.serialize_element(&ItemJson { content, field: self.field, style: self.style })?;
        }
        list.end()
    }

    #[inline(never)]
    fn write_map<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let style = self.style;
        let (key, field) = style.tables.key_and_value(self.field);
        // The keys are sorted, so that the same message always has the same text.
        let entries = self.entries(&key.kind).map_err(Error::custom)?;
        let mut map = serializer.serialize_map(Some(entries.len()))?;
        for (key, entry) in &entries {
            if let Some(Record { number: 2, content, .. }) = only_record(entry) {
                map.serialize_entry(key, &ItemJson { content, field, style })?;
            } else {
                // A message can be spread over several records, and a default needs none.
                let fields = Fields::new(entry).map_err(Error::custom)?;
                map.serialize_entry(key, &FieldJson::new(&fields, field, style))?;
            }
        }
        map.end()
    }

    /// The last entry for each key, sorted by key.
    fn entries(&self, key_kind: &Kind) -> Result<Vec<(Key<'w>, &'w [u8])>, Malformed> {
        let count = self.records.count_items(&self.field.kind);
        let mut entries = Vec::with_capacity(count.min(FIRST_ENTRIES));
        for (index, content) in self.records.contents().enumerate() {
            // Only different keys get more room, since a repeated one can take just two bytes.
            if entries.len() == entries.capacity() {
                keep_last_entries(&mut entries);
                entries.reserve_exact(entries.len().min(count - index));
            }
            let (key, rest) = split_entry(content.message()?)?;
            entries.push((Key::new(key, key_kind)?, rest));
        }
        keep_last_entries(&mut entries);
        Ok(entries)
    }
}

impl Serialize for FieldJson<'_, '_> {
    #[inline]
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { field, records, style } = *self;
        match (field.shape, style.tables.nested(field)) {
            (Shape::Map, _) => self.write_map(serializer),
            (Shape::List | Shape::Packed, _) => self.write_list(serializer),
            (_, Some(table)) => self.write_message(table, serializer),
            (_, None) => match records.last() {
                Some(content) => write_content(content, &field.kind, style.strings, serializer),
                None => write_default(&Value::default_value(&field.kind), &field.kind, serializer),
            },
        }
    }
}

/// The JSON of an item in a list, or of a scalar in a map.
struct ItemJson<'a> {
    content: Content<'a>,
    field: &'a Field,
    style: Style<'a>,
}

impl Serialize for ItemJson<'_> {
    #[inline(always)]
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { content, field, style } = *self;
        if let Some(table) = style.tables.nested(field) {
            let bytes = content.message().map_err(Error::custom)?;
            return EncodedJson { table, bytes, style }.serialize(serializer);
        }
        write_content(content, &field.kind, style.strings, serializer)
    }
}

/// Sorts the entries of one encoded map by key, and keeps the last one for each.
fn keep_last_entries(entries: &mut Vec<(Key<'_>, &[u8])>) {
    if !entries.is_sorted_by(|(left, _), (right, _)| left < right) {
        entries.sort_unstable_by_key(|&(key, rest)| (key, Reverse(rest.as_ptr())));
        entries.dedup_by_key(|(key, _)| *key);
    }
}

/// prost-types would print such a `Timestamp` or `Duration` as another, valid one.
fn has_invalid_nanos(message: &DynamicMessage) -> bool {
    let seconds = message.get_field_by_name("seconds").and_then(|value| value.as_i64());
    let nanos = message.get_field_by_name("nanos").and_then(|value| value.as_i32());
    let Some((seconds, nanos)) = seconds.zip(nanos) else { return false };
    if message.descriptor().name() == "Timestamp" {
        !time::NANOS.contains(&nanos)
    } else {
        seconds.signum() * i64::from(nanos) < 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::pool;

    /// Returns the JSON of an encoded `Struct`, and for how many entries its map gets room.
    fn write_struct(bytes: &[u8]) -> (serde_json::Value, usize) {
        let tables = Tables::new(&pool(&[]).unwrap());
        let table = tables.named("google.protobuf.Struct").unwrap();
        let json = EncodedJson::with_table(&tables, table, bytes, Unset::Omit);
        let fields = Fields::new(bytes).unwrap();
        let map = FieldJson::new(&fields, &table.fields[0], json.style);
        (serde_json::to_value(&json).unwrap(), map.entries(&Kind::String).unwrap().capacity())
    }

    #[test]
    fn repeated_keys_get_no_room() {
        let written = write_struct(&b"\x0a\x00".repeat(10 * FIRST_ENTRIES));
        assert_eq!(written, (serde_json::json!({ "": null }), FIRST_ENTRIES));
    }

    #[test]
    fn a_large_map_has_the_last_entry_for_each_key() {
        let keys = || (0..3000).map(|key| format!("{key:04}"));
        let entries = |flag: char| -> String {
            keys()
                .map(|key| ["\n\n\n\x04", &key, "\x12\x02\x20", &flag.to_string()].concat())
                .collect()
        };
        let expected: serde_json::Value = keys().map(|key| (key, true)).collect();
        assert_eq!(write_struct(entries('\x01').as_bytes()), (expected.clone(), 3000));
        let replaced = entries('\0').repeat(3) + &entries('\x01');
        let (json, capacity) = write_struct(replaced.as_bytes());
        assert_eq!(json, expected);
        assert!(capacity <= 6000, "{capacity}");
    }
}
