//! Finds the records of each field in an encoded message, by the rules with which a decoder merges
//! them.

use std::borrow::Cow;

use prost_reflect::Kind;

use super::table::Field;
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
struct Run<'w> {
    number: u32,
    start: usize,
    bytes: &'w [u8],
    count: usize,
    last: Content<'w>,
}

/// The records of one field.
#[derive(Clone, Copy)]
pub(super) struct FieldRecords<'f, 'w>(&'f [Run<'w>]);

impl<'w> Fields<'w> {
    pub(super) fn new(message: &'w [u8]) -> Result<Self, Malformed> {
        let mut runs: Vec<Run<'w>> = Vec::with_capacity(USUAL_FIELDS.min(message.len() / 2));
        let mut start = 0;
        for record in Records(message) {
            let Record { number, content, bytes } = record?;
            let end = start + bytes.len();
            match runs.last_mut().filter(|run| run.number == number) {
                Some(run) => {
                    run.bytes = message.get(run.start..end).ok_or(Malformed)?;
                    run.count += 1;
                    run.last = content;
                }
                None => runs.push(Run { number, start, bytes, count: 1, last: content }),
            }
            start = end;
        }
        if !runs.is_sorted_by_key(|run| run.number) {
            runs.sort_unstable_by_key(|run| (run.number, run.start));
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
    pub(super) fn of_each<'f>(
        &'f self,
        fields: &'f [Field],
    ) -> impl Iterator<Item = (&'f Field, FieldRecords<'f, 'w>)> {
        let mut rest = self.runs.as_slice();
        fields.iter().map(move |field| {
            // Skip unknown fields and extensions.
            while let [run, later @ ..] = rest
                && run.number < field.number
            {
                rest = later;
            }
            let count = rest.iter().position(|run| run.number != field.number);
            let (runs, later) = rest.split_at(count.unwrap_or(rest.len()));
            rest = later;
            (
                field,
                if field.oneof.is_some() {
                    self.without_replaced(runs, field)
                } else {
                    FieldRecords(runs)
                },
            )
        })
    }

    fn without_replaced<'f>(&self, runs: &'f [Run<'w>], field: &Field) -> FieldRecords<'f, 'w> {
        if runs.is_empty() || runs.len() == self.runs.len() {
            return FieldRecords(runs);
        }

        let others = field.alternatives.iter().filter_map(|other| self.numbered(*other).0.last());
        let latest = others.map(|run| run.start).max();
        let replaced = runs.partition_point(|run| Some(run.start) < latest);
        FieldRecords(runs.get(replaced..).unwrap_or_default())
    }
}

impl<'w> FieldRecords<'_, 'w> {
    pub(super) fn is_empty(self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn contents(self) -> impl Iterator<Item = Content<'w>> {
        let mut runs = self.0.iter();
        let mut records = Records(&[]);
        std::iter::from_fn(move || {
            if records.0.is_empty() {
                records = Records(runs.next()?.bytes);
            }
            Some(records.next()?.ok()?.content)
        })
    }

    /// The value of a scalar.
    #[inline]
    pub(super) fn last(self) -> Option<Content<'w>> {
        Some(self.0.last()?.last)
    }

    /// The encoding of a message, which may be spread over several records.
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
            let item = Content::take(&mut packed, 0, wire_type?);
            if item.is_none() {
                packed = &[];
            }
            Some(item.ok_or(Malformed))
        })
    }
}

/// Finds a scalar in a small message such as a map entry, without allocating.
pub(super) fn last_content(message: &[u8], number: u32) -> Result<Option<Content<'_>>, Malformed> {
    let mut last = None;
    for record in Records(message) {
        let record = record?;
        if record.number == number {
            last = Some(record.content);
        }
    }
    Ok(last)
}
