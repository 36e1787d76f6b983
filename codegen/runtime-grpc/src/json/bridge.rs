//! Converts between serde's data model and JSON text, without any knowledge of messages.

use std::cell::Cell;
use std::fmt;

use counterpart_core::formats::decimal::Decimal;
use counterpart_core::json_text::strings::push_value;
use serde::de::{self, DeserializeSeed, MapAccess, SeqAccess, Visitor};
use serde::ser::{self, SerializeMap as _, SerializeSeq as _};
use serde::{Deserializer, Serialize, Serializer};
use serde_json::Number;

use super::parser::{Parser, Token};
use super::write::{close, push_number};
use super::{IMPRECISE, USUAL_SIZE};

/// Returns the text of any value. Like `serde_json::Value`, this also reads other formats.
pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
    let mut text = Vec::with_capacity(USUAL_SIZE);
    Append(&mut text).deserialize(deserializer)?;
    Ok(text)
}

/// Passes the value in a text to a serializer.
pub(super) fn serialize<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    // The writer has limited the depth already.
    let start = Parser::with_levels(text, usize::MAX).map_err(ser::Error::custom)?;
    Replay { start, end: Cell::default() }.serialize(serializer)
}

/// Appends the text of one value.
struct Append<'t>(&'t mut Vec<u8>);

/// Appends a property's name. It asks for a string, so YAML's `1: a` is named `1`.
struct AppendName<'t>(&'t mut Vec<u8>);

impl<'de> DeserializeSeed<'de> for Append<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> DeserializeSeed<'de> for AppendName<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_str(Append(self.0))
    }
}

macro_rules! visit_scalars {
    ($($method:ident($type:ty),)*) => {$(
        fn $method<E: de::Error>(self, value: $type) -> Result<(), E> {
            serde_json::to_writer(self.0, &value).map_err(E::custom)
        }
    )*};
}

impl<'de> Visitor<'de> for Append<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("any valid JSON value")
    }

    visit_scalars! {
        visit_bool(bool),
        visit_u64(u64),
        visit_i64(i64),
        visit_u128(u128),
        visit_i128(i128),
    }

    fn visit_unit<E: de::Error>(self) -> Result<(), E> {
        self.0.extend_from_slice(b"null");
        Ok(())
    }

    fn visit_none<E: de::Error>(self) -> Result<(), E> {
        self.visit_unit()
    }

    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        self.deserialize(deserializer)
    }

    fn visit_f64<E: de::Error>(self, value: f64) -> Result<(), E> {
        if may_be_rounded_integer(value) {
            // An integer field refuses the fraction, and it's too small to change an `f64`.
            self.0.extend_from_slice(format!("{value:.0}.1").as_bytes());
        } else {
            push_number(value, self.0);
        }
        Ok(())
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<(), E> {
        push_value(self.0, text.as_bytes());
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        self.0.push(b'[');
        while items.next_element_seed(Append(self.0))?.is_some() {
            self.0.push(b',');
        }
        close(b']', self.0);
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut properties: A) -> Result<(), A::Error> {
        let start = self.0.len();
        self.0.push(b'{');
        while properties.next_key_seed(AppendName(self.0))?.is_some() {
            if self.0.get(start..).is_some_and(is_start_of_number) {
                let digits = properties.next_value::<String>()?;
                self.0.truncate(start);
                push_number(digits.parse::<Number>().map_err(de::Error::custom)?, self.0);
                return Ok(());
            }
            self.0.push(b':');
            properties.next_value_seed(Append(self.0))?;
            self.0.push(b',');
        }
        close(b'}', self.0);
        Ok(())
    }
}

/// Without its original text, a large number is only trusted if it has at most 15 digits.
fn may_be_rounded_integer(value: f64) -> bool {
    (IMPRECISE..1e20).contains(&value.abs())
        && Decimal::from_f64(value) != Some(Decimal::parse(&format!("{value:.14e}")))
}

/// If any crate of the program enables serde_json's `arbitrary_precision` feature, a number can
/// arrive as an object with this one property.
fn is_start_of_number(object: &[u8]) -> bool {
    let has_arbitrary_precision = || "1e999".parse::<Number>().is_ok();
    object == br#"{"$serde_json::private::Number""# && has_arbitrary_precision()
}

/// The value at a position. A serializer may visit it any number of times.
struct Replay<'j> {
    start: Parser<'j>,
    /// The position after the value, once it has been visited.
    end: Cell<Option<usize>>,
}

impl Serialize for Replay<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut json = self.start;
        let written = match json.token().map_err(ser::Error::custom)? {
            Token::Null => serializer.serialize_none(),
            Token::Bool(value) => serializer.serialize_bool(value),
            Token::Number(text) if let Ok(value) = text.parse() => serializer.serialize_u64(value),
            Token::Number(text) if let Ok(value) = text.parse() => serializer.serialize_i64(value),
            Token::Number(text) => {
                serializer.serialize_f64(text.parse().map_err(ser::Error::custom)?)
            }
            Token::String(text) => serializer.serialize_str(&text),
            Token::Array => {
                let mut list = serializer.serialize_seq(None)?;
                while json.next_item().map_err(ser::Error::custom)? {
                    replay_next(&mut json, |item| list.serialize_element(item))?;
                }
                list.end()
            }
            Token::Object => {
                let mut map = serializer.serialize_map(None)?;
                while let Some(name) = json.next_name().map_err(ser::Error::custom)? {
                    replay_next(&mut json, |value| map.serialize_entry(&name, value))?;
                }
                map.end()
            }
        };
        self.end.set(Some(json.position()));
        written
    }
}

/// Offers the next value to `write`, and moves past it.
#[inline(always)]
fn replay_next<'j, E: ser::Error>(
    json: &mut Parser<'j>,
    write: impl FnOnce(&Replay<'j>) -> Result<(), E>,
) -> Result<(), E> {
    let value = Replay { start: *json, end: Cell::default() };
    write(&value)?;
    match value.end.get() {
        Some(end) => *json = json.moved_to(end),
        None => json.skip().map_err(E::custom)?,
    }
    Ok(())
}
