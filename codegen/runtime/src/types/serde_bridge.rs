//! serde support for generated types. Values pass through JSON text, so that deserialising enforces
//! the same rules as decoding.

use super::own::is_number;
use crate::json::encoding::written;
use crate::json::{Decode, Encode, Kind, Mode, Tape, Value, Writer};
use serde::de::{DeserializeSeed, Error as _, MapAccess, SeqAccess, Visitor};
use serde::ser::{Error as _, SerializeMap, SerializeSeq};
use std::borrow::Cow;
use std::fmt;

pub use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The maximum depth of values from other deserialisers.
const MAX_DEPTH: usize = 128;

/// The only property of the object that serde_json passes in place of a number such as `1.5`, if
/// any crate in the program enables its `arbitrary_precision` feature.
///
/// This module doesn't depend on serde_json, so it can't ask whether that feature is on. It
/// recognizes the wrapper by its borrowed name and its digits that aren't borrowed. For a real
/// property with this name and plain digits, serde_json borrows both or neither.
const NUMBER_WRAPPER: &str = "$serde_json::private::Number";

/// Deserialises a generated type. A response that was accepted can be stored and read again.
pub fn deserialize<'de, T: Decode, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
    deserialize_with(deserializer, T::decode)
}

/// Deserialises what `read` decodes.
pub fn deserialize_with<'de, T, D: Deserializer<'de>>(
    deserializer: D,
    read: fn(Value<'_>) -> Option<T>,
) -> Result<T, D::Error> {
    Mode::Response.read(text(deserializer)?.as_bytes(), read).map_err(D::Error::custom)
}

fn text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let mut w = Writer::default();
    Text { w: &mut w, depth: 0, wrapped_digits: None }.deserialize(deserializer)?;
    Ok(w.into_text())
}

/// Serialises a generated type.
pub fn serialize<S: Serializer>(value: &dyn Encode, serializer: S) -> Result<S::Ok, S::Error> {
    let w = written(value);
    if w.has_unfit {
        return Err(S::Error::custom("a value cannot be written in the format of the contract"));
    }
    let is_exact = w.has_exact_number;
    let text = w.into_text();
    let tape = Tape::new(text.as_bytes()).map_err(S::Error::custom)?;
    if is_exact && Value::root(&tape).has_long_number() {
        return Err(S::Error::custom(
            "serde would round a number to `f64`; `counterpart::encode` keeps all digits",
        ));
    }
    Replay(Value::root(&tape)).serialize(serializer)
}

/// Writes the values of a deserialiser as JSON text, including duplicate properties.
struct Text<'w> {
    w: &'w mut Writer,
    depth: usize,
    /// Receives the digits instead of the writer, if this value is inside a [`NUMBER_WRAPPER`].
    wrapped_digits: Option<&'w mut Option<String>>,
}

impl Text<'_> {
    /// Enters an array or object.
    fn within<E: serde::de::Error>(&mut self) -> Result<Text<'_>, E> {
        let depth = self.depth + 1;
        if depth > MAX_DEPTH {
            Err(E::custom("values nest too deeply"))
        } else {
            Ok(Text { w: self.w, depth, wrapped_digits: None })
        }
    }

    /// Writes a number with all of its digits, provided that it's within the range of an `f64`.
    fn write_digits<E: serde::de::Error>(self, digits: &str) -> Result<(), E> {
        if !digits.parse().is_ok_and(f64::is_finite) {
            return Err(E::custom("number out of range"));
        }
        self.w.raw(digits);
        Ok(())
    }
}

/// Reads a property name, and borrows it whenever the deserializer allows.
struct Name;

impl<'de> DeserializeSeed<'de> for Name {
    type Value = Cow<'de, str>;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_string(self)
    }
}

impl<'de> Visitor<'de> for Name {
    type Value = Cow<'de, str>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a string")
    }

    fn visit_borrowed_str<E>(self, name: &'de str) -> Result<Self::Value, E> {
        Ok(Cow::Borrowed(name))
    }

    fn visit_str<E>(self, name: &str) -> Result<Self::Value, E> {
        Ok(Cow::Owned(name.to_owned()))
    }

    fn visit_bytes<E: serde::de::Error>(self, name: &[u8]) -> Result<Self::Value, E> {
        self.visit_str(str::from_utf8(name).map_err(E::custom)?)
    }
}

impl<'de> DeserializeSeed<'de> for Text<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

/// An item of an array, with the comma before it.
struct Item<'w>(Text<'w>);

impl<'de> DeserializeSeed<'de> for Item<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        self.0.w.next_item();
        deserializer.deserialize_any(self.0)
    }
}

impl<'de> Visitor<'de> for Text<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_bool<E>(self, value: bool) -> Result<(), E> {
        value.encode(self.w);
        Ok(())
    }

    fn visit_i64<E>(self, value: i64) -> Result<(), E> {
        value.encode(self.w);
        Ok(())
    }

    fn visit_u64<E>(self, value: u64) -> Result<(), E> {
        value.encode(self.w);
        Ok(())
    }

    fn visit_i128<E: serde::de::Error>(self, value: i128) -> Result<(), E> {
        self.write_digits(&value.to_string())
    }

    fn visit_u128<E: serde::de::Error>(self, value: u128) -> Result<(), E> {
        self.write_digits(&value.to_string())
    }

    fn visit_f64<E: serde::de::Error>(self, value: f64) -> Result<(), E> {
        if !value.is_finite() {
            return Err(E::custom("a number is not finite"));
        }
        value.encode(self.w);
        Ok(())
    }

    fn visit_str<E>(self, value: &str) -> Result<(), E> {
        match self.wrapped_digits {
            Some(digits) if is_number(value) => *digits = Some(value.to_owned()),
            _ => self.w.string(value),
        }
        Ok(())
    }

    fn visit_borrowed_str<E>(self, value: &'de str) -> Result<(), E> {
        self.w.string(value);
        Ok(())
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        self.w.raw("null");
        Ok(())
    }

    fn visit_none<E: serde::de::Error>(self) -> Result<(), E> {
        self.visit_unit()
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<(), A::Error> {
        self.w.begin_array();
        while items.next_element_seed(Item(self.within()?))?.is_some() {}
        self.w.end_array();
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut members: A) -> Result<(), A::Error> {
        let mut next_name = members.next_key_seed(Name)?;
        if let Some(Cow::Borrowed(NUMBER_WRAPPER)) = next_name {
            let mut digits = None;
            let mut other_value = Writer::default();
            let depth = self.within()?.depth;
            let value = Text { w: &mut other_value, depth, wrapped_digits: Some(&mut digits) };
            members.next_value_seed(value)?;
            if let Some(digits) = digits {
                return self.write_digits(&digits);
            }

            self.w.begin();
            self.w.name(NUMBER_WRAPPER);
            self.w.raw(&other_value.into_text());
            next_name = members.next_key_seed(Name)?;
        } else {
            self.w.begin();
        }

        while let Some(name) = next_name {
            self.w.name(&name);
            members.next_value_seed(self.within()?)?;
            next_name = members.next_key_seed(Name)?;
        }
        self.w.end();
        Ok(())
    }
}

/// Serialises a value of a tape.
struct Replay<'t>(Value<'t>);

impl Serialize for Replay<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(value) = self;
        let tape = value.tape;
        match value.kind() {
            Kind::Null => serializer.serialize_unit(),
            Kind::Boolean => serializer.serialize_bool(value.byte() == b't'),
            Kind::Number => number(tape.scalar(value.node), serializer),
            Kind::String => serializer.serialize_str(&tape.str(value.node)),
            Kind::Array => {
                let mut items =
                    serializer.serialize_seq(Some(tape.elements(value.node).count()))?;
                tape.elements(value.node)
                    .try_for_each(|item| items.serialize_element(&Self(value.at(item))))?;
                items.end()
            }
            Kind::Object => {
                let mut members = serializer.serialize_map(Some(tape.keys(value.node).count()))?;
                tape.keys(value.node).try_for_each(|key| {
                    members.serialize_entry(&*tape.str(key), &Self(value.at(key + 1)))
                })?;
                members.end()
            }
        }
    }
}

fn number<S: Serializer>(digits: &str, serializer: S) -> Result<S::Ok, S::Error> {
    if let Ok(integer) = digits.parse() {
        return serializer.serialize_i64(integer);
    }
    match digits.parse() {
        Ok(integer) => serializer.serialize_u64(integer),
        Err(_) => serializer.serialize_f64(digits.parse().map_err(S::Error::custom)?),
    }
}

/// Implements `Serialize` and `Deserialize` for generated types.
///
/// ```
/// counterpart::object! {
///     /// A point.
///     pub struct Point, closed {
///         /// East.
///         pub x: i64 = required "x" i64(0, 10),
///     }
/// }
/// counterpart::serde_bridge! { Point }
/// let point: Point = serde_json::from_str(r#"{"x":7}"#)?;
/// assert_eq!(serde_json::to_string(&point)?, r#"{"x":7}"#);
/// assert_eq!(serde_json::from_str::<Point>("[7]").unwrap_err().to_string(), "must be an object");
/// # Ok::<(), serde_json::Error>(())
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! serde_bridge {
    ($($name:ty),* $(,)?) => { $(
        impl<'de> $crate::__private::bridge::Deserialize<'de> for $name {
            fn deserialize<D: $crate::__private::bridge::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                $crate::__private::bridge::deserialize(deserializer)
            }
        }
        impl $crate::__private::bridge::Serialize for $name {
            fn serialize<S: $crate::__private::bridge::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                $crate::__private::bridge::serialize(self, serializer)
            }
        }
    )* };
}

/// Implements `Serialize` for coded problems, which writes their bodies.
#[doc(hidden)]
#[macro_export]
macro_rules! serialize_problems {
    ($($name:ty),* $(,)?) => { $(
        impl $crate::__private::bridge::Serialize for $name {
            fn serialize<S: $crate::__private::bridge::Serializer>(&self, serializer: S) -> ::std::result::Result<S::Ok, S::Error> {
                $crate::__private::bridge::serialize(self, serializer)
            }
        }
    )* };
}

/// Implements `Deserialize` for coded problems without a required header field.
#[doc(hidden)]
#[macro_export]
macro_rules! deserialize_problems {
    ($($name:ty),* $(,)?) => { $(
        impl<'de> $crate::__private::bridge::Deserialize<'de> for $name {
            fn deserialize<D: $crate::__private::bridge::Deserializer<'de>>(deserializer: D) -> ::std::result::Result<Self, D::Error> {
                $crate::__private::bridge::deserialize_with(deserializer, Self::__from_body)
            }
        }
    )* };
}

serde_bridge! { crate::json::Json, crate::json::JsonObject, crate::types::DateTime, crate::types::Date, crate::types::Decimal, crate::types::Time, crate::types::Duration, crate::types::Uri, crate::types::Base64 }
