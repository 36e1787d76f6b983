//! Converts messages to JSON.

use base64::display::Base64Display;
use base64::engine::general_purpose::STANDARD;
use prost_reflect::{
    DynamicMessage, EnumDescriptor, FieldDescriptor, Kind, MapKey, ReflectMessage as _, Value,
};
use serde::ser::{Error, SerializeMap};
use serde::{Serialize, Serializer};

use super::{Form, packed_type};

/// prost's limit for nested messages. It starts anew inside each `Any`, so the writer has to count
/// too.
const MAX_DEPTH: u8 = 100;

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

#[derive(Debug, Clone, Copy)]
struct Style {
    unset: Unset,
    depth: u8,
}

/// The JSON of a message.
#[derive(Debug)]
pub struct MessageJson<'a> {
    message: &'a DynamicMessage,
    style: Style,
}

impl<'a> MessageJson<'a> {
    /// Borrows a message until it is serialized.
    pub fn new(message: &'a DynamicMessage, unset: Unset) -> Self {
        Self { message, style: Style { unset, depth: 0 } }
    }
}

impl Serialize for MessageJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.style.depth == MAX_DEPTH {
            return Err(S::Error::custom("the message is nested too deeply"));
        }
        let message = self.message;
        let style = Style { depth: self.style.depth + 1, ..self.style };
        let descriptor = message.descriptor();
        match (Form::of(&descriptor), descriptor.get_field(1)) {
            (Form::Wrapper, Some(field)) => {
                FieldJson { message, field: &field, style }.serialize(serializer)
            }
            (Form::Special, _) if has_invalid_nanos(message) => {
                Err(S::Error::custom("`nanos` is out of range"))
            }
            (Form::Special, _) => message.serialize(serializer),
            (form, _) => {
                let mut map = serializer.serialize_map(None)?;
                let write =
                    if form == Form::Any { write_any::<S::SerializeMap> } else { write_fields };
                write(message, style, &mut map)?;
                map.end()
            }
        }
    }
}

/// The JSON of one field of a message. A field that is not set has its default value.
#[derive(Debug)]
pub struct FieldJson<'a> {
    message: &'a DynamicMessage,
    field: &'a FieldDescriptor,
    style: Style,
}

impl<'a> FieldJson<'a> {
    /// Borrows a message until its field is serialized.
    pub fn new(message: &'a DynamicMessage, field: &'a FieldDescriptor, unset: Unset) -> Self {
        Self { message, field, style: Style { unset, depth: 0 } }
    }
}

impl Serialize for FieldJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let kind = match self.field.kind() {
            Kind::Message(entry) if self.field.is_map() => entry.map_entry_value_field().kind(),
            kind => kind,
        };
        let value = self.message.get_field(self.field);
        ValueJson { value: &value, kind: &kind, style: self.style }.serialize(serializer)
    }
}

fn write_fields<M: SerializeMap>(
    message: &DynamicMessage,
    style: Style,
    map: &mut M,
) -> Result<(), M::Error> {
    let descriptor = message.descriptor();
    for field in descriptor.fields() {
        let is_wanted = style.unset == Unset::Write && field.containing_oneof().is_none();
        if message.has_field(&field) || (is_wanted && !field.supports_presence()) {
            map.serialize_entry(field.json_name(), &FieldJson { message, field: &field, style })?;
        } else if is_wanted {
            map.serialize_entry(field.json_name(), &())?;
        }
    }
    for (extension, value) in message.extensions() {
        map.serialize_entry(
            extension.json_name(),
            &ValueJson { value, kind: &extension.kind(), style },
        )?;
    }
    Ok(())
}

fn write_any<M: SerializeMap>(
    message: &DynamicMessage,
    style: Style,
    map: &mut M,
) -> Result<(), M::Error> {
    let any: prost_types::Any = message.transcode_to().map_err(M::Error::custom)?;
    if any.type_url.is_empty() && any.value.is_empty() {
        return Ok(());
    }
    let descriptor = packed_type(&message.descriptor(), &any.type_url).ok_or_else(|| {
        M::Error::custom(format_args!("the type `{}` of an `Any` is unknown", any.type_url))
    })?;
    let form = Form::of(&descriptor);
    let packed =
        DynamicMessage::decode(descriptor, any.value.as_slice()).map_err(M::Error::custom)?;
    map.serialize_entry("@type", &any.type_url)?;
    if form == Form::Fields {
        write_fields(&packed, style, map)
    } else {
        map.serialize_entry("value", &MessageJson { message: &packed, style })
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

struct ValueJson<'a> {
    value: &'a Value,
    /// For a list or map, the kind of its values.
    kind: &'a Kind,
    style: Style,
}

impl Serialize for ValueJson<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { kind, style, .. } = *self;
        match self.value {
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
            Value::Message(message) => MessageJson { message, style }.serialize(serializer),
            Value::List(items) => {
                serializer.collect_seq(items.iter().map(|value| ValueJson { value, kind, style }))
            }
            Value::Map(entries) => {
                // The same message always has the same text.
                let mut entries: Vec<_> = entries.iter().collect();
                entries.sort_unstable_by_key(|(key, _)| *key);
                let entries = entries
                    .into_iter()
                    .map(|(key, value)| (key_text(key), ValueJson { value, kind, style }));
                serializer.collect_map(entries)
            }
        }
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

fn key_text(key: &MapKey) -> String {
    match key {
        MapKey::Bool(key) => key.to_string(),
        MapKey::I32(key) => key.to_string(),
        MapKey::I64(key) => key.to_string(),
        MapKey::U32(key) => key.to_string(),
        MapKey::U64(key) => key.to_string(),
        MapKey::String(key) => key.clone(),
    }
}
