//! Splits an encoded message into its records.

use prost::encoding::{DecodeContext, WireType, decode_key, decode_varint, key_len, skip_field};

/// One occurrence of a field.
pub(super) struct Record<'m> {
    pub(super) number: u32,
    pub(super) wire_type: WireType,
    /// The value, without a length prefix or the end of a group.
    pub(super) content: &'m [u8],
    /// The whole record, with its key.
    pub(super) bytes: &'m [u8],
}

impl<'m> Record<'m> {
    /// Takes the first record. Returns `None` if there's none, or if it's malformed.
    pub(super) fn take(message: &mut &'m [u8]) -> Option<Self> {
        // prost would allocate an error.
        if message.is_empty() {
            return None;
        }

        let mut rest = *message;
        let (number, wire_type) = decode_key(&mut rest).ok()?;
        let value = rest;
        skip_field(wire_type, number, &mut rest, DecodeContext::default()).ok()?;

        let end_of_group = if wire_type == WireType::StartGroup { key_len(number) } else { 0 };
        let mut content = value.get(..value.len().checked_sub(rest.len() + end_of_group)?)?;
        if wire_type == WireType::LengthDelimited {
            decode_varint(&mut content).ok()?;
        }
        let bytes = message.split_off(..message.len() - rest.len())?;
        Some(Self { number, wire_type, content, bytes })
    }
}
