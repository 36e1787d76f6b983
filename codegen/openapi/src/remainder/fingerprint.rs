//! Hashes of parts of a document, which show whether a part changed that cannot be lowered.
//!
//! The `diff` IDs that users store contain the hashes of unenforced keywords, so **the bytes that
//! are hashed must not change**.

use std::collections::HashMap;
use std::rc::Rc;

use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::{Identity, Member, Node};
use counterpart_document::resolve::{Position, Resolver};

use super::stable_hasher::StableHasher;
use super::targets;
use crate::files::own_name;

/// Properties without an effect on requests and responses.
const IGNORED: &[&str] = &[
    "description",
    "summary",
    "title",
    "example",
    "examples",
    "externalDocs",
    "tags",
    "operationId",
    "$comment",
];

/// Properties whose own properties are names that the author chose.
const MAPS: &[&str] =
    &["properties", "patternProperties", "headers", "mapping", "encoding", "dependentSchemas"];

pub(super) struct Fingerprints<'r, 'w> {
    resolver: &'r Resolver<'w>,
    references: References,
    known: HashMap<Identity, Rc<Local<'w>>>,
}

/// What counts of a reference that has a target.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum References {
    /// Only the target, so that moving it is no change.
    Target,
    /// Its text too. IDs use these hashes, unless only the other kind shows a change.
    Text,
}

/// A value without the targets of its references.
struct Local<'w> {
    hash: u64,
    targets: Vec<Node<'w>>,
}

impl<'r, 'w> Fingerprints<'r, 'w> {
    pub(super) fn new(resolver: &'r Resolver<'w>, references: References) -> Self {
        Self { resolver, references, known: HashMap::new() }
    }

    /// The hash of some values and of everything that they refer to.
    pub(super) fn of(&mut self, nodes: &[Node<'w>]) -> u64 {
        let mut hasher = StableHasher::default();
        let mut seen = HashMap::new();
        let mut waiting = nodes.to_vec();
        while let Some(node) = waiting.pop() {
            let next = seen.len();
            let number = *seen.entry(node.identity()).or_insert(next);
            if self.references == References::Target {
                // This tells references to values that were already hashed apart.
                hasher.write_usize(number);
            }
            if number == next {
                let local = self.local(node);
                hasher.write_u64(local.hash);
                waiting.extend(&local.targets);
            }
        }
        hasher.finish()
    }

    fn local(&mut self, node: Node<'w>) -> Rc<Local<'w>> {
        if let Some(known) = self.known.get(&node.identity()) {
            return Rc::clone(known);
        }
        let mut hasher = StableHasher::default();
        let mut targets = Vec::new();
        self.write(node, &mut hasher, &mut targets);
        let local = Rc::new(Local { hash: hasher.finish(), targets });
        self.known.insert(node.identity(), Rc::clone(&local));
        local
    }

    /// The loader limits the depth of a document, and with it this recursion.
    fn write(&self, node: Node<'w>, hasher: &mut StableHasher, found: &mut Vec<Node<'w>>) {
        if self.references == References::Target && self.write_reference(node, hasher, found) {
            return;
        }
        hasher.write_bool(node.is_object());
        hasher.write_bool(node.is_array());
        hasher.write_bool(node.as_str().is_some());
        hasher.write_optional_str(node.scalar_text());
        if node.get("$ref").is_some() {
            let mut targets = targets(self.resolver, node, Position::Schema);
            if self.references == References::Target {
                targets.retain(|target| *target != node && !is_only_reference(*target));
            }
            found.extend(targets);
        }
        let is_map = node.key().is_some_and(|key| MAPS.contains(&key));
        let counts = |member: &Member<'_>| is_map || has_effect(member.name);
        let mut members: Vec<Member<'w>> = node.members().filter(counts).collect();
        members.sort_by_key(|member| member.name);
        hasher.write_usize(members.len());
        hasher.write_usize(node.items().count());
        for member in members {
            hasher.write_str(member.name);
            self.write(member.value, hasher, found);
        }
        node.items().for_each(|item| self.write(item, hasher, found));
    }

    /// Hashes the text of a `$ref` or of a `mapping` entry. Returns false for any other value, and
    /// for a broken reference.
    fn write_reference(
        &self,
        text: Node<'w>,
        hasher: &mut StableHasher,
        found: &mut Vec<Node<'w>>,
    ) -> bool {
        let Some(holder) = text.parent().filter(|_| text.as_str().is_some()) else { return false };
        let ignored = &mut Diagnostics::default();
        let outer = holder.parent();
        if holder.key() == Some("mapping") && outer.and_then(Node::key) == Some("discriminator") {
            let Some(target) = self.resolver.resolve_mapping(text, ignored) else { return false };
            let targets = targets(self.resolver, target, Position::Schema).into_iter();
            found.extend(targets.filter(|target| !is_only_reference(*target)));
            return true;
        }

        let is_reference = text.key() == Some("$ref");
        let resolved =
            is_reference.then(|| self.resolver.follow(holder, Position::Schema, ignored));
        let Some(resolved) = resolved.flatten() else { return false };
        // A variant's name is its discriminator value.
        let union = outer.filter(|list| matches!(list.key(), Some("oneOf" | "anyOf")));
        if union.and_then(|list| list.parent()?.get("discriminator")).is_some() {
            let name = own_name(self.resolver.workspace(), resolved.direct_target());
            hasher.write_optional_str(name);
        }
        true
    }
}

/// Returns true for a reference with nothing next to it that has an effect.
fn is_only_reference(node: Node<'_>) -> bool {
    node.get("$ref").is_some()
        && node.members().all(|member| member.name == "$ref" || !has_effect(member.name))
}

fn has_effect(name: &str) -> bool {
    !(IGNORED.contains(&name) || is_extension(name))
}

fn is_extension(name: &str) -> bool {
    name.starts_with("x-")
        && !matches!(name, "x-counterpart" | "x-extensible-enum")
        && !name.contains('/')
}
