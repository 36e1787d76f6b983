//! Responses to requests that no operation handles.

use super::super::problem::compact::undefined_code;
use super::super::x_counterpart::{Answer, AnswerKind};
use super::Prepared;
use super::answers::Known;
use super::prepare::{self, Source};
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::{Outside, OutsideAnswer};

pub(in super::super) fn outside<'a>(
    known: &Known<'_>,
    written: &[(Outside, Answer<'a>)],
    prepared: &mut Prepared<'a>,
    diagnostics: &mut Diagnostics,
) -> Vec<OutsideAnswer> {
    let mut answers = Vec::new();
    for (outside, answer) in written {
        let source = Source::without_violations(known.types);
        let filled = match answer.kind {
            AnswerKind::Status(status) => prepare::bare(source, status, &[]),
            AnswerKind::Code(code) => {
                if (known.broken)(code) {
                    continue;
                }
                let Some(id) = (known.registered)(code) else {
                    let defined = known.problems.iter().map(|problem| problem.code.as_str());
                    diagnostics.push(undefined_code(code, answer.node).suggest(code, defined));
                    continue;
                };
                let Some(problem) = known.problems.get(id.0 as usize) else { continue };
                prepare::coded(source, id, problem)
            }
        };
        if !filled.unfilled.is_empty() {
            let why = format!("no known value for {}", filled.unfilled.join(" and "));
            diagnostics.push(
                Diagnostic::error(
                    codes::policy::FAULT_UNFILLED,
                    "this response cannot be generated",
                )
                .at(answer.node.span(), why),
            );
            continue;
        }
        let prepared = prepared.intern(filled.answer);
        answers.push(OutsideAnswer { outside: *outside, answer: prepared });
    }
    answers
}
