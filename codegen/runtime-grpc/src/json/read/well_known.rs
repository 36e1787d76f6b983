//! Reads the well-known types that have a syntax of their own.

use std::borrow::Cow;

use super::{REPEATED, ReadError, ReadResult, Reader, Unknown};
use crate::json::parser::{Parser, Token};
use crate::json::snake_case;
use crate::json::table::{Form, Table};
use crate::json::time::{parse_duration, parse_timestamp};
use crate::wire::{Content, OpenRecord};

impl<'t> Reader<'t> {
    pub(super) fn any(&mut self, json: &mut Parser<'_>) -> ReadResult {
        let invalid_type = |reason| ReadError::new(reason).inside("@type");
        let mut inside = *json;
        inside.open(b'{')?;
        let Some(position) = self.find_type_url(*json)? else {
            let is_skipped = self.unknown == Unknown::Ignore || inside.peek() == b'}';
            return if is_skipped { json.skip() } else { Err(invalid_type("expected a string")) };
        };
        let Token::String(type_url) = json.moved_to(position).token()? else {
            return Err(invalid_type("expected a string"));
        };
        let packed = self.tables.packed_type(&type_url);
        let packed = packed.ok_or_else(|| invalid_type("unknown type"))?;
        Content::Delimited(type_url.as_bytes()).push(1, &mut self.out);

        let start = self.out.len();
        let record = OpenRecord::delimited(2, &mut self.out);
        let content = self.out.len();
        // For prost, the packed message is only bytes, and its limit starts anew when it's unpacked.
        let depth = std::mem::take(&mut self.depth);
        let is_in_any = std::mem::replace(&mut self.is_in_any, true);
        self.packed(packed, json, position)?;
        self.is_in_any = is_in_any;
        self.depth = depth;

        if self.out.len() == content {
            self.out.truncate(start);
        } else {
            record.close(&mut self.out);
        }
        Ok(())
    }

    /// Looks ahead for the `@type` of the next object. The same pass finds those of all inner
    /// objects, so that deep nesting doesn't multiply the work.
    fn find_type_url(&mut self, mut json: Parser<'_>) -> ReadResult<Option<usize>> {
        let start = json.position();
        if !self.type_urls.contains_key(&start) {
            json.skip_with(&mut |object, name, value| {
                if name == "@type" {
                    self.type_urls.insert(object, value);
                }
            })?;
        }
        Ok(self.type_urls.remove(&start))
    }

    /// Appends the fields of the message in an `Any`.
    fn packed(&mut self, packed: &'t Table, json: &mut Parser<'_>, type_url: usize) -> ReadResult {
        // Go writes `Empty` in the property `value`, and other languages write no property.
        let is_empty = packed.descriptor.full_name() == "google.protobuf.Empty";
        if packed.form == Form::Fields && !is_empty {
            return self.fields(packed, json, Some(type_url));
        }

        let start = self.out.len();
        let mut has_value = false;
        json.open(b'{')?;
        while let Some(name) = json.next_name()? {
            if name != "value" {
                self.skip_unknown(packed, &name, json, Some(type_url))?;
                continue;
            }
            if std::mem::replace(&mut has_value, true) && self.unknown == Unknown::RejectLosses {
                return Err(ReadError::new(REPEATED).inside(name));
            }
            self.out.truncate(start);
            self.message(packed, json).map_err(|error| error.inside(name))?;
        }
        if has_value || is_empty {
            return Ok(());
        }
        Err(ReadError::new("expected the property `value`"))
    }

    /// Appends the field of a `google.protobuf.Value`.
    #[inline(never)]
    pub(super) fn untyped(&mut self, table: &'t Table, json: &mut Parser<'_>) -> ReadResult {
        let index = match json.peek() {
            b'n' => 0,
            b'"' => 2,
            b't' | b'f' => 3,
            b'{' => 4,
            b'[' => 5,
            _ => 1,
        };
        table.fields.get(index).map_or(Ok(()), |field| self.single(field, json))
    }

    /// Appends the field of a wrapper, a `Struct` or a `ListValue`.
    #[inline(never)]
    pub(super) fn only_field(&mut self, table: &'t Table, json: &mut Parser<'_>) -> ReadResult {
        table.fields.first().map_or(Ok(()), |field| self.value(field, json))
    }

    /// Appends the fields of a `Timestamp` or a `Duration`.
    #[inline(never)]
    pub(super) fn time(&mut self, form: Form, json: &mut Parser<'_>) -> ReadResult {
        let text = string(json)?;
        let (seconds, nanos) = if form == Form::Timestamp {
            parse_timestamp(&text).ok_or("expected a timestamp such as `2024-05-06T09:08:07Z`")
        } else {
            parse_duration(&text).ok_or("expected a duration such as `1.5s`")
        }
        .map_err(ReadError::new)?;

        for (number, value) in [(1, seconds), (2, nanos.into())] {
            if value != 0 {
                Content::Varint(value.cast_unsigned()).push(number, &mut self.out);
            }
        }
        Ok(())
    }

    /// Appends the paths of a `FieldMask`.
    pub(super) fn mask(&mut self, json: &mut Parser<'_>) -> ReadResult {
        let text = string(json)?;
        if text.contains('_') {
            return Err(ReadError::new("invalid field mask"));
        }
        for path in text.split(',').filter(|path| !path.is_empty()) {
            Content::Delimited(snake_case(path).as_bytes()).push(1, &mut self.out);
            self.check_size()?;
        }
        Ok(())
    }
}

#[inline(always)]
fn string<'j>(json: &mut Parser<'j>) -> ReadResult<Cow<'j, str>> {
    if json.peek() == b'"' { json.string() } else { Err(json.mismatch("a string")) }
}
