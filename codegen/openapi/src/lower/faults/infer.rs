//! Chooses the response to a fault for which the contract names none.
//!
//! An operation that documents `422` with an error schema wants invalid bodies to be answered with
//! it.

use super::answers::Known;
use super::prepare::{self, Filled, Source};
use counterpart_model::{
    ErrorCase, ErrorKind, Fault, FaultSource, Literal, Operation, PreparedAnswer, Status,
};

/// Error codes that only mean that a request is invalid, in lower case and without separators.
const INVALID: &[&str] = &[
    "invalidrequest",
    "badrequest",
    "invalidargument",
    "invalidinput",
    "validationerror",
    "validationfailed",
    "unprocessableentity",
    "unprocessablecontent",
];
/// The same for missing or invalid credentials.
const UNAUTHENTICATED: &[&str] =
    &["unauthenticated", "unauthorized", "notauthenticated", "authenticationrequired"];

/// The response that fits best, if generated code can send one of them.
pub(super) fn infer(
    known: &Known<'_>,
    source: Source<'_>,
    operation: &Operation,
    fault: Fault,
) -> Option<Filled> {
    let exact = |status: &u16| fitting(known, operation, *status).map(|case| (*status, case));
    let (usual, others) = statuses(fault);
    let specific = usual.iter().filter_map(exact);
    // without a response for it, the operation ignores `Accept`
    let open = std::iter::once(default_status(fault)).chain(usual.iter().copied());
    let open = open.filter(|_| fault != Fault::NotAcceptable);
    let open = open.filter_map(|status| covering(operation, status).map(|case| (status, case)));
    let mut candidates = specific.chain(open).chain(others.iter().filter_map(exact));
    let is_usable = |filled: &Filled| filled.unfilled.is_empty() && !filled.is_doubtful;
    candidates.find_map(|(status, case)| fill(known, source, status, case).filter(is_usable))
}

/// A sentence about the response that a reader would expect [`infer`] to choose, if there is one.
pub(super) fn why_unusable(
    known: &Known<'_>,
    source: Source<'_>,
    operation: &Operation,
    fault: Fault,
) -> Option<String> {
    let (usual, _) = statuses(fault);
    let is_listed =
        |status: &u16| operation.errors.iter().any(|case| case.status == Status::Exact(*status));
    let (status, case) = match usual.iter().copied().find(is_listed) {
        Some(status) => (status, fitting(known, operation, status)),
        None => (default_status(fault), Some(covering(operation, default_status(fault))?)),
    };

    let reason = match case.map(|case| fill(known, source, status, case).ok_or(case)) {
        None => "none of its codes is a general one, such as `invalid_request`".to_owned(),
        Some(Err(case)) => prepare::why_no_object(known.types, &case.kind).to_owned(),
        Some(Ok(Filled { unfilled, .. })) if !unfilled.is_empty() => {
            format!("the server has no value for its required {}", unfilled.join(", "))
        }
        Some(Ok(_)) => "the server's text could break the limits of a required property".to_owned(),
    };
    Some(format!("the documented response for the status {status} cannot be used: {reason}"))
}

/// The response with this status. Problems with a code have a meaning of their own, so one of them
/// only fits if the status or the code leaves no doubt.
fn fitting<'o>(known: &Known<'_>, operation: &'o Operation, status: u16) -> Option<&'o ErrorCase> {
    let cases: Vec<&ErrorCase> =
        operation.errors.iter().filter(|case| case.status == Status::Exact(status)).collect();
    let first = *cases.first()?;
    if !matches!(first.kind, ErrorKind::Coded(_)) || cases.len() == 1 && !is_general(status) {
        return Some(first);
    }
    let words = match status {
        400 | 422 => INVALID,
        401 => UNAUTHENTICATED,
        _ => return None,
    };
    let word = |case: &ErrorCase| -> Option<String> {
        let ErrorKind::Coded(id) = case.kind else { return None };
        let code = known.problems.get(id.0 as usize)?.code.to_lowercase();
        Some(code.replace(|character: char| !character.is_alphanumeric(), ""))
    };
    words.iter().find_map(|wanted| {
        cases.iter().copied().find(|case| word(case).as_deref() == Some(*wanted))
    })
}

/// The range or `default` that documents a status. A more specific response hides it.
fn covering(operation: &Operation, status: u16) -> Option<&ErrorCase> {
    let range = Status::Range(u8::try_from(status / 100).ok()?);
    let find = |wanted: Status| operation.errors.iter().find(|case| case.status == wanted);
    let case = [Status::Exact(status), range, Status::Default].into_iter().find_map(find)?;
    (case.status != Status::Exact(status) && !matches!(case.kind, ErrorKind::Coded(_)))
        .then_some(case)
}

/// Whether a status says nothing about the reason.
fn is_general(status: u16) -> bool {
    matches!(status, 400 | 422)
}

fn fill(known: &Known<'_>, source: Source<'_>, status: u16, case: &ErrorCase) -> Option<Filled> {
    Some(match &case.kind {
        ErrorKind::Coded(id) => prepare::coded(source, *id, known.problems.get(id.0 as usize)?),
        ErrorKind::Codeless { headers, media, .. } => {
            prepare::codeless(source, status, headers, media)?
        }
        ErrorKind::Bare { headers } => {
            let bare = prepare::bare(source, status, headers);
            if is_general(status) { explained(bare) } else { bare }
        }
    })
}

/// Adds a problem as RFC 9457 defines it to a response without a documented body, so that callers
/// learn what to fix.
fn explained(bare: Filled) -> Filled {
    let status = bare.answer.status;
    let text = |text: &str| FaultSource::Literal(Literal::String(text.to_owned()));
    let title = super::super::status::reason(status).unwrap_or("Error");
    let members = [
        ("type", text("about:blank")),
        ("title", text(title)),
        ("status", FaultSource::Literal(Literal::Integer(status.into()))),
        ("detail", FaultSource::Detail),
        ("instance", FaultSource::Instance),
    ];
    let members = members.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
    let media_type = Some("application/problem+json".to_owned());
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
