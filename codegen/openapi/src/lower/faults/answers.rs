//! Finds the response to each fault of an operation.

use super::super::operation::Draft;
use super::super::policy::RejectDraft;
use super::super::x_counterpart::{Answer, AnswerKind, FaultEntry};
use super::Prepared;
use super::gaps::{Gap, Reason};
use super::infer::{infer, infer_with_numbers, why_unusable};
use super::prepare::{self, Filled, Source};
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::{
    ErrorKind, Fault, FaultAnswer, Operation, PreparedId, Problem, ProblemId, Raised, Reject,
    Status, Types, raised,
};

pub(in super::super) struct Known<'k> {
    pub(in super::super) problems: &'k [Problem],
    pub(in super::super) types: &'k Types,
    /// Finds the problem of a code.
    pub(in super::super) registered: &'k dyn Fn(&str) -> Option<ProblemId>,
    /// Whether a code is defined but invalid, which is already reported.
    pub(in super::super) broken: &'k dyn Fn(&str) -> bool,
}

/// Finds the responses to all faults of an operation: those that `x-counterpart` names, and
/// otherwise those that fit.
pub(in super::super) fn answers<'a>(
    known: &Known<'_>,
    draft: &Draft<'a>,
    root: &[FaultEntry<'a>],
    prepared: &mut Prepared<'a>,
    diagnostics: &mut Diagnostics,
) -> Vec<FaultAnswer> {
    let own = draft.notation.as_ref().map_or_default(|notation| notation.faults.as_slice());
    unknown_parameters(draft, own, diagnostics);
    let mut answers = Vec::new();
    for raised in raised(&draft.operation, known.types) {
        let Some(entry) = entry(own, root, &raised) else {
            answers.extend(inferred(known, &draft.operation, raised, prepared));
            continue;
        };
        if matches!(entry.answer.kind, AnswerKind::Code(code) if (known.broken)(code)) {
            continue;
        }
        let outcome = match find(known, &draft.operation, entry.answer) {
            Some(found) => fill(known, &found, &raised, prepared)
                .map_err(|why| Reason::Unfilled(entry.answer, why)),
            // Without a response for it, the operation ignores `Accept`.
            None if raised.fault == Fault::NotAcceptable => continue,
            None => Err(Reason::Undocumented(entry.answer)),
        };
        match outcome {
            Ok(answer) => answers.push(raised.answer(answer)),
            // The entry is meant for operations with a `gate`. A missing scope then gets the
            // response that fits.
            Err(_) if raised.fault == Fault::Denied && raised.optional => {
                answers.extend(inferred(known, &draft.operation, raised, prepared));
            }
            Err(reason) => prepared.gaps.push(Gap::new(&draft.operation, &raised, reason)),
        }
    }
    if draft.is_webhook
        && draft.operation.security.alternatives.iter().all(|own| own.schemes.is_empty())
    {
        answers.extend(wrong_signature(known, &draft.operation, prepared));
    }
    answers
}

/// The response that fits a fault. If there is none, the reason is kept for the diagnostics.
fn inferred(
    known: &Known<'_>,
    operation: &Operation,
    raised: Raised,
    prepared: &mut Prepared<'_>,
) -> Option<FaultAnswer> {
    let source = Source::for_fault(known.types, prepared.violations);
    let filled = infer(known, source, operation, raised.fault)
        .or_else(|| infer_with_numbers(known, source, operation, raised.fault));
    if let Some(filled) = filled {
        return Some(raised.answer(prepared.take(filled)));
    }

    let key = (operation.names.wire.clone(), raised.fault);
    let why = why_unusable(known, source, operation, raised.fault);
    prepared.unusable.extend(why.map(|why| (key, why)));
    if !raised.optional {
        prepared.gaps.push(Gap::new(operation, &raised, Reason::Unanswered));
    }
    None
}

/// The 401 or else the 403 of a webhook. Documents describe signatures in prose, so it needs no
/// `security` for that.
fn wrong_signature(
    known: &Known<'_>,
    webhook: &Operation,
    prepared: &mut Prepared<'_>,
) -> Option<FaultAnswer> {
    let source = Source::for_fault(known.types, prepared.violations);
    let faults = [Fault::Unauthenticated, Fault::Denied].into_iter();
    let filled = faults
        .clone()
        .filter_map(|fault| infer(known, source, webhook, fault))
        .chain(faults.filter_map(|fault| infer_with_numbers(known, source, webhook, fault)))
        .min_by_key(|filled| filled.is_last_resort)?;
    Some(FaultAnswer {
        fault: Fault::Unauthenticated,
        parameter: None,
        answer: prepared.take(filled),
    })
}

/// Finds the entry for a fault. Entries of the operation take precedence over those of the root,
/// and named parameters over `*`.
fn entry<'e, 'a>(
    own: &'e [FaultEntry<'a>],
    root: &'e [FaultEntry<'a>],
    raised: &Raised,
) -> Option<&'e FaultEntry<'a>> {
    let find = |entries: &'e [FaultEntry<'a>], parameter: Option<&str>| {
        entries.iter().find(|entry| entry.fault == raised.fault && entry.parameter == parameter)
    };
    let named = raised.parameter.as_deref();
    let exact = named.and_then(|name| find(own, Some(name)).or_else(|| find(root, Some(name))));
    exact.or_else(|| find(own, None)).or_else(|| find(root, None))
}

/// A documented response of an operation.
enum Found<'o> {
    Coded(ProblemId),
    Open(u16, &'o ErrorKind),
}

fn find<'o>(known: &Known<'_>, operation: &'o Operation, answer: Answer<'_>) -> Option<Found<'o>> {
    match answer.kind {
        AnswerKind::Code(code) => {
            let id = (known.registered)(code).or_else(|| plain(known, operation, code))?;
            let documented = operation
                .errors
                .iter()
                .any(|case| matches!(case.kind, ErrorKind::Coded(known) if known == id));
            documented.then_some(Found::Coded(id))
        }
        AnswerKind::Status(status) => {
            let hundreds = u8::try_from(status / 100).ok()?;
            let open = |wanted| {
                operation
                    .errors
                    .iter()
                    .find(|case| case.status == wanted && !matches!(case.kind, ErrorKind::Coded(_)))
            };
            let case = open(Status::Exact(status))
                .or_else(|| open(Status::Range(hundreds)))
                .or_else(|| open(Status::Default))?;
            Some(Found::Open(status, &case.kind))
        }
    }
}

/// Finds a problem that the operation documents with a schema instead of `x-counterpart`.
fn plain(known: &Known<'_>, operation: &Operation, code: &str) -> Option<ProblemId> {
    operation.errors.iter().find_map(|case| match case.kind {
        ErrorKind::Coded(id)
            if known.problems.get(id.0 as usize).is_some_and(|problem| problem.code == code) =>
        {
            Some(id)
        }
        _ => None,
    })
}

/// Prepares a response, or returns the reason why that is not possible.
fn fill(
    known: &Known<'_>,
    found: &Found<'_>,
    raised: &Raised,
    prepared: &mut Prepared<'_>,
) -> Result<PreparedId, String> {
    let source = Source::for_fault(known.types, prepared.violations);
    let filled = match found {
        Found::Coded(id) => {
            known.problems.get(id.0 as usize).map(|problem| prepare::coded(source, *id, problem))
        }
        Found::Open(status, ErrorKind::Codeless { headers, media, .. }) => {
            prepare::codeless(source, *status, headers, media)
        }
        Found::Open(status, ErrorKind::Bare { headers }) => {
            Some(prepare::bare(source, *status, headers))
        }
        Found::Open(_, ErrorKind::Coded(_)) => None,
    };
    let filled = filled.ok_or("the server cannot construct its body")?;
    // The implementation of the authorization check creates these problems itself.
    let by_hand =
        matches!(raised.fault, Fault::Denied | Fault::GateUnavailable) && !raised.optional;
    if !filled.unfilled.is_empty() && !by_hand {
        return Err(format!("no known value for {}", filled.unfilled.join(" and ")));
    }
    Ok(prepared.take(filled))
}

/// Prepares the responses to rejected properties and shapes.
pub(in super::super) fn rejects<'a>(
    known: &Known<'_>,
    draft: &Draft<'a>,
    prepared: &mut Prepared<'a>,
    diagnostics: &mut Diagnostics,
) -> Vec<Reject> {
    let mut rejects = Vec::new();
    for RejectDraft { rule, problem: id, node } in &draft.pending.rejects {
        let Some(problem) = known.problems.get(id.0 as usize) else { continue };
        let source = Source::without_violations(known.types);
        let Filled { answer, unfilled, .. } = prepare::coded(source, *id, problem);
        if !unfilled.is_empty() {
            let message = format!("cannot generate the `{}` response", problem.code);
            diagnostics.push(
                Diagnostic::error(codes::policy::FAULT_UNFILLED, message)
                    .at(node.span(), format!("no known value for {}", unfilled.join(" and "))),
            );
            continue;
        }
        let answer = prepared.intern(answer);
        rejects.push(Reject {
            rule: rule.clone(),
            problem: *id,
            answer,
            docs: problem.docs.clone(),
        });
    }
    rejects
}

fn unknown_parameters(draft: &Draft<'_>, own: &[FaultEntry<'_>], diagnostics: &mut Diagnostics) {
    for entry in own {
        let Some(name) = entry.parameter else { continue };
        if draft.operation.parameters.iter().any(|parameter| parameter.name.wire == name) {
            continue;
        }
        diagnostics.push(
            Diagnostic::error(
                codes::policy::FAULT_PARAMETER,
                format!("`{}` has no parameter `{name}`", draft.operation.names.wire),
            )
            .at(entry.answer.node.place(), "unknown parameter"),
        );
    }
}
