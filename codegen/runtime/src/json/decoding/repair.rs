//! Repairs of JSON texts that a tolerant client cannot decode as they are.
//!
//! They change the text instead of the decoder, so that a [`Json`](crate::Json) or a type of the
//! user never holds a broken character or a repeated name. A text that can be decoded is never
//! repaired, and pays nothing for this.

use crate::json::error_text::json::SURROGATE;
use crate::json::scan::escape;
use crate::json::{Kind, Mode, Value, Writer};
use std::collections::HashMap;

impl Mode {
    /// The text with U+FFFD for each broken character, and without properties that repeat both a
    /// name and its value. Returns `None` if the mode is not tolerant, or if that does not yield
    /// another JSON text.
    #[cold]
    pub(crate) fn repaired(self, json: &[u8]) -> Option<Vec<u8>> {
        let text = self.with_valid_characters(json)?;
        let tape = self.tape(&text).ok()?;
        let mut w = Writer::default();
        write_without_repetitions(Value::root(&tape), &mut w);
        Some(w.into_bytes()).filter(|repaired| repaired != json)
    }

    /// The text with U+FFFD for each broken character. Returns `None` if the mode is not tolerant.
    #[cold]
    pub(crate) fn with_valid_characters(self, json: &[u8]) -> Option<Vec<u8>> {
        if !self.is_tolerant() {
            return None;
        }
        let mut text = String::from_utf8_lossy(json).into_owned().into_bytes();
        replace_unpaired_surrogates(&mut text);
        Some(text)
    }
}

#[cfg(feature = "client")]
impl Value<'_> {
    /// Passes a [repaired](Mode::repaired) copy of this value to `read`, if there is one.
    #[cold]
    pub(crate) fn read_repaired<T>(self, read: impl FnOnce(Value<'_>) -> T) -> Option<T> {
        let mode = self.tape.mode.get();
        let json = mode.repaired(self.tape.raw(self.node).as_bytes())?;
        Some(read(Value::root(&mode.tape(&json).ok()?)))
    }
}

fn replace_unpaired_surrogates(json: &mut [u8]) {
    const REPLACEMENT: &[u8; 6] = br"\ufffd";
    let mut at = 0;
    while let Some(rest) = json.get_mut(at..).filter(|rest| !rest.is_empty()) {
        let escaped = rest.starts_with(b"\\").then(|| escape(rest));
        if let (Some(Err(SURROGATE)), Some(surrogate)) = (escaped, rest.first_chunk_mut::<6>()) {
            *surrogate = *REPLACEMENT;
        }
        at += escaped.and_then(Result::ok).map_or(1, |(_, len)| len);
    }
}

/// The depth of a tape limits the recursion.
fn write_without_repetitions(value: Value<'_>, w: &mut Writer) {
    let tape = value.tape;
    match value.kind() {
        Kind::Object => {
            // Comparing with the latest value instead of the first keeps the time linear if the
            // first one is large.
            let mut latest = HashMap::new();
            w.begin();
            for key in tape.keys(value.node) {
                let property = value.at(key + 1);
                if !latest
                    .insert(tape.str(key), property)
                    .is_some_and(|earlier| earlier.is_same(property))
                {
                    w.name(&tape.str(key));
                    write_without_repetitions(property, w);
                }
            }
            w.end();
        }
        Kind::Array => {
            w.begin_array();
            for item in tape.elements(value.node) {
                w.next_item();
                write_without_repetitions(value.at(item), w);
            }
            w.end_array();
        }
        Kind::Null | Kind::Boolean | Kind::Number | Kind::String => w.raw(tape.raw(value.node)),
    }
}
