//! Decoding one event or line.

use crate::json::decoding::meter::AnyMeter;
use crate::json::{DecodeError, Kind, Mode, Value, error_text};
use crate::message::body::BodyError;
use crate::message::call_name::CallName;
use crate::message::foreign;
use std::cell::Cell;

/// Decodes the items of a stream.
pub(crate) struct ReadItem<T> {
    pub(crate) read: fn(Value<'_>) -> Option<T>,
    pub(crate) mode: Mode,
    /// Set if the stream is the response to this call.
    pub(crate) call: Option<CallName>,
}

/// The kind of list that a stream's schema describes. Many documents mean the whole stream by it,
/// so that each event or line is one item of the list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ListOf {
    Strings,
    Lists,
    Others,
}

impl<T> ReadItem<T> {
    #[inline]
    pub(super) fn decode(&self, json: &[u8], meter: AnyMeter<'_>) -> Result<T, BodyError> {
        let is_foreign = Cell::new(false);
        let read = |value: Value<'_>| {
            let item = (self.read)(value);
            is_foreign.set(value.is_foreign());
            if value.tape.has_conversions.get() && value.looks_like_error() {
                return value.shape(&error_text::FAILURE);
            }
            item
        };
        let item = self.mode.read_metered(json, read, meter);
        if is_foreign.get() && item.is_ok() && self.call.is_some() {
            let is_foreign = &mut |inner: &str| {
                is_foreign.set(false);
                drop(self.mode.read_metered(inner.as_bytes(), read, meter));
                is_foreign.get()
            };
            if let Some(error) = foreign::refusal(json, is_foreign) {
                return Err(BodyError::Decode(error));
            }
        }
        item.map_err(|error| self.explain(error, json, meter))
    }

    /// For an invalid item of a response, this also finds out whether tolerance would help.
    #[cold]
    fn explain(&self, mut error: DecodeError, json: &[u8], meter: AnyMeter<'_>) -> BodyError {
        if let DecodeError::Invalid(invalid) = &mut error
            && !self.mode.is_for_requests()
        {
            invalid.name_arrived_types(json);
            invalid.is_tolerable = self.mode == Mode::Response
                && Mode::Trial.read_metered(json, self.read, meter).is_ok();
        }
        BodyError::Decode(error)
    }

    /// For a tolerant client, decodes a JSON text as the only item of a list. Returns `None` if it
    /// can't be one.
    #[cold]
    pub(super) fn decode_as_list(
        &self,
        json: &[u8],
        list: ListOf,
        meter: AnyMeter<'_>,
    ) -> Option<Result<T, BodyError>> {
        let tape = self.mode.tape(json).ok().filter(|_| self.mode == Mode::Converting)?;
        if Value::root(&tape).kind() == Kind::Array && list != ListOf::Lists {
            return None;
        }

        let json = format!("[{}]", tape.raw(0));
        let read = |list: Value<'_>| {
            let found = (self.read)(list);
            // An error in the stream must not become an item.
            let item = list.at(1);
            if item.is_foreign() {
                return item.shape(&error_text::FOREIGN);
            }
            if item.looks_like_error() { item.shape(&error_text::FAILURE) } else { found }
        };
        Some(self.mode.read_metered(json.as_bytes(), read, meter).map_err(BodyError::Decode))
    }
}
