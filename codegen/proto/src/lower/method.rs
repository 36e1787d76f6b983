//! Methods and their error codes.

use std::time::Duration;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::Name;
use counterpart_model::rpc::{Input, Output, StrictMethod};
use heck::ToSnakeCase;
use prost_reflect::MethodDescriptor;

use super::service::Known;
use super::{Lowering, events};
use crate::name;
use crate::options::{MethodOption, NUMBER};

/// Generated code returns these codes, so every method has to list them.
const BY_ITSELF: [&str; 3] = ["TIMEOUT", "CANCELLED", "INTERNAL"];

/// The method that is being checked, for diagnostics.
struct Context<'a, 'b> {
    lowering: &'a Lowering<'b>,
    method: &'a MethodDescriptor,
    at: Vec<i32>,
}

/// Lowers a method. Invalid parts are reported and skipped.
pub(super) fn lower(
    lowering: &Lowering<'_>,
    method: &MethodDescriptor,
    known: Option<&Known>,
    diagnostics: &mut Diagnostics,
) -> Option<StrictMethod> {
    let at = [method.path(), &[4, NUMBER]].concat();
    let context = Context { lowering, method, at };
    let Some(option) = MethodOption::of(method) else {
        let said = Diagnostic::error(
            codes::proto::METHOD_OPTION,
            format!("method `{}` is missing the `counterpart.v1.method` option", method.name()),
        );
        let said = said.at(context.span_of(method.name()), "this method");
        diagnostics.push(
            said.help(
                "add `option (counterpart.v1.method) = { operation: … effect: … error: … };`",
            ),
        );
        return None;
    };
    let errors = known.map_or_default(|known| context.errors(&option, known, diagnostics));
    context.check_stated(&option, diagnostics);
    let output = context.output(&option, diagnostics);
    let input = lowering.message_name(&method.input());
    let places = lowering.places(&method.parent_file());
    Some(StrictMethod {
        name: Name::new(method.name(), name::method(method.name())),
        pascal: name::type_prefix(method.name()),
        upper: name::constant(method.name(), &["METHODS", "TAXONOMY", "TIMEOUTS"]),
        operation: option.operation,
        version: option.version,
        effect: option.effect?,
        errors,
        timeout: Duration::from_secs(u64::from(option.timeout_seconds)),
        validation: option.validation,
        input: if method.is_client_streaming() { Input::Stream(input) } else { Input::One(input) },
        output: output?,
        docs: places.docs(method.path()),
        origin: places.origin(method.path(), method.full_name()),
    })
}

impl Context<'_, '_> {
    /// The position of a word in the option of the method, or the position of the method if the
    /// word does not occur.
    fn span_of(&self, word: &str) -> counterpart_diagnostic::Span {
        self.lowering.places(&self.method.parent_file()).span_of(&self.at, word)
    }

    fn errors(
        &self,
        option: &MethodOption,
        known_codes: &Known,
        diagnostics: &mut Diagnostics,
    ) -> Vec<usize> {
        let mut errors = Vec::new();
        for code in &option.errors {
            let place = self.span_of(&format!("\"{code}\""));
            match known_codes.codes.iter().position(|known| known.name.wire == *code) {
                None => diagnostics.push(self.unknown_code(code, known_codes, place)),
                Some(known) if errors.contains(&known) => diagnostics.push(
                    Diagnostic::error(
                        codes::proto::CODE_TWICE,
                        format!("duplicate error code `{code}`"),
                    )
                    .at(place, "in this list")
                    .help("remove one of them"),
                ),
                Some(known) => errors.push(known),
            }
        }
        let missing =
            BY_ITSELF.into_iter().filter(|code| !option.errors.iter().any(|listed| listed == code));
        for code in missing {
            let message =
                format!("method `{}` does not list the error code `{code}`", self.method.name());
            diagnostics.push(
                Diagnostic::error(codes::proto::MISSING_CODE, message)
                    .at(self.span_of("error"), "in this list")
                    .help(format!(
                        "add `\"{code}\"`: generated code can return it from every method"
                    )),
            );
        }
        errors
    }

    fn unknown_code(
        &self,
        code: &str,
        among: &Known,
        place: counterpart_diagnostic::Span,
    ) -> Diagnostic {
        let known: Vec<_> =
            among.codes.iter().map(|known| format!("`{}`", known.name.wire)).collect();
        Diagnostic::error(
            codes::proto::UNKNOWN_CODE,
            format!("`{code}` is not a value of `{}`", among.code_enum.wire),
        )
        .at(place, format!("listed by method `{}`", self.method.name()))
        .note(format!("valid codes are {}", known.join(", ")))
        .help("fix the code, or add it to the enum")
    }

    /// Checks that the effect, the stable name and the timeout are specified.
    fn check_stated(&self, option: &MethodOption, diagnostics: &mut Diagnostics) {
        let name = self.method.name();
        let mut report = |code, subject: &str, key: &str, help: &str| {
            let message = format!("method `{name}` does not specify its {subject}");
            diagnostics.push(
                Diagnostic::error(code, message)
                    .at(self.span_of(key), format!("no `{key}`"))
                    .help(help),
            );
        };
        if option.effect.is_none() {
            let help = "add `effect: EFFECT_READ`, `EFFECT_MUTATE` or `EFFECT_NEGOTIATE`";
            report(codes::proto::EFFECT, "effect", "effect", help);
        }
        if option.operation.is_empty() {
            let help = format!("add `operation: \"{}\"`", name.to_snake_case().replace('_', "-"));
            report(codes::proto::OPERATION, "operation name", "operation", &help);
        }
        if option.timeout_seconds == 0 {
            let help = "add `timeout_seconds: 60`";
            report(codes::proto::TIMEOUT, "timeout", "timeout_seconds", help);
        }
    }

    fn output(&self, option: &MethodOption, diagnostics: &mut Diagnostics) -> Option<Output> {
        let message = self.method.output();
        let name = self.lowering.message_name(&message);
        match (self.method.is_server_streaming(), option.event_stream) {
            (true, true) => {
                let place = self.span_of("event_stream");
                events::lower(self.lowering, &message, place, diagnostics)
                    .map(|events| Output::Events(Box::new(events)))
            }
            (true, false) => Some(Output::Stream(name)),
            (false, false) => Some(Output::One(name)),
            (false, true) => {
                let message = format!(
                    "method `{}` returns a single message, not a stream of events",
                    self.method.name()
                );
                diagnostics.push(
                    Diagnostic::error(codes::proto::EVENT_STREAM, message)
                        .at(self.span_of("event_stream"), "event stream")
                        .help(format!(
                            "use `returns (stream {})`, or remove `event_stream`",
                            self.method.output().name()
                        )),
                );
                None
            }
        }
    }
}
