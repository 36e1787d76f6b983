//! Two spellings in a query that generated clients in other languages send, and that a tolerant
//! server accepts: `ids=1&ids=2` for a comma list, and a UTC offset without its colon.
//!
//! Both repairs start from a parameter's faults, so neither can change a valid request.

use super::fields::{FaultKind, FieldFault, Fields};
use super::pairs::of_query;
use super::read_style::Malformed;
use super::{Parameter, Place, Style};
use crate::json::{Kind, Tape, Value, Writer};
use counterpart_core::formats::{Format, json_pointer};

/// Rewrites `ids=1&ids=2` as `ids=1,2` for each comma list that failed because its name is
/// repeated. Returns `None` if there is no such list.
#[cold]
pub(crate) fn with_joined_lists(query: &str, fields: &Fields) -> Option<String> {
    let is_comma_list = |parameter: &&Parameter| {
        parameter.place == Place::Query
            && parameter.style == Style::Form
            && parameter.kind.items().is_some()
    };
    let repeated = fields
        .faults
        .iter()
        .filter(|fault| fault.kind == FaultKind::Malformed(Malformed::Repeated));
    let lists = repeated.filter_map(|fault| fields.parameters.get(fault.index));

    let mut joined = None;
    for list in lists.filter(is_comma_list) {
        joined = Some(join(joined.as_deref().unwrap_or(query), list.name));
    }
    joined
}

fn join(query: &str, name: &str) -> String {
    let mut pairs = Vec::new();
    let mut encoded_name = "";
    let mut values = Vec::new();
    for text in query.split('&') {
        match of_query(text).pop().filter(|pair| pair.name == name) {
            Some(pair) => {
                encoded_name = text.split_once('=').map_or(text, |(name, _)| name);
                values.push(pair.value);
            }
            None => pairs.push(text),
        }
    }
    format!("{}&{encoded_name}={}", pairs.join("&"), values.join(","))
}

/// Returns true if a query parameter has a string that ends like `+0200`.
pub(super) fn may_lack_colons(fields: &Fields) -> bool {
    let is_offset = |end: &[u8]| match end {
        [b'+' | b'-', digits @ .., b'"'] => digits.iter().all(u8::is_ascii_digit),
        _ => false,
    };
    query_values(fields).any(|(_, json)| json.as_bytes().windows(6).any(is_offset))
}

/// Adds the colon to the offsets of the query's timestamps that have one of the `faults`.
pub(super) fn add_colons(fields: &mut Fields, faults: &[FieldFault]) {
    let repair = |(index, json): (usize, &str)| {
        let own = faults.iter().filter(|fault| fault.index == index);
        let pointers: Vec<&str> = own.map(|fault| fault.pointer.as_str()).collect();
        let tape = Tape::new(json.as_bytes()).ok()?;
        let mut w = Writer::default();
        write(Value::root(&tape), &pointers, &mut w);
        Some((index, w.into_text()))
    };
    let repairs: Vec<_> = query_values(fields).filter_map(repair).collect();
    for (index, json) in repairs {
        fields.replace(index, &json);
    }
}

/// The index and the JSON of each query parameter that was sent as text.
fn query_values(fields: &Fields) -> impl Iterator<Item = (usize, &str)> {
    let all = fields.parameters.iter().enumerate();
    all.filter(|(_, parameter)| parameter.place == Place::Query && parameter.style != Style::Json)
        .filter_map(|(index, _)| Some((index, fields.json(index)?)))
}

/// Copies a value, and respells the strings that `pointers` lead to from there. The depth of a tape
/// limits the recursion.
fn write(value: Value<'_>, pointers: &[&str], w: &mut Writer) {
    let tape = value.tape;
    match value.kind() {
        _ if pointers.is_empty() => w.raw(tape.raw(value.node)),
        Kind::Object => {
            w.begin();
            for (name, inner) in value.properties() {
                let steps = pointers.iter().filter_map(|pointer| first_step(pointer));
                let own = steps.filter(|(step, _)| json_pointer::unescape(step) == *name);
                w.name(&name);
                write(inner, &own.map(|(_, rest)| rest).collect::<Vec<_>>(), w);
            }
            w.end();
        }
        Kind::Array => {
            // Only the first few faults are reported, so each of them stands for all items.
            let rests = pointers.iter().map(|one| first_step(one).map_or("", |(_, rest)| rest));
            let rests: Vec<&str> = rests.collect();
            w.begin_array();
            for item in value.elements() {
                w.next_item();
                write(item, &rests, w);
            }
            w.end_array();
        }
        _ => match value.plain().and_then(with_colon) {
            Some(text) => w.string(&text),
            None => w.raw(tape.raw(value.node)),
        },
    }
}

/// Splits a JSON pointer into its first token and the pointer from there.
fn first_step(pointer: &str) -> Option<(&str, &str)> {
    let steps = pointer.strip_prefix('/')?;
    Some(steps.split_at(steps.find('/').unwrap_or(steps.len())))
}

/// Returns the standard form of a timestamp or a time whose offset has no colon.
fn with_colon(text: &str) -> Option<String> {
    let (start, minutes) = text.split_at_checked(text.len().checked_sub(2)?)?;
    let standard = format!("{start}:{minutes}");
    (Format::DateTime.is_match(&standard) || Format::Time.is_match(&standard)).then_some(standard)
}
