//! Reads `faults` and `outside`.

use super::super::context::Lowering;
use counterpart_document::load::Node;
use counterpart_model::{Fault, Outside};

/// A response to a fault.
#[derive(Debug, Clone, Copy)]
pub(in super::super) struct Answer<'a> {
    pub(in super::super) node: Node<'a>,
    pub(in super::super) kind: AnswerKind<'a>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in super::super) enum AnswerKind<'a> {
    /// A problem code.
    Code(&'a str),
    /// The documented response with this status, which has no problem code.
    Status(u16),
}

#[derive(Debug, Clone, Copy)]
pub(in super::super) struct FaultEntry<'a> {
    pub(in super::super) fault: Fault,
    /// The parameter of a `parameter` fault. `None` for all parameters without an entry.
    pub(in super::super) parameter: Option<&'a str>,
    pub(in super::super) answer: Answer<'a>,
}

const FAULTS: &[(&str, Fault)] = &[
    ("unauthenticated", Fault::Unauthenticated),
    ("not-provisioned", Fault::NotProvisioned),
    ("parameter", Fault::Parameter),
    ("cursor-invalid", Fault::CursorInvalid),
    ("cursor-foreign", Fault::CursorForeign),
    ("denied", Fault::Denied),
    ("gate-unavailable", Fault::GateUnavailable),
    ("not-acceptable", Fault::NotAcceptable),
    ("media-type", Fault::MediaType),
    ("too-large", Fault::TooLarge),
    ("unreadable", Fault::Unreadable),
    ("shape", Fault::Shape),
    ("constraint", Fault::Constraint),
    ("timeout", Fault::Timeout),
    ("panic", Fault::Panic),
    ("answer", Fault::Answer),
];

const OUTSIDE: &[(&str, Outside)] = &[
    ("no-path", Outside::NoPath),
    ("no-method", Outside::NoMethod),
    ("slow-request", Outside::SlowRequest),
    ("long-target", Outside::LongTarget),
    ("large-headers", Outside::LargeHeaders),
    ("overload", Outside::Overload),
];

pub(in super::super) fn fault_name(fault: Fault) -> &'static str {
    FAULTS.iter().find(|(_, known)| *known == fault).map_or("", |(name, _)| name)
}

pub(super) fn names<T>(table: &[(&'static str, T)]) -> Vec<&'static str> {
    table.iter().map(|(name, _)| *name).collect()
}

pub(super) fn find<T: Copy>(table: &[(&str, T)], name: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == name).map(|(_, value)| *value)
}

pub(super) fn read<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Vec<FaultEntry<'a>> {
    let Some(node) = lowering.x_object(node, &names(FAULTS)) else { return Vec::new() };
    let mut entries = Vec::new();
    for member in node.members() {
        match find(FAULTS, member.name) {
            Some(Fault::Parameter) => entries.extend(parameters(lowering, member.value)),
            Some(fault) => {
                let answer = answer(lowering, member.value);
                entries.extend(answer.map(|answer| FaultEntry { fault, parameter: None, answer }));
            }
            None => {}
        }
    }
    entries
}

/// Reads `faults.parameter`, a map of parameter names. `*` stands for all others.
fn parameters<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Vec<FaultEntry<'a>> {
    let Some(node) = lowering.x_map(node) else { return Vec::new() };
    let mut entries = Vec::new();
    for member in node.members() {
        let parameter = (member.name != "*").then_some(member.name);
        let answer = answer(lowering, member.value);
        entries.extend(answer.map(|answer| FaultEntry {
            fault: Fault::Parameter,
            parameter,
            answer,
        }));
    }
    entries
}

/// Reads a problem code or `{ status: N }`.
fn answer<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Option<Answer<'a>> {
    if let Some(code) = node.as_str() {
        return Some(Answer { node, kind: AnswerKind::Code(code) });
    }
    if !node.is_object() {
        lowering.x_expect(node, false, "a code or `{ status: N }`");
        return None;
    }
    let object = lowering.x_object(node, &["status"])?;
    let written = lowering.x_member(object, "status")?;
    let status = error_status(lowering, written)?;
    Some(Answer { node, kind: AnswerKind::Status(status) })
}

pub(super) fn error_status<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Option<u16> {
    let status = node
        .as_u64()
        .and_then(|status| u16::try_from(status).ok())
        .filter(|s| (400..600).contains(s));
    lowering.x_expect(node, status.is_some(), "a status from 400 to 599");
    status
}

pub(super) fn outside<'a>(
    lowering: &mut Lowering<'a>,
    node: Node<'a>,
) -> Vec<(Outside, Answer<'a>)> {
    let Some(node) = lowering.x_object(node, &names(OUTSIDE)) else { return Vec::new() };
    let mut answers = Vec::new();
    for member in node.members() {
        let Some(outside) = find(OUTSIDE, member.name) else { continue };
        answers.extend(answer(lowering, member.value).map(|answer| (outside, answer)));
    }
    answers
}
