//! Writes `Struct` and `Value`, with shortcuts for the encoding that prost gives them.

use prost_reflect::Kind;
use serde::Serializer;
use serde::ser::{Error, Serialize as _};

use super::scalar::write_untyped_number;
use super::{EncodedJson, FieldJson, ItemJson};
use crate::json::document::USUAL_PROPERTIES;
use crate::json::fields::{Fields, only_record};
use crate::json::wire::{Content, DELIMITED, Malformed, Records, take_delimited};

impl EncodedJson<'_> {
    /// Writes a `google.protobuf.Struct`.
    #[inline(never)]
    pub(super) fn write_struct<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let style = self.style;
        let value = self.table.numbered(1).map(|map| style.tables.key_and_value(map).1);
        match (value.and_then(|value| style.tables.nested(value)), sorted_entries(self.bytes)) {
            (Some(table), Some(entries)) => serializer.collect_map(
                entries.into_iter().map(|(key, bytes)| (key, EncodedJson { table, bytes, style })),
            ),
            _ => self.serialize_field(1, serializer),
        }
    }

    /// Writes a `google.protobuf.Value`.
    #[inline(always)]
    pub(super) fn write_untyped<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match only_record(self.bytes).map(|record| (record.number, record.content)) {
            Some((1, _)) => serializer.serialize_none(),
            Some((2, Content::Fixed64(bits))) => {
                write_untyped_number(f64::from_bits(bits), serializer)
            }
            Some((3, Content::Delimited(text))) => serializer
                .serialize_str(str::from_utf8(text).map_err(|_| Error::custom(Malformed))?),
            Some((number @ 4..=6, content)) => {
                let field = self.table.numbered(number).ok_or_else(|| Error::custom(Malformed))?;
                ItemJson { content, field, style: self.style }.serialize(serializer)
            }
            _ => self.write_merged_untyped(serializer),
        }
    }

    #[inline(never)]
    fn write_merged_untyped<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        let mut members = fields.numbers().filter_map(|number| self.table.numbered(number));
        let set = members.find_map(|member| {
            Some(FieldJson::new(&fields, member, self.style)).filter(FieldJson::is_set)
        });
        let Some(json) = set.filter(|json| json.field.kind.as_enum().is_none()) else {
            return serializer.serialize_none();
        };
        match json.records.last() {
            Some(Content::Fixed64(bits)) if json.field.kind == Kind::Double => {
                write_untyped_number(f64::from_bits(bits), serializer)
            }
            _ => json.serialize(serializer),
        }
    }
}

/// Returns the keys and values of a `Struct`, if the keys ascend and each entry has just those two.
fn sorted_entries(mut message: &[u8]) -> Option<Vec<(&str, &[u8])>> {
    let mut entries: Vec<(&str, _)> = Vec::with_capacity(USUAL_PROPERTIES);
    while !message.is_empty() {
        // The list at most doubles, since the remaining records may all have the same key.
        if entries.len() == entries.capacity() {
            entries.reserve_exact(Records(message).take(entries.len()).count());
        }
        let mut entry = take_field(&mut message, 1)?;
        let key = str::from_utf8(take_field(&mut entry, 1)?).ok()?;
        let value = take_field(&mut entry, 2)?;
        if !entry.is_empty() || entries.last().is_some_and(|(last, _)| *last >= key) {
            return None;
        }
        entries.push((key, value));
    }
    Some(entries)
}

/// Takes a string or a message, if the next record has this number.
#[inline(always)]
fn take_field<'w>(message: &mut &'w [u8], number: u8) -> Option<&'w [u8]> {
    *message = message.strip_prefix(&[number << 3 | DELIMITED])?;
    take_delimited(message)
}
