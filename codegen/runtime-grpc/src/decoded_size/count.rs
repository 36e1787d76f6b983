//! Adds up the memory for the records of an encoded message.

use prost::encoding::{DecodeContext, WireType, decode_key, skip_field};

use super::layout::{Content, Field, Layouts};
use crate::wire;

/// prost refuses messages from a depth of 100.
const MAX_DEPTH: usize = 128;

pub(super) enum Refusal {
    TooLarge,
    /// Such a message cannot be left to prost, which decodes a value that overruns its holder
    /// before it notices that.
    Malformed,
}

/// Returns the bytes that the message allocates.
pub(super) fn count(
    layouts: &Layouts,
    message: usize,
    mut encoded: &[u8],
    limit: usize,
) -> Result<usize, Refusal> {
    let mut counter = Counter { layouts, left: limit, depth: 0 };
    counter.message(message, &mut encoded, End::OfBytes)?;
    Ok(limit - counter.left)
}

struct Counter<'l> {
    layouts: &'l Layouts,
    left: usize,
    depth: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    OfBytes,
    OfGroup,
}

/// Consecutive values of one field. Encoders write one run for each field, however long a list is.
#[derive(Default)]
struct Run {
    number: u32,
    items: usize,
}

impl Counter<'_> {
    /// Takes the records of a message.
    fn message(&mut self, message: usize, bytes: &mut &[u8], expected: End) -> Result<(), Refusal> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(Refusal::Malformed);
        }

        let mut run = Run::default();
        let end = loop {
            if bytes.is_empty() {
                break End::OfBytes;
            }
            let (number, wire_type) = decode_key(bytes).map_err(|_| Refusal::Malformed)?;
            if wire_type == WireType::EndGroup {
                break End::OfGroup;
            }
            let Some(field) = self.layouts.field(message, number) else {
                skip(bytes, number, wire_type)?;
                continue;
            };

            if run.number != number {
                run = Run { number, items: 0 };
            }
            let items = self.values(field.content, bytes, number, wire_type)?;
            self.spend(field, &mut run, items)?;
        };

        self.depth -= 1;
        if end == expected { Ok(()) } else { Err(Refusal::Malformed) }
    }

    /// Takes the content of a record, and returns the number of its values.
    fn values(
        &mut self,
        content: Content,
        bytes: &mut &[u8],
        number: u32,
        wire_type: WireType,
    ) -> Result<usize, Refusal> {
        match (content, wire_type) {
            (Content::Message(inner), WireType::LengthDelimited) => {
                self.message(inner, &mut take_delimited(bytes)?, End::OfBytes).map(|()| 1)
            }
            (Content::Message(inner), WireType::StartGroup) => {
                self.message(inner, bytes, End::OfGroup).map(|()| 1)
            }
            (Content::Fixed(size), WireType::LengthDelimited) => {
                Ok(take_delimited(bytes)?.len() / size)
            }
            // Only the last byte of a varint lacks the highest bit.
            (Content::Varint, WireType::LengthDelimited) => {
                Ok(take_delimited(bytes)?.iter().filter(|byte| **byte < 0x80).count())
            }
            _ => skip(bytes, number, wire_type).map(|()| 1),
        }
    }

    fn spend(&mut self, field: &Field, run: &mut Run, items: usize) -> Result<(), Refusal> {
        let capacity = |items: usize| if items == 0 { 0 } else { items.max(field.first_items) };
        let more = capacity(run.items + items) - capacity(run.items);
        run.items += items;

        let left = self.left.checked_sub(more.saturating_mul(field.item_size));
        self.left = left.ok_or(Refusal::TooLarge)?;
        Ok(())
    }
}

fn take_delimited<'b>(bytes: &mut &'b [u8]) -> Result<&'b [u8], Refusal> {
    wire::take_delimited(bytes).ok_or(Refusal::Malformed)
}

fn skip(bytes: &mut &[u8], number: u32, wire_type: WireType) -> Result<(), Refusal> {
    skip_field(wire_type, number, bytes, DecodeContext::default()).map_err(|_| Refusal::Malformed)
}
