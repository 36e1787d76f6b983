//! Finds the records of each field in an encoded message, by the rules with which a decoder merges
//! them.

use std::borrow::Cow;

use prost_reflect::Kind;

use super::table::{Field, Table};
use super::wire::{Content, Malformed, Record, Records, packed_wire_type};

/// How many fields a message can set before its list of runs has to grow.
const USUAL_FIELDS: usize = 16;

/// An encoded message whose records are well-formed.
pub(super) struct Fields<'w> {
    /// They are sorted by number, and then by position.
    runs: Vec<Run<'w>>,
}

/// Consecutive records with the same number. Encoders write one run for each field, however long a
/// list is.
pub(super) struct Run<'w> {
    pub(super) number: u32,
    bytes: &'w [u8],
    count: usize,
    last: Content<'w>,
}

/// The records of one field.
#[derive(Clone, Copy, Default)]
pub(super) struct FieldRecords<'f, 'w>(&'f [Run<'w>]);

impl<'w> Fields<'w> {
    pub(super) fn new(message: &'w [u8]) -> Result<Self, Malformed> {
        let mut runs: Vec<Run<'w>> = Vec::with_capacity(USUAL_FIELDS.min(message.len() / 2));
        let mut rest = message;
        while !rest.is_empty() {
            runs.push(Run::take(&mut rest).ok_or(Malformed)?);
        }
        if !runs.is_sorted_by_key(|run| run.number) {
            runs.sort_unstable_by_key(|run| (run.number, run.position()));
        }
        Ok(Self { runs })
    }

    /// The numbers that have records, in ascending order.
    pub(super) fn numbers(&self) -> impl Iterator<Item = u32> {
        let fields = self.runs.chunk_by(|left, right| left.number == right.number);
        fields.filter_map(|runs| Some(runs.first()?.number))
    }

    pub(super) fn numbered(&self, number: u32) -> FieldRecords<'_, 'w> {
        let start = self.runs.partition_point(|run| run.number < number);
        let end = self.runs.partition_point(|run| run.number <= number);
        FieldRecords(self.runs.get(start..end).unwrap_or_default())
    }

    /// The records of a field, without those that a later member of its `oneof` replaces.
    pub(super) fn of(&self, field: &Field) -> FieldRecords<'_, 'w> {
        self.without_replaced(self.numbered(field.number).0, field)
    }

    /// Like [`of`](Self::of), in one pass over fields that are sorted by number.
    #[inline]
    pub(super) fn of_each<'f>(
        &'f self,
        fields: &'f [Field],
    ) -> impl Iterator<Item = (&'f Field, FieldRecords<'f, 'w>)> {
        let mut rest = self.runs.as_slice();
        fields.iter().map(
            #[inline(always)]
            move |field| {
                // Skip unknown fields and extensions.
                while let [run, later @ ..] = rest
                    && run.number < field.number
                {
                    rest = later;
                }
                let count = rest.iter().take_while(|run| run.number == field.number).count();
                let (runs, later) = rest.split_at(count);
                rest = later;
                if runs.is_empty() || field.alternatives.is_empty() {
                    return (field, FieldRecords(runs));
                }
                (field, self.without_replaced(runs, field))
            },
        )
    }

    fn without_replaced<'f>(&self, runs: &'f [Run<'w>], field: &Field) -> FieldRecords<'f, 'w> {
        if runs.is_empty() || runs.len() == self.runs.len() {
            return FieldRecords(runs);
        }

        let others = field.alternatives.iter().filter_map(|other| self.numbered(*other).0.last());
        let latest = others.map(Run::position).max();
        let replaced = runs.partition_point(|run| Some(run.position()) < latest);
        FieldRecords(runs.get(replaced..).unwrap_or_default())
    }
}

impl<'w> Run<'w> {
    /// Takes the run at the start of a message. Returns `None` if there is no well-formed one.
    #[inline(always)]
    pub(super) fn take(message: &mut &'w [u8]) -> Option<Self> {
        let mut records = Records(message);
        let Record { number, content: mut last, bytes } = records.take_record()?;
        let mut length = bytes.len();
        let mut count = 1;
        // A key's first byte has the lowest four bits of the number, so most runs end at once.
        let has_same_bits = |(next, first): (&u8, &u8)| (next ^ first) & 0b0111_1000 == 0;
        while records.0.first().zip(bytes.first()).is_some_and(has_same_bits)
            && let Some(record) = records.take_record()
            && record.number == number
        {
            length += record.bytes.len();
            count += 1;
            last = record.content;
        }
        Some(Self { number, bytes: message.split_off(..length)?, count, last })
    }

    /// Returns the run of a message that sets exactly one field.
    #[inline]
    pub(super) fn only(mut message: &'w [u8]) -> Option<Self> {
        Self::take(&mut message).filter(|_| message.is_empty())
    }

    /// Orders the runs of one message.
    fn position(&self) -> *const u8 {
        self.bytes.as_ptr()
    }
}

impl<'f, 'w> FieldRecords<'f, 'w> {
    #[inline]
    pub(super) fn new(run: &'f Run<'w>) -> Self {
        Self(std::slice::from_ref(run))
    }

    pub(super) fn is_empty(self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn contents(self) -> impl Iterator<Item = Content<'w>> {
        let mut runs = self.0.iter();
        let mut records = Records(&[]);
        std::iter::from_fn(
            #[inline(always)]
            move || {
                if records.0.is_empty() {
                    records = Records(runs.next()?.bytes);
                }
                Some(records.take_record()?.content)
            },
        )
    }

    /// The value of a scalar.
    #[inline]
    pub(super) fn last(self) -> Option<Content<'w>> {
        Some(self.0.last()?.last)
    }

    /// The encoding of a message, which may be spread over several records.
    #[inline(always)]
    pub(super) fn merged(self) -> Result<Cow<'w, [u8]>, Malformed> {
        if let [Run { count: 1, last, .. }] = self.0 {
            return last.message().map(Cow::Borrowed);
        }
        let mut parts = self.contents().map(Content::message);
        let mut merged = Cow::Borrowed(parts.next().transpose()?.unwrap_or_default());
        for part in parts {
            merged.to_mut().extend_from_slice(part?);
        }
        Ok(merged)
    }

    /// Returns true if a list isn't empty. A packed record can be.
    pub(super) fn has_items(self, kind: &Kind) -> bool {
        !self.is_empty() && (packed_wire_type(kind).is_none() || self.items(kind).next().is_some())
    }

    /// The length of a list.
    pub(super) fn count_items(self, kind: &Kind) -> usize {
        match packed_wire_type(kind) {
            Some(_) => self.items(kind).count(),
            None => self.0.iter().map(|run| run.count).sum(),
        }
    }

    /// The items of a list. Each record may be packed or not, whatever the field specifies.
    pub(super) fn items(self, kind: &Kind) -> impl Iterator<Item = Result<Content<'w>, Malformed>> {
        let wire_type = packed_wire_type(kind);
        let mut contents = self.contents();
        let mut packed: &[u8] = &[];
        std::iter::from_fn(move || {
            while packed.is_empty() {
                match contents.next()? {
                    Content::Delimited(bytes) if wire_type.is_some() => packed = bytes,
                    item => return Some(Ok(item)),
                }
            }
            let item = Content::take(&mut packed, wire_type? as u32);
            if item.is_none() {
                packed = &[];
            }
            Some(item.ok_or(Malformed))
        })
    }
}

/// Returns true if a message can be written run by run, without [`Fields`]: its records are
/// well-formed and in the order of the table's fields, and none replaces a `oneof`'s member.
/// Unknown fields may follow, if their numbers are higher.
pub(super) fn is_in_order(message: &[u8], table: &Table) -> bool {
    let is_added_field = |number| {
        table.extensions.is_empty() && table.fields.last().is_none_or(|last| last.number < number)
    };
    let mut fields = table.fields.as_slice();
    let mut oneofs = 0;
    for record in Records(message) {
        let Ok(record) = record else { return false };
        while let [field, later @ ..] = fields
            && field.number < record.number
        {
            fields = later;
        }
        match fields.first() {
            Some(field) if field.number == record.number && oneofs & field.oneof_bit == 0 => {
                oneofs |= field.oneof_bit;
            }
            None if is_added_field(record.number) => {}
            _ => return false,
        }
    }
    true
}

/// Returns the record of a message that has exactly one.
#[inline(always)]
pub(super) fn only_record(message: &[u8]) -> Option<Record<'_>> {
    Records(message).take_record().filter(|record| record.bytes.len() == message.len())
}

/// Returns the key of a map's entry, and a part of the entry with all records of its value.
#[inline]
pub(super) fn split_entry(entry: &[u8]) -> Result<(Option<Content<'_>>, &[u8]), Malformed> {
    let mut records = Records(entry);
    if let Some(Record { number: 1, content, .. }) = records.take_record()
        && only_record(records.0).is_some_and(|value| value.number == 2)
    {
        return Ok((Some(content), records.0));
    }
    Ok((Fields::new(entry)?.numbered(1).last(), entry))
}
