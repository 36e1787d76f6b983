//! Enums over the kinds of events in a stream, whose variant is selected by the name of the event.
//!
//! In a stream, name and data are fields of the event. Elsewhere, as with serde, such a value is
//! the JSON object `{"event":"began","data":…}`.

use crate::json::{Encode, Value, Writer};

/// A kind of event that the contract lists.
pub struct EventKind<T> {
    /// The name of the event.
    pub name: &'static str,
    /// True if the data is text instead of JSON.
    pub is_text: bool,
    /// Decodes the data. Text is passed as a JSON string.
    pub read: fn(Value<'_>) -> Option<T>,
}

/// An enum that [`named_events!`](crate::named_events) declares.
pub trait NamedEvent: Sized + 'static {
    /// The kinds, in the order of the variants.
    const KINDS: &'static [EventKind<Self>];
    /// Creates the variant for other events from their name and data, if the enum has one.
    const UNRECOGNIZED: Option<fn(String, String) -> Self> = None;

    /// The name of this event.
    fn event_name(&self) -> &str;

    /// Returns true if the data of this event is text instead of JSON.
    fn has_text(&self) -> bool;

    /// Writes the data of this event. Text is written as a JSON string.
    fn write_data(&self, w: &mut Writer);
}

/// Decodes the JSON object of an event.
pub fn decode_event<T: NamedEvent>(value: Value<'_>) -> Option<T> {
    let name = value.tag("event")?;
    let data = value.object().require("data")?;
    if let Some(kind) = kind::<T>(&name) {
        return (kind.read)(data);
    }
    match T::UNRECOGNIZED {
        Some(create) if !value.tape.mode.get().is_for_requests() => {
            Some(create(name.into_owned(), data.string()?))
        }
        _ => value.unknown_tag("event", &T::KINDS.iter().map(|kind| kind.name).collect::<Vec<_>>()),
    }
}

/// Writes the JSON object of an event.
pub fn encode_event<T: NamedEvent>(event: &T, w: &mut Writer) {
    w.begin();
    w.required("event", event.event_name());
    w.required("data", &DataOf(event));
    w.end();
}

pub(crate) fn kind<T: NamedEvent>(name: &str) -> Option<&'static EventKind<T>> {
    T::KINDS.iter().find(|kind| kind.name == name)
}

/// Encodes only the data of an event.
pub(crate) struct DataOf<'e, T>(pub(crate) &'e T);

impl<T: NamedEvent> Encode for DataOf<'_, T> {
    fn encode(&self, w: &mut Writer) {
        self.0.write_data(w);
    }
}
