//! The warning for a target such as `$.paths['/lids','/pots']` that only matches some of its paths.

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};

use super::parse;
use super::query::Selector;
use crate::load::document::Document;
use crate::load::node::Node;

/// Warns about each path that a target names, and that the document doesn't have.
pub(super) fn report(target: Node<'_>, document: &Document, diagnostics: &mut Diagnostics) {
    let Some((query, _)) = target.as_str().and_then(|text| parse::query(text).ok()) else { return };
    let [first, second, ..] = query.segments.as_slice() else { return };
    if second.is_deep || !names(&first.selectors).eq(["paths"]) {
        return;
    }

    let Some(paths) = document.root().get("paths") else { return };
    let (found, missing): (Vec<&str>, Vec<&str>) =
        names(&second.selectors).partition(|path| paths.get(path).is_some());
    for path in missing {
        if found.iter().any(|other| is_respelled(path, other)) {
            continue;
        }
        let message = format!("`target` names the path `{path}`, which isn't in the document");
        diagnostics.push(
            Diagnostic::warning(codes::load::OVERLAY_PATH, message)
                .at(target.span(), "the action only applies to the other paths")
                .help("update the path if it was renamed, or remove it from the target"),
        );
    }
}

fn names(selectors: &[Selector]) -> impl Iterator<Item = &str> {
    selectors.iter().filter_map(|selector| match selector {
        Selector::Name(name) => Some(name.as_str()),
        _ => None,
    })
}

/// Returns true for a pair such as `/pots/:id` and `/pots/{id}`. Suggested actions list both, so
/// that they apply before and after the path is repaired.
fn is_respelled(one: &str, other: &str) -> bool {
    let is_same = |(one, other): (&str, &str)| {
        let initials = (one.chars().next(), other.chars().next());
        one == other || matches!(initials, (Some(':'), Some('{')) | (Some('{'), Some(':')))
    };
    one.split('/').count() == other.split('/').count()
        && one.split('/').zip(other.split('/')).all(is_same)
}
