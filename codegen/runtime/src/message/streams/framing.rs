//! Converts between values and the fields `event` and `data` of server-sent events.

use super::{ReadItem, json, read_item};
use crate::json::decoding::meter::AnyMeter;
use crate::json::{Encode, Mode, Value, Writer, encode};
use crate::message::body::BodyError;
use crate::message::draft::Direction;
use crate::types::named_event::{DataOf, NamedEvent, decode_event, kind};

/// The data with which OpenAI and compatible servers end a stream.
pub(super) const DONE: &str = "[DONE]";

/// The name of an event that is sent without one.
const UNNAMED: &str = "message";

/// The way in which a contract puts values into events. By default, the data is JSON and the name
/// has no meaning.
pub struct Framing<T> {
    /// True if the data is text. With `by_name`, this only applies to events without a name.
    is_plain: bool,
    pub(super) ends_with_done: bool,
    by_name: Option<ByName<T>>,
}

/// The functions for a `T` that implements [`NamedEvent`].
struct ByName<T> {
    read: fn(&str, &str, Mode, AnyMeter<'_>) -> Result<T, BodyError>,
    write: fn(&T, Direction) -> Result<Fields, BodyError>,
}

/// The fields of an event that is about to be sent.
pub(super) struct Fields {
    pub(super) name: Option<String>,
    pub(super) data: String,
}

impl<T> Framing<T> {
    /// The data of all events is JSON.
    pub fn json() -> Self {
        Self { is_plain: false, ends_with_done: false, by_name: None }
    }

    /// The data of all events is a string, which is sent without the quotes of JSON.
    #[must_use]
    pub fn plain(self) -> Self {
        Self { is_plain: true, ..self }
    }

    /// The stream ends with the data `[DONE]`.
    #[must_use]
    pub fn done(self) -> Self {
        Self { ends_with_done: true, ..self }
    }

    /// The name of an event selects the variant of `T`.
    #[must_use]
    pub fn named(self) -> Self
    where
        T: NamedEvent,
    {
        let is_plain = kind::<T>(UNNAMED).is_some_and(|kind| kind.is_text);
        Self {
            is_plain,
            by_name: Some(ByName { read: read_named::<T>, write: write_named::<T> }),
            ..self
        }
    }

    /// Returns `None` for the event that ends the stream.
    pub(super) fn read(
        &self,
        name: Option<&str>,
        data: &str,
        read: ReadItem<T>,
        meter: AnyMeter<'_>,
    ) -> Option<Result<T, BodyError>> {
        let name = name.filter(|name| !name.is_empty()).unwrap_or(UNNAMED);
        let can_end =
            (self.ends_with_done || !self.is_plain) && (self.by_name.is_none() || name == UNNAMED);
        if can_end && data.trim() == DONE {
            return None;
        }
        Some(match &self.by_name {
            Some(by_name) => (by_name.read)(name, data, read.1, meter),
            None => read_data(data, self.is_plain, read, meter),
        })
    }

    /// `name` is the one that the handler has given the event. The name of a variant replaces it.
    pub(super) fn write(
        &self,
        name: Option<String>,
        value: &T,
        direction: Direction,
    ) -> Result<Fields, BodyError>
    where
        T: Encode,
    {
        match &self.by_name {
            Some(by_name) => (by_name.write)(value, direction),
            None => Ok(Fields { name, data: write_data(value, self.is_plain, direction)? }),
        }
    }
}

fn read_data<T>(
    data: &str,
    is_text: bool,
    read: ReadItem<T>,
    meter: AnyMeter<'_>,
) -> Result<T, BodyError> {
    if is_text {
        read_item(&encode(data), read, meter)
    } else {
        read_item(data.as_bytes(), read, meter)
    }
}

fn write_data(
    value: &impl Encode,
    is_text: bool,
    direction: Direction,
) -> Result<String, BodyError> {
    let json = json(value, direction)?;
    Ok(if is_text { crate::json::decode(json.as_bytes()).unwrap_or_default() } else { json })
}

fn read_named<T: NamedEvent>(
    name: &str,
    data: &str,
    mode: Mode,
    meter: AnyMeter<'_>,
) -> Result<T, BodyError> {
    if let Some(kind) = kind::<T>(name) {
        return read_data(data, kind.is_text, (kind.read, mode), meter);
    }
    // The decoder of the enum keeps the event, or reports the names that are allowed.
    let read: fn(Value<'_>) -> Option<T> = decode_event::<T>;
    read_item(&encode(&UnlistedEvent { name, data }), (read, mode), meter)
}

fn write_named<T: NamedEvent>(event: &T, direction: Direction) -> Result<Fields, BodyError> {
    let name = Some(event.event_name()).filter(|name| *name != UNNAMED).map(str::to_owned);
    Ok(Fields { name, data: write_data(&DataOf(event), event.has_text(), direction)? })
}

struct UnlistedEvent<'e> {
    name: &'e str,
    data: &'e str,
}

impl Encode for UnlistedEvent<'_> {
    fn encode(&self, w: &mut Writer) {
        w.begin();
        w.required("event", self.name);
        w.required("data", self.data);
        w.end();
    }
}
