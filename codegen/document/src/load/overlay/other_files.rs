//! The warning for a target that would also match in a file that the root document refers to.

use std::collections::{BTreeSet, HashSet};

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, codes};

use super::parse;
use super::query::Scope;
use crate::load::{Node, Version, Workspace};
use crate::resolve::{Position, Resolver};

const OWNERS: ErrorFor = ErrorFor::OwnersUnlessAccepted;

/// Warns about each action that only changes some of the values that it describes.
pub(in crate::load) fn report(overlay: Node<'_>, workspace: &Workspace, found: &mut Diagnostics) {
    let actions = overlay.get("actions").into_iter().flat_map(Node::items);
    for target in actions.filter_map(|action| action.get("target")) {
        let files = missed_files(target, workspace);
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
            1 => " and 1 other file".to_owned(),
            count => format!(" and {count} other files"),
        };
        let message = format!("`target` would also match in `{file}`{others}");
        found.push(
            Diagnostic::warning(codes::load::OVERLAY_OTHER_FILE, message)
                .at(target.span(), "the action only applies to the root document")
                .help(help(file))
                .error_for(OWNERS),
        );
    }
}

pub(super) fn help(file: &str) -> String {
    format!(
        "overlays cannot modify other files; edit `{file}`, or bundle the document into one file"
    )
}

/// Returns the files with values that a target only selects if it looks behind references. Their
/// paths are relative to the root document.
fn missed_files(target: Node<'_>, workspace: &Workspace) -> Vec<String> {
    let Some((query, _)) = target.as_str().and_then(|text| parse::query(text).ok()) else {
        return Vec::new();
    };
    let root = workspace.root();
    let resolver = Resolver::new(workspace, Version::V3_0);
    let in_other_file = |node| {
        let chain = resolver.follow(node, Position::Object, &mut Diagnostics::default())?;
        let is_elsewhere = chain.direct_target().source() != root.source();
        (chain.is_reference() && is_elsewhere).then_some(chain.node)
    };

    let matched: HashSet<Node<'_>> = query.select(root, Scope::plain(root)).into_iter().collect();
    let all = query.select(root, Scope { root, target: &in_other_file });
    let missed = all.into_iter().filter(|node| !matched.contains(node)).filter_map(|node| {
        // A filter can select a reference in the root for what's behind it.
        let node = if node.source() == root.source() { in_other_file(node)? } else { node };
        Some(node.source()).filter(|source| *source != root.source())
    });

    let directory = workspace.path(root.source()).and_then(|path| path.parent());
    let paths: BTreeSet<_> = missed.filter_map(|source| workspace.path(source)).collect();
    let relative = paths.into_iter().map(|path| {
        directory.and_then(|directory| path.strip_prefix(directory).ok()).unwrap_or(path)
    });
    relative.map(|path| path.display().to_string()).collect()
}
