//! Reads the well-known types that have a syntax of their own.

use prost::Message as _;
use prost_reflect::{DynamicMessage, MessageDescriptor};

use super::{Encoder, ReadError, Unknown};
use crate::json::MAX_DEPTH;
use crate::json::document::{Json, Object, checked_text};
use crate::json::table::{Form, Table};
use crate::json::time::{parse_duration, parse_timestamp};
use crate::json::wire::{Content, OpenRecord};

impl Encoder<'_> {
    pub(super) fn any(&mut self, object: Object<'_>) -> Result<(), ReadError> {
        let type_url = match object.get("@type") {
            Some(Json::String(type_url)) => type_url,
            None if object.is_empty() || self.unknown == Unknown::Ignore => return Ok(()),
            _ => return Err(ReadError::new("expected a string").inside("@type")),
        };
        let packed = self
            .tables
            .packed_type(checked_text(type_url))
            .ok_or_else(|| ReadError::new("unknown type").inside("@type"))?;
        Content::Delimited(type_url).push(1, &mut self.bytes);

        let start = self.bytes.len();
        let record = OpenRecord::delimited(2, &mut self.bytes);
        let content = self.bytes.len();
        // For prost, the packed message is only bytes.
        let deepest = self.deepest;
        self.packed(packed, object)?;
        self.deepest = deepest;

        if self.bytes.len() == content {
            self.bytes.truncate(start);
        } else {
            record.close(&mut self.bytes);
        }
        Ok(())
    }

    /// Appends the fields of the message in an `Any`.
    fn packed(&mut self, packed: &Table, any: Object<'_>) -> Result<(), ReadError> {
        // Go writes `Empty` in the property `value`, and other languages write no property.
        let is_empty_in_value =
            packed.descriptor.full_name() == "google.protobuf.Empty" && any.get("value").is_some();
        let mut others = self.properties(any)?.filter(|(name, _)| *name != "@type");
        if packed.form == Form::Fields && !is_empty_in_value {
            return self.fields(packed, others);
        }

        if self.unknown == Unknown::Reject
            && let Some((name, _)) = others.find(|(name, _)| *name != "value")
        {
            return Err(ReadError::new("unknown field").inside(name));
        }
        let json =
            any.get("value").ok_or_else(|| ReadError::new("expected the property `value`"))?;
        self.message(packed, &json).map_err(|error| error.inside("value"))
    }

    /// Appends the field of a `google.protobuf.Value`. `level` counts the messages around it, up to
    /// the outermost `Value`, `Struct` or `ListValue`.
    pub(super) fn untyped_value(&mut self, json: &Json<'_>, level: usize) -> Result<(), ReadError> {
        check_level(level)?;
        let out = &mut self.bytes;
        match json {
            Json::Null => Content::Varint(0).push(1, out),
            Json::Number(number) => {
                let double =
                    number.as_f64().ok_or_else(|| ReadError::new("number out of range"))?;
                Content::Fixed64(double.to_bits()).push(2, out);
            }
            Json::Rounded(double) => Content::Fixed64(double.to_bits()).push(2, out),
            Json::String(bytes) => Content::Delimited(bytes).push(3, out),
            Json::Bool(value) => Content::Varint(u64::from(*value)).push(4, out),
            Json::Object(_) | Json::Array(_) => {
                let number = if matches!(json, Json::Object(_)) { 5 } else { 6 };
                return self.child(number, |encoder| encoder.untyped_children(json, level + 1));
            }
        }
        Ok(())
    }

    /// Appends the field of a `Struct` or a `ListValue`.
    pub(super) fn untyped_children(
        &mut self,
        json: &Json<'_>,
        level: usize,
    ) -> Result<(), ReadError> {
        check_level(level)?;
        let value = |encoder: &mut Self, number, json: &Json<'_>| {
            encoder.child(number, |encoder| encoder.untyped_value(json, level + 1))
        };
        let entry = |encoder: &mut Self, name: &[u8], json: &Json<'_>| {
            if !name.is_empty() {
                Content::Delimited(name).push(1, &mut encoder.bytes);
            }
            value(encoder, 2, json)
        };
        match json {
            Json::Array(array) => {
                array.items().try_for_each(|item| self.item(|encoder| value(encoder, 1, &item)))
            }
            Json::Object(object) => {
                let mut properties = self.properties(*object)?;
                while let Some((name, json)) = properties.next_raw() {
                    self.item(|encoder| encoder.child(1, |encoder| entry(encoder, name, &json)))?;
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Appends the fields of a `Timestamp` or a `Duration`.
    pub(super) fn time(&mut self, table: &Table, text: &str) -> Result<(), ReadError> {
        let parse = if table.form == Form::Timestamp { parse_timestamp } else { parse_duration };
        let Some((seconds, nanos)) = parse(text) else {
            return self.delegate(&table.descriptor, &text.into());
        };
        for (number, value) in [(1, seconds), (2, nanos.into())] {
            if value != 0 {
                Content::Varint(value.cast_unsigned()).push(number, &mut self.bytes);
            }
        }
        Ok(())
    }

    /// Appends the paths of a `FieldMask`.
    pub(super) fn mask(
        &mut self,
        descriptor: &MessageDescriptor,
        mut text: &str,
    ) -> Result<(), ReadError> {
        /// prost-reflect needs 70 times the length of short paths, so it gets them in portions.
        const PORTION: usize = 256;

        while let Some(comma) = text.bytes().skip(PORTION).position(|byte| byte == b',') {
            let (portion, rest) = text.split_at(PORTION + comma);
            self.item(|encoder| encoder.delegate(descriptor, &portion.into()))?;
            text = rest;
        }
        self.delegate(descriptor, &text.into())
    }

    /// Lets prost-reflect read a well-known type, or describe why it cannot.
    pub(super) fn delegate(
        &mut self,
        descriptor: &MessageDescriptor,
        json: &serde_json::Value,
    ) -> Result<(), ReadError> {
        let message = DynamicMessage::deserialize(descriptor.clone(), json);
        message.map_err(ReadError::new)?.encode(&mut self.bytes).map_err(ReadError::new)
    }
}

/// Refuses what prost could not decode, in its words. That also holds inside an `Any`.
fn check_level(level: usize) -> Result<(), ReadError> {
    const TOO_DEEP: &str =
        "error decoding: failed to decode Protobuf message: recursion limit reached";
    if level > MAX_DEPTH { Err(ReadError::new(TOO_DEEP)) } else { Ok(()) }
}

/// As much of a value as an error about its type quotes.
pub(super) fn outline(json: &Json<'_>) -> serde_json::Value {
    const LONGEST_QUOTE: usize = 1000;
    match json {
        Json::Null => serde_json::Value::Null,
        Json::Bool(value) => (*value).into(),
        Json::Number(number) => number.clone().into(),
        Json::Rounded(double) => (*double).into(),
        Json::String(bytes) => {
            checked_text(bytes).chars().take(LONGEST_QUOTE).collect::<String>().into()
        }
        Json::Array(_) => serde_json::Value::Array(Vec::new()),
        Json::Object(_) => serde_json::Map::new().into(),
    }
}
