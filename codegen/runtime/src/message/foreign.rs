//! Bodies and events that have none of their declared properties.
//!
//! A type without required properties accepts any object, and keeps nothing of such a one. That's
//! right for an object with only new properties, but an error or an envelope would become an empty
//! result.

use crate::json::error_text::FOREIGN;
use crate::json::{DecodeError, Invalid, Kind, Mode, Value, Violation, ViolationKind};

/// Returns the error for a [foreign](Value::is_foreign) object, unless it's an empty result.
/// `is_foreign` decodes another JSON text as the same type, and tells whether that's foreign too.
#[cold]
pub(crate) fn refusal(
    json: &[u8],
    is_foreign: &mut dyn FnMut(&str) -> bool,
) -> Option<DecodeError> {
    let repaired = Mode::Tolerant.repaired(json);
    let tape = Mode::Tolerant.tape(repaired.as_deref().unwrap_or(json)).ok()?;
    let root = Value::root(&tape);
    let mut values = tape.keys(root.node).map(|key| root.at(key + 1));
    let is_result = |value: Value<'_>| {
        value.kind() == Kind::Object && value.nodes() > 1 && !is_foreign(tape.raw(value.node))
    };

    let message = match root.likely_failure() {
        Some(sign) => format!("{FOREIGN}, and {sign}"),
        None if values.any(is_result) => format!("{FOREIGN}, but wraps an object that has some"),
        None => return None,
    };
    let violation = Violation { pointer: String::new(), message, kind: ViolationKind::Shape };
    Some(DecodeError::Invalid(Invalid { violations: vec![violation], ..Invalid::default() }))
}
