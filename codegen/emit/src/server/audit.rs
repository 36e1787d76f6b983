//! Audit records, which either the router writes through the `Audit` trait, or a handler stores in
//! its own transaction.

use counterpart_model::{AuditPlace, Operation, OperationNames};

use super::own_name;
use crate::context::scope::Scope;
use crate::operations::audit_context_name;
use crate::print::docs::Paragraphs;
use crate::print::{NO_WRAP, Sheet, template};

/// Returns true if the router, rather than the handler, writes the operation's audit records.
pub(super) fn writes_audit(operation: &Operation) -> bool {
    operation.policy.audit.as_ref().is_some_and(|audit| audit.place == AuditPlace::Adapter)
}

/// Returns true if the `Audit` trait has a method that supplies the operation's audit context.
pub(super) fn has_context_method(operation: &Operation) -> bool {
    has_context(operation, AuditPlace::Adapter)
}

fn has_context(operation: &Operation, place: AuditPlace) -> bool {
    let audit = operation.policy.audit.as_ref();
    audit.is_some_and(|audit| audit.place == place && !audit.context.is_empty())
}

pub(super) fn print_audit_trait(root: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let audit = own_name("Audit", scope.contract);
    let audit_entry = scope.server_item("AuditEntry");
    let unavailable = scope.server_item("Unavailable");

    sheet.blank();
    sheet.record_trait(&audit);
    sheet.trait_docs(Paragraphs::sentence("Stores audit records."));
    template!(
        sheet,
        "
        pub trait {audit}: Send + Sync + 'static {{
            {context_methods}

            {append}
        }}
        ",
        context_methods => for operation in &scope.contract.operations {
            if has_context_method(operation) {
                scope.glob(&format!("{root}::operations"));
                print_context_method(operation, sheet);
            }
        },
        append => sheet.required_method(
            &Paragraphs::sentence(
                "Stores an audit record. This is called before the response is sent.",
            ),
            format!(
                "fn append(&self, entry: {audit_entry}) \
                 -> impl Future<Output = Result<(), {unavailable}>> + Send"
            ),
        ),
    );
}

fn print_context_method(operation: &Operation, sheet: &mut Sheet) {
    let OperationNames { wire, method, response, .. } = &operation.names;
    let context = audit_context_name(operation);

    sheet.blank();
    sheet.required_method(
        &Paragraphs::sentence(format!("Returns the context for an audit record from `{wire}`.")),
        format!("fn {method}(&self, response: &{response}) -> {context}"),
    );
}

/// Prints the audit context and event types that a handler must store along with its response.
pub(super) fn print_record_impl(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let record = scope.server_item("Record");
    let response = &operation.names.response;
    let context = if has_context(operation, AuditPlace::Transaction) {
        audit_context_name(operation)
    } else {
        scope.server_item("Nothing")
    };
    let event = match &operation.policy.event {
        Some(event) => scope.ty(&event.ty),
        None => scope.server_item("Nothing"),
    };

    sheet.blank();
    template!(
        sheet,
        "
        impl {record} for {response} {{
            type Audit = {context};{NO_WRAP}
            type Event = {event};{NO_WRAP}
        }}
        "
    );
}
