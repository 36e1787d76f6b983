//! Types that policies add to an operation.

use counterpart_model::{AuditPlace, Operation};

use crate::context::scope::Scope;
use crate::print::declaration::Declaration;
use crate::print::docs::Paragraphs;
use crate::types;

/// Declares the context of an operation's audit records, if they have any.
pub(super) fn declare_audit_context(
    operation: &Operation,
    scope: &mut Scope<'_>,
) -> Option<Declaration> {
    let audit = operation.policy.audit.as_ref().filter(|audit| !audit.context.is_empty())?;
    let entries = audit.context.iter().map(|member| types::property(member, scope)).collect();
    Some(Declaration {
        keyword: "object",
        docs: Paragraphs::sentence(format!(
            "The context for `{}` audit records from `{}`.",
            audit.relation, operation.names.wire
        )),
        head: format!("pub struct {}, closed", audit_context_name(operation)),
        entries: Some(entries),
        ..Declaration::default()
    })
}

/// `PatchProviderBundleAudit`
pub(crate) fn audit_context_name(operation: &Operation) -> String {
    format!("{}Audit", operation.names.stem)
}

/// Returns true if the handler stores an audit record or an event in its own transaction.
pub(crate) fn is_recorded(operation: &Operation) -> bool {
    let audited =
        operation.policy.audit.as_ref().is_some_and(|audit| audit.place == AuditPlace::Transaction);
    audited || operation.policy.event.is_some()
}
