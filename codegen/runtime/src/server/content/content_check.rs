//! Finding the first phase that rejects the content of a request.

use super::receive::no_room;
use crate::json::decoding::meter::Meter;
use crate::json::{DecodeError, Kind, Tape, Value, ViolationKind, error_text};
use crate::message::Reader;
use crate::message::reader::Faults;
use crate::message::received::{Message, Received};
use crate::server::context::Context;
use crate::server::phase_groups::Phase;
use crate::server::refusals::rejection::{Rejection, RejectionKind, RequestViolation};
use crate::server::surface::{Fault, Operation, Reject};

/// Decodes a request with `read`, and returns the rejection of the first phase that fails.
pub(crate) fn check_content(
    context: &Context,
    message: &Message,
    phases: &[Phase],
    meter: &Meter<&Context>,
    read: &mut dyn FnMut(&mut Reader<'_>),
) -> Option<Rejection> {
    let operation = context.operation();
    let body = operation.request.body();
    let is_missing =
        body.is_some_and(|body| body.required) && matches!(message.received, Received::Absent);
    if is_missing && phases.contains(&Phase::Unreadable) {
        return Some(Rejection::unreadable(error_text::REQUIRED));
    }
    let faults = message.visit_metered(context.mode, Some(meter), read);
    if meter.is_refused() {
        return Some(no_room(meter.exceeded_limit()));
    }
    if faults.is_empty() && operation.reject.is_empty() {
        return None;
    }
    if let Some(DecodeError::Syntax(error)) = &faults.content {
        return Some(Rejection::unreadable(&error.to_string()));
    }
    let rejection =
        phases.iter().find_map(|phase| check_phase(operation, message, &faults, *phase));
    rejection.or_else(|| check_parameters(operation, &faults))
}

fn check_phase(
    operation: &Operation,
    message: &Message,
    faults: &Faults,
    phase: Phase,
) -> Option<Rejection> {
    match phase {
        Phase::Reject => check_rules(operation, message, |rule| matches!(rule, Reject::Member(_))),
        Phase::RejectShape => check_rules(operation, message, |rule| matches!(rule, Reject::Empty)),
        Phase::Shape => violations_of_kind(operation, faults, ViolationKind::Shape, Fault::Shape),
        Phase::Constraint => {
            violations_of_kind(operation, faults, ViolationKind::Constraint, Fault::Constraint)
        }
        _ => None,
    }
}

/// Checks the rules of the contract for bodies that have a response of their own.
fn check_rules(
    operation: &Operation,
    message: &Message,
    is_included: fn(&Reject) -> bool,
) -> Option<Rejection> {
    let mut rules = operation.reject.iter().filter(|(rule, _)| is_included(rule)).peekable();
    rules.peek()?;
    let tape = Tape::new(message.received.json()?).ok()?;
    let (rule, response) = rules.find(|(rule, _)| is_rejected(Value::root(&tape), *rule))?;
    if let Some(rejection) = duplicate_properties(&tape) {
        return Some(rejection);
    }
    let detail = match rule {
        Reject::Member(name) => crate::server::refusals::response_text::rejected_property(name),
        Reject::Empty => crate::server::refusals::response_text::EMPTY_PATCH.to_owned(),
    };
    Some(Rejection::new(RejectionKind::Prepared(*response, Fault::Constraint), detail))
}

fn is_rejected(root: Value<'_>, rule: Reject) -> bool {
    match rule {
        Reject::Member(name) => root.get(name).is_some(),
        Reject::Empty => root.kind() == Kind::Object && root.tape.keys(root.node).next().is_none(),
    }
}

/// Rejects JSON objects with duplicate properties, because recipients could disagree on their
/// meaning.
fn duplicate_properties(tape: &Tape<'_>) -> Option<Rejection> {
    if Value::root(tape).is_sound() {
        return None;
    }
    let duplicates = tape.invalid().of(ViolationKind::Shape)?;
    Some(Rejection::invalid(
        RejectionKind::Fault(Fault::Unreadable),
        RequestViolation::all(&duplicates, None),
    ))
}

/// The rejection for violations of one kind. Both kinds are combined if they lead to the same
/// response.
fn violations_of_kind(
    operation: &Operation,
    faults: &Faults,
    kind: ViolationKind,
    fault: Fault,
) -> Option<Rejection> {
    let Some(DecodeError::Invalid(invalid)) = &faults.content else { return None };
    let is_same_response =
        operation.response_for(Fault::Shape) == operation.response_for(Fault::Constraint);
    let (violations, more) = RequestViolation::all(invalid, (!is_same_response).then_some(kind));
    (!violations.is_empty())
        .then(|| Rejection::invalid(RejectionKind::Fault(fault), (violations, more)))
}

/// The rejection for invalid parameters. If several have different responses, the first parameter
/// decides.
pub(crate) fn check_parameters(operation: &Operation, faults: &Faults) -> Option<Rejection> {
    let parameters = operation.request.fields;
    let response = |index: usize| {
        operation.response_for_parameter(parameters.get(index).map_or("", |own| own.name))
    };
    let first = response(faults.fields.first()?.index);
    let alike = faults.fields.iter().filter(|fault| response(fault.index) == first);
    let violations: Vec<_> =
        alike.map(|fault| RequestViolation::in_parameter(parameters, fault)).collect();
    let kind = first.map_or(RejectionKind::Fault(Fault::Parameter), |index| {
        RejectionKind::Prepared(index, Fault::Parameter)
    });
    Some(Rejection::invalid(kind, (violations, 0)))
}
