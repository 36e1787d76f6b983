//! Writing values that satisfy several variants of a union, none of which declares all of their
//! properties.

use crate::json::{Encode, Tape, Value, Writer};
use std::borrow::Cow;
use std::collections::HashMap;

impl Writer {
    /// Writes one value with the properties of all of these. Where they differ, the first one
    /// counts.
    pub fn merged<T: Encode>(&mut self, values: &[T]) {
        let texts: Vec<String> = values.iter().map(|value| self.aside(value)).collect();
        let merge_or_refuse = |first: String, second: String| {
            let both = merged(&first, &second);
            // A message without the properties of the second value is not sent.
            self.has_unfit |= both.is_none();
            both.unwrap_or(first)
        };
        if let Some(text) = texts.into_iter().reduce(merge_or_refuse) {
            return self.raw(&text);
        }
        self.begin();
        self.end();
    }
}

/// `None` if a text is nested too deeply.
fn merged(first: &str, second: &str) -> Option<String> {
    let one = Tape::new(first.as_bytes()).ok()?;
    let other = Tape::new(second.as_bytes()).ok()?;
    let mut w = Writer::default();
    merge(Value::root(&one), Some(Value::root(&other)), &mut w);
    Some(w.into_text())
}

/// The depth of a tape limits the recursion.
fn merge(first: Value<'_>, second: Option<Value<'_>>, w: &mut Writer) {
    match (first.byte(), second.filter(|second| second.byte() == first.byte())) {
        (b'{', Some(second)) => {
            let mut further: HashMap<Cow<'_, str>, Value<'_>> = properties(second).collect();
            w.begin();
            for (name, value) in properties(first) {
                w.name(&name);
                merge(value, further.remove(&*name), w);
            }
            for (name, value) in properties(second).filter(|(name, _)| further.contains_key(name)) {
                w.name(&name);
                merge(value, None, w);
            }
            w.end();
        }
        (b'[', Some(second)) => {
            let mut others = second.tape.elements(second.node).map(|node| second.at(node));
            w.begin_array();
            for node in first.tape.elements(first.node) {
                w.next_item();
                merge(first.at(node), others.next(), w);
            }
            w.end_array();
        }
        _ => w.raw(first.tape.raw(first.node)),
    }
}

fn properties(object: Value<'_>) -> impl Iterator<Item = (Cow<'_, str>, Value<'_>)> {
    object.tape.keys(object.node).map(move |key| (object.tape.str(key), object.at(key + 1)))
}
