//! Finds the entries of a list that stand for values in other files.

use std::collections::HashMap;

use counterpart_document::load::{Node, Workspace};
use counterpart_document::resolve::{Position, Resolver};

use super::own_name;

/// The keys that an entry can have while it still only refers to its target.
const REFERENCE_KEYS: [&str; 3] = ["$ref", "summary", "description"];

/// Entries such as `Cat: { $ref: Cat.yaml }` or `Cat: { $ref: 'models.yaml#/Cat' }`.
#[derive(Debug, Clone)]
pub(crate) struct Entries<'a> {
    workspace: &'a Workspace,
    /// The target of each entry, and of each reference between the two.
    targets: HashMap<Node<'a>, Node<'a>>,
    /// The entry of each target.
    by_target: HashMap<Node<'a>, Node<'a>>,
}

impl<'a> Entries<'a> {
    pub(crate) fn new(workspace: &'a Workspace) -> Self {
        Self { workspace, targets: HashMap::new(), by_target: HashMap::new() }
    }

    /// Adds the entries of a list. If several have the same target, the one with the target's own
    /// name or else the first one gets it, and the others stay aliases.
    pub(crate) fn add(&mut self, resolver: &Resolver<'a>, list: impl Iterator<Item = Node<'a>>) {
        // A resolver reports a broken reference only once, which has to be when it's lowered.
        let resolver = Resolver::new(self.workspace, resolver.version());
        let mut chains: Vec<_> = list.map(|entry| (entry, chain(&resolver, entry))).collect();
        chains.sort_by_key(|(entry, chain)| {
            chain.last().and_then(|last| own_name(self.workspace, *last)) != entry.key()
        });

        for (entry, mut chain) in chains {
            let is_free =
                |node: &Node<'a>| !self.by_target.contains_key(node) && self.target(*node) == *node;
            chain.truncate(chain.iter().take_while(|link| is_free(link)).count());
            if let Some(target) = chain.pop().filter(|_| is_free(&entry)) {
                self.targets.extend(chain.into_iter().chain([entry]).map(|link| (link, target)));
                self.by_target.insert(target, entry);
            }
        }
    }

    /// Returns the value that an entry stands for. Any other value stands for itself.
    pub(crate) fn target(&self, node: Node<'a>) -> Node<'a> {
        self.targets.get(&node).copied().unwrap_or(node)
    }

    /// Returns the entry that stands for a value.
    pub(crate) fn entry(&self, target: Node<'a>) -> Option<Node<'a>> {
        self.by_target.get(&target).copied()
    }

    /// Returns the name of a value's entry, or else its key, or else its file's stem.
    pub(crate) fn name(&self, node: Node<'a>) -> Option<&'a str> {
        self.entry(node).map_or_else(|| own_name(self.workspace, node), Node::key)
    }

    /// Returns the pointer that a value would have in the root, if it's part of an entry's target.
    pub(crate) fn pointer(&self, node: Node<'a>) -> Option<String> {
        let root = self.workspace.root().source();
        if self.by_target.is_empty() || node.source() == root {
            return None;
        }
        let (target, entry) =
            node.ancestors().find_map(|outer| Some((outer, self.entry(outer)?)))?;
        let inner = node.pointer().split_off(target.pointer().len());
        (entry.source() == root).then(|| entry.pointer() + &inner)
    }
}

/// Follows an entry for as long as it leads to whole files or to values with its own name.
fn chain<'a>(resolver: &Resolver<'a>, entry: Node<'a>) -> Vec<Node<'a>> {
    let Some(followed) = resolver.follow_silently(entry, Position::Object) else {
        return Vec::new();
    };
    let root = resolver.workspace().root().source();
    let targets = followed.through.iter().skip(1).chain([&followed.node]);
    let steps = followed.through.iter().zip(targets).take_while(|(link, target)| {
        let is_same = match target.parent() {
            // A response isn't a schema, even if it has the same name.
            Some(list) => target.key() == entry.key() && !is_other_section(list, entry),
            // A file that only refers to another file is an alias of it.
            None => link.parent().is_some(),
        };
        is_same
            && ![root, entry.source()].contains(&target.source())
            && link.members().all(|member| REFERENCE_KEYS.contains(&member.name))
    });
    steps.map(|(_, target)| *target).collect()
}

/// Returns true if `list` is a different section of `components` than the one with `entry`.
fn is_other_section(list: Node<'_>, entry: Node<'_>) -> bool {
    list.parent().and_then(Node::key) == Some("components")
        && list.key() != Some("schemas")
        && list.key() != entry.parent().and_then(Node::key)
}
