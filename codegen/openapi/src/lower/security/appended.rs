//! Finds scopes and schemes that an overlay adds in vain, or cancels. An `update` appends to
//! `security`, and a caller only has to meet one of its requirements.

use counterpart_diagnostic::{Diagnostic, ErrorFor, codes};
use counterpart_document::load::Node;
use counterpart_model::{Alternative, Scheme};

use crate::lower::context::Lowering;

/// Reports each requirement that's weaker than another, unless the document has both.
/// `alternatives` has an entry for each item of `list`.
pub(super) fn check(
    lowering: &mut Lowering<'_>,
    list: Node<'_>,
    alternatives: &[Option<Alternative>],
) {
    let entries =
        || list.items().zip(alternatives).filter_map(|(node, one)| Some((node, one.as_ref()?)));
    for (weak_node, weak) in entries() {
        // `[{}, { token: [] }]` is how an overlay says that credentials are optional.
        let is_deliberate = weak.schemes.is_empty() && weak_node.is_from_overlay();
        let found = entries()
            .filter(|(node, _)| node.is_from_overlay() || weak_node.is_from_overlay())
            .filter(|(node, _)| !(is_deliberate && node.is_from_overlay()))
            .find_map(|(node, strong)| Some((node, extra(strong, weak, &lowering.schemes.all)?)));
        let Some((strong_node, extra)) = found else { continue };

        let (name, noun, warning): (_, _, fn(String) -> Diagnostic) = match extra {
            Extra::Scope(name) => (name, "scope", |message| {
                Diagnostic::warning(codes::load::OVERLAY, message).error_for(ErrorFor::Servers)
            }),
            Extra::Scheme(name) => (name, "scheme", |message| {
                Diagnostic::warning(codes::operation::INEFFECTIVE_SECURITY, message)
            }),
        };
        let diagnostic = if strong_node.is_from_overlay() {
            warning(format!("the `{name}` {noun} that an overlay adds to `security` has no effect"))
                .at(weak_node.span(), format!("also admits callers without that {noun}"))
        } else {
            warning(format!("an overlay admits callers without the `{name}` {noun}"))
                .at(strong_node.span(), "this requirement has no effect")
        };
        let help = "`update` appends to `security`, so `remove` the list in an earlier action, or \
                    leave it out of the target, and only add requirements that are enough by \
                    themselves";
        lowering.diagnostics.push(diagnostic.help(help));
    }
}

/// The name of something that only one of two requirements asks for.
enum Extra<'s> {
    Scope(&'s str),
    Scheme(&'s str),
}

/// Returns something that only `strong` requires, if it also requires all that `weak` does.
fn extra<'s>(
    strong: &'s Alternative,
    weak: &Alternative,
    schemes: &'s [Scheme],
) -> Option<Extra<'s>> {
    let mut scope = None;
    for (scheme, fewer) in &weak.schemes {
        let (_, scopes) = strong.schemes.iter().find(|(other, _)| other == scheme)?;
        if !fewer.iter().all(|scope| scopes.contains(scope)) {
            return None;
        }
        scope = scope.or_else(|| scopes.iter().find(|scope| !fewer.contains(scope)));
    }

    let mut ids = strong.schemes.iter().map(|(id, _)| id);
    match ids.find(|id| weak.schemes.iter().all(|(other, _)| other != *id)) {
        Some(id) => Some(Extra::Scheme(&schemes.get(id.0 as usize)?.name.wire)),
        None => Some(Extra::Scope(scope?)),
    }
}
