//! Warnings about valid contracts that are harder to use than necessary.

pub(crate) mod discriminator;

use std::collections::BTreeMap;

use counterpart_diagnostic::{Code, Diagnostic, Diagnostics, Span, codes};
use counterpart_model::{
    Contract, ErrorKind, Fault, Method, Operation, Parameter, Place, Presence, Raised, Status,
    Type, raised,
};

/// Reports error responses that callers cannot match on.
pub(crate) fn errors_without_codes(contract: &Contract) -> Diagnostics {
    // Operations can share a response, which is reported once.
    let mut places: BTreeMap<Span, Vec<&str>> = BTreeMap::new();
    for operation in &contract.operations {
        for place in open_errors(operation) {
            places.entry(place).or_default().push(&operation.names.wire);
        }
    }

    let mut diagnostics = Diagnostics::default();
    for (place, mut operations) in places {
        operations.dedup();
        let Some((first, others)) = operations.split_first() else { continue };
        let message = format!("`{first}` has an error response without codes");
        let diagnostic = Diagnostic::warning(codes::lint::OPEN_ERROR, message)
            .at(place, "the operation's other errors have codes, but this response has none")
            .help(
                "list the codes in the schema with `const` or `enum`, or accept this warning if \
                 callers need only the status",
            );
        diagnostics.push(also(diagnostic, others));
    }
    diagnostics
}

/// A check that can reject requests, and the status if an operation documents no response for it.
struct Check {
    faults: &'static [Fault],
    requests: &'static str,
    status: u16,
}

const CHECKS: &[Check] = &[
    Check {
        faults: &[Fault::Unauthenticated],
        requests: "requests without valid credentials",
        status: 401,
    },
    Check {
        faults: &[Fault::Parameter, Fault::Unreadable, Fault::Shape, Fault::Constraint],
        requests: "invalid requests",
        status: 400,
    },
];

/// Many documents have no response for these, so only one that cannot be filled is reported.
const FURTHER_CHECKS: &[Check] = &[
    Check { faults: &[Fault::CursorInvalid], requests: "invalid cursors", status: 400 },
    Check { faults: &[Fault::Unauthenticated], requests: "invalid credentials", status: 401 },
    Check {
        faults: &[Fault::Denied, Fault::CursorForeign],
        requests: "requests without permission",
        status: 403,
    },
    Check { faults: &[Fault::TooLarge], requests: "bodies that are too large", status: 413 },
    Check {
        faults: &[Fault::MediaType],
        requests: "bodies with an unsupported media type",
        status: 415,
    },
    Check { faults: &[Fault::Panic], requests: "requests whose handler fails", status: 500 },
];

/// Reports responses to rejected requests with which a server would violate its contract, once for
/// each check and cause.
#[must_use]
pub fn undocumented_refusals(contract: &Contract) -> Diagnostics {
    let mut diagnostics = Diagnostics::default();
    refusal_warnings(contract).into_iter().for_each(|(warning, _)| diagnostics.push(warning));
    diagnostics
}

/// Returns the [`undocumented_refusals`] that only ask for a missing status.
#[must_use]
pub fn missing_status_warnings(contract: &Contract) -> Vec<Diagnostic> {
    let warnings = refusal_warnings(contract).into_iter();
    warnings.filter(|(_, cause)| *cause == Cause::Missing).map(|(warning, _)| warning).collect()
}

/// The reason why a server has no documented response for a check.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Cause<'c> {
    Missing,
    /// The operation documents a response that the server can't fill in. This holds the remedy.
    Unusable(&'c str),
}

fn refusal_warnings(contract: &Contract) -> Vec<(Diagnostic, Cause<'_>)> {
    let served = contract.operations.iter().filter(|operation| operation.is_served());
    let unanswered: Vec<(&Operation, Vec<Fault>)> =
        served.map(|operation| (operation, unanswered_faults(contract, operation))).collect();

    let mut warnings = Vec::new();
    let mut report = |check: &Check, code, applies: &dyn Fn(&Operation, &[Fault]) -> bool| {
        let mut groups: BTreeMap<Cause<'_>, Vec<&Operation>> = BTreeMap::new();
        for (operation, _) in unanswered.iter().filter(|(operation, own)| applies(operation, own)) {
            groups.entry(check.cause(contract, operation)).or_default().push(operation);
        }
        for (cause, operations) in groups {
            warnings.extend(check.warning(code, cause, &operations).map(|one| (one, cause)));
        }
    };

    for check in CHECKS {
        let is_unanswered = |own: &[Fault]| own.iter().any(|fault| check.faults.contains(fault));
        report(check, codes::policy::FAULT_UNANSWERED, &|_, own| is_unanswered(own));
    }
    for check in FURTHER_CHECKS {
        report(check, codes::policy::FAULT_UNUSABLE, &|operation, own| {
            let is_reported = check.status == 401 && own.contains(&Fault::Unauthenticated);
            !is_reported && check.cause(contract, operation) != Cause::Missing
        });
    }
    warnings
}

/// Returns the common statuses that an operation needs but doesn't declare, each with a description
/// for its response.
///
/// These are 400 and 401 for the requests that the server rejects, 404 for a path with a parameter,
/// and 304 or 412 for a conditional header.
pub(crate) fn missing_statuses(
    contract: &Contract,
    operation: &Operation,
) -> Vec<(u16, &'static str)> {
    let unanswered = unanswered_faults(contract, operation);
    let checks =
        CHECKS.iter().filter(|check| check.faults.iter().any(|fault| unanswered.contains(fault)));
    let mut needed: Vec<u16> = checks.map(|check| check.status).collect();
    if operation.policy.pass_through.is_none() {
        let parameters = operation.parameters.iter();
        needed.extend(parameters.filter_map(|one| implied_status(one, operation.method)));
    }

    let mut missing = vec![
        (304, "Not modified."),
        (400, "Invalid request."),
        (401, "Unauthorized."),
        (404, "Not found."),
        (412, "Precondition failed."),
    ];
    missing.retain(|(status, _)| needed.contains(status) && !declares(operation, *status));
    missing
}

/// Reports the operations that switch protocols, since a client can't use the new connection.
pub(crate) fn protocol_switches(contract: &Contract) -> Diagnostics {
    let mut diagnostics = Diagnostics::default();
    for operation in contract.operations.iter().filter(|one| one.policy.pass_through.is_none()) {
        let mut responses = operation.responses.iter();
        let Some(response) = responses.find(|one| one.status == Status::Exact(101)) else {
            continue;
        };
        let message = format!(
            "`{}` switches protocols, but its client returns no socket",
            operation.names.wire
        );
        diagnostics.push(
            Diagnostic::unsupported(codes::lint::PROTOCOL_SWITCH, message)
                .at(response.origin.span, "the connection is dropped after this response")
                .help("connect with a WebSocket library such as `tokio-tungstenite`"),
        );
    }
    diagnostics
}

/// Returns the status that a handler must be able to send because of a parameter. RFC 9110, section
/// 13.2.2, assigns the statuses of conditional headers.
fn implied_status(parameter: &Parameter, method: Method) -> Option<u16> {
    match (parameter.place, parameter.name.wire.to_ascii_lowercase().as_str()) {
        (Place::Path, _) => Some(404),
        // These methods select no representation, so servers must ignore preconditions.
        _ if matches!(method, Method::Options | Method::Trace) => None,
        (Place::Header, "if-none-match" | "if-modified-since") if method.is_safe() => Some(304),
        (Place::Header, "if-match" | "if-none-match" | "if-unmodified-since") => Some(412),
        _ => None,
    }
}

/// Returns true if a handler can send a 3xx or 4xx status. A `default` error doesn't cover a 3xx.
fn declares(operation: &Operation, status: u16) -> bool {
    let covers = |declared, digit| {
        [Status::Exact(status), Status::Range(digit), Status::Default].contains(&declared)
    };
    if status < 400 {
        operation.responses.iter().any(|response| covers(response.status, 3))
    } else {
        operation.errors.iter().any(|case| covers(case.status, 4))
    }
}

impl Check {
    fn warning(
        &self,
        code: &'static Code,
        cause: Cause<'_>,
        operations: &[&Operation],
    ) -> Option<Diagnostic> {
        let Self { requests, status, .. } = self;
        let (first, others) = operations.split_first()?;
        let name = &first.names.wire;
        let (message, help) = match cause {
            Cause::Missing => (
                format!(
                    "`{name}` doesn't document a response that the server can send for {requests}"
                ),
                format!("add a `{status}` or `default` response (a `description` is enough)"),
            ),
            Cause::Unusable(remedy) => (
                format!(
                    "the server can't send the response that `{name}` documents for {requests}"
                ),
                remedy.to_owned(),
            ),
        };
        let diagnostic = Diagnostic::warning(code, message)
            .at(
                first.origin.span,
                format!("callers receive an undocumented response with status {status}"),
            )
            .help(format!("{help}; or build the response yourself with `on_refusal`"));
        let others: Vec<&str> = others.iter().map(|other| other.names.wire.as_str()).collect();
        Some(also(diagnostic, &others))
    }

    fn cause<'c>(&self, contract: &'c Contract, operation: &Operation) -> Cause<'c> {
        let key = |fault: &Fault| (operation.names.wire.clone(), *fault);
        let remedy =
            self.faults.iter().find_map(|fault| contract.unusable_responses.get(&key(fault)));
        remedy.map_or(Cause::Missing, |remedy| Cause::Unusable(remedy))
    }
}

/// Names the other operations or types with the same problem.
fn also(diagnostic: Diagnostic, others: &[&str]) -> Diagnostic {
    const NAMED: usize = 8;
    if others.is_empty() {
        return diagnostic;
    }
    let names: Vec<String> = others.iter().map(|name| format!("`{name}`")).collect();
    diagnostic.note(format!("the same applies to {}", crate::first_few(&names, NAMED)))
}

fn unanswered_faults(contract: &Contract, operation: &Operation) -> Vec<Fault> {
    let is_answered = |raised: &Raised| {
        let mut answers = operation.faults.iter().filter(|answer| answer.fault == raised.fault);
        answers.any(|answer| answer.parameter.is_none() || answer.parameter == raised.parameter)
    };
    let can_occur = |raised: &Raised| match &raised.parameter {
        Some(name) => operation
            .parameters
            .iter()
            .any(|own| own.name.wire == *name && can_be_invalid(contract, own)),
        None => raised.fault != Fault::Unauthenticated || needs_credentials(operation),
    };
    let unanswered = raised(operation, &contract.types)
        .into_iter()
        .filter(|one| can_occur(one) && !is_answered(one));
    unanswered.map(|raised| raised.fault).collect()
}

fn needs_credentials(operation: &Operation) -> bool {
    operation.security.alternatives.iter().all(|alternative| !alternative.schemes.is_empty())
}

/// Any text is valid for a plain string, and the path always has its parameters.
fn can_be_invalid(contract: &Contract, parameter: &Parameter) -> bool {
    let is_plain =
        matches!(contract.types.behind(&parameter.ty), Type::Text(text) if text.is_plain());
    !is_plain || parameter.presence == Presence::Required && parameter.place != Place::Path
}

/// The places of error responses without codes, which callers cannot match on. Only if other errors
/// of the same operation have codes: many documents don't use them at all.
fn open_errors(operation: &Operation) -> impl Iterator<Item = Span> {
    let pins = operation.errors.iter().any(|case| matches!(case.kind, ErrorKind::Coded(_)));
    let open =
        operation.errors.iter().filter(|case| matches!(case.kind, ErrorKind::Codeless { .. }));
    open.filter(move |_| pins).map(|case| case.origin.span)
}
