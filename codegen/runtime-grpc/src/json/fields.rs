//! Finds the records of each field in an encoded message, by the rules with which a decoder merges
//! them.

use std::borrow::Cow;

use prost_reflect::{FieldDescriptor, Kind};

use super::wire::{Content, Malformed, Records, packed_wire_type};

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
}

/// The records of one field.
#[derive(Clone, Copy)]
pub(super) struct FieldRecords<'f, 'w>(&'f [Run<'w>]);

impl<'w> Fields<'w> {
    pub(super) fn new(message: &'w [u8]) -> Result<Self, Malformed> {
        let mut runs: Vec<Run<'w>> = Vec::new();
        let mut start = 0;
        for record in Records(message) {
            let record = record?;
            let end = start + record.bytes.len();
            match runs.last_mut().filter(|run| run.number == record.number) {
                Some(run) => run.bytes = message.get(run.start..end).ok_or(Malformed)?,
                None => runs.push(Run { number: record.number, start, bytes: record.bytes }),
            }
            start = end;
        }
        runs.sort_unstable_by_key(|run| (run.number, run.start));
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
    pub(super) fn of(&self, field: &FieldDescriptor) -> FieldRecords<'_, 'w> {
        let FieldRecords(runs) = self.numbered(field.number());
        let has_rivals = !runs.is_empty() && runs.len() < self.runs.len();
        let Some(oneof) = has_rivals.then(|| field.containing_oneof()).flatten() else {
            return FieldRecords(runs);
        };

        let others = oneof.fields().filter(|other| other != field);
        let latest =
            others.filter_map(|other| Some(self.numbered(other.number()).0.last()?.start)).max();
        let replaced = runs.partition_point(|run| Some(run.start) < latest);
        FieldRecords(runs.get(replaced..).unwrap_or_default())
    }
}

impl<'w> FieldRecords<'_, 'w> {
    pub(super) fn is_empty(self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn contents(self) -> impl Iterator<Item = Content<'w>> {
        self.0.iter().flat_map(|run| Records::trusted(run.bytes)).map(|record| record.content)
    }

    /// The value of a scalar.
    pub(super) fn last(self) -> Option<Content<'w>> {
        Records::trusted(self.0.last()?.bytes).last().map(|record| record.content)
    }

    /// The encoding of a message, which may be spread over several records.
    pub(super) fn merged(self) -> Result<Cow<'w, [u8]>, Malformed> {
        let mut parts = self.contents().map(Content::message);
        let mut merged = Cow::Borrowed(parts.next().transpose()?.unwrap_or_default());
        for part in parts {
            merged.to_mut().extend_from_slice(part?);
        }
        Ok(merged)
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
