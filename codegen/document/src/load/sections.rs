//! References to whole sections, such as `paths: { $ref: paths/index.yaml }`.
//!
//! OpenAPI doesn't allow them, but bundlers follow them. Here they're rewritten as a reference to
//! each entry, which later stages understand:
//!
//! ```yaml
//! paths:
//!   /pets: { $ref: 'paths/index.yaml#/~1pets' }
//! ```

use std::collections::HashSet;

use counterpart_core::formats::json_pointer;
use counterpart_diagnostic::Diagnostics;

use super::edit::Value;
use super::place::{Kind, Place};
use super::{Node, Version, Workspace};
use crate::resolve::Resolver;

/// Each round rewrites one level of nested references. The limit ends cycles.
const MAX_ROUNDS: usize = 12;

/// The bytes that all rounds can add, since references to one another multiply with each round.
const BUDGET: usize = 32 << 20;

impl Workspace {
    /// Returns the objects that refer to a whole section. Schemas aren't searched.
    pub fn section_references(&self) -> Vec<Node<'_>> {
        let references = references(&Resolver::new(self, Version::V3_0));
        references.into_iter().map(|(holder, _)| holder).collect()
    }
}

/// Rewrites a copy of a workspace, if its `paths` is only a reference that can be followed.
pub(super) fn follow(written: &Workspace) -> Option<Workspace> {
    let paths = written.root().get("paths").filter(|paths| reference(*paths).is_some())?;
    if paths.members().any(|member| member.name != "$ref" && !member.name.starts_with("x-")) {
        return None;
    }

    let mut workspace = written.clone();
    let mut budget = BUDGET;
    for _ in 0..MAX_ROUNDS {
        let resolver = Resolver::new(&workspace, Version::V3_0);
        let mut edits = Vec::new();
        for (holder, place) in references(&resolver) {
            let Some(value) = entries(&resolver, holder, place) else { continue };
            budget = budget.checked_sub(value.size())?;
            edits.push((holder.identity(), holder.place(), value));
        }
        if edits.is_empty() {
            break;
        }
        for (holder, span, value) in edits {
            workspace.followed_sections.insert(span);
            workspace.edit(holder.source)?.0.replace_reference(holder.node, &value).ok()?;
        }
    }

    let is_followed = workspace.root().get("paths").and_then(reference).is_none();
    is_followed.then_some(workspace)
}

/// Finds the references in places where OpenAPI allows none.
fn references<'w>(resolver: &Resolver<'w>) -> Vec<(Node<'w>, Place)> {
    let mut found = Vec::new();
    let mut seen = HashSet::new();
    let mut waiting = vec![(resolver.workspace().root(), Place::Root)];
    while let Some((node, place)) = waiting.pop() {
        let is_searched = !matches!(place, Place::Data | Place::One(Kind::Schema));
        if !is_searched || node.is_empty() || !seen.insert(node) {
            continue;
        }
        if reference(node).is_some() && !matches!(place, Place::One(_) | Place::Root) {
            found.push((node, place));
        }
        waiting.extend(target(resolver, node).map(|target| (target, place)));
        waiting.extend(node.children().map(|child| (child, place_of(child, place))));
    }
    found
}

/// Returns what replaces a reference. If its target is a reference too, that has to go first. A
/// reference to a value around it stays, since its replacement would contain it again.
fn entries<'w>(resolver: &Resolver<'w>, holder: Node<'w>, place: Place) -> Option<Value> {
    let section = target(resolver, holder).filter(|section| reference(*section).is_none())?;
    if holder.ancestors().skip(1).any(|outer| outer == section) {
        return None;
    }
    let text = holder.get_str("$ref")?;
    let separator = if text.contains('#') { "" } else { "#" };
    Some(Value::mapped(section, &|index, entry| {
        if entry.key().is_some_and(|name| holder.get(name).is_some()) {
            return None;
        }
        if entry.is_empty() || place_of(entry, place) == Place::Data {
            return Some(Value::of(entry));
        }
        let token = entry.key().map_or_else(
            || index.to_string(),
            |name| json_pointer::escape(name).replace('%', "%25"),
        );
        Some(Value::reference(format!("{text}{separator}/{token}")))
    }))
}

fn place_of(child: Node<'_>, parent: Place) -> Place {
    child.key().map_or(parent.item(), |name| parent.member_in_any_version(name))
}

fn reference(holder: Node<'_>) -> Option<Node<'_>> {
    holder.get("$ref").filter(|text| text.as_str().is_some())
}

fn target<'w>(resolver: &Resolver<'w>, holder: Node<'w>) -> Option<Node<'w>> {
    resolver.resolve_text(reference(holder)?, &mut Diagnostics::default())
}
