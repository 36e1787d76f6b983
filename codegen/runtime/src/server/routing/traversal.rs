//! Refuses path parameters that would lead out of a directory or a base URL that they're joined to.
//!
//! It checks the values that a handler would receive, so it doesn't matter how they were encoded.
//! Clients don't share this rule, since another server's keys may contain `/../`.

use crate::json::Tape;
use crate::json::error_text::parameter::{ABSOLUTE, PARENT_SEGMENT};
use crate::message::fields::{FaultKind, FieldFault, Fields};
use crate::message::read_style::Malformed;
use crate::message::{Kind, Parameter, Place};
use counterpart_core::guards::dot_segments::{has_parent, is_absolute};

/// Which of an operation's requests have to be checked. Skipping the others saves 300 instructions.
#[derive(Debug, Clone, Copy)]
pub(crate) enum TraversalCheck {
    /// No path parameter can be text.
    Never,
    /// Those whose path has a dot or an escape.
    ForDots,
    Always,
}

impl TraversalCheck {
    pub(crate) fn new(parameters: &[Parameter]) -> Self {
        let may_be_text = |own: &Parameter| is_checked(own) && !matches!(own.kind, Kind::Whole);
        if parameters.iter().any(is_wildcard) {
            Self::Always
        } else if parameters.iter().any(may_be_text) {
            Self::ForDots
        } else {
            Self::Never
        }
    }

    /// Adds a fault for each parameter that has to be refused.
    #[inline]
    pub(crate) fn apply(self, path: &str, fields: &mut Fields) {
        match self {
            Self::Never => {}
            Self::ForDots if memchr::memchr3(b'.', b'%', b'\\', path.as_bytes()).is_none() => {}
            Self::ForDots | Self::Always => add_faults(fields),
        }
    }
}

fn add_faults(fields: &mut Fields) {
    for index in 0..fields.parameters.len() {
        let parameter = fields.parameters.get(index).filter(|own| is_checked(own));
        if let Some((parameter, json)) = parameter.zip(fields.json(index))
            && let Some(message) = objection(parameter, json)
        {
            let kind = FaultKind::Malformed(Malformed::Other(message));
            let message = message.to_owned();
            fields.faults.push(FieldFault { index, pointer: String::new(), message, kind });
        }
    }
}

/// A pass-through operation keeps its raw path.
fn is_checked(parameter: &Parameter) -> bool {
    parameter.place == Place::Path && !parameter.is_passed
}

fn objection(parameter: &Parameter, json: &str) -> Option<&'static str> {
    // These searches in the JSON text spare most values the parsing.
    if is_wildcard(parameter)
        && json.get(1..).is_some_and(is_absolute)
        && any_string(json, is_absolute)
    {
        return Some(ABSOLUTE);
    }
    let may_have_dots = json.contains("..") || json.contains("\\u");
    (may_have_dots && any_string(json, has_parent)).then_some(PARENT_SEGMENT)
}

/// A parameter that allows reserved text doesn't count, since Azure's IDs start with a slash.
fn is_wildcard(parameter: &Parameter) -> bool {
    parameter.segments.is_some() && !parameter.reserved
}

/// Tests each string in a JSON value, which may be a list or an object.
fn any_string(json: &str, test: fn(&str) -> bool) -> bool {
    let Ok(tape) = Tape::new(json.as_bytes()) else { return false };
    (0..tape.after(0)).any(|node| tape.byte(node) == b'"' && test(&tape.str(node)))
}
