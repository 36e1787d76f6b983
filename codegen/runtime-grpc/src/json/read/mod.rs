//! Converts JSON to the encoding of a message. The recursion is as deep as the JSON, whose parser
//! limits it.
//!
//! Properties are read in the order of their names, which decides the error that is reported. The
//! records are in the order of their numbers, as prost writes them, so that an `Any` has the bytes
//! that a handler would pack.

mod scalar;
mod well_known;

use std::collections::HashSet;
use std::fmt;
use std::ops::Range;

use prost_reflect::{DynamicMessage, FieldDescriptor, Kind, MapKey, MessageDescriptor, Value};
use serde::Deserialize as _;

pub(super) use self::scalar::enum_number;
use self::scalar::{map_key, read_scalar};
use self::well_known::outline;
use super::Form;
use super::document::{Document, Json, Object, Properties};
use super::wire::{Content, Field, OpenRecord, Shape};

/// The treatment of properties and names of enum values that the protos do not have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unknown {
    /// They are errors, as the specification requires by default.
    Reject,
    /// They are skipped.
    Ignore,
}

/// JSON that does not fit a message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReadError {
    /// The properties and indexes that lead to the value, innermost first.
    path: Vec<String>,
    reason: String,
}

impl ReadError {
    fn new(reason: impl fmt::Display) -> Self {
        Self { path: Vec::new(), reason: reason.to_string() }
    }

    fn inside(mut self, step: impl fmt::Display) -> Self {
        self.path.push(step.to_string());
        self
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (depth, step) in self.path.iter().enumerate().rev() {
            write!(f, "{step}{}", if depth == 0 { ": " } else { "." })?;
        }
        f.write_str(&self.reason)
    }
}

impl std::error::Error for ReadError {}

/// Reads a message.
pub fn read_message(
    descriptor: &MessageDescriptor,
    json: &serde_json::Value,
    unknown: Unknown,
) -> Result<DynamicMessage, ReadError> {
    let encoded = encode_message(descriptor, json, unknown)?;
    DynamicMessage::decode(descriptor.clone(), encoded.as_slice()).map_err(ReadError::new)
}

/// Reads the value of a field. Returns `None` if the field stays unset.
pub fn read_field(
    field: &FieldDescriptor,
    json: &serde_json::Value,
    unknown: Unknown,
) -> Result<Option<Value>, ReadError> {
    let mut encoder = Encoder::new(unknown, usize::MAX);
    encoder.field(&field.into(), &Document::deserialize(json).map_err(ReadError::new)?.root())?;
    let message = DynamicMessage::decode(field.parent_message().clone(), encoder.bytes.as_slice());
    Ok(message.map_err(ReadError::new)?.take_field(field))
}

pub(super) fn encode_message(
    descriptor: &MessageDescriptor,
    json: &serde_json::Value,
    unknown: Unknown,
) -> Result<Vec<u8>, ReadError> {
    let mut encoder = Encoder::new(unknown, usize::MAX);
    encoder.message(descriptor, &Document::deserialize(json).map_err(ReadError::new)?.root())?;
    Ok(encoder.bytes)
}

/// Reads the strings of some fields in another way than ProtoJSON does.
pub(crate) trait OwnSyntax {
    /// Appends the record of the field. Returns `None` for a field that is left to ProtoJSON.
    fn append(
        &self,
        field: &FieldDescriptor,
        text: &str,
        out: &mut Vec<u8>,
    ) -> Option<Result<(), String>>;
}

/// The encoding of a message, while it is appended.
pub(crate) struct Encoder {
    pub(crate) bytes: Vec<u8>,
    /// Whether items were dropped because of the limit. They are still checked.
    #[cfg_attr(not(feature = "rest"), allow(dead_code, reason = "only REST has a limit"))]
    pub(crate) is_cut: bool,
    /// The greatest number of nested messages that prost will meet, which counts map entries.
    pub(crate) deepest: usize,
    pub(crate) own_syntax: Option<Box<dyn OwnSyntax>>,
    depth: usize,
    unknown: Unknown,
    /// Whether repeated names and extensions are errors too. A handler would not receive them.
    is_lossless: bool,
    limit: usize,
}

/// The place of a field's records in [`Encoder::bytes`]. It is empty if the field stays unset.
struct Placed {
    number: u32,
    range: Range<usize>,
}

impl Encoder {
    pub(crate) fn new(unknown: Unknown, limit: usize) -> Self {
        Self {
            bytes: Vec::new(),
            is_cut: false,
            deepest: 0,
            own_syntax: None,
            depth: 0,
            unknown,
            is_lossless: false,
            limit,
        }
    }

    /// An encoder that refuses all that it would have to drop.
    #[cfg(feature = "rest")]
    pub(crate) fn lossless(limit: usize) -> Self {
        Self { is_lossless: true, ..Self::new(Unknown::Reject, limit) }
    }

    /// Appends the fields of a message.
    pub(crate) fn message(
        &mut self,
        descriptor: &MessageDescriptor,
        json: &Json<'_>,
    ) -> Result<(), ReadError> {
        match (Form::of(descriptor), json) {
            (Form::Fields, _) => self.fields(descriptor, self.properties(object(json)?)?),
            (Form::Any, _) => self.any(descriptor, object(json)?),
            (Form::Wrapper, _) => match descriptor.get_field(1) {
                Some(field) => self.single(&Field::from(&field), json),
                None => Ok(()),
            },
            (Form::Value, _) => self.untyped_value(json, 0),
            (Form::Struct, Json::Object(_)) | (Form::List, Json::Array(_)) => {
                self.untyped_children(json, 0)
            }
            (Form::Text, Json::String(text)) => self.text(descriptor, text),
            (Form::Struct | Form::List | Form::Text, _) => {
                self.delegate(descriptor, &outline(json))
            }
        }
    }

    /// Appends the records of one field.
    pub(crate) fn field(&mut self, field: &Field, json: &Json<'_>) -> Result<(), ReadError> {
        match (field.shape, &field.kind, json) {
            (Shape::Implicit | Shape::Optional, kind, Json::Null) if has_null(kind) => {
                self.single(field, json)
            }
            (_, _, Json::Null) => Ok(()),
            (Shape::Map, Kind::Message(entry), _) => self.map(field.number, entry, object(json)?),
            (Shape::List | Shape::Packed, ..) => self.list(field, json),
            _ => self.single(field, json),
        }
    }

    fn properties<'d>(&self, object: Object<'d>) -> Result<Properties<'d>, ReadError> {
        let properties = object.properties();
        match properties.repeated.filter(|_| self.is_lossless) {
            Some(name) => Err(ReadError::new("it is given more than once").inside(name)),
            None => Ok(properties),
        }
    }

    fn fields<'d>(
        &mut self,
        descriptor: &MessageDescriptor,
        properties: impl Iterator<Item = (&'d str, Json<'d>)>,
    ) -> Result<(), ReadError> {
        let start = self.bytes.len();
        let mut placed = Vec::new();
        for (name, json) in properties {
            let property = self.property(descriptor, name, &json, &placed);
            placed.extend(property.map_err(|error| error.inside(name))?);
        }

        placed.retain(|field| !field.range.is_empty());
        if !placed.is_sorted_by_key(|field| field.number) {
            placed.sort_unstable_by_key(|field| field.number);
            let unsorted = self.bytes.split_off(start);
            for Placed { range, .. } in placed {
                let records = unsorted.get(range.start - start..range.end - start);
                self.bytes.extend_from_slice(records.unwrap_or_default());
            }
        }
        Ok(())
    }

    /// Returns `None` if the property is ignored.
    fn property(
        &mut self,
        descriptor: &MessageDescriptor,
        name: &str,
        json: &Json<'_>,
        earlier: &[Placed],
    ) -> Result<Option<Placed>, ReadError> {
        let declared =
            descriptor.get_field_by_json_name(name).or_else(|| descriptor.get_field_by_name(name));
        let extension = || {
            let found = descriptor.get_extension_by_json_name(name);
            found.as_ref().filter(|_| !self.is_lossless).map(Field::from)
        };
        let Some(field) = declared.as_ref().map(Field::from).or_else(extension) else {
            return match self.unknown {
                Unknown::Ignore => Ok(None),
                Unknown::Reject => Err(ReadError::new("unknown field")),
            };
        };
        if earlier.iter().any(|other| other.number == field.number) {
            return Err(ReadError::new("the field is given under both of its names"));
        }

        let start = self.bytes.len();
        let own = self.own_syntax.as_ref().zip(declared.as_ref()).zip(json.as_str());
        match own.and_then(|((own, field), text)| own.append(field, text, &mut self.bytes)) {
            Some(result) => result.map_err(ReadError::new)?,
            None => self.field(&field, json)?,
        }
        let range = start..self.bytes.len();

        let is_set = |member: FieldDescriptor| {
            earlier.iter().any(|other| other.number == member.number() && !other.range.is_empty())
        };
        if let Some(oneof) = declared.and_then(|field| field.containing_oneof())
            && !range.is_empty()
            && oneof.fields().any(is_set)
        {
            let name = oneof.name();
            return Err(ReadError::new(format_args!("another field of `{name}` is set already")));
        }
        Ok(Some(Placed { number: field.number, range }))
    }

    /// Appends one record, or none for a default or for the name of an enum value that is ignored.
    fn single(&mut self, field: &Field, json: &Json<'_>) -> Result<(), ReadError> {
        if let Kind::Message(message) = &field.kind {
            let record = OpenRecord::of(field, &mut self.bytes);
            return self.nested(record, |encoder| encoder.message(message, json));
        }
        match (read_scalar(&field.kind, json, self.unknown), &field.kind, json) {
            (Ok(Some(value)), ..) => self.scalar(field, &value),
            (Ok(None), ..) => {}
            (Err(_), Kind::Enum(enumeration), Json::String(name)) if self.is_lossless => {
                let enumeration = enumeration.name();
                return Err(ReadError::new(format_args!(
                    "`{enumeration}` has no value `{name:.100}`"
                )));
            }
            (Err(error), ..) => return Err(error),
        }
        Ok(())
    }

    fn scalar(&mut self, field: &Field, value: &Value) {
        let Some(content) = Content::of(value, &field.kind) else { return };
        match field.shape {
            Shape::Implicit if value.is_default(&field.kind) => {}
            Shape::Packed => content.push_bare(&mut self.bytes),
            _ => content.push(field.number, &mut self.bytes),
        }
    }

    fn list(&mut self, field: &Field, json: &Json<'_>) -> Result<(), ReadError> {
        let Json::Array(array) = json else { return Err(ReadError::new("expected an array")) };
        let start = self.bytes.len();
        let is_packed = field.shape == Shape::Packed;
        let packed = is_packed.then(|| OpenRecord::delimited(field.number, &mut self.bytes));

        let first_item = self.bytes.len();
        for (index, item) in array.items().enumerate() {
            self.item(|encoder| encoder.single(field, &item))
                .map_err(|error| error.inside(index))?;
        }

        if self.bytes.len() == first_item {
            self.bytes.truncate(start);
        } else if let Some(packed) = packed {
            packed.close(&mut self.bytes);
        }
        Ok(())
    }

    fn map(
        &mut self,
        number: u32,
        entry: &MessageDescriptor,
        object: Object<'_>,
    ) -> Result<(), ReadError> {
        let key_field = Field::from(&entry.map_entry_key_field());
        let value_field = Field::from(&entry.map_entry_value_field());
        let mut numbers = HashSet::new();
        for (name, json) in self.properties(object)? {
            let refusal = |reason| ReadError::new(reason).inside(name);
            let key = map_key(&key_field.kind, name).ok_or_else(|| refusal("invalid key"))?;
            let is_ignored =
                || matches!(read_scalar(&value_field.kind, &json, self.unknown), Ok(None));
            if value_field.kind.as_enum().is_some() && is_ignored() {
                continue;
            }

            // Names differ, but `1` and `01` are the same number.
            let is_repeated = key_number(&key).is_some_and(|number| !numbers.insert(number));
            let appended = self.item(|encoder| {
                encoder.child(number, |encoder| {
                    encoder.scalar(&key_field, &key.into());
                    encoder.single(&value_field, &json)
                })
            });
            appended.map_err(|error| error.inside(name))?;
            if is_repeated {
                return Err(refusal("the key is given twice"));
            }
        }
        Ok(())
    }

    /// Appends an item of a list or an entry of a map, and drops it if that exceeds the limit.
    fn item(
        &mut self,
        append: impl FnOnce(&mut Self) -> Result<(), ReadError>,
    ) -> Result<(), ReadError> {
        let start = self.bytes.len();
        append(self)?;
        if self.bytes.len() > self.limit {
            self.is_cut = true;
            self.bytes.truncate(start);
        }
        Ok(())
    }

    /// Appends a record with a message that is no group.
    fn child(
        &mut self,
        number: u32,
        append: impl FnOnce(&mut Self) -> Result<(), ReadError>,
    ) -> Result<(), ReadError> {
        let record = OpenRecord::delimited(number, &mut self.bytes);
        self.nested(record, append)
    }

    fn nested(
        &mut self,
        record: OpenRecord,
        append: impl FnOnce(&mut Self) -> Result<(), ReadError>,
    ) -> Result<(), ReadError> {
        self.depth += 1;
        self.deepest = self.deepest.max(self.depth);
        append(self)?;
        self.depth -= 1;
        record.close(&mut self.bytes);
        Ok(())
    }
}

fn object<'d>(json: &Json<'d>) -> Result<Object<'d>, ReadError> {
    let Json::Object(object) = json else { return Err(ReadError::new("expected an object")) };
    Ok(*object)
}

/// `null` leaves a field unset, except for the two types that have it as a value.
fn has_null(kind: &Kind) -> bool {
    match kind {
        Kind::Message(message) => message.full_name() == "google.protobuf.Value",
        Kind::Enum(enumeration) => enumeration.full_name() == "google.protobuf.NullValue",
        _ => false,
    }
}

fn key_number(key: &MapKey) -> Option<u64> {
    match key {
        MapKey::I32(key) => Some(i64::from(*key).cast_unsigned()),
        MapKey::I64(key) => Some(key.cast_unsigned()),
        MapKey::U32(key) => Some(u64::from(*key)),
        MapKey::U64(key) => Some(*key),
        MapKey::Bool(_) | MapKey::String(_) => None,
    }
}
