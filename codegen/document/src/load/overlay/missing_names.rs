//! Finds the names that a target spells out, and that the document doesn't have.
//!
//! Only the names before the first wildcard or filter count. Later ones select whatever happens to
//! be there, as in `$.paths.*.get`.

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, Span, codes};

use super::query::{Query, Scope, Segment, Selector};
use crate::load::node::Node;

/// Returns true if the leading names of a target lead nowhere.
pub(super) fn miss_entirely(query: &Query, root: Node<'_>) -> bool {
    let select = |nodes, segment: &Segment| segment.select(nodes, Scope::plain(root));
    leading_names(query).fold(vec![root], select).is_empty()
}

/// Reports the missing names of a target such as `$.paths['/lids','/pots'].get`, which still
/// matches some values.
pub(super) fn report(query: &Query, root: Node<'_>, target: Span, diagnostics: &mut Diagnostics) {
    let mut report = |message: String| {
        diagnostics.push(
            Diagnostic::warning(codes::load::OVERLAY_PATH, message)
                .at(target, "the action only applies to a part of its target")
                .help("update the name if it has changed, or remove it from the target")
                .error_for(ErrorFor::OwnersUnlessAccepted),
        );
    };

    let mut nodes = vec![root];
    for segment in leading_names(query) {
        let (found, missing): (Vec<&str>, Vec<&str>) =
            names(segment).partition(|name| nodes.iter().any(|node| node.get(name).is_some()));
        for name in missing {
            if !found.iter().any(|other| is_respelled(name, other)) {
                let noun = if name.starts_with('/') { "the path " } else { "" };
                report(format!("`target` names {noun}`{name}`, which isn't in the document"));
            }
        }

        let next = |node: Node<'_>| !segment.select(vec![node], Scope::plain(node)).is_empty();
        let (open, dead_ends): (Vec<_>, Vec<_>) = nodes.into_iter().partition(|node| next(*node));
        for key in dead_ends.into_iter().filter_map(Node::key) {
            let mut others = open.iter().filter_map(|node| node.key());
            if !others.any(|other| is_respelled(key, other)) {
                report(format!("`target` names `{}`, which `{key}` doesn't have", segment.text));
            }
        }
        nodes = segment.select(open, Scope::plain(root));
    }
}

fn leading_names(query: &Query) -> impl Iterator<Item = &Segment> {
    let is_name = |selector: &Selector| matches!(selector, Selector::Name(_) | Selector::Index(_));
    query.segments.iter().take_while(move |one| !one.is_deep && one.selectors.iter().all(is_name))
}

fn names(segment: &Segment) -> impl Iterator<Item = &str> {
    segment.selectors.iter().filter_map(|selector| match selector {
        Selector::Name(name) => Some(name.as_str()),
        _ => None,
    })
}

/// Returns true for a pair such as `/pots/:id` and `/pots/{id}`, or `/pots{?page}` and `/pots`.
/// Suggested actions list both, so that they apply before and after the path is repaired.
fn is_respelled(one: &str, other: &str) -> bool {
    if one == other {
        return false;
    }
    let [one, other] = [one, other].map(|path| {
        let end = path.find("{?").or_else(|| path.find("{&"));
        path.split_at(end.unwrap_or(path.len())).0
    });
    let is_same = |(one, other): (&str, &str)| {
        let initials = (one.chars().next(), other.chars().next());
        one == other || matches!(initials, (Some(':'), Some('{')) | (Some('{'), Some(':')))
    };
    one.split('/').count() == other.split('/').count()
        && one.split('/').zip(other.split('/')).all(is_same)
}
