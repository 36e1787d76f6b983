//! Reads the policies of operations in `x-counterpart`.

// How the files fit together:
//
// This file dispatches on the policy's key, and reads `body-limit` and `defer` itself.
//
// - `gate.rs` reads the permissions in `gate` and `rows`, and `long_running.rs` reads the
//   `operation` policy, for work that continues after the response.
// - `audit.rs`, `event.rs`, `page.rs`, `pass_through.rs` and `reject.rs` each read the policy with
//   that name.
// - `cursor.rs` gives the `Cursor` type to a `page` policy's `next` property.
// - `pointer.rs` resolves a policy's JSON pointers to properties.

mod audit;
mod cursor;
mod event;
mod gate;
mod long_running;
mod page;
mod pass_through;
mod pointer;
mod reject;

pub(super) use cursor::{CursorMember, apply as apply_cursors};
pub(super) use long_running::{LongRunningDraft, finish as finish_long_running};
pub(super) use reject::RejectDraft;

use super::context::Lowering;
use super::operation::Site;
use super::x_counterpart::OperationNotation;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{Operation, Parameter, Type};

/// Policies that need the types or operations of the whole document.
#[derive(Debug, Default)]
pub(super) struct Pending<'a> {
    pub(super) rejects: Vec<RejectDraft<'a>>,
    pub(super) cursor: Option<CursorMember<'a>>,
    pub(super) long_running: Option<LongRunningDraft<'a>>,
}

pub(super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    notation: Option<&OperationNotation<'a>>,
    operation: &mut Operation,
) -> Pending<'a> {
    let Some(node) = notation.map(|notation| notation.node) else { return Pending::default() };
    let mut pending = Pending::default();
    let body_limit = node.get("body-limit").and_then(|node| body_limit(lowering, node, operation));
    let gate = node.get("gate").and_then(|node| gate::gate(lowering, node, operation));
    let rows = node.get("rows").and_then(|node| gate::rows(lowering, node, operation));
    let audit = node.get("audit").and_then(|node| audit::lower(lowering, site, node));
    let event = node.get("event").and_then(|node| event::lower(lowering, node, operation));
    if let Some(node) = node.get("page") {
        let page = page::lower(lowering, site, node, operation);
        if let Some((page, cursor)) = page {
            operation.policy.page = Some(page);
            pending.cursor = Some(cursor);
        }
    }
    pending.long_running =
        node.get("operation").and_then(|node| long_running::read(lowering, node, operation));
    pending.rejects =
        node.get("reject").map_or_default(|node| reject::read(lowering, node, operation));
    operation.policy.defer_constraints =
        node.get("defer").is_some_and(|node| defer(lowering, node, operation));
    operation.policy.body_limit = body_limit;
    operation.policy.gate = gate;
    operation.policy.rows = rows;
    operation.policy.audit = audit;
    operation.policy.event = event;
    operation.policy.pass_through = pass_through::lower(lowering, node, operation);
    pending
}

fn body_limit<'a>(
    lowering: &mut Lowering<'a>,
    node: Node<'a>,
    operation: &Operation,
) -> Option<u64> {
    let limit = lowering.x_number(node)?;
    if operation.body.is_none() {
        bodyless(lowering, node);
        return None;
    }
    Some(limit)
}

fn defer<'a>(lowering: &mut Lowering<'a>, node: Node<'a>, operation: &Operation) -> bool {
    let mut deferred = false;
    for (word, at) in lowering.x_texts(node) {
        deferred |= lowering.x_known(at, word, &["constraint"]);
    }
    if deferred && json_body(operation).is_none() {
        bodyless(lowering, node);
        return false;
    }
    deferred
}

fn bodyless(lowering: &mut Lowering<'_>, node: Node<'_>) {
    let message = format!(
        "`{}` requires a suitable request body, but the operation has none",
        node.key().unwrap_or_default()
    );
    lowering.diagnostics.push(
        Diagnostic::error(codes::policy::BODY, message)
            .at(node.place(), "no suitable request body"),
    );
}

/// The type of the request body, if JSON is its only media type.
fn json_body(operation: &Operation) -> Option<&Type> {
    match operation.body.as_ref()?.media.as_slice() {
        [only] => only.json(),
        _ => None,
    }
}

/// The parameter that a policy names. Reports an error if there is none that fits.
fn parameter<'o, 'a>(
    lowering: &mut Lowering<'a>,
    operation: &'o Operation,
    node: Node<'a>,
    fits: impl Fn(&Parameter) -> bool,
) -> Option<&'o Parameter> {
    let name = lowering.x_string(node)?;
    let found = operation
        .parameters
        .iter()
        .find(|parameter| parameter.name.wire == name && fits(parameter));
    if found.is_none() {
        let known = operation.parameters.iter().filter(|parameter| fits(parameter));

        let message = format!("`{}` has no suitable parameter `{name}`", operation.names.wire);
        lowering.diagnostics.push(
            Diagnostic::error(codes::policy::PARAMETER, message)
                .at(node.span(), "unknown parameter")
                .suggest(name, known.map(|parameter| parameter.name.wire.as_str())),
        );
    }
    found
}
