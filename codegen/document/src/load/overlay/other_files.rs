//! The warning for a target that would also match in a file that the root document refers to, or
//! in a path item that `paths` refers to.

use std::collections::{BTreeSet, HashSet};

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, codes};

use super::parse;
use super::query::{Query, Scope, have_equal_content};
use crate::load::{Node, Version, Workspace};
use crate::resolve::{Position, Resolver};

const OWNERS: ErrorFor = ErrorFor::OwnersUnlessAccepted;

/// Warns about each action that only changes some of the values that it describes.
pub(in crate::load) fn report(overlay: Node<'_>, workspace: &Workspace, found: &mut Diagnostics) {
    let mut paths = workspace.root().members_of("paths");
    if !workspace.is_split() && paths.all(|path| path.value.get("$ref").is_none()) {
        return;
    }

    for action in overlay.items_of("actions") {
        let Some(target) = action.get("target") else { continue };
        let files = missed_places(action, workspace);
        let Some(file) = files.first() else { continue };

        let is_idle = |one: &Diagnostic| {
            one.code == codes::load::OVERLAY_TARGET
                && one.labels.first().is_some_and(|label| label.span == target.span())
        };
        if found.iter().any(is_idle) {
            let amended = |one: &Diagnostic| one.clone().help(help(file)).error_for(OWNERS);
            found.amend(|one| is_idle(one).then(|| amended(one)));
            continue;
        }

        let others = match files.len() - 1 {
            0 => String::new(),
            _ if file.starts_with('#') => " and elsewhere".to_owned(),
            1 => " and 1 other file".to_owned(),
            count => format!(" and {count} other files"),
        };
        let message = format!("`target` would also match in `{file}`{others}");
        found.push(
            Diagnostic::warning(codes::load::OVERLAY_OTHER_FILE, message)
                .at(target.span(), "the action doesn't follow references")
                .help(help(file))
                .error_for(OWNERS),
        );
    }
}

/// Says how to change what a reference leads to.
pub(crate) fn help(reference: &str) -> String {
    if reference.starts_with('#') {
        return format!("overlays do not follow references; target `{reference}` directly");
    }
    let file = reference.trim_end_matches('#');
    format!(
        "overlays cannot modify other files; edit `{file}`, or bundle the document into one file"
    )
}

/// Returns the places with values that an action only selects if it looks behind references: the
/// paths of files relative to the root document, and references to its own path items.
fn missed_places(action: Node<'_>, workspace: &Workspace) -> Vec<String> {
    let Some(query) = target_query(action) else { return Vec::new() };
    let root = workspace.root();
    let resolver = Resolver::new(workspace, Version::V3_0);
    let paths = root.get("paths");
    let behind = |node| {
        let chain = resolver.follow_silently(node, Position::Object)?;
        let is_elsewhere = chain.direct_target().source() != root.source();
        (chain.is_reference() && (is_elsewhere || node.parent() == paths)).then_some(chain.node)
    };
    let path_items: HashSet<Node<'_>> =
        paths.into_iter().flat_map(Node::members).filter_map(|path| behind(path.value)).collect();

    let matched: HashSet<Node<'_>> = query.select(root, Scope::plain(root)).into_iter().collect();
    let mut missed = query.select(root, Scope { root, target: &behind });
    missed.retain(|node| !matched.contains(node));
    let updated = if missed.is_empty() { HashSet::new() } else { updated_alike(action, root) };

    let directory = workspace.path(root.source()).and_then(|path| path.parent());
    let places = missed.into_iter().filter_map(|node| {
        // A filter can select a reference in the root for what's behind it.
        let node = if node.source() == root.source() { behind(node).unwrap_or(node) } else { node };
        if node.source() == root.source() {
            let item = node.ancestors().find(|outer| path_items.contains(outer))?;
            return (!updated.contains(&node)).then(|| format!("#{}", item.pointer()));
        }
        let path = workspace.path(node.source())?;
        let relative = directory.and_then(|directory| path.strip_prefix(directory).ok());
        Some(relative.unwrap_or(path).display().to_string())
    });
    places.collect::<BTreeSet<_>>().into_iter().collect()
}

/// Returns the values to which some action of the overlay applies this action's `update`.
fn updated_alike<'w>(action: Node<'_>, root: Node<'w>) -> HashSet<Node<'w>> {
    let Some(update) = action.get("update") else { return HashSet::new() };
    let actions = action.parent().into_iter().flat_map(Node::items);
    let alike = actions.filter(|other| have_equal_content(other.get("update"), Some(update)));
    alike
        .filter_map(target_query)
        .flat_map(|query| query.select(root, Scope::plain(root)))
        .collect()
}

fn target_query(action: Node<'_>) -> Option<Query> {
    let (query, _) = parse::query(action.get_str("target")?).ok()?;
    Some(query)
}
