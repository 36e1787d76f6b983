//! Reports faults whose response the operation does not document, or that cannot be generated, once
//! for each cause.
//!
//! A problem code that is missing in `x-counterpart.problems.everywhere` concerns every operation
//! and several faults.

use super::super::x_counterpart::{Answer, AnswerKind, fault_name};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::{Fault, Operation, Raised};
use std::collections::BTreeSet;

/// A fault of an operation without a usable response.
#[derive(Debug)]
pub(in super::super) struct Gap<'a> {
    fault: Fault,
    operation: String,
    span: Span,
    reason: Reason<'a>,
}

#[derive(Debug)]
pub(super) enum Reason<'a> {
    /// Nothing names a response, and no documented one fits.
    Unanswered,
    /// The operation does not document the response that `x-counterpart` names.
    Undocumented(Answer<'a>),
    /// The response that `x-counterpart` names cannot be generated, for this reason.
    Unfilled(Answer<'a>, String),
}

impl<'a> Gap<'a> {
    pub(super) fn new(operation: &Operation, raised: &Raised, reason: Reason<'a>) -> Self {
        let span = operation.origin.span;
        let operation = operation.names.wire.clone();
        Self { fault: raised.fault, operation, span, reason }
    }

    /// Gaps with the same cause are closed at the same place.
    fn has_cause_of(&self, other: &Self) -> bool {
        match (&self.reason, &other.reason) {
            (Reason::Unanswered, Reason::Unanswered) => self.fault == other.fault,
            (Reason::Undocumented(one), Reason::Undocumented(other)) => one.kind == other.kind,
            (Reason::Unfilled(one, why), Reason::Unfilled(other, because)) => {
                one.kind == other.kind && why == because
            }
            _ => false,
        }
    }

    fn diagnostic(&self) -> Diagnostic {
        let name = &self.operation;
        let fault = fault_name(self.fault);
        match &self.reason {
            Reason::Unanswered => Diagnostic::error(
                codes::policy::FAULT_UNANSWERED,
                format!("`{name}` has no response for the `{fault}` fault"),
            )
            .at(self.span, "this operation")
            .help(format!("add `{fault}` to `faults`")),
            Reason::Undocumented(answer) => {
                let (what, help) = match answer.kind {
                    AnswerKind::Code(code) => (
                        format!("code `{code}`"),
                        format!("add `{code}` to the operation's `problems`"),
                    ),
                    AnswerKind::Status(status) => (
                        format!("status {status} without a code"),
                        format!("add `'{status}'` to the operation's `responses`"),
                    ),
                };
                let message = format!(
                    "`{name}` responds to the `{fault}` fault with {what}, which it does not \
                     document"
                );
                Diagnostic::error(codes::policy::FAULT_UNDOCUMENTED, message)
                    .at(self.span, "this operation")
                    .at(answer.node.span(), "fault response declared here")
                    .help(help)
            }
            Reason::Unfilled(answer, why) => Diagnostic::error(
                codes::policy::FAULT_UNFILLED,
                format!("cannot generate `{name}`'s response to the `{fault}` fault: {why}"),
            )
            .at(self.span, "this operation")
            .at(answer.node.span(), "fault response declared here"),
        }
    }
}

/// Faults without any response are left to the lints, except those of the authorization check: its
/// error type consists of the responses.
pub(in super::super) fn report_gaps(gaps: &[Gap<'_>], diagnostics: &mut Diagnostics) {
    let is_check = |gap: &Gap<'_>| matches!(gap.fault, Fault::Denied | Fault::GateUnavailable);
    let is_reported = |gap: &&Gap<'_>| !matches!(gap.reason, Reason::Unanswered) || is_check(gap);
    let gaps: Vec<&Gap<'_>> = gaps.iter().filter(is_reported).collect();
    for (at, first) in gaps.iter().enumerate() {
        if gaps.iter().take(at).any(|earlier| earlier.has_cause_of(first)) {
            continue;
        }
        let alike = gaps.iter().skip(at).filter(|other| other.has_cause_of(first));
        let operations: BTreeSet<&str> = alike.clone().map(|gap| gap.operation.as_str()).collect();
        let faults: BTreeSet<Fault> =
            alike.map(|gap| gap.fault).filter(|fault| *fault != first.fault).collect();
        let mut diagnostic = first.diagnostic();
        if !faults.is_empty() {
            let faults: Vec<String> =
                faults.into_iter().map(|fault| format!("`{}`", fault_name(fault))).collect();
            diagnostic = diagnostic.note(format!("the same applies to {}", faults.join(", ")));
        }
        match operations.len() {
            0 | 1 => {}
            2 => diagnostic = diagnostic.note("one other operation has the same problem"),
            count => {
                diagnostic = diagnostic
                    .note(format!("{} other operations have the same problem", count - 1));
            }
        }
        diagnostics.push(diagnostic);
    }
}
