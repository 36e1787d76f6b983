//! Converts the encoding of a message to JSON.

use std::collections::BTreeMap;

use base64::display::Base64Display;
use base64::engine::general_purpose::STANDARD;
use prost::Message as _;
use prost_reflect::{
    DynamicMessage, EnumDescriptor, FieldDescriptor, Kind, MapKey, MessageDescriptor,
    ReflectMessage as _, Value,
};
use serde::ser::{Error, SerializeMap, SerializeSeq as _};
use serde::{Serialize, Serializer};

use super::fields::{FieldRecords, Fields};
use super::wire::{Content, Field, Malformed, Records, Shape};
use super::{Form, MAX_DEPTH, packed_type};

const NANOS_PER_SECOND: i32 = 1_000_000_000;

/// The treatment of fields that are not set.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unset {
    /// They have no property, which is the canonical form.
    Omit,
    /// As in grpc-gateway, they are `null` if they have presence, and else their default. Fields of
    /// a `oneof` and `optional` fields of proto3 are omitted.
    Write,
}

/// The names of the properties for fields.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Names {
    /// `pageSize`, which is the canonical form.
    #[default]
    Json,
    /// `page_size`
    #[cfg_attr(not(feature = "rest"), allow(dead_code, reason = "only REST has the option"))]
    Proto,
}

/// The departures from the canonical form that a REST server can choose.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Spelling {
    pub(crate) names: Names,
    /// ProtoJSON has no form for a path such as `labels.myKey` or `address_2` in a `FieldMask`.
    /// With this, it is written as it is, instead of being an error.
    pub(crate) writes_any_path: bool,
}

#[derive(Debug, Clone, Copy)]
struct Style {
    unset: Unset,
    spelling: Spelling,
    depth: usize,
}

/// The JSON of a dynamic message.
#[derive(Debug)]
pub struct MessageJson<'a> {
    message: &'a DynamicMessage,
    unset: Unset,
}

impl<'a> MessageJson<'a> {
    /// Borrows a message until it is serialized.
    pub fn new(message: &'a DynamicMessage, unset: Unset) -> Self {
        Self { message, unset }
    }
}

impl Serialize for MessageJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let encoded = self.message.encode_to_vec();
        EncodedJson::new(&self.message.descriptor(), &encoded, self.unset).serialize(serializer)
    }
}

/// The JSON of an encoded message.
pub(crate) struct EncodedJson<'a> {
    descriptor: &'a MessageDescriptor,
    bytes: &'a [u8],
    style: Style,
}

impl<'a> EncodedJson<'a> {
    pub(crate) fn new(descriptor: &'a MessageDescriptor, bytes: &'a [u8], unset: Unset) -> Self {
        Self { descriptor, bytes, style: Style { unset, spelling: Spelling::default(), depth: 0 } }
    }

    #[cfg(feature = "rest")]
    pub(crate) fn with_spelling(self, spelling: Spelling) -> Self {
        Self { style: Style { spelling, ..self.style }, ..self }
    }

    /// Writes only one field. If it is not set, it has its default value.
    pub(crate) fn serialize_field<S: Serializer>(
        &self,
        field: &FieldDescriptor,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        let json = FieldJson::new(&fields, field, self.style);
        let is_scalar =
            json.field.shape == Shape::Optional && json.field.kind.as_message().is_none();
        if is_scalar && json.records.is_empty() {
            // In proto2, the field can specify its default.
            return write_scalar(
                &Value::default_value_for_field(field),
                &json.field.kind,
                serializer,
            );
        }
        json.serialize(serializer)
    }

    /// The same bytes, one level deeper.
    fn entered(&self) -> Self {
        Self { style: Style { depth: self.style.depth + 1, ..self.style }, ..*self }
    }

    fn write_fields<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        for field in self.descriptor.fields() {
            let json = FieldJson::new(&fields, &field, self.style);
            let is_wanted = self.style.unset == Unset::Write && field.containing_oneof().is_none();
            let name = match self.style.spelling.names {
                Names::Json => field.json_name(),
                Names::Proto => field.name(),
            };
            if (is_wanted && json.field.shape != Shape::Optional) || json.is_set() {
                map.serialize_entry(name, &json)?;
            } else if is_wanted {
                map.serialize_entry(name, &())?;
            }
        }

        for extension in fields.numbers().filter_map(|number| self.descriptor.get_extension(number))
        {
            let records = fields.numbered(extension.number());
            let json = FieldJson { field: Field::from(&extension), records, style: self.style };
            if json.is_set() {
                map.serialize_entry(extension.json_name(), &json)?;
            }
        }
        Ok(())
    }

    fn write_any<M: SerializeMap>(&self, map: &mut M) -> Result<(), M::Error> {
        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        let bytes_of =
            |number| fields.numbered(number).last().map_or(Ok(&[][..]), Content::message);
        let type_url =
            str::from_utf8(bytes_of(1).map_err(Error::custom)?).map_err(Error::custom)?;
        let bytes = bytes_of(2).map_err(Error::custom)?;
        if type_url.is_empty() && bytes.is_empty() {
            return Ok(());
        }

        let descriptor = packed_type(self.descriptor, type_url).ok_or_else(|| {
            M::Error::custom(format_args!("the type `{type_url}` of an `Any` is unknown"))
        })?;
        let packed = EncodedJson { descriptor: &descriptor, bytes, style: self.style };
        map.serialize_entry("@type", type_url)?;
        if Form::of(&descriptor) == Form::Fields {
            packed.write_fields(map)
        } else {
            map.serialize_entry("value", &packed)
        }
    }

    /// Writes a `google.protobuf.Value`.
    fn write_untyped<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let fields = Fields::new(self.bytes).map_err(Error::custom)?;
        let mut members = fields.numbers().filter_map(|number| self.descriptor.get_field(number));
        let set = members.find_map(|member| {
            Some(FieldJson::new(&fields, &member, self.style)).filter(FieldJson::is_set)
        });
        let Some(json) = set.filter(|json| json.field.kind.as_enum().is_none()) else {
            return serializer.serialize_none();
        };
        match json.records.last() {
            Some(Content::Fixed64(bits)) if json.field.kind == Kind::Double => {
                write_untyped_number(f64::from_bits(bits), serializer)
            }
            _ => json.serialize(serializer),
        }
    }

    /// Lets prost-reflect write a `Timestamp`, a `Duration` or a `FieldMask`.
    fn write_text<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.descriptor.name() == "FieldMask" {
            return serializer.serialize_str(&self.mask_text()?);
        }
        let message =
            DynamicMessage::decode(self.descriptor.clone(), self.bytes).map_err(Error::custom)?;
        if has_invalid_nanos(&message) {
            return Err(Error::custom("`nanos` is out of range"));
        }
        message.serialize(serializer)
    }

    /// prost-reflect needs 70 times the length of short paths, so it gets one at a time.
    fn mask_text<E: Error>(&self) -> Result<String, E> {
        let mut text = String::new();
        for record in Records(self.bytes) {
            let record = record.map_err(E::custom)?;
            let mask = DynamicMessage::decode(self.descriptor.clone(), record.bytes);
            let mask = mask.map_err(E::custom)?;
            // Any other record is an unknown field.
            let paths = mask.get_field_by_name("paths");
            let Some(path) = paths.as_ref().and_then(|paths| paths.as_list()?.first()?.as_str())
            else {
                continue;
            };

            if !text.is_empty() {
                text.push(',');
            }
            match serde_json::to_value(&mask) {
                Ok(converted) => text.extend(converted.as_str()),
                Err(_) if self.style.spelling.writes_any_path => text.push_str(path),
                Err(error) => return Err(E::custom(error)),
            }
        }
        Ok(text)
    }
}

impl Serialize for EncodedJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let form = Form::of(self.descriptor);
        // prost's limit starts anew inside each `Any`, so the writer has to count too. Untyped JSON
        // contains no `Any`, and may be as deep as prost allows in the innermost one.
        let is_untyped = matches!(form, Form::Value | Form::Struct | Form::List);
        if self.style.depth >= if is_untyped { 2 * MAX_DEPTH } else { MAX_DEPTH } {
            return Err(Error::custom("the message is nested too deeply"));
        }

        let message = self.entered();
        match (form, self.descriptor.get_field(1)) {
            (Form::Wrapper | Form::Struct | Form::List, Some(field)) => {
                message.serialize_field(&field, serializer)
            }
            (Form::Value, _) => message.write_untyped(serializer),
            (Form::Text, _) => message.write_text(serializer),
            _ => {
                let mut map = serializer.serialize_map(None)?;
                if form == Form::Any {
                    message.write_any(&mut map)?;
                } else {
                    message.write_fields(&mut map)?;
                }
                map.end()
            }
        }
    }
}

/// The JSON of one field. Without records, it has the default of its kind.
struct FieldJson<'a, 'w> {
    field: Field,
    records: FieldRecords<'a, 'w>,
    style: Style,
}

impl<'a, 'w> FieldJson<'a, 'w> {
    fn new(fields: &'a Fields<'w>, field: &FieldDescriptor, style: Style) -> Self {
        Self { field: field.into(), records: fields.of(field), style }
    }

    /// A malformed value counts as set, so that writing it reports the error.
    fn is_set(&self) -> bool {
        let kind = &self.field.kind;
        match self.field.shape {
            Shape::Optional | Shape::Map => !self.records.is_empty(),
            Shape::List | Shape::Packed => self.records.items(kind).next().is_some(),
            Shape::Implicit => self
                .records
                .last()
                .is_some_and(|last| !last.scalar(kind).is_ok_and(|value| value.is_default(kind))),
        }
    }

    fn write_list<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let kind = &self.field.kind;
        let mut list = serializer.serialize_seq(Some(self.records.items(kind).count()))?;
        for item in self.records.items(kind) {
            let content = item.map_err(Error::custom)?;
            list.serialize_element(&ValueJson { content, kind, style: self.style })?;
        }
        list.end()
    }

    fn write_map<S: Serializer>(
        &self,
        entry: &MessageDescriptor,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        // The keys are sorted, so that the same message always has the same text.
        let entries = self.entries(&entry.map_entry_key_field().kind()).map_err(Error::custom)?;
        let value = entry.map_entry_value_field();
        let mut map = serializer.serialize_map(Some(entries.len()))?;
        for (key, bytes) in entries {
            let fields = Fields::new(bytes).map_err(Error::custom)?;
            map.serialize_entry(&key_text(key), &FieldJson::new(&fields, &value, self.style))?;
        }
        map.end()
    }

    /// The last entry for each key.
    fn entries(&self, key_kind: &Kind) -> Result<BTreeMap<MapKey, &'w [u8]>, Malformed> {
        let mut entries = BTreeMap::new();
        for content in self.records.contents() {
            let bytes = content.message()?;
            let key = match Fields::new(bytes)?.numbered(1).last() {
                Some(key) => key.scalar(key_kind)?.into_map_key().ok_or(Malformed)?,
                None => MapKey::default_value(key_kind),
            };
            entries.insert(key, bytes);
        }
        Ok(entries)
    }
}

impl Serialize for FieldJson<'_, '_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let style = self.style;
        match (self.field.shape, &self.field.kind) {
            (Shape::Map, Kind::Message(entry)) => self.write_map(entry, serializer),
            (Shape::List | Shape::Packed, _) => self.write_list(serializer),
            (_, Kind::Message(descriptor)) => {
                let bytes = self.records.merged().map_err(Error::custom)?;
                EncodedJson { descriptor, bytes: &bytes, style }.serialize(serializer)
            }
            (_, kind) => match self.records.last() {
                Some(content) => ValueJson { content, kind, style }.serialize(serializer),
                None => write_scalar(&Value::default_value(kind), kind, serializer),
            },
        }
    }
}

/// The JSON of one record, or of an item in a packed list.
struct ValueJson<'a> {
    content: Content<'a>,
    kind: &'a Kind,
    style: Style,
}

impl Serialize for ValueJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { content, kind, style } = *self;
        if let Kind::Message(descriptor) = kind {
            let bytes = content.message().map_err(Error::custom)?;
            return EncodedJson { descriptor, bytes, style }.serialize(serializer);
        }
        write_scalar(&content.scalar(kind).map_err(Error::custom)?, kind, serializer)
    }
}

fn write_scalar<S: Serializer>(
    value: &Value,
    kind: &Kind,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match value {
        Value::Bool(value) => serializer.serialize_bool(*value),
        Value::I32(value) => serializer.serialize_i32(*value),
        Value::U32(value) => serializer.serialize_u32(*value),
        Value::I64(value) => serializer.collect_str(value),
        Value::U64(value) => serializer.collect_str(value),
        Value::F32(value) if value.is_finite() => serializer.serialize_f32(*value),
        Value::F64(value) if value.is_finite() => serializer.serialize_f64(*value),
        Value::F32(value) => serializer.serialize_str(non_finite_name(f64::from(*value))),
        Value::F64(value) => serializer.serialize_str(non_finite_name(*value)),
        Value::String(text) => serializer.serialize_str(text),
        Value::Bytes(bytes) => serializer.collect_str(&Base64Display::new(bytes, &STANDARD)),
        Value::EnumNumber(number) => write_enum(kind.as_enum(), *number, serializer),
        Value::Message(_) | Value::List(_) | Value::Map(_) => Err(Error::custom(Malformed)),
    }
}

/// Writes a whole number without `.0`, as Go does, since typed readers refuse that for an integer.
fn write_untyped_number<S: Serializer>(number: f64, serializer: S) -> Result<S::Ok, S::Error> {
    if !number.is_finite() {
        return Err(Error::custom("cannot serialize non-finite double in google.protobuf.Value"));
    }
    // As an integer, `-0.0` would lose its sign.
    if number.fract() != 0.0 || (number == 0.0 && number.is_sign_negative()) {
        return serializer.serialize_f64(number);
    }

    // Like Go, `to_string` fills up the shortest digits with zeros.
    let digits = number.to_string();
    match (digits.parse(), digits.parse()) {
        (Ok(unsigned), _) => serializer.serialize_u64(unsigned),
        (_, Ok(signed)) => serializer.serialize_i64(signed),
        _ => serializer.serialize_f64(number),
    }
}

/// prost-types would print such a `Timestamp` or `Duration` as another, valid one.
fn has_invalid_nanos(message: &DynamicMessage) -> bool {
    let seconds = message.get_field_by_name("seconds").and_then(|value| value.as_i64());
    let nanos = message.get_field_by_name("nanos").and_then(|value| value.as_i32());
    let Some((seconds, nanos)) = seconds.zip(nanos) else { return false };
    if message.descriptor().name() == "Timestamp" {
        !(0..NANOS_PER_SECOND).contains(&nanos)
    } else {
        seconds.signum() * i64::from(nanos) < 0
    }
}

fn write_enum<S: Serializer>(
    descriptor: Option<&EnumDescriptor>,
    number: i32,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    if descriptor.is_some_and(|descriptor| descriptor.full_name() == "google.protobuf.NullValue") {
        return serializer.serialize_unit();
    }
    // Of several aliases, the one that is declared first is written.
    let mut values =
        descriptor.into_iter().flat_map(|descriptor| &descriptor.enum_descriptor_proto().value);
    match values.find(|value| value.number() == number) {
        Some(value) => serializer.serialize_str(value.name()),
        None => serializer.serialize_i32(number),
    }
}

fn non_finite_name(value: f64) -> &'static str {
    match value {
        _ if value.is_nan() => "NaN",
        _ if value.is_sign_negative() => "-Infinity",
        _ => "Infinity",
    }
}

fn key_text(key: MapKey) -> String {
    match key {
        MapKey::Bool(key) => key.to_string(),
        MapKey::I32(key) => key.to_string(),
        MapKey::I64(key) => key.to_string(),
        MapKey::U32(key) => key.to_string(),
        MapKey::U64(key) => key.to_string(),
        MapKey::String(key) => key,
    }
}
