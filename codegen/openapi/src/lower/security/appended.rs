//! Finds scopes that an overlay adds in vain, or cancels. An `update` appends to `security`, and a
//! caller only has to meet one of its requirements.

use counterpart_diagnostic::{Diagnostic, ErrorFor, codes};
use counterpart_document::load::Node;
use counterpart_model::Alternative;

use crate::lower::context::Lowering;

/// Reports each requirement that's weaker than another, unless the document has both.
/// `alternatives` has an entry for each item of `list`.
pub(super) fn check(lowering: &mut Lowering<'_>, list: Node<'_>, alternatives: &[Alternative]) {
    let entries = || list.items().zip(alternatives);
    for (weak_node, weak) in entries() {
        let found = entries()
            .filter(|(node, _)| is_from_overlay(*node) || is_from_overlay(weak_node))
            .find_map(|(node, strong)| Some((node, extra_scope(strong, weak)?)));
        let Some((strong_node, scope)) = found else { continue };

        let diagnostic = if is_from_overlay(strong_node) {
            let message =
                format!("the `{scope}` scope that an overlay adds to `security` has no effect");
            Diagnostic::warning(codes::load::OVERLAY, message)
                .at(weak_node.span(), "also admits callers without that scope")
        } else {
            let message = format!("an overlay admits callers without the `{scope}` scope");
            Diagnostic::warning(codes::load::OVERLAY, message)
                .at(strong_node.span(), "this requirement has no effect")
        };
        let help = "`update` appends to `security`, so `remove` the list in an earlier action, or \
                    leave it out of the target, and only add requirements that are enough by \
                    themselves";
        lowering.diagnostics.push(diagnostic.help(help).error_for(ErrorFor::Servers));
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
