//! A message as a value of CEL.
//!
//! It is a view of the message's encoding, which every type of prost can give, also one of another
//! crate. A field is decoded when a rule first reads it. A dynamic message of prost-reflect would
//! decode all of them, and take about 90 times the memory of a list of small messages.

use std::any::Any;
use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::sync::{Arc, OnceLock};

use cel::ExecutionError;
use cel::common::traits::Indexer;
use cel::common::types::{
    CelBool, CelBytes, CelDouble, CelDuration, CelInt, CelList, CelMap, CelMapKey, CelNull,
    CelString, CelTimestamp, CelUInt, Type,
};
use cel::common::value::{CowVal, StaticVal, Val};
use chrono::{DateTime, TimeDelta};
use prost::Message as _;
use prost::bytes::Bytes;
use prost::encoding::{DecodeContext, WireType, decode_key, decode_varint, key_len, skip_field};
use prost_reflect::{DescriptorPool, DynamicMessage, FieldDescriptor, Kind, MessageDescriptor};

use crate::Value;
use crate::budget::{BYTES_PER_STEP, Budget};
use crate::error::malformed;
use crate::types::Form;

/// prost's limit. It does not cover the bytes in an `Any`.
const DEEPEST: usize = 100;

/// The seconds of a `Timestamp` from the year 1 to 9999.
const TIMESTAMPS: RangeInclusive<i64> = -62_135_596_800..=253_402_300_799;

/// The seconds of a `Duration`, which spans at most 10,000 years.
const DURATIONS: RangeInclusive<i64> = -315_576_000_000..=315_576_000_000;

/// Skipping a record takes much less than a step.
const RECORDS_PER_STEP: usize = 16;

/// A view takes about this much memory, also for an empty message.
const BYTES_OF_VIEW: usize = 256;

#[derive(Debug, Clone)]
pub(crate) struct Message(Arc<View>);

#[derive(Debug)]
struct View {
    descriptor: MessageDescriptor,
    encoded: Bytes,
    depth: usize,
    budget: Budget,
    cel_type: OnceLock<Type>,
    /// In the order of the descriptor.
    fields: OnceLock<Box<[OnceLock<Box<Field>>]>>,
}

#[derive(Debug)]
struct Field {
    is_set: bool,
    /// The default, if it is not set.
    value: Value,
}

/// A record of the encoding.
struct Record {
    whole: Bytes,
    /// The encoding of a nested message.
    content: Bytes,
}

impl Message {
    pub(crate) fn new(descriptor: MessageDescriptor, encoded: Bytes, budget: &Budget) -> Self {
        Self::at_depth(descriptor, encoded, budget, 0)
    }

    /// The message itself, or what a well-known type stands for.
    pub(crate) fn into_value(self) -> Result<Value, ExecutionError> {
        Ok(match Form::of(&self.0.descriptor) {
            Form::Fields => {
                self.0.budget.spend(BYTES_OF_VIEW / BYTES_PER_STEP)?;
                Box::new(self)
            }
            Form::Wrapper | Form::Collection => self.numbered(1)?.value,
            Form::Any => self.unpacked()?,
            Form::Json => {
                // The first field is `null_value`.
                let fields = (2..=6).map(|number| self.numbered(number));
                let mut set = fields.filter(|field| !field.as_ref().is_ok_and(|one| !one.is_set));
                set.next().transpose()?.map_or(Box::new(CelNull), |field| field.value)
            }
            Form::Duration => Box::new(CelDuration::from(self.length_within(&DURATIONS)?)),
            Form::Timestamp => {
                let time = DateTime::UNIX_EPOCH + self.length_within(&TIMESTAMPS)?;
                Box::new(CelTimestamp::from(time.fixed_offset()))
            }
        })
    }

    pub(crate) fn has(&self, name: &str) -> Result<bool, ExecutionError> {
        Ok(self.named(name)?.is_set)
    }

    pub(crate) fn weight(&self) -> usize {
        self.0.encoded.len() / BYTES_PER_STEP
    }

    fn at_depth(
        descriptor: MessageDescriptor,
        encoded: Bytes,
        budget: &Budget,
        depth: usize,
    ) -> Self {
        let (cel_type, fields) = (OnceLock::new(), OnceLock::new());
        Self(Arc::new(View {
            descriptor,
            encoded,
            depth,
            budget: budget.clone(),
            cel_type,
            fields,
        }))
    }

    fn inner(
        &self,
        descriptor: &MessageDescriptor,
        encoded: Bytes,
    ) -> Result<Self, ExecutionError> {
        if self.0.depth == DEEPEST {
            return Err(malformed());
        }
        Ok(Self::at_depth(descriptor.clone(), encoded, &self.0.budget, self.0.depth + 1))
    }

    /// Decodes a field only once, so that a loop can use it.
    fn named(&self, name: &str) -> Result<&Field, ExecutionError> {
        let View { descriptor, fields, budget, .. } = &*self.0;
        let count = descriptor.fields().len();
        if fields.get().is_none() {
            budget.spend(count * size_of::<OnceLock<Box<Field>>>() / BYTES_PER_STEP)?;
        }
        let fields = fields.get_or_init(|| (0..count).map(|_| OnceLock::new()).collect());
        let (field, cell) = (descriptor.fields().zip(fields))
            .find(|(field, _)| field.name() == name)
            .ok_or_else(|| ExecutionError::no_such_key(name))?;

        if let Some(known) = cell.get() {
            return Ok(known);
        }
        let decoded = Box::new(self.decode(&field)?);
        Ok(cell.get_or_init(|| decoded))
    }

    fn numbered(&self, number: u32) -> Result<Field, ExecutionError> {
        self.decode(&self.0.descriptor.get_field(number).ok_or_else(malformed)?)
    }

    fn integer(&self, number: u32) -> Result<i64, ExecutionError> {
        let value = self.numbered(number)?.value;
        Ok(*value.downcast_ref::<CelInt>().ok_or_else(malformed)?.inner())
    }

    /// Reads `seconds` and `nanos`.
    fn length_within(&self, range: &RangeInclusive<i64>) -> Result<TimeDelta, ExecutionError> {
        let seconds = self.integer(1)?;
        if !range.contains(&seconds) {
            return Err(malformed());
        }
        Ok(TimeDelta::seconds(seconds) + TimeDelta::nanoseconds(self.integer(2)?))
    }

    fn decode(&self, field: &FieldDescriptor) -> Result<Field, ExecutionError> {
        let records = self.records(field)?;
        let Kind::Message(inner) = field.kind() else { return self.scalars(field, records) };
        let is_set = !records.is_empty();
        let contents = records.into_iter().map(|record| record.content);

        let value: Value = if field.is_map() {
            let entries = contents.map(|content| self.inner(&inner, content)?.entry());
            Box::new(CelMap::from(entries.collect::<Result<HashMap<_, _>, _>>()?))
        } else if field.is_list() {
            let items = contents.map(|content| self.inner(&inner, content)?.into_value());
            Box::new(CelList::from(items.collect::<Result<Vec<_>, _>>()?))
        } else if !is_set && Form::of(&inner) == Form::Wrapper && !self.0.descriptor.is_map_entry()
        {
            Box::new(CelNull)
        } else {
            self.inner(&inner, self.merged(contents.collect())?)?.into_value()?
        };
        Ok(Field { is_set, value })
    }

    /// Several records of one message mean their concatenation.
    fn merged(&self, mut parts: Vec<Bytes>) -> Result<Bytes, ExecutionError> {
        if parts.len() < 2 {
            return Ok(parts.pop().unwrap_or_default());
        }
        self.0.budget.spend(self.weight())?;
        Ok(parts.concat().into())
    }

    fn entry(&self) -> Result<(CelMapKey<'static>, Value), ExecutionError> {
        Ok((self.numbered(1)?.value.try_into()?, self.numbered(2)?.value))
    }

    fn scalars(
        &self,
        field: &FieldDescriptor,
        records: Vec<Record>,
    ) -> Result<Field, ExecutionError> {
        // One record of a list of numbers can hold an item in each byte.
        let bytes_per_step = match field.kind() {
            Kind::String | Kind::Bytes => BYTES_PER_STEP,
            _ if !field.is_list() => BYTES_PER_STEP,
            Kind::Double | Kind::Fixed64 | Kind::Sfixed64 => 8,
            Kind::Float | Kind::Fixed32 | Kind::Sfixed32 => 4,
            _ => 1,
        };
        let mut decoded = DynamicMessage::new(self.0.descriptor.clone());
        for Record { whole, content } in records {
            self.0.budget.spend(content.len() / bytes_per_step)?;
            decoded.merge(whole).map_err(|_| malformed())?;
        }
        let value = from_reflection(&decoded.get_field(field), &self.0.budget)?;
        Ok(Field { is_set: decoded.has_field(field), value })
    }

    fn records(&self, field: &FieldDescriptor) -> Result<Vec<Record>, ExecutionError> {
        let View { encoded, budget, .. } = &*self.0;
        let oneof = field.containing_oneof();
        let mut records = Vec::new();
        let mut rest: &[u8] = encoded;
        for index in 0_usize.. {
            budget.spend(usize::from(index % RECORDS_PER_STEP == 0))?;
            if rest.is_empty() {
                break;
            }
            let (number, whole, content) = take_record(&mut rest).ok_or_else(malformed)?;
            if number == field.number() {
                budget.spend(1)?;
                let (whole, content) = (encoded.slice_ref(whole), encoded.slice_ref(content));
                records.push(Record { whole, content });
            } else if oneof.iter().any(|oneof| oneof.fields().any(|one| one.number() == number)) {
                // The last field of a `oneof` replaces the others.
                records.clear();
            }
        }
        Ok(records)
    }

    fn unpacked(&self) -> Result<Value, ExecutionError> {
        let url = self.numbered(1)?;
        if !url.is_set {
            return Ok(Box::new(CelNull));
        }
        let url = url.value.downcast_ref::<CelString>().ok_or_else(malformed)?.inner();
        let name = url.rsplit('/').next().unwrap_or(url);
        let own = self.0.descriptor.parent_pool().get_message_by_name(name);
        let descriptor = own.or_else(|| DescriptorPool::global().get_message_by_name(name));

        let field = self.0.descriptor.get_field(2).ok_or_else(malformed)?;
        let encoded = self.records(&field)?.pop().map_or_default(|record| record.content);
        self.inner(&descriptor.ok_or_else(malformed)?, encoded)?.into_value()
    }

    fn is_equal(&self, other: &Self) -> Result<bool, ExecutionError> {
        if self.0.descriptor.full_name() != other.0.descriptor.full_name() {
            return Ok(false);
        }
        for field in self.0.descriptor.fields() {
            self.0.budget.spend(1)?;
            let (left, right) = (self.named(field.name())?, other.named(field.name())?);
            if left.is_set != right.is_set || (left.is_set && !left.value.equals(&*right.value)) {
                return Ok(false);
            }
        }
        Ok(true)
    }
}

/// Converts any value but a map.
pub(crate) fn from_reflection(
    value: &prost_reflect::Value,
    budget: &Budget,
) -> Result<Value, ExecutionError> {
    use prost_reflect::{ReflectMessage as _, Value as Reflected};

    Ok(match value {
        Reflected::Bool(value) => Box::new(CelBool::from(*value)),
        Reflected::I32(value) | Reflected::EnumNumber(value) => {
            Box::new(CelInt::from(i64::from(*value)))
        }
        Reflected::I64(value) => Box::new(CelInt::from(*value)),
        Reflected::U32(value) => Box::new(CelUInt::from(u64::from(*value))),
        Reflected::U64(value) => Box::new(CelUInt::from(*value)),
        Reflected::F32(value) => Box::new(CelDouble::from(f64::from(*value))),
        Reflected::F64(value) => Box::new(CelDouble::from(*value)),
        Reflected::String(text) => Box::new(CelString::from(text.clone())),
        Reflected::Bytes(bytes) => Box::new(CelBytes::from(bytes.to_vec())),
        Reflected::List(items) => {
            let items = items.iter().map(|item| from_reflection(item, budget));
            Box::new(CelList::from(items.collect::<Result<Vec<_>, _>>()?))
        }
        Reflected::Message(message) => {
            let encoded = message.encode_to_vec().into();
            Message::new(message.descriptor(), encoded, budget).into_value()?
        }
        Reflected::Map(_) => return Err(malformed()),
    })
}

/// The steps that the nesting of a message has added to encoding it.
///
/// prost measures a nested message again for each message around it. Without these steps, a
/// recursive message could take 100 times as long as a flat one of its size.
pub(crate) fn nesting_cost(descriptor: &MessageDescriptor, encoded: &[u8]) -> usize {
    measurements(descriptor, encoded, 0) / RECORDS_PER_STEP
}

/// Counts each value once for each level of its depth.
fn measurements(descriptor: &MessageDescriptor, mut encoded: &[u8], depth: usize) -> usize {
    let mut count: usize = 0;
    while let Some((number, _, content)) = take_record(&mut encoded) {
        let inside = match descriptor.get_field(number).map(|field| field.kind()) {
            Some(Kind::Message(inner)) => measurements(&inner, content, depth + 1),
            Some(Kind::String | Kind::Bytes) | None => 0,
            // A packed list of numbers can hold an item in each byte.
            Some(_) => content.len().saturating_mul(depth),
        };
        count = count.saturating_add(depth).saturating_add(inside);
    }
    count
}

/// Returns the number of the first record, all of it, and its content if it has a length.
fn take_record<'b>(rest: &mut &'b [u8]) -> Option<(u32, &'b [u8], &'b [u8])> {
    let all = *rest;
    let (number, wire_type) = decode_key(rest).ok()?;
    let after_key = *rest;
    skip_field(wire_type, number, rest, DecodeContext::default()).ok()?;

    let mut content = after_key.get(..after_key.len() - rest.len())?;
    match wire_type {
        WireType::LengthDelimited => _ = decode_varint(&mut content).ok()?,
        WireType::StartGroup => {
            content = content.get(..content.len().checked_sub(key_len(number))?)?;
        }
        _ => content = &[],
    }
    Some((number, all.get(..all.len() - rest.len())?, content))
}

impl Val for Message {
    fn get_type(&self) -> &Type {
        self.0.cel_type.get_or_init(|| Type::new_struct(self.0.descriptor.full_name().to_owned()))
    }

    fn cel_type() -> &'static Type {
        static TYPE: Type = Type::new_struct_type("message");
        &TYPE
    }

    fn as_indexer<'b, 'v>(&'b self) -> Option<&'b (dyn Indexer + 'v)>
    where
        Self: 'v,
    {
        Some(self)
    }

    fn equals(&self, other: &dyn Val) -> bool {
        let Some(other) = other.downcast_ref::<Self>() else { return false };
        self.is_equal(other).unwrap_or_else(|_| {
            // There is no way to return an error, and `!=` must not become true by one.
            _ = self.0.budget.spend(usize::MAX);
            false
        })
    }

    fn clone_as_boxed<'v>(&self) -> Box<dyn Val + 'v> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }
}

impl StaticVal for Message {}

impl Indexer for Message {
    fn get<'b, 'v>(&'b self, name: &dyn Val) -> Result<CowVal<'b, 'v>, ExecutionError>
    where
        Self: 'v,
    {
        let name = name.downcast_ref::<CelString>().ok_or_else(malformed)?;
        Ok(CowVal::Borrowed(self.named(name.inner())?.value.as_ref()))
    }

    fn steal<'v>(self: Box<Self>, name: &dyn Val) -> Result<Box<dyn Val + 'v>, ExecutionError>
    where
        Self: 'v,
    {
        self.get(name).map(CowVal::into_owned)
    }
}
