//! Error messages for invalid YAML.

use crate::load::MAX_DEPTH;
use crate::load::findings::{Fault, too_deep};
use counterpart_diagnostic::{Diagnostic, Span, codes};
use granit_parser::ErrorKind;

pub(super) fn syntax(kind: &ErrorKind, place: Span) -> Fault {
    if matches!(kind, ErrorKind::RecursionLimitExceeded) {
        return too_deep(place);
    }
    let message = kind.to_string();
    let mut fault = Diagnostic::error(codes::load::YAML_SYNTAX, format!("invalid YAML: {message}"))
        .at(place, "parsing stopped here");
    fault.help = advice(kind).map(str::to_owned);
    fault.into()
}

/// The help text for frequent mistakes.
fn advice(kind: &ErrorKind) -> Option<&'static str> {
    let advice = match kind {
        ErrorKind::TabNotAllowed
        | ErrorKind::TabInBlockIndentation
        | ErrorKind::TabInIndentation => "indent with spaces; YAML does not allow tabs here",
        ErrorKind::MappingValueNotAllowed | ErrorKind::InvalidColonPlacement => {
            "quote values that contain `: `, and put a regular space after each key's colon"
        }
        ErrorKind::UnclosedQuotedScalar => "add the closing quote",
        ErrorKind::UnclosedFlowCollection { .. }
        | ErrorKind::UnexpectedEofFlowSequence
        | ErrorKind::UnexpectedEofFlowMapping
        | ErrorKind::MismatchedFlowCollectionEnd { .. } => {
            "close each `[` with `]` and each `{` with `}`"
        }
        ErrorKind::UnexpectedCharacter { character: '@' | '`' | '%' } => {
            "quote values that begin with this character"
        }
        ErrorKind::UnknownQuotedScalarEscape => {
            "write `\\\\` for a backslash in double quotes, or use single quotes"
        }
        ErrorKind::InvalidIndentation | ErrorKind::ExpectedBlockMappingKey => {
            "indent all of an object's keys to the same column"
        }
        ErrorKind::SimpleKeyExpected | ErrorKind::InvalidSimpleKey => {
            "add `: ` after the key, on the same line"
        }
        _ => return None,
    };
    Some(advice)
}

/// The parser supports at most 512 levels.
const _: () = assert!(MAX_DEPTH <= 512);
