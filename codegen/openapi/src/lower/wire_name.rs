//! Stray whitespace in the names of parameters, headers and fields, which rendered documentation
//! doesn't show.

use counterpart_core::media_type::is_token;
use counterpart_diagnostic::{Diagnostic, Span, codes};

use super::context::Lowering;

/// Removes the whitespace around a path, or around a header's or cookie's name.
pub(super) fn trimmed<'n>(lowering: &Lowering<'_>, name: &'n str) -> &'n str {
    if lowering.options.is_literal() { name } else { name.trim() }
}

/// Returns a header's trimmed name, and warns if HTTP still doesn't allow it.
pub(super) fn of_header<'n>(lowering: &mut Lowering<'_>, name: &'n str, place: Span) -> &'n str {
    let name = trimmed(lowering, name);
    if !is_token(name) {
        let message = format!("`{name}` is not a valid header name");
        lowering.diagnostics.push(
            Diagnostic::warning(codes::operation::WIRE_NAME, message)
                .at(place, "no request or response can carry this header")
                .help("use letters, digits and hyphens")
                .unless_invisible(name),
        );
    }
    name
}

/// Returns a name in a query or form as written, since it may contain spaces. Warns if it's padded.
pub(super) fn of_field<'n>(lowering: &mut Lowering<'_>, name: &'n str, place: Span) -> &'n str {
    if name != name.trim() {
        let message = format!("the name `{name}` begins or ends with whitespace");
        lowering.diagnostics.push(
            Diagnostic::warning(codes::operation::WIRE_NAME, message)
                .at(place, "the whitespace is sent and expected")
                .help(format!("write `{}`", name.trim())),
        );
    }
    name
}
