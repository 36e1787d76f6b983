//! Writes the well-known types that have a syntax of their own.

use counterpart_core::json_text::strings::push_value;
use prost_reflect::Kind;

use super::{WriteError, WriteResult, Writer, close, push_number};
use crate::json::table::{Form, Table};
use crate::json::{IMPRECISE, camel_case, time};
use crate::wire::{Content, Malformed, Records};

impl Writer<'_> {
    #[inline(never)]
    pub(super) fn any(&mut self, bytes: &[u8]) -> WriteResult {
        let mut records = Records(bytes);
        let [type_url, value] = [1, 2]
            .map(|number| records.take_numbered(number).map_or(Ok(&[][..]), Content::message));
        records.finish()?;
        let type_url = str::from_utf8(type_url?).map_err(|_| Malformed)?;
        let value = value?;
        if type_url.is_empty() && value.is_empty() {
            self.out.extend_from_slice(b"{}");
            return Ok(());
        }

        let table = self.tables.packed_type(type_url).ok_or_else(|| {
            WriteError::new(format_args!("the type `{type_url}` of an `Any` is unknown"))
        })?;
        self.out.extend_from_slice(br#"{"@type":"#);
        push_value(&mut self.out, type_url.as_bytes());
        self.out.push(b',');
        if table.form == Form::Fields {
            return self.fields(table, &self.ordered(table, value)?);
        }

        self.out.extend_from_slice(br#""value":"#);
        self.message(table, value)?;
        close(b'}', &mut self.out);
        Ok(())
    }

    /// Writes a `google.protobuf.Value`.
    #[inline(never)]
    pub(super) fn untyped(&mut self, table: &Table, bytes: &[u8]) -> WriteResult {
        let mut records = Records(bytes);
        let field = table.fields.get((records.number() as usize).wrapping_sub(1));
        let content = field.and_then(|field| records.take_numbered(field.number));
        records.finish()?;
        match (field, content) {
            (Some(field), Some(Content::Fixed64(bits))) if matches!(field.kind, Kind::Double) => {
                return self.untyped_number(f64::from_bits(bits));
            }
            (Some(field), _) => return self.single(field, content),
            (None, _) => self.out.extend_from_slice(b"null"),
        }
        Ok(())
    }

    /// Writes a whole number without `.0`, as Go does, since typed readers refuse that for an
    /// integer.
    fn untyped_number(&mut self, number: f64) -> WriteResult {
        /// The numbers that an `i64` or a `u64` can hold.
        const INTEGERS: std::ops::Range<f64> =
            -9_223_372_036_854_774_784.0..1.844_674_407_370_955_2e19;

        if !number.is_finite() {
            return Err(WriteError::new(
                "a `google.protobuf.Value` has a number that isn't finite",
            ));
        }
        #[expect(clippy::cast_possible_truncation, reason = "the result is compared")]
        let whole = number as i64;
        // As an integer, `-0.0` would lose its sign.
        #[expect(clippy::cast_precision_loss, reason = "only small numbers are compared")]
        if number.abs() < IMPRECISE && (whole as f64).to_bits() == number.to_bits() {
            push_number(whole, &mut self.out);
        } else if number.abs() >= IMPRECISE && INTEGERS.contains(&number) {
            // Like Go, `to_string` fills up the shortest digits with zeros.
            self.out.extend_from_slice(number.to_string().as_bytes());
        } else {
            push_number(number, &mut self.out);
        }
        Ok(())
    }

    /// Writes a `Timestamp` or a `Duration`.
    #[inline(never)]
    pub(super) fn time(&mut self, form: Form, bytes: &[u8]) -> WriteResult {
        let mut records = Records(bytes);
        let mut take = |number| match records.take_numbered(number) {
            None => Ok(0),
            Some(Content::Varint(bits)) => Ok(bits.cast_signed()),
            Some(_) => Err(Malformed),
        };
        let seconds = take(1)?;
        #[expect(clippy::cast_possible_truncation, reason = "the encoding specifies it")]
        let nanos = take(2)? as i32;
        records.finish()?;

        let format =
            if form == Form::Timestamp { time::format_timestamp } else { time::format_duration };
        let mut buffer = time::Buffer::default();
        let text = format(seconds, nanos, &mut buffer);
        let text = text.ok_or_else(|| WriteError::new("`seconds` or `nanos` is out of range"))?;
        push_value(&mut self.out, text);
        Ok(())
    }

    /// Writes a `FieldMask`.
    #[inline(never)]
    pub(super) fn mask(&mut self, bytes: &[u8]) -> WriteResult {
        let mut records = Records(bytes);
        let mut text = Vec::new();
        while let Some(path) = records.take_numbered(1) {
            let path = path.message()?;
            if !text.is_empty() {
                text.push(b',');
            }
            if has_camel_case(path) {
                text.extend(camel_case(path));
            } else if self.style.writes_any_path {
                text.extend(path);
            } else {
                return Err(WriteError::new("a `FieldMask` has a path without a form in JSON"));
            }
        }
        push_value(&mut self.out, &text);
        Ok(records.finish()?)
    }
}

/// Returns false if a reader couldn't restore the path from its camel case.
fn has_camel_case(path: &[u8]) -> bool {
    !path.iter().any(u8::is_ascii_uppercase)
        && path
            .array_windows()
            .all(|pair| matches!(pair, [b'_', b'a'..=b'z' | b'.']) || pair[0] != b'_')
}
