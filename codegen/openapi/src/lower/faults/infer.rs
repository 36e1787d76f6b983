//! Chooses the response to a fault for which the contract names none.
//!
//! An operation that documents `422` with an error schema wants invalid bodies to be answered with
//! it.

use super::super::x_counterpart::fault_name;
use super::answers::Known;
use super::general::{example, most_general};
use super::prepare::{self, Filled, PROBLEM_JSON, Source, is_general};
use counterpart_model::{ErrorCase, ErrorKind, Fault, Operation, PreparedAnswer, Status};

/// The response that fits best, if generated code can send one of them.
pub(super) fn infer(
    known: &Known<'_>,
    source: Source<'_>,
    operation: &Operation,
    fault: Fault,
) -> Option<Filled> {
    let exact = |status: &u16| fitting(known, source, operation, *status)?.ok();
    let (usual, others) = statuses(fault);
    // without a response for it, the operation ignores `Accept`
    let open = std::iter::once(default_status(fault)).chain(usual.iter().copied());
    let open = open.filter(|_| fault != Fault::NotAcceptable);
    let open =
        open.filter_map(|status| fill(known, source, status, covering(operation, status)?).ok());
    let candidates =
        usual.iter().filter_map(exact).chain(open).chain(others.iter().filter_map(exact));

    let mut last_resort = None;
    for filled in candidates {
        if !filled.is_last_resort {
            return Some(filled);
        }
        last_resort.get_or_insert(filled);
    }
    last_resort.filter(|_| allows_last_resort(operation, fault))
}

/// Like [`infer`], but also puts the status into a required `number`, which is how TypeScript
/// frameworks describe integers. This must not displace a response that callers already get, so
/// only call it if `infer` finds none.
pub(super) fn infer_with_numbers(
    known: &Known<'_>,
    source: Source<'_>,
    operation: &Operation,
    fault: Fault,
) -> Option<Filled> {
    let filled = infer(known, Source { fills_numbers: true, ..source }, operation, fault)?;
    allows_last_resort(operation, fault).then_some(Filled { is_last_resort: true, ..filled })
}

/// A response for `Accept` makes the server refuse further requests, and the responses of a `gate`
/// are a type that its implementation returns.
fn allows_last_resort(operation: &Operation, fault: Fault) -> bool {
    match fault {
        Fault::NotAcceptable | Fault::GateUnavailable => false,
        Fault::Denied => operation.policy.gate.is_none(),
        _ => true,
    }
}

/// The reason why a documented response cannot be sent.
enum Obstacle {
    SpecificCodes,
    Body,
    /// The required properties and header fields without a value.
    Unfilled {
        parts: Vec<String>,
        lacks_typed_value: bool,
    },
    Limits,
}

/// Says why [`infer`] does not choose the response that a reader would expect, if there is one, and
/// how to change that.
pub(super) fn why_unusable(
    known: &Known<'_>,
    source: Source<'_>,
    operation: &Operation,
    fault: Fault,
) -> Option<String> {
    let source = Source { fills_numbers: allows_last_resort(operation, fault), ..source };
    let (usual, _) = statuses(fault);
    let exact = |status: &u16| Some((*status, fitting(known, source, operation, *status)?));
    let (status, outcome) = usual.iter().find_map(exact).or_else(|| {
        let status = default_status(fault);
        Some((status, fill(known, source, status, covering(operation, status)?)))
    })?;

    let general = example(status);
    let response = format!("the {status} response");
    Some(match outcome.err()? {
        Obstacle::SpecificCodes => format!(
            "{response} has no general-purpose code; add `{general}`, or select an existing code \
             in `x-counterpart.faults.{}`",
            fault_name(fault)
        ),
        Obstacle::Body => format!(
            "the server cannot construct the body of {response}; make the body (or one variant, \
             if it's a union) a JSON object with a `message`"
        ),
        Obstacle::Unfilled { parts, lacks_typed_value } => {
            let advice = format!(
                "the server cannot fill in {} of {response}; make it optional, or give it a \
                 `const`",
                parts.join(" and ")
            );
            if lacks_typed_value {
                advice
            } else {
                format!("{advice} or an `enum` that includes `{general}`")
            }
        }
        Obstacle::Limits => format!(
            "the server's message could violate the `pattern`, `format` or length limit of a \
             required property in {response}; remove that constraint"
        ),
    })
}

/// The response with exactly this status, if there is one. Problems with a code have a meaning of
/// their own, so one of them only fits if the status or the code leaves no doubt.
fn fitting(
    known: &Known<'_>,
    source: Source<'_>,
    operation: &Operation,
    status: u16,
) -> Option<Result<Filled, Obstacle>> {
    let cases: Vec<&ErrorCase> =
        operation.errors.iter().filter(|case| case.status == Status::Exact(status)).collect();
    let first = *cases.first()?;
    if !matches!(first.kind, ErrorKind::Coded(_)) || cases.len() == 1 && !is_general(status) {
        return Some(fill(known, source, status, first));
    }

    let codes = cases.iter().filter_map(|case| match case.kind {
        ErrorKind::Coded(id) => Some((&known.problems.get(id.0 as usize)?.code, *case)),
        _ => None,
    });
    let Some((rank, case)) = most_general(status, codes) else {
        return Some(Err(Obstacle::SpecificCodes));
    };
    Some(fill(known, source, status, case).map(|filled| Filled {
        is_last_resort: filled.is_last_resort || rank.is_last_resort,
        ..filled
    }))
}

/// The range or `default` that documents a status. A more specific response hides it.
fn covering(operation: &Operation, status: u16) -> Option<&ErrorCase> {
    let range = Status::Range(u8::try_from(status / 100).ok()?);
    let find = |wanted: Status| operation.errors.iter().find(|case| case.status == wanted);
    let case = [Status::Exact(status), range, Status::Default].into_iter().find_map(find)?;
    (case.status != Status::Exact(status) && !matches!(case.kind, ErrorKind::Coded(_)))
        .then_some(case)
}

fn fill(
    known: &Known<'_>,
    source: Source<'_>,
    status: u16,
    case: &ErrorCase,
) -> Result<Filled, Obstacle> {
    let filled = match &case.kind {
        ErrorKind::Coded(id) => {
            known.problems.get(id.0 as usize).map(|problem| prepare::coded(source, *id, problem))
        }
        ErrorKind::Codeless { headers, media, .. } => {
            prepare::codeless(source, status, headers, media)
        }
        ErrorKind::Bare { headers } => {
            let bare = prepare::bare(source, status, headers);
            Some(if is_general(status) { explained(bare) } else { bare })
        }
    };
    match filled.ok_or(Obstacle::Body)? {
        Filled { unfilled: parts, lacks_typed_value, .. } if !parts.is_empty() => {
            Err(Obstacle::Unfilled { parts, lacks_typed_value })
        }
        Filled { is_doubtful: true, .. } => Err(Obstacle::Limits),
        filled => Ok(filled),
    }
}

/// Adds a problem as RFC 9457 defines it to a response without a documented body, so that callers
/// learn what to fix.
fn explained(bare: Filled) -> Filled {
    let members = prepare::standard_problem(bare.answer.status);
    let media_type = Some(PROBLEM_JSON.to_owned());
    Filled { answer: PreparedAnswer { media_type, members, ..bare.answer }, ..bare }
}

/// Statuses whose documented responses fit a fault: the usual ones, best first, and those that also
/// cover it.
fn statuses(fault: Fault) -> (&'static [u16], &'static [u16]) {
    match fault {
        Fault::Unauthenticated => (&[401], &[]),
        Fault::NotProvisioned => (&[501], &[]),
        Fault::Parameter | Fault::CursorInvalid | Fault::Unreadable => (&[400, 422], &[]),
        Fault::Shape | Fault::Constraint => (&[422, 400], &[]),
        Fault::CursorForeign | Fault::Denied => (&[403], &[]),
        Fault::NotAcceptable => (&[406], &[]),
        Fault::MediaType => (&[415], &[400, 422]),
        Fault::TooLarge => (&[413], &[400, 422]),
        Fault::GateUnavailable | Fault::Timeout => (&[503], &[500]),
        Fault::Panic | Fault::Answer => (&[500], &[]),
    }
}

/// The status for a response that covers several.
fn default_status(fault: Fault) -> u16 {
    match fault {
        Fault::Shape | Fault::Constraint => 400,
        _ => statuses(fault).0.first().copied().unwrap_or(500),
    }
}
