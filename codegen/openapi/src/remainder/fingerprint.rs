//! Hashes of parts of a document, which show whether a part changed that cannot be lowered.

use std::collections::{HashMap, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use counterpart_document::load::{Identity, Member, Node};
use counterpart_document::resolve::{Position, Resolver};

use super::targets;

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
    known: HashMap<Identity, Rc<Local<'w>>>,
}

/// A value without the targets of its references.
struct Local<'w> {
    hash: u64,
    targets: Vec<Node<'w>>,
}

impl<'r, 'w> Fingerprints<'r, 'w> {
    pub(super) fn new(resolver: &'r Resolver<'w>) -> Self {
        Self { resolver, known: HashMap::new() }
    }

    /// The hash of some values and of everything that they refer to.
    pub(super) fn of(&mut self, nodes: &[Node<'w>]) -> u64 {
        let mut hasher = DefaultHasher::new();
        let mut seen = HashSet::new();
        let mut waiting = nodes.to_vec();
        while let Some(node) = waiting.pop() {
            if seen.insert(node.identity()) {
                let local = self.local(node);
                local.hash.hash(&mut hasher);
                waiting.extend(&local.targets);
            }
        }
        hasher.finish()
    }

    fn local(&mut self, node: Node<'w>) -> Rc<Local<'w>> {
        if let Some(known) = self.known.get(&node.identity()) {
            return Rc::clone(known);
        }
        let mut hasher = DefaultHasher::new();
        let mut targets = Vec::new();
        self.write(node, &mut hasher, &mut targets);
        let local = Rc::new(Local { hash: hasher.finish(), targets });
        self.known.insert(node.identity(), Rc::clone(&local));
        local
    }

    /// The loader limits the depth of a document, and with it this recursion.
    fn write(&self, node: Node<'w>, hasher: &mut DefaultHasher, found: &mut Vec<Node<'w>>) {
        (node.is_object(), node.is_array(), node.as_str().is_some(), node.scalar_text())
            .hash(hasher);
        if node.get("$ref").is_some() {
            found.extend(targets(self.resolver, node, Position::Schema));
        }
        let is_map = node.key().is_some_and(|key| MAPS.contains(&key));
        let counts = |member: &Member<'_>| {
            is_map || !(IGNORED.contains(&member.name) || is_extension(member.name))
        };
        let mut members: Vec<Member<'w>> = node.members().filter(counts).collect();
        members.sort_by_key(|member| member.name);
        (members.len(), node.items().count()).hash(hasher);
        for member in members {
            member.name.hash(hasher);
            self.write(member.value, hasher, found);
        }
        node.items().for_each(|item| self.write(item, hasher, found));
    }
}

fn is_extension(name: &str) -> bool {
    name.starts_with("x-")
        && !matches!(name, "x-counterpart" | "x-extensible-enum")
        && !name.contains('/')
}
