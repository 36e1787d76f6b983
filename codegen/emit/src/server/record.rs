//! Audit records and events that a handler stores together with a successful response.

use counterpart_model::{AuditPlace, Operation};

use crate::operations::{audit_context_name, is_recorded};
use crate::print::Sheet;
use crate::scope::Scope;

/// Names the audit context and the event of a response, if the handler has to store them in its own
/// transaction.
pub(super) fn print_record(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    if !is_recorded(operation) {
        return;
    }
    let policy = &operation.policy;
    let audit = policy.audit.as_ref().filter(|audit| audit.place == AuditPlace::Transaction);
    let audit = match audit {
        Some(audit) if !audit.context.is_empty() => audit_context_name(operation),
        _ => scope.import("counterpart::server::Nothing"),
    };
    let event = match &policy.event {
        None => scope.import("counterpart::server::Nothing"),
        Some(event) => scope.ty(&event.ty),
    };
    let record = scope.import("counterpart::server::Record");
    sheet.blank();
    sheet.open(format!("impl {record} for {} {{", operation.names.response));
    sheet.line(format!("type Audit = {audit};"));
    sheet.line(format!("type Event = {event};"));
    sheet.close("}");
}
