//! The message that describes an error, named by the option `error_detail`.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::Name;
use counterpart_model::rpc::{Detail, OutcomeNumbers};
use prost_reflect::{EnumDescriptor, Kind, MessageDescriptor};

use super::{Lowering, types};
use crate::name;
use crate::options::ServiceOption;

/// Fields with a fixed meaning. All others become fields of the generated errors.
const MEMBERS: [&str; 5] = ["code", "message", "retryable", "retry_after", "outcome"];

const DURATION: &str = "google.protobuf.Duration";

/// Checks that the message of `error_detail` has the required fields.
pub(super) fn lower(
    lowering: &Lowering<'_>,
    option: &ServiceOption,
    span: Span,
    diagnostics: &mut Diagnostics,
) -> Option<Detail> {
    let Some(message) = lowering.compiled.pool.get_message_by_name(&option.error_detail) else {
        let text = format!("cannot find message `{}` in this contract", option.error_detail);
        diagnostics.push(
            Diagnostic::error(codes::proto::ERROR_DETAIL, text)
                .at(span, "not found")
                .help("use the message's fully qualified name"),
        );
        return None;
    };
    let missing =
        missing(&message, lowering.compiled.pool.get_enum_by_name(&option.errors_from).as_ref());
    let outcomes =
        message.get_field_by_name("outcome").and_then(|field| numbers(field.kind().as_enum()?));
    let grouped = types::written_oneofs(&message).next().is_some();
    let (true, Some(outcomes), false) = (missing.is_empty(), outcomes, grouped) else {
        let text = format!("`{}` is not a valid error message type", option.error_detail);
        let mut diagnostic =
            Diagnostic::error(codes::proto::ERROR_DETAIL, text).at(span, "used here");
        for member in missing {
            diagnostic = diagnostic.note(format!("missing field `{member}`"));
        }
        if outcomes.is_none() {
            diagnostic = diagnostic.note(
                "`outcome` needs the values `NOTHING_CHANGED`, `PARTLY_CHANGED` and `UNKNOWN`",
            );
        }
        if grouped {
            diagnostic = diagnostic.note("a `oneof` is not supported here");
        }
        diagnostics.push(diagnostic.help("fix the message, or use a different one"));
        return None;
    };
    let member = |wire: &str| Name::new(wire, name::snake(wire));
    Some(Detail {
        message: lowering.message_name(&message),
        code: member("code"),
        text: member("message"),
        retryable: member("retryable"),
        retry_after: member("retry_after"),
        outcome: member("outcome"),
        outcomes,
        others: types::others(lowering, &message, &MEMBERS),
    })
}

/// The names of required fields that are missing, or have the wrong type or a label.
fn missing(message: &MessageDescriptor, codes: Option<&EnumDescriptor>) -> Vec<String> {
    let fits = |name: &str, kind: Kind| match name {
        // If `errors_from` is missing, this is reported elsewhere. Any enum is accepted here.
        "code" => kind.as_enum().is_some_and(|found| codes.is_none_or(|codes| found == codes)),
        "message" => kind == Kind::String,
        "retryable" => kind == Kind::Bool,
        "retry_after" => types::is_message(&kind, DURATION),
        _ => kind.as_enum().is_some(),
    };
    let codes = codes.map_or("an enumeration", EnumDescriptor::full_name);
    let wanted = [
        ("code", codes),
        ("message", "string"),
        ("retryable", "bool"),
        ("retry_after", DURATION),
        ("outcome", "an enumeration"),
    ];
    wanted
        .into_iter()
        .filter(|(name, _)| !types::plain_kind(message, name).is_some_and(|kind| fits(name, kind)))
        .map(|(name, kind)| format!("{kind} {name}"))
        .collect()
}

fn numbers(enumeration: &EnumDescriptor) -> Option<OutcomeNumbers> {
    let number = |short: &str| {
        let mut values = enumeration.values();
        values
            .find(|value| name::short_value(enumeration.name(), value.name()) == short)
            .map(|value| value.number())
    };
    Some(OutcomeNumbers {
        nothing_changed: number("NOTHING_CHANGED")?,
        partly_changed: number("PARTLY_CHANGED")?,
        unknown: number("UNKNOWN")?,
    })
}
