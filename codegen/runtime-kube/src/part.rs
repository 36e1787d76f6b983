//! Conversion between JSON and the types of fields.

use std::collections::BTreeMap;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

/// A type that a part of an object can have.
pub trait Part: Sized {
    /// Returns `None` if the type cannot hold any of the value.
    fn read(value: &Value) -> Option<Read<Self>>;

    /// The JSON form.
    fn write(&self) -> Value;

    /// Stands for a required value that is missing or cannot be read, like the zero value in Go.
    fn zero() -> Self;

    /// A zero that the struct around it does not write while it is unchanged. Only structs can
    /// remember that they are one.
    fn placeholder() -> Self {
        Self::zero()
    }

    /// Whether the value began as a [`placeholder`](Self::placeholder).
    fn is_placeholder(&self) -> bool {
        false
    }
}

/// A value that was read.
#[derive(Debug)]
pub struct Read<T> {
    /// The value.
    pub part: T,
    /// Whether writing it gives the same JSON again. If not, the struct around it keeps the
    /// original.
    pub is_exact: bool,
}

impl<T: Part> Read<T> {
    /// For a value that lost nothing.
    pub fn exact(part: T) -> Self {
        Self { part, is_exact: true }
    }

    pub(crate) fn or_zero(value: Option<&Value>) -> Self {
        value.and_then(T::read).unwrap_or_else(|| Self { part: T::zero(), is_exact: false })
    }
}

/// Deserialises a generated struct or enum.
pub fn deserialize<'de, T: Part, D: Deserializer<'de>>(
    deserializer: D,
    expected: &str,
) -> Result<T, D::Error> {
    let read = T::read(&Value::deserialize(deserializer)?);
    read.map(|read| read.part).ok_or_else(|| D::Error::custom(format_args!("expected {expected}")))
}

/// The value of an optional field, or else its default, which is JSON text.
pub fn or_default<T: Part + Clone>(field: Option<&T>, default: &str) -> T {
    field
        .cloned()
        .unwrap_or_else(|| Read::or_zero(serde_json::from_str(default).ok().as_ref()).part)
}

macro_rules! scalars {
    ($($name:ty = $read:expr;)*) => { $(
        impl Part for $name {
            fn read(value: &Value) -> Option<Read<Self>> {
                let read: fn(&Value) -> Option<Self> = $read;
                read(value).map(Read::exact)
            }
            fn write(&self) -> Value {
                self.clone().into()
            }
            fn zero() -> Self {
                Self::default()
            }
        }
    )* };
}

scalars! {
    bool = Value::as_bool;
    i32 = |value| value.as_i64()?.try_into().ok();
    i64 = Value::as_i64;
    String = |value| value.as_str().map(str::to_owned);
    Value = |value| Some(value.clone());
}

impl Part for f64 {
    fn read(value: &Value) -> Option<Read<Self>> {
        value.as_f64().map(|part| Read { part, is_exact: part.write() == *value })
    }

    /// Whole numbers have no `.0`, as in the responses of the API server.
    fn write(&self) -> Value {
        self.to_string().parse::<i64>().map_or_else(|_| Value::from(*self), Value::from)
    }

    fn zero() -> Self {
        0.0
    }
}

impl<T: Part> Part for Option<T> {
    fn read(value: &Value) -> Option<Read<Self>> {
        if value.is_null() {
            return Some(Read::exact(None));
        }
        T::read(value).map(|Read { part, is_exact }| Read { part: Some(part), is_exact })
    }

    fn write(&self) -> Value {
        self.as_ref().map_or(Value::Null, T::write)
    }

    fn zero() -> Self {
        None
    }
}

impl<T: Part> Part for Vec<T> {
    fn read(value: &Value) -> Option<Read<Self>> {
        let mut list = Read::exact(Self::new());
        for item in value.as_array()? {
            let Read { part, is_exact } = Read::or_zero(Some(item));
            list.part.push(part);
            list.is_exact &= is_exact;
        }
        Some(list)
    }

    fn write(&self) -> Value {
        let mut items = Vec::with_capacity(self.len());
        // Loops compile faster than iterators, and this code exists for thousands of types.
        for item in self {
            items.push(item.write());
        }
        Value::Array(items)
    }

    fn zero() -> Self {
        Self::new()
    }
}

impl<T: Part> Part for BTreeMap<String, T> {
    fn read(value: &Value) -> Option<Read<Self>> {
        let mut map = Read::exact(Self::new());
        for (name, value) in value.as_object()? {
            let read = T::read(value);
            map.is_exact &= read.as_ref().is_some_and(|read| read.is_exact);
            if let Some(read) = read {
                map.part.insert(name.clone(), read.part);
            }
        }
        Some(map)
    }

    fn write(&self) -> Value {
        let mut properties = serde_json::Map::new();
        for (name, value) in self {
            properties.insert(name.clone(), value.write());
        }
        Value::Object(properties)
    }

    fn zero() -> Self {
        Self::new()
    }
}
