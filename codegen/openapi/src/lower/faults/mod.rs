//! Determines the faults of each operation, and prepares the responses to them.

// How the files fit together:
//
// A *fault* is a reason for a generated server to respond by itself, such as an invalid body or
// missing credentials. This file stores the prepared responses, and reports `x-counterpart`
// settings for faults that have no effect.
//
// 1. Choosing a response.
//    - `answers.rs` uses the one in `x-counterpart.faults`. If there's none, `infer.rs` picks a
//      documented one by its status, such as 422 or 400 for an invalid body.
//    - If that status has error codes, `general.rs` picks a general one, such as `invalid_request`.
//    - `outside.rs` handles `x-counterpart.outside`: the responses to requests that reach no
//      operation, such as those with an unknown path or method.
// 2. Filling it in. `prepare.rs` builds its body and headers.
//    - `by_name.rs` fills well-known properties, such as `message`, `status` and lists of
//      violations.
//    - `last_resort.rs` tries neutral values, such as `null` or `[]`, for the remaining required
//      ones.
// 3. `gaps.rs` reports a response in `x-counterpart.faults` that's undocumented or can't be filled
//    in. It leaves faults with no response at all to the lints, except `denied` and
//    `gate-unavailable`.

mod answers;
mod by_name;
mod gaps;
mod general;
mod infer;
mod last_resort;
mod outside;
mod prepare;

pub(super) use answers::{Known, answers, rejects};
pub(super) use gaps::report_gaps;
pub(super) use outside::outside;

use super::x_counterpart::{Notation, Violations};
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::{Operation, PreparedAnswer, PreparedId, Problem, ProblemId, Types};

/// The prepared responses, without duplicates.
#[derive(Debug, Default)]
pub(super) struct Prepared<'a> {
    pub(super) all: Vec<PreparedAnswer>,
    pub(super) violations: Option<Violations<'a>>,
    pub(super) violations_used: bool,
    pub(super) gaps: Vec<gaps::Gap<'a>>,
    pub(super) unusable: Unusable,
}

/// See [`Contract::unusable_responses`](counterpart_model::Contract::unusable_responses).
pub(super) type Unusable = std::collections::BTreeMap<(String, counterpart_model::Fault), String>;

impl Prepared<'_> {
    /// Adds a response that is complete.
    fn take(&mut self, filled: prepare::Filled) -> PreparedId {
        self.violations_used |= filled.takes_violations;
        self.intern(filled.answer)
    }

    /// Adds a response, or returns the identical one.
    fn intern(&mut self, answer: PreparedAnswer) -> PreparedId {
        let at = self.all.iter().position(|known| *known == answer).unwrap_or_else(|| {
            self.all.push(answer);
            self.all.len() - 1
        });
        PreparedId(u32::try_from(at).unwrap_or(u32::MAX))
    }
}

/// Sets [`Problem::refusal_values`].
pub(super) fn add_refusal_values(problems: &mut [Problem], types: &Types) {
    let source = prepare::Source::without_violations(types);
    for (id, problem) in (0..).map(ProblemId).zip(problems) {
        problem.refusal_values = prepare::coded(source, id, problem).answer.members;
    }
}

pub(super) fn parameters_known(
    notation: &Notation<'_>,
    operations: &[Operation],
    diagnostics: &mut Diagnostics,
) {
    for entry in notation.faults.iter().flatten() {
        let Some(name) = entry.parameter else { continue };
        let mut parameters = operations.iter().flat_map(|operation| &operation.parameters);
        if !parameters.any(|parameter| parameter.name.wire == name) {
            diagnostics.push(
                Diagnostic::warning(
                    codes::policy::FAULT_PARAMETER,
                    format!("no operation has a parameter named `{name}`"),
                )
                .at(entry.answer.node.place(), "unknown parameter"),
            );
        }
    }
}

/// Reports `violations` that no response contains.
pub(super) fn violations_used(prepared: &Prepared<'_>, diagnostics: &mut Diagnostics) {
    let Some(violations) = prepared.violations else { return };
    if prepared.violations_used || prepared.all.is_empty() {
        return;
    }
    diagnostics.push(
        Diagnostic::error(
            codes::policy::VIOLATIONS,
            format!(
                "cannot send validation errors: no rejection response has a property named `{}`",
                violations.into
            ),
        )
        .at(violations.node.span(), "validation errors are not sent")
        .help(
            "add the property to the problem's schema as a string, an array of strings, or an \
             array of objects with `pointer` and `detail`",
        ),
    );
}
