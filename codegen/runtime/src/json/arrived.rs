//! Names the type of a value in a response that should have had another one. A caller needs that to
//! correct the document, whereas the sender of a request knows what it has sent.

use crate::json::{Invalid, Kind, Mode, Value, ViolationKind, error_text};

impl Invalid {
    /// Completes `must be a string` with `, but is null`. `json` is the text that was decoded.
    #[cold]
    pub(crate) fn name_arrived_types(&mut self, json: &[u8]) {
        let Ok(tape) = Mode::Tolerant.tape(json) else { return };
        for violation in &mut self.violations {
            if violation.kind == ViolationKind::Shape
                && let Some(value) = Value::root(&tape).at_pointer(&violation.pointer)
                && let Some(text) = error_text::with_type(&violation.message, noun(value.kind()))
            {
                violation.message = text;
            }
        }
    }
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
