//! Converts the encoding of a message to JSON text.
//!
//! The writer follows the records in the order in which prost writes them. If it finds any others,
//! it starts over, and lets [`merge`] put each message into that order first.
//!
//! Each value is followed by a comma, and a closing bracket replaces the last one.

mod scalar;
mod well_known;

use std::borrow::Cow;
use std::fmt;

use encoding_rs::Encoding;

pub(super) use self::scalar::{key_text, push_number};
use self::scalar::{push_key, push_scalar};
use super::fields::{Entries, Scalar, is_zero, merge, packed_wire_type};
use super::table::{Field, Form, Shape, Table, Tables};
use super::{MAX_DEPTH, Names};
use crate::wire::{Content, Malformed, Records};

/// The treatment of fields that are not set.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Unset {
    /// They have no property, which is the canonical form.
    #[default]
    Omit,
    /// As in grpc-gateway, they are `null` if they have presence, and else their default. Fields of
    /// a `oneof`, `optional` fields of proto3 and a server's `INPUT_ONLY` fields are omitted.
    Write,
}

/// The departures from the canonical form that a REST server can choose.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Style {
    pub(crate) unset: Unset,
    pub(crate) names: Names,
    /// ProtoJSON has no form for a path such as `labels.myKey` or `address_2` in a `FieldMask`.
    /// With this, it is written as it is, instead of being an error.
    pub(crate) writes_any_path: bool,
}

/// The reason why a message has no JSON.
#[derive(Debug)]
pub struct WriteError(Box<str>);

type WriteResult<T = ()> = Result<T, WriteError>;

impl WriteError {
    #[cold]
    pub(super) fn new(reason: impl fmt::Display) -> Self {
        Self(reason.to_string().into())
    }
}

impl From<Malformed> for WriteError {
    fn from(error: Malformed) -> Self {
        Self::new(error)
    }
}

impl fmt::Display for WriteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Writes one message.
pub(crate) struct Writer<'t> {
    tables: &'t Tables,
    style: Style,
    out: Vec<u8>,
    /// The number of messages around the current value.
    depth: usize,
    merges: bool,
}

impl<'t> Writer<'t> {
    /// The text will be appended to `out`.
    pub(crate) fn new(tables: &'t Tables, style: Style, out: Vec<u8>) -> Self {
        Self { tables, style, out, depth: 0, merges: false }
    }

    /// Writes a message, or only the field with this number, which has its default if it's unset.
    pub(crate) fn write(
        mut self,
        table: &Table,
        number: Option<u32>,
        bytes: &[u8],
    ) -> WriteResult<Vec<u8>> {
        let attempt = |writer: &mut Self| match number {
            Some(number) => writer.only_field(table, number, &writer.ordered(table, bytes)?),
            None => writer.message(table, bytes),
        };
        let start = self.out.len();
        if attempt(&mut self).is_err() {
            self.out.truncate(start);
            self.depth = 0;
            self.merges = true;
            attempt(&mut self)?;
        }
        // Checking the UTF-8 of all strings at once is much cheaper than checking each.
        if Encoding::utf8_valid_up_to(&self.out) < self.out.len() {
            return Err(Malformed.into());
        }
        Ok(self.out)
    }

    fn ordered<'w>(&self, table: &Table, bytes: &'w [u8]) -> Result<Cow<'w, [u8]>, Malformed> {
        if self.merges { merge(self.tables, table, bytes) } else { Ok(Cow::Borrowed(bytes)) }
    }

    #[inline(always)]
    fn message(&mut self, table: &Table, bytes: &[u8]) -> WriteResult {
        if self.merges || self.depth >= MAX_DEPTH {
            return self.unusual_message(table, bytes);
        }
        self.ordered_message(table, bytes)
    }

    #[cold]
    fn unusual_message(&mut self, table: &Table, bytes: &[u8]) -> WriteResult {
        // prost's limit starts anew inside each `Any`, so the writer has to count too. Untyped JSON
        // contains no `Any`, and may be as deep as prost allows in the innermost one.
        let is_untyped = matches!(table.form, Form::Value | Form::OnlyField);
        if self.depth >= if is_untyped { 2 * MAX_DEPTH } else { MAX_DEPTH } {
            return Err(WriteError::new("the message is nested too deeply"));
        }
        self.ordered_message(table, &self.ordered(table, bytes)?)
    }

    #[inline(always)]
    fn ordered_message(&mut self, table: &Table, bytes: &[u8]) -> WriteResult {
        self.depth += 1;
        match table.form {
            Form::Fields => {
                self.out.push(b'{');
                self.fields(table, bytes)
            }
            Form::Any => self.any(bytes),
            Form::Value => self.untyped(table, bytes),
            Form::OnlyField => self.only_field(table, 1, bytes),
            Form::Timestamp | Form::Duration => self.time(table.form, bytes),
            Form::FieldMask => self.mask(bytes),
        }?;
        self.depth -= 1;
        Ok(())
    }

    /// Writes the properties of a message, and closes their object.
    #[inline(never)]
    fn fields(&mut self, table: &Table, bytes: &[u8]) -> WriteResult {
        let mut records = Records(bytes);
        let mut previous = 0;
        let mut next = records.number();
        for field in &table.fields {
            let has_record = next == field.number;
            let is_wanted = self.style.unset == Unset::Write && !field.is_omitted_if_unset;
            if !has_record && !is_wanted {
                continue;
            }
            // This is a second member of a `oneof`.
            if has_record && std::mem::replace(&mut previous, field.rank) == field.rank {
                return Err(Malformed.into());
            }

            let start = self.out.len();
            field.labels[self.style.names as usize].push(&mut self.out);
            if !has_record && field.shape == Shape::Optional {
                self.out.extend_from_slice(b"null,");
            } else if self.field(field, &mut records)? || is_wanted {
                self.out.push(b',');
            } else {
                self.out.truncate(start);
            }
            next = records.number();
        }
        close(b'}', &mut self.out);
        Ok(records.finish()?)
    }

    /// Writes the value of one field in place of its message.
    #[inline(never)]
    fn only_field(&mut self, table: &Table, number: u32, bytes: &[u8]) -> WriteResult {
        let mut records = Records(bytes);
        for field in &table.fields {
            if field.number == number {
                self.field(field, &mut records)?;
            } else {
                while records.take_numbered(field.number).is_some() {}
            }
        }
        Ok(records.finish()?)
    }

    /// Takes the records of a field, and writes its value or its default. Returns true if it's set.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn field(&mut self, field: &Field, records: &mut Records<'_>) -> WriteResult<bool> {
        match field.shape {
            Shape::Implicit | Shape::Optional => {
                let content = records.take_numbered(field.number);
                let has_presence = field.shape == Shape::Optional;
                let is_set = content.is_some_and(|one| has_presence || !is_zero(one, &field.kind));
                self.single(field, content).map(|()| is_set)
            }
            Shape::List | Shape::Packed => self.list(field, records),
            Shape::Map => self.map(field, records),
        }
    }

    /// Writes one value, which is the default if there's no content.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn single(&mut self, field: &Field, content: Option<Content<'_>>) -> WriteResult {
        if let Some(table) = self.tables.nested(field) {
            return self.message(table, content.map_or(Ok(&[][..]), Content::message)?);
        }
        push_scalar(field, Scalar::new(field, content)?, &mut self.out);
        Ok(())
    }

    /// Each record may be packed or not, whatever the field specifies.
    #[inline(never)]
    fn list(&mut self, field: &Field, records: &mut Records<'_>) -> WriteResult<bool> {
        let wire_type = packed_wire_type(&field.kind);
        self.out.push(b'[');
        while let Some(content) = records.take_numbered(field.number) {
            let (Some(wire_type), Content::Delimited(mut packed)) = (wire_type, content) else {
                self.single(field, Some(content))?;
                self.out.push(b',');
                continue;
            };
            while !packed.is_empty() {
                let item = Content::take(&mut packed, wire_type as u32).ok_or(Malformed)?;
                push_scalar(field, Scalar::new(field, Some(item))?, &mut self.out);
                self.out.push(b',');
            }
        }
        Ok(close(b']', &mut self.out))
    }

    /// The keys are sorted, so that the same message always has the same text.
    #[inline(never)]
    fn map(&mut self, field: &Field, records: &mut Records<'_>) -> WriteResult<bool> {
        let (key_field, value_field) = self.tables.key_and_value(field);
        let entries = Entries::take(records, field.number, key_field)?;
        // A dropped entry might have had another key in a later record.
        if entries.repeated.is_some() && !self.merges {
            return Err(Malformed.into());
        }

        self.out.push(b'{');
        for (key, entry) in entries.list {
            push_key(key_field, key, &mut self.out);
            self.out.push(b':');

            let mut entry = Records(entry);
            entry.take_numbered(key_field.number);
            self.single(value_field, entry.take_numbered(value_field.number))?;
            entry.finish()?;
            self.out.push(b',');
        }
        Ok(close(b'}', &mut self.out))
    }
}

/// Ends an array or an object whose values are each followed by a comma. Returns true if it has any.
#[inline(always)]
pub(super) fn close(bracket: u8, out: &mut Vec<u8>) -> bool {
    let has_values = out.pop_if(|last| *last == b',').is_some();
    out.push(bracket);
    has_values
}
