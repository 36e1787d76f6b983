//! The [binary encoding](https://protobuf.dev/programming-guides/encoding/) of messages, one record
//! at a time.

#![cfg_attr(not(feature = "serde"), allow(dead_code, reason = "only ProtoJSON needs all of it"))]
#![expect(clippy::cast_possible_truncation, reason = "varints are split into bytes")]
#![expect(clippy::inline_always, reason = "records then stay in registers, and matches merge")]

use std::fmt;

use prost::encoding::{
    DecodeContext, WireType, decode_key, encode_varint, encoded_len_varint, skip_field,
};

// Wire types, as the lowest three bits of a record's key.
const VARINT: u8 = WireType::Varint as u8;
const DELIMITED: u8 = WireType::LengthDelimited as u8;
const FIXED_32: u8 = WireType::ThirtyTwoBit as u8;
const FIXED_64: u8 = WireType::SixtyFourBit as u8;
const START_GROUP: u8 = WireType::StartGroup as u8;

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
    /// For bytes that this crate has encoded itself, or that a decoder checks too.
    pub(crate) fn trusted(bytes: &'w [u8]) -> impl Iterator<Item = Record<'w>> {
        Self(bytes).flatten()
    }

    /// The number of the next record, or 0 if there's none.
    #[inline(always)]
    pub(crate) fn number(&self) -> u32 {
        match *self.0 {
            [] => 0,
            [key @ ..0x80, ..] => u32::from(key >> 3),
            _ => take_key(&mut { self.0 }).map_or(0, |key| key >> 3),
        }
    }

    /// Takes the next record, if it's well-formed and has this number.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(crate) fn take_numbered(&mut self, number: u32) -> Option<Content<'w>> {
        // Most records are short strings and messages, whose key and length take one byte each.
        let [first, ref rest @ ..] = *self.0 else { return None };
        if let [length @ ..0x80, ref rest @ ..] = *rest
            && Some(first) == short_key(number)
        {
            let (bytes, rest) = rest.split_at_checked(length.into())?;
            self.0 = rest;
            return Some(Content::Delimited(bytes));
        }

        let mut rest = self.0;
        let key = take_key(&mut rest).filter(|key| key >> 3 == number)?;
        let content = Content::take(&mut rest, key)?;
        self.0 = rest;
        Some(content)
    }

    /// Fails unless all records have been taken.
    #[inline(always)]
    pub(crate) fn finish(self) -> Result<(), Malformed> {
        if self.0.is_empty() { Ok(()) } else { Err(Malformed) }
    }
}

impl<'w> Iterator for Records<'w> {
    type Item = Result<Record<'w>, Malformed>;

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn next(&mut self) -> Option<Self::Item> {
        let message = Some(self.0).filter(|message| !message.is_empty())?;
        let number = self.number();
        let Some(content) = self.take_numbered(number).filter(|_| number != 0) else {
            self.0 = &[];
            return Some(Err(Malformed));
        };
        Some(Ok(Record { number, content, bytes: &message[..message.len() - self.0.len()] }))
    }
}

impl<'w> Content<'w> {
    /// Takes the content that follows a record's key from the start of `bytes`.
    #[inline(always)]
    pub(crate) fn take(bytes: &mut &'w [u8], key: u32) -> Option<Self> {
        match (key & 7) as u8 {
            DELIMITED => take_delimited(bytes).map(Self::Delimited),
            VARINT => take_varint(bytes).map(Self::Varint),
            FIXED_64 => {
                Some(Self::Fixed64(u64::from_le_bytes(*bytes.split_off(..8)?.first_chunk()?)))
            }
            FIXED_32 => {
                Some(Self::Fixed32(u32::from_le_bytes(*bytes.split_off(..4)?.first_chunk()?)))
            }
            START_GROUP => {
                let (records, rest) = split_group(bytes, key >> 3)?;
                *bytes = rest;
                Some(Self::Group(records))
            }
            _ => None,
        }
    }

    /// The records of a nested message.
    pub(crate) fn message(self) -> Result<&'w [u8], Malformed> {
        match self {
            Self::Delimited(bytes) | Self::Group(bytes) => Ok(bytes),
            Self::Varint(_) | Self::Fixed32(_) | Self::Fixed64(_) => Err(Malformed),
        }
    }

    /// Appends a record.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(crate) fn push(self, number: u32, out: &mut Vec<u8>) {
        if let Self::Delimited(bytes) = self
            && let Some(key) = short_key(number)
            && bytes.len() < 0x80
        {
            out.extend_from_slice(&[key, bytes.len() as u8]);
            out.extend_from_slice(bytes);
            return;
        }

        let wire_type = match self {
            Self::Varint(_) => WireType::Varint,
            Self::Fixed32(_) => WireType::ThirtyTwoBit,
            Self::Fixed64(_) => WireType::SixtyFourBit,
            Self::Delimited(_) => WireType::LengthDelimited,
            Self::Group(_) => WireType::StartGroup,
        };
        push_key(number, wire_type, out);
        self.push_bare(out);
        if wire_type == WireType::StartGroup {
            push_key(number, WireType::EndGroup, out);
        }
    }

    /// Appends the content without a number, as an item of a packed list.
    #[inline(always)]
    pub(crate) fn push_bare(self, out: &mut Vec<u8>) {
        match self {
            Self::Varint(bits) => push_varint(bits, out),
            Self::Fixed32(bits) => out.extend_from_slice(&bits.to_le_bytes()),
            Self::Fixed64(bits) => out.extend_from_slice(&bits.to_le_bytes()),
            Self::Delimited(bytes) => {
                push_varint(bytes.len() as u64, out);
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
    #[inline(always)]
    pub(crate) fn delimited(number: u32, out: &mut Vec<u8>) -> Self {
        // Most lengths take one byte, and then nothing has to be moved.
        if let Some(key) = short_key(number) {
            out.extend_from_slice(&[key, 0]);
        } else {
            push_key(number, WireType::LengthDelimited, out);
            out.push(0);
        }
        Self::Delimited { start: out.len() }
    }

    pub(crate) fn group(number: u32, out: &mut Vec<u8>) -> Self {
        push_key(number, WireType::StartGroup, out);
        Self::Group { number }
    }

    /// The record for a message in this field.
    #[cfg(feature = "rest")]
    pub(crate) fn of(field: &prost_reflect::FieldDescriptor, out: &mut Vec<u8>) -> Self {
        let open = if field.is_group() { Self::group } else { Self::delimited };
        open(field.number(), out)
    }

    #[inline(always)]
    pub(crate) fn close(self, out: &mut Vec<u8>) {
        match self {
            Self::Group { number } => push_key(number, WireType::EndGroup, out),
            Self::Delimited { start } => match (out.len() - start, out.get_mut(start - 1)) {
                (short @ ..0x80, Some(place)) => *place = short as u8,
                _ => insert_length(start, out),
            },
        }
    }
}

/// Moves the content at `start` to make room for a length of several bytes.
#[inline(never)]
fn insert_length(start: usize, out: &mut Vec<u8>) {
    let end = out.len();
    let length = (end - start) as u64;
    let added = encoded_len_varint(length) - 1;
    out.resize(end + added, 0);
    out.copy_within(start..end, start + added);
    let mut prefix = &mut out[start - 1..];
    encode_varint(length, &mut prefix);
}

/// The key of a string or a message, if it takes one byte.
#[inline(always)]
fn short_key(number: u32) -> Option<u8> {
    (number < 16).then_some((number as u8) << 3 | DELIMITED)
}

#[inline]
fn push_key(number: u32, wire_type: WireType, out: &mut Vec<u8>) {
    push_varint(u64::from(number) << 3 | wire_type as u64, out);
}

/// Appends a varint, which `push` does faster than prost's `BufMut`.
#[inline]
fn push_varint(mut value: u64, out: &mut Vec<u8>) {
    while value >= 0x80 {
        out.push(value as u8 | 0x80);
        value >>= 7;
    }
    out.push(value as u8);
}

#[inline(always)]
fn take_key(bytes: &mut &[u8]) -> Option<u32> {
    u32::try_from(take_varint(bytes)?).ok()
}

/// Takes a length, and then as many bytes.
#[inline(always)]
pub(crate) fn take_delimited<'w>(bytes: &mut &'w [u8]) -> Option<&'w [u8]> {
    let length = usize::try_from(take_varint(bytes)?).ok()?;
    bytes.split_off(..length)
}

#[inline(always)]
pub(crate) fn take_varint(bytes: &mut &[u8]) -> Option<u64> {
    if let [short @ ..0x80, ref rest @ ..] = **bytes {
        *bytes = rest;
        return Some(short.into());
    }
    let (value, length) = long_varint(bytes);
    *bytes = bytes.get(length..)?;
    Some(value)
}

/// Returns a varint and its length, which is out of bounds if it's malformed. Unlike an `Option`,
/// the pair is returned in registers.
#[inline(never)]
fn long_varint(bytes: &[u8]) -> (u64, usize) {
    let mut value = 0;
    for index in 0..10 {
        let Some(&byte) = bytes.get(index) else { break };
        value |= u64::from(byte & 0x7f) << (7 * index);
        // The tenth byte only has room for one bit.
        if byte < 0x80 && (index < 9 || byte < 2) {
            return (value, index + 1);
        }
    }
    (0, usize::MAX)
}

/// Returns the records of a group, and what follows its end.
#[cold]
fn split_group(bytes: &[u8], number: u32) -> Option<(&[u8], &[u8])> {
    let mut rest = bytes;
    loop {
        let records = bytes.get(..bytes.len() - rest.len())?;
        match decode_key(&mut rest).ok()? {
            (ended, WireType::EndGroup) if ended == number => return Some((records, rest)),
            (inner, wire_type) => {
                skip_field(wire_type, inner, &mut rest, DecodeContext::default()).ok()?;
            }
        }
    }
}
