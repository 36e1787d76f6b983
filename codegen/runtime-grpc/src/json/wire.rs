//! The [binary encoding](https://protobuf.dev/programming-guides/encoding/) of messages, one record
//! at a time.

use std::fmt;

use prost::bytes::Buf as _;
use prost::encoding::{
    DecodeContext, WireType, decode_key, decode_varint, encode_key, encode_varint, skip_field,
};
use prost_reflect::{ExtensionDescriptor, FieldDescriptor, Kind, Value};

/// What the encoding needs to know about a field or an extension.
pub(crate) struct Field {
    pub(crate) number: u32,
    pub(crate) kind: Kind,
    pub(crate) shape: Shape,
    pub(crate) is_group: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Shape {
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

/// The two descriptors have the same methods, but no common trait.
macro_rules! field_from {
    ($($descriptor:ty),*) => { $(
        impl From<&$descriptor> for Field {
            fn from(field: &$descriptor) -> Self {
                let shape = match field {
                    _ if field.is_map() => Shape::Map,
                    _ if field.is_list() && field.is_packed() => Shape::Packed,
                    _ if field.is_list() => Shape::List,
                    _ if field.supports_presence() => Shape::Optional,
                    _ => Shape::Implicit,
                };
                let is_group = field.is_group();
                Self { number: field.number(), kind: field.kind(), shape, is_group }
            }
        }
    )* };
}

field_from!(FieldDescriptor, ExtensionDescriptor);

/// Bytes that are no encoding of their message.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Malformed;

impl fmt::Display for Malformed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the encoding of a message is invalid")
    }
}

#[derive(Clone, Copy)]
pub(crate) struct Record<'w> {
    pub(crate) number: u32,
    pub(crate) content: Content<'w>,
    /// The whole record, with its number.
    pub(crate) bytes: &'w [u8],
}

#[derive(Clone, Copy)]
pub(crate) enum Content<'w> {
    Varint(u64),
    Fixed32(u32),
    Fixed64(u64),
    Delimited(&'w [u8]),
    Group(&'w [u8]),
}

/// The records of a message. They end after an error.
#[derive(Clone)]
pub(crate) struct Records<'w>(pub(crate) &'w [u8]);

impl<'w> Records<'w> {
    /// For bytes that this crate has encoded itself, or has checked before.
    pub(crate) fn trusted(bytes: &'w [u8]) -> impl Iterator<Item = Record<'w>> {
        Self(bytes).map_while(Result::ok)
    }
}

impl<'w> Iterator for Records<'w> {
    type Item = Result<Record<'w>, Malformed>;

    fn next(&mut self) -> Option<Self::Item> {
        let all = std::mem::take(&mut self.0);
        if all.is_empty() {
            return None;
        }

        let mut rest = all;
        let record = decode_key(&mut rest).ok().and_then(|(number, wire_type)| {
            let content = Content::take(&mut rest, number, wire_type)?;
            self.0 = rest;
            Some(Record { number, content, bytes: all.get(..all.len() - rest.len())? })
        });
        Some(record.ok_or(Malformed))
    }
}

impl<'w> Content<'w> {
    /// Takes the content from the start of `bytes`. The number is that of the record.
    pub(crate) fn take(bytes: &mut &'w [u8], number: u32, wire_type: WireType) -> Option<Self> {
        match wire_type {
            WireType::Varint => decode_varint(bytes).ok().map(Self::Varint),
            WireType::ThirtyTwoBit => bytes.try_get_u32_le().ok().map(Self::Fixed32),
            WireType::SixtyFourBit => bytes.try_get_u64_le().ok().map(Self::Fixed64),
            WireType::LengthDelimited => {
                let length = usize::try_from(decode_varint(bytes).ok()?).ok()?;
                bytes.split_off(..length).map(Self::Delimited)
            }
            WireType::StartGroup => take_group(bytes, number).map(Self::Group),
            WireType::EndGroup => None,
        }
    }

    /// The records of a nested message.
    pub(crate) fn message(self) -> Result<&'w [u8], Malformed> {
        match self {
            Self::Delimited(bytes) | Self::Group(bytes) => Ok(bytes),
            Self::Varint(_) | Self::Fixed32(_) | Self::Fixed64(_) => Err(Malformed),
        }
    }

    /// The value of any kind but a message.
    #[expect(clippy::cast_possible_truncation, reason = "the encoding specifies it")]
    pub(crate) fn scalar(self, kind: &Kind) -> Result<Value, Malformed> {
        Ok(match (kind, self) {
            (Kind::Bool, Self::Varint(bits)) => Value::Bool(bits != 0),
            (Kind::Enum(_), Self::Varint(bits)) => Value::EnumNumber((bits as u32).cast_signed()),
            (Kind::Int32, Self::Varint(bits)) => Value::I32((bits as u32).cast_signed()),
            (Kind::Int64, Self::Varint(bits)) | (Kind::Sfixed64, Self::Fixed64(bits)) => {
                Value::I64(bits.cast_signed())
            }
            (Kind::Uint32, Self::Varint(bits)) => Value::U32(bits as u32),
            (Kind::Uint64, Self::Varint(bits)) | (Kind::Fixed64, Self::Fixed64(bits)) => {
                Value::U64(bits)
            }
            (Kind::Sint32, Self::Varint(bits)) => {
                Value::I32(from_zigzag(u64::from(bits as u32)) as i32)
            }
            (Kind::Sint64, Self::Varint(bits)) => Value::I64(from_zigzag(bits)),
            (Kind::Fixed32, Self::Fixed32(bits)) => Value::U32(bits),
            (Kind::Sfixed32, Self::Fixed32(bits)) => Value::I32(bits.cast_signed()),
            (Kind::Float, Self::Fixed32(bits)) => Value::F32(f32::from_bits(bits)),
            (Kind::Double, Self::Fixed64(bits)) => Value::F64(f64::from_bits(bits)),
            (Kind::String, Self::Delimited(bytes)) => {
                Value::String(str::from_utf8(bytes).map_err(|_| Malformed)?.to_owned())
            }
            (Kind::Bytes, Self::Delimited(bytes)) => Value::Bytes(bytes.to_vec().into()),
            _ => return Err(Malformed),
        })
    }

    /// The inverse of [`scalar`](Self::scalar); `None` for a message, a list or a map.
    pub(crate) fn of(value: &'w Value, kind: &Kind) -> Option<Self> {
        Some(match (value, kind) {
            (Value::Bool(value), _) => Self::Varint(u64::from(*value)),
            (Value::I32(value), Kind::Sint32) => Self::Varint(to_zigzag(i64::from(*value))),
            (Value::I32(value), Kind::Sfixed32) => Self::Fixed32(value.cast_unsigned()),
            (Value::I32(value) | Value::EnumNumber(value), _) => {
                Self::Varint(i64::from(*value).cast_unsigned())
            }
            (Value::I64(value), Kind::Sint64) => Self::Varint(to_zigzag(*value)),
            (Value::I64(value), Kind::Sfixed64) => Self::Fixed64(value.cast_unsigned()),
            (Value::I64(value), _) => Self::Varint(value.cast_unsigned()),
            (Value::U32(value), Kind::Fixed32) => Self::Fixed32(*value),
            (Value::U32(value), _) => Self::Varint(u64::from(*value)),
            (Value::U64(value), Kind::Fixed64) => Self::Fixed64(*value),
            (Value::U64(value), _) => Self::Varint(*value),
            (Value::F32(value), _) => Self::Fixed32(value.to_bits()),
            (Value::F64(value), _) => Self::Fixed64(value.to_bits()),
            (Value::String(text), _) => Self::Delimited(text.as_bytes()),
            (Value::Bytes(bytes), _) => Self::Delimited(bytes),
            (Value::Message(_) | Value::List(_) | Value::Map(_), _) => return None,
        })
    }

    /// Appends a record.
    pub(crate) fn push(self, number: u32, out: &mut Vec<u8>) {
        let wire_type = match self {
            Self::Varint(_) => WireType::Varint,
            Self::Fixed32(_) => WireType::ThirtyTwoBit,
            Self::Fixed64(_) => WireType::SixtyFourBit,
            Self::Delimited(_) => WireType::LengthDelimited,
            Self::Group(_) => WireType::StartGroup,
        };
        encode_key(number, wire_type, out);
        self.push_bare(out);
        if wire_type == WireType::StartGroup {
            encode_key(number, WireType::EndGroup, out);
        }
    }

    /// Appends the content without a number, as an item of a packed list.
    pub(crate) fn push_bare(self, out: &mut Vec<u8>) {
        match self {
            Self::Varint(bits) => encode_varint(bits, out),
            Self::Fixed32(bits) => out.extend_from_slice(&bits.to_le_bytes()),
            Self::Fixed64(bits) => out.extend_from_slice(&bits.to_le_bytes()),
            Self::Delimited(bytes) => {
                encode_varint(bytes.len() as u64, out);
                out.extend_from_slice(bytes);
            }
            Self::Group(bytes) => out.extend_from_slice(bytes),
        }
    }
}

/// A record whose content is being appended.
#[must_use]
pub(crate) enum OpenRecord {
    Delimited { start: usize },
    Group { number: u32 },
}

impl OpenRecord {
    pub(crate) fn delimited(number: u32, out: &mut Vec<u8>) -> Self {
        encode_key(number, WireType::LengthDelimited, out);
        // Most lengths take one byte, and then nothing has to be moved.
        out.push(0);
        Self::Delimited { start: out.len() }
    }

    /// The record for a message in this field.
    pub(crate) fn of(field: &Field, out: &mut Vec<u8>) -> Self {
        if !field.is_group {
            return Self::delimited(field.number, out);
        }
        encode_key(field.number, WireType::StartGroup, out);
        Self::Group { number: field.number }
    }

    pub(crate) fn close(self, out: &mut Vec<u8>) {
        match self {
            Self::Group { number } => encode_key(number, WireType::EndGroup, out),
            Self::Delimited { start } => {
                let length = out.len() - start;
                if let (Ok(short @ ..0x80), Some(place)) =
                    (u8::try_from(length), out.get_mut(start - 1))
                {
                    *place = short;
                    return;
                }
                let mut prefix = Vec::new();
                encode_varint(length as u64, &mut prefix);
                out.splice(start - 1..start, prefix);
            }
        }
    }
}

/// The wire type of the items in a packed list; `None` if they cannot be packed.
pub(crate) fn packed_wire_type(kind: &Kind) -> Option<WireType> {
    match kind {
        Kind::String | Kind::Bytes | Kind::Message(_) => None,
        Kind::Float | Kind::Fixed32 | Kind::Sfixed32 => Some(WireType::ThirtyTwoBit),
        Kind::Double | Kind::Fixed64 | Kind::Sfixed64 => Some(WireType::SixtyFourBit),
        _ => Some(WireType::Varint),
    }
}

/// Takes the records of a group, and skips its end.
fn take_group<'w>(bytes: &mut &'w [u8], number: u32) -> Option<&'w [u8]> {
    let all = *bytes;
    loop {
        let length = all.len() - bytes.len();
        match decode_key(bytes).ok()? {
            (ended, WireType::EndGroup) if ended == number => return all.get(..length),
            (inner, wire_type) => {
                skip_field(wire_type, inner, bytes, DecodeContext::default()).ok()?;
            }
        }
    }
}

fn to_zigzag(value: i64) -> u64 {
    ((value << 1) ^ (value >> 63)).cast_unsigned()
}

fn from_zigzag(bits: u64) -> i64 {
    (bits >> 1).cast_signed() ^ -(bits & 1).cast_signed()
}
