//! Names the type of a value in a response that should have had another one. A caller needs that to
//! correct the document, whereas the sender of a request knows what it has sent.

use crate::json::{Invalid, Kind, Mode, Value, ViolationKind, error_text};
use counterpart_core::formats::json_pointer;

impl Invalid {
    /// Completes `must be a string` with `, but is null`. `json` is the text that was decoded.
    #[cold]
    pub(crate) fn name_arrived_types(&mut self, json: &[u8]) {
        let Ok(tape) = Mode::Tolerant.tape(json) else { return };
        for violation in &mut self.violations {
            if violation.kind == ViolationKind::Shape
                && let Some(value) = find(Value::root(&tape), &violation.pointer)
                && let Some(text) = error_text::with_type(&violation.message, noun(value.kind()))
            {
                violation.message = text;
            }
        }
    }
}

fn find<'t>(root: Value<'t>, pointer: &str) -> Option<Value<'t>> {
    pointer.split('/').skip(1).try_fold(root, |value, token| match value.kind() {
        Kind::Array => Some(value.at(value.tape.elements(value.node).nth(token.parse().ok()?)?)),
        Kind::Object => value.get(&json_pointer::unescape(token)),
        _ => None,
    })
}

fn noun(kind: Kind) -> &'static str {
    match kind {
        Kind::Null => "null",
        Kind::Boolean => "a boolean",
        Kind::Number => "a number",
        Kind::String => "a string",
        Kind::Array => "an array",
        Kind::Object => "an object",
    }
}
