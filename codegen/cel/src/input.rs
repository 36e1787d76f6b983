//! The value that generated code passes to a rule.

use std::collections::HashMap;

use cel::ExecutionError;
use cel::common::types::{
    CelBool, CelBytes, CelDouble, CelInt, CelList, CelMap, CelMapKey, CelString, CelUInt,
};
use prost::bytes::Bytes;
use prost_reflect::Kind;

use crate::Value;
use crate::budget::{BYTES_PER_STEP, Budget};
use crate::error::{EvaluationError, malformed};
use crate::message::{Message, nesting_cost};
use crate::types::Subject;

/// Encoding takes longer than copying.
const ENCODED_BYTES_PER_STEP: usize = 32;

/// A borrowed value of a request. Nothing is copied before the budget has paid for it.
pub struct Input<'a>(Borrowed<'a>);

enum Borrowed<'a> {
    Bool(bool),
    Int(i64),
    Uint(u64),
    Double(f64),
    Text(&'a str),
    Bytes(&'a [u8]),
    Message(&'a dyn Encode),
    List(Box<dyn Iterator<Item = Input<'a>> + 'a>),
    Map(Box<dyn Iterator<Item = (Input<'a>, Input<'a>)> + 'a>),
}

/// The value of `this`, which all rules of a subject share.
#[derive(Debug)]
pub struct This(pub(crate) Value);

/// A type that prost uses for a scalar or an enum.
pub trait Scalar {
    fn input(&self) -> Input<'_>;
}

impl<'a> Input<'a> {
    pub fn scalar(value: &'a impl Scalar) -> Self {
        value.input()
    }

    /// Also for a wrapper such as `Int32Value` that is a primitive in Rust.
    pub fn message(message: &'a impl prost::Message) -> Self {
        Self(Borrowed::Message(message))
    }

    pub fn list<T>(items: &'a [T], item: fn(&'a T) -> Self) -> Self {
        Self(Borrowed::List(Box::new(items.iter().map(item))))
    }

    pub fn map<K: Scalar + 'a, V: 'a>(
        map: impl IntoIterator<Item = (&'a K, &'a V), IntoIter: 'a>,
        value: fn(&'a V) -> Self,
    ) -> Self {
        let entries = map.into_iter().map(move |(key, own)| (key.input(), value(own)));
        Self(Borrowed::Map(Box::new(entries)))
    }

    pub fn into_this(self, subject: &Subject, budget: &Budget) -> Result<This, EvaluationError> {
        Ok(This(self.into_value(&subject.kind(), budget)?))
    }

    /// `kind` is that of the value, or of its elements.
    fn into_value(self, kind: &Kind, budget: &Budget) -> Result<Value, ExecutionError> {
        budget.spend(1)?;
        Ok(match self.0 {
            Borrowed::Bool(value) => Box::new(CelBool::from(value)),
            Borrowed::Int(value) => Box::new(CelInt::from(value)),
            Borrowed::Uint(value) => Box::new(CelUInt::from(value)),
            Borrowed::Double(value) => Box::new(CelDouble::from(value)),
            Borrowed::Text(text) => {
                budget.spend(text.len() / BYTES_PER_STEP)?;
                Box::new(CelString::from(text.to_owned()))
            }
            Borrowed::Bytes(bytes) => {
                budget.spend(bytes.len() / BYTES_PER_STEP)?;
                Box::new(CelBytes::from(bytes.to_vec()))
            }
            Borrowed::Message(message) => {
                let descriptor = kind.as_message().ok_or_else(malformed)?.clone();
                let encoded = message.encode_within(budget)?;
                budget.spend(nesting_cost(&descriptor, &encoded))?;
                Message::new(descriptor, encoded, budget).into_value()?
            }
            Borrowed::List(items) => {
                let items = items.map(|item| item.into_value(kind, budget));
                Box::new(CelList::from(items.collect::<Result<Vec<_>, _>>()?))
            }
            Borrowed::Map(entries) => {
                let mut map = HashMap::new();
                for (key, value) in entries {
                    let key = CelMapKey::try_from(key.into_value(kind, budget)?)?;
                    map.insert(key, value.into_value(kind, budget)?);
                }
                Box::new(CelMap::from(map))
            }
        })
    }
}

/// The part of `prost::Message` that is needed, for a trait object.
trait Encode {
    fn encode_within(&self, budget: &Budget) -> Result<Bytes, ExecutionError>;
}

impl<M: prost::Message> Encode for M {
    fn encode_within(&self, budget: &Budget) -> Result<Bytes, ExecutionError> {
        budget.spend(self.encoded_len() / ENCODED_BYTES_PER_STEP)?;
        Ok(self.encode_to_vec().into())
    }
}

macro_rules! scalars {
    ($($variant:ident: $scalar:ty => |$value:ident| $converted:expr;)*) => {$(
        impl Scalar for $scalar {
            fn input(&self) -> Input<'_> {
                let $value = self;
                Input(Borrowed::$variant($converted))
            }
        }
    )*};
}

scalars! {
    Bool: bool => |value| *value;
    Int: i32 => |value| i64::from(*value);
    Int: i64 => |value| *value;
    Uint: u32 => |value| u64::from(*value);
    Uint: u64 => |value| *value;
    Double: f32 => |value| f64::from(*value);
    Double: f64 => |value| *value;
    Text: String => |value| value;
    Bytes: Vec<u8> => |value| value;
    Bytes: Bytes => |value| value;
}
