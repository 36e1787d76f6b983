//! Values that satisfy several variants of a union, none of which declares all of their properties.

use crate::tape::Tape;
use crate::union::ReadVariant;
use crate::value::Value;
use crate::writer::{Encode, Writer, encode_to_string};
use std::borrow::Cow;
use std::collections::HashMap;

/// A variant that accepts a value.
struct Match<T> {
    value: T,
    /// The number of nodes that the variant does not declare.
    undeclared: u32,
}

impl<'t> Value<'t> {
    /// Like [`any_of`](Self::any_of). If other matching variants declare further properties of the value, `several`
    /// receives them as well.
    pub fn any_of_or<T: Encode>(self, several: fn(Vec<T>) -> T, variants: &[ReadVariant<'t, T>]) -> Option<T> {
        let found = self.listed_first(|| self.exact_first(|| self.needed(self.matches(variants), several)));
        let Some(Match { value, undeclared }) = found else { return self.matches_none(variants) };
        self.tape.notes.count_undeclared(undeclared);
        Some(value)
    }

    /// The matching variants up to one that declares everything, those that declare most first.
    fn matches<T>(self, variants: &[ReadVariant<'t, T>]) -> Vec<Match<T>> {
        let notes = &self.tape.notes;
        let mut matches: Vec<Match<T>> = Vec::new();
        for read in variants {
            if matches.last().is_some_and(|last| last.undeclared == 0 || !notes.can_compare()) {
                break;
            }
            let found = notes.counting_undeclared(|| self.attempt(read));
            matches.extend(found.map(|(undeclared, value)| Match { value, undeclared }));
        }
        matches.sort_by_key(|found| found.undeclared);
        matches
    }

    /// The first match, together with those that add something to it.
    fn needed<T: Encode>(self, matches: Vec<Match<T>>, several: fn(Vec<T>) -> T) -> Option<Match<T>> {
        let mut matches = matches.into_iter();
        let first = matches.next()?;
        if first.undeclared == 0 || matches.len() == 0 {
            return Some(first);
        }
        let inner_nodes = self.tape.after(self.node) - self.node - 1;
        let (mut text, mut undeclared) = (encode_to_string(&first.value), first.undeclared);
        let mut needed = vec![first.value];
        // A free-form variant keeps everything, but declares nothing.
        for other in matches.filter(|other| other.undeclared < inner_nodes) {
            let both = merged(&text, &encode_to_string(&other.value));
            let added = nodes(&both).saturating_sub(nodes(&text));
            if added > 0 {
                (text, undeclared) = (both, undeclared.saturating_sub(added));
                needed.push(other.value);
            }
        }
        let value = if needed.len() == 1 { needed.pop()? } else { several(needed) };
        Some(Match { value, undeclared })
    }
}

impl Writer {
    /// Writes one value with the properties of all of these. Where they differ, the first one counts.
    pub fn merged<T: Encode>(&mut self, values: &[T]) {
        let texts: Vec<String> = values.iter().map(|value| self.aside(value)).collect();
        if let Some(text) = texts.into_iter().reduce(|first, second| merged(&first, &second)) {
            return self.raw(&text);
        }
        self.begin();
        self.end();
    }
}

fn nodes(text: &str) -> u32 {
    Tape::new(text.as_bytes()).map_or(0, |tape| tape.after(0))
}

fn merged(first: &str, second: &str) -> String {
    let (Ok(one), Ok(other)) = (Tape::new(first.as_bytes()), Tape::new(second.as_bytes())) else {
        return first.to_owned();
    };
    let mut w = Writer::default();
    merge(Value::root(&one), Some(Value::root(&other)), &mut w);
    w.into_text()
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
