//! The meaning of an encoded message's records: the values of scalars, and the rules by which a
//! decoder merges several records for one field or one key.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::BTreeMap;

use prost::encoding::WireType;
use prost_reflect::{Kind, Value};

use super::table::{Field, Shape, Table, Tables};
use crate::wire::{Content, Malformed, Records};

/// How many entries of a map are collected before those with repeated keys are first dropped.
const FIRST_ENTRIES: usize = 1024;

/// A decoded value. Unlike prost-reflect's `Value`, it borrows strings and bytes.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub(super) enum Scalar<'w> {
    /// Its UTF-8 hasn't been checked.
    String(&'w [u8]),
    Bytes(&'w [u8]),
    Bool(bool),
    /// An integer of 32 bits, with or without a sign.
    Short(i64),
    I64(i64),
    U64(u64),
    F32(f32),
    F64(f64),
    EnumNumber(i32),
}

/// The entries of a map, sorted by key, with the last one for each key.
#[derive(Default)]
pub(super) struct Entries<'w> {
    /// Each key with its whole entry.
    pub(super) list: Vec<(Scalar<'w>, &'w [u8])>,
    /// False if the records had this order already.
    pub(super) is_changed: bool,
    /// A key that had several records.
    pub(super) repeated: Option<Scalar<'w>>,
}

impl<'w> Scalar<'w> {
    /// Decodes the record of a field that isn't a message. Without one, the field has its default.
    #[expect(clippy::cast_possible_truncation, reason = "the encoding specifies it")]
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn new(field: &'w Field, content: Option<Content<'w>>) -> Result<Self, Malformed> {
        use Content::{Delimited, Fixed32, Fixed64, Varint};

        let Some(content) = content else { return Self::from_value(&field.default) };
        Ok(match (&field.kind, content) {
            (Kind::String, Delimited(text)) => Self::String(text),
            (Kind::Bytes, Delimited(bytes)) => Self::Bytes(bytes),
            (Kind::Bool, Varint(bits)) => Self::Bool(bits != 0),
            (Kind::Enum(_), Varint(bits)) => Self::EnumNumber(bits as i32),
            (Kind::Int32, Varint(bits)) => Self::Short((bits as i32).into()),
            (Kind::Uint32, Varint(bits)) => Self::Short((bits as u32).into()),
            (Kind::Sint32, Varint(bits)) => Self::Short(from_zigzag((bits as u32).into())),
            (Kind::Fixed32, Fixed32(bits)) => Self::Short(bits.into()),
            (Kind::Sfixed32, Fixed32(bits)) => Self::Short(bits.cast_signed().into()),
            (Kind::Int64, Varint(bits)) | (Kind::Sfixed64, Fixed64(bits)) => {
                Self::I64(bits.cast_signed())
            }
            (Kind::Uint64, Varint(bits)) | (Kind::Fixed64, Fixed64(bits)) => Self::U64(bits),
            (Kind::Sint64, Varint(bits)) => Self::I64(from_zigzag(bits)),
            (Kind::Float, Fixed32(bits)) => Self::F32(f32::from_bits(bits)),
            (Kind::Double, Fixed64(bits)) => Self::F64(f64::from_bits(bits)),
            _ => return Err(Malformed),
        })
    }

    fn from_value(value: &'w Value) -> Result<Self, Malformed> {
        Ok(match value {
            Value::String(text) => Self::String(text.as_bytes()),
            Value::Bytes(bytes) => Self::Bytes(bytes),
            Value::Bool(value) => Self::Bool(*value),
            Value::I32(value) => Self::Short((*value).into()),
            Value::U32(value) => Self::Short((*value).into()),
            Value::I64(value) => Self::I64(*value),
            Value::U64(value) => Self::U64(*value),
            Value::F32(value) => Self::F32(*value),
            Value::F64(value) => Self::F64(*value),
            Value::EnumNumber(value) => Self::EnumNumber(*value),
            Value::Message(_) | Value::List(_) | Value::Map(_) => return Err(Malformed),
        })
    }
}

impl<'w> Entries<'w> {
    /// Takes the records of the map with this number. An entry's `key` must be its first record.
    #[inline(always)]
    pub(super) fn take<'m: 'w>(
        records: &mut Records<'m>,
        number: u32,
        key: &'w Field,
    ) -> Result<Self, Malformed> {
        let mut entries = Self::default();
        while let Some(entry) = records.take_numbered(number) {
            if entries.list.len() == entries.list.capacity() {
                entries.make_room(records.clone());
            }
            let entry = entry.message()?;
            entries.list.push((Scalar::new(key, Records(entry).take_numbered(key.number))?, entry));
        }
        entries.sort();
        Ok(entries)
    }

    /// Only different keys get more room, since a repeated one can take just two bytes.
    fn make_room(&mut self, later: Records<'_>) {
        let mut room = self.list.len().max(8);
        if room >= FIRST_ENTRIES {
            self.sort();
            room = 1 + later.take(self.list.len()).count();
        }
        self.list.reserve_exact(room);
    }

    fn sort(&mut self) {
        if self.list.is_sorted_by(|(left, _), (right, _)| left < right) {
            return;
        }
        self.is_changed = true;
        self.list.sort_unstable_by(|(left, left_entry), (right, right_entry)| {
            let by_key = left.partial_cmp(right).unwrap_or(Ordering::Equal);
            by_key.then(right_entry.as_ptr().cmp(&left_entry.as_ptr()))
        });
        self.list.dedup_by(|(earlier, _), (kept, _)| {
            let is_repeated = earlier == kept;
            self.repeated = self.repeated.or(is_repeated.then_some(*kept));
            is_repeated
        });
    }
}

/// Returns the same message as prost would write it: with its fields in the table's order, one
/// record for a single value, one member of each `oneof`, and no unknown fields. The messages
/// inside it stay as they are, except for the entries of maps.
#[cold]
pub(super) fn merge<'w>(
    tables: &Tables,
    table: &Table,
    message: &'w [u8],
) -> Result<Cow<'w, [u8]>, Malformed> {
    let is_joined = |field: &Field| field.shape.is_single() && field.kind.as_message().is_some();

    let mut by_rank = BTreeMap::new();
    for record in Records(message) {
        let record = record?;
        let Some(field) = table.numbered(record.number) else { continue };
        let (earlier, kept) = by_rank.entry(field.rank).or_insert((field, Vec::new()));
        if earlier.number != field.number || (field.shape.is_single() && !is_joined(field)) {
            *earlier = field;
            kept.clear();
        }
        match tables.nested(field) {
            Some(entry) if field.shape == Shape::Map => {
                let entry = merge(tables, entry, record.content.message()?)?;
                Content::Delimited(&entry).push(field.number, kept);
            }
            _ if is_joined(field) => kept.extend_from_slice(record.content.message()?),
            _ => kept.extend_from_slice(record.bytes),
        }
    }

    let mut merged = Vec::with_capacity(message.len());
    for (field, kept) in by_rank.into_values() {
        if is_joined(field) {
            Content::Delimited(&kept).push(field.number, &mut merged);
        } else {
            merged.extend(kept);
        }
    }
    // Otherwise, each level of a deep message would hold a copy.
    Ok(if merged == message { Cow::Borrowed(message) } else { Cow::Owned(merged) })
}

/// Returns true if this is the zero or empty value of a kind, which needs no record.
#[inline(always)]
pub(super) fn is_zero(content: Content<'_>, kind: &Kind) -> bool {
    match content {
        Content::Delimited(bytes) | Content::Group(bytes) => bytes.is_empty(),
        Content::Varint(bits) => bits == 0,
        // prost also omits `-0.0`.
        Content::Fixed32(bits) => bits << u8::from(matches!(kind, Kind::Float)) == 0,
        Content::Fixed64(bits) => bits << u8::from(matches!(kind, Kind::Double)) == 0,
    }
}

/// The wire type of the items in a packed list; `None` if they cannot be packed.
pub(super) fn packed_wire_type(kind: &Kind) -> Option<WireType> {
    match kind {
        Kind::String | Kind::Bytes | Kind::Message(_) => None,
        Kind::Float | Kind::Fixed32 | Kind::Sfixed32 => Some(WireType::ThirtyTwoBit),
        Kind::Double | Kind::Fixed64 | Kind::Sfixed64 => Some(WireType::SixtyFourBit),
        _ => Some(WireType::Varint),
    }
}

fn from_zigzag(bits: u64) -> i64 {
    (bits >> 1).cast_signed() ^ -(bits & 1).cast_signed()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::pool;

    /// Returns the last byte of each entry in a `Struct`, and for how many entries it gets room.
    fn entries(bytes: &[u8]) -> (Vec<Option<u8>>, usize) {
        let tables = Tables::new(&pool(&[]).unwrap());
        let map = &tables.named("google.protobuf.Struct").unwrap().fields[0];
        let key = tables.key_and_value(map).0;
        let list = Entries::take(&mut Records(bytes), 1, key).unwrap().list;
        (list.iter().map(|(_, entry)| entry.last().copied()).collect(), list.capacity())
    }

    #[test]
    fn repeated_keys_get_no_room() {
        assert_eq!(entries(&b"\x0a\x00".repeat(10 * FIRST_ENTRIES)), (vec![None], FIRST_ENTRIES));
    }

    #[test]
    fn a_large_map_has_the_last_entry_for_each_key() {
        let map = |flag: char| -> String {
            let entries = (0..3000).map(|key| format!("\n\n\n\x04{key:04}\x12\x02\x20{flag}"));
            entries.collect::<Vec<_>>().concat()
        };
        let (flags, capacity) = entries((map('\0').repeat(3) + &map('\x01')).as_bytes());
        assert_eq!(flags, [Some(1); 3000]);
        assert!(capacity <= 6001, "{capacity}");
    }
}
