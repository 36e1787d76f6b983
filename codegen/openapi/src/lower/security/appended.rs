//! Finds scopes that an overlay adds in vain. An `update` appends to `security`, and a caller only
//! has to meet one of its requirements.

use counterpart_diagnostic::{Diagnostic, ErrorFor, codes};
use counterpart_document::load::Node;
use counterpart_model::Alternative;

use crate::lower::context::Lowering;

/// Reports each requirement of the document that's weaker than one from an overlay. `alternatives`
/// has an entry for each item of `list`.
pub(super) fn check(lowering: &mut Lowering<'_>, list: Node<'_>, alternatives: &[Alternative]) {
    let entries = || list.items().zip(alternatives);
    for (node, written) in entries().filter(|(node, _)| !is_from_overlay(*node)) {
        let mut added = entries().filter(|(node, _)| is_from_overlay(*node));
        let Some(scope) = added.find_map(|(_, added)| extra_scope(added, written)) else {
            continue;
        };

        let message =
            format!("the `{scope}` scope that an overlay adds to `security` has no effect");
        lowering.diagnostics.push(
            Diagnostic::warning(codes::load::OVERLAY, message)
                .at(node.span(), "still admits callers without that scope")
                .help("`remove` the list in an earlier action, since `update` appends to it")
                .error_for(ErrorFor::Servers),
        );
    }
}

/// A value that an overlay has added has no text in the document.
fn is_from_overlay(node: Node<'_>) -> bool {
    let span = node.span();
    span.start == span.end
}

/// Returns a scope that only `strong` requires, if it has the same schemes as `weak` and all of its
/// scopes.
fn extra_scope<'s>(strong: &'s Alternative, weak: &Alternative) -> Option<&'s String> {
    if strong.schemes.len() != weak.schemes.len() {
        return None;
    }

    let mut extra = None;
    for (scheme, scopes) in &strong.schemes {
        let (_, fewer) = weak.schemes.iter().find(|(other, _)| other == scheme)?;
        if !fewer.iter().all(|scope| scopes.contains(scope)) {
            return None;
        }
        extra = extra.or_else(|| scopes.iter().find(|scope| !fewer.contains(scope)));
    }
    extra
}
