//! Refuses path parameters that would lead out of a directory or a base URL that they're joined to.
//!
//! It checks the values that a handler would receive, so it doesn't matter how they were encoded.
//! Clients don't share this rule, since another server's keys may contain `/../`.

use crate::json::Tape;
use crate::json::error_text::parameter::{ABSOLUTE, PARENT_SEGMENT};
use crate::message::fields::{FaultKind, FieldFault, Fields};
use crate::message::read_style::Malformed;
use crate::message::{Parameter, Place};
use counterpart_core::guards::dot_segments::{has_parent, is_absolute};

/// Adds a fault for each such parameter. A pass-through operation keeps its raw path.
#[inline]
pub(crate) fn refuse(fields: &mut Fields) {
    for index in 0..fields.parameters.len() {
        let parameter = fields.parameters.get(index);
        let parameter = parameter.filter(|own| own.place == Place::Path && !own.is_passed);
        let value = parameter.and_then(|own| Some((own, fields.json(index)?)));
        if let Some(message) = value.and_then(|(own, json)| objection(own, json)) {
            let kind = FaultKind::Malformed(Malformed::Other(message));
            let message = message.to_owned();
            fields.faults.push(FieldFault { index, pointer: String::new(), message, kind });
        }
    }
}

fn objection(parameter: &Parameter, json: &str) -> Option<&'static str> {
    // The IDs of Azure's resources start with a slash, and their parameters allow reserved text.
    let is_wildcard = parameter.segments.is_some() && !parameter.reserved;
    if is_wildcard && json.get(1..).is_some_and(is_absolute) && any_string(json, is_absolute) {
        return Some(ABSOLUTE);
    }

    // Few values have a dot, and searching for one byte is much cheaper than for two.
    let has_two_dots = json.as_bytes().contains(&b'.') && json.contains("..");
    (has_two_dots && any_string(json, has_parent)).then_some(PARENT_SEGMENT)
}

/// Tests each string in a JSON value, which may be a list or an object.
fn any_string(json: &str, test: fn(&str) -> bool) -> bool {
    let Ok(tape) = Tape::new(json.as_bytes()) else { return false };
    (0..tape.after(0)).any(|node| tape.byte(node) == b'"' && test(&tape.str(node)))
}
