//! A document in memory. All nodes are in one vector, and most text is borrowed from the source.

use super::node::Node;
use counterpart_diagnostic::{SourceId, Span};
use std::collections::HashMap;
use std::sync::Arc;

/// Marks a missing node or name.
pub(super) const NONE: u32 = u32::MAX;

/// Index of a node in its document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub(super) u32);

/// Identifies a node across documents. References to the same schema have the same identity,
/// whichever file they are in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Identity {
    pub source: SourceId,
    pub node: NodeId,
}

/// The type of a node, and where its text is stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tag {
    Null,
    False,
    True,
    /// A number whose text is part of the source.
    Number,
    /// A number that was rewritten as JSON, such as `0x1F`.
    NumberOwned,
    /// A string whose text is part of the source.
    String,
    /// A string with escape sequences or folded lines.
    StringOwned,
    Array,
    Object,
}

/// A range of the source, or of [`Document::owned`].
#[derive(Debug, Clone, Copy)]
pub(super) struct Text {
    pub(super) start: u32,
    pub(super) end: u32,
    /// Whether the range refers to [`Document::owned`].
    pub(super) owned: bool,
}

impl Text {
    pub(super) fn len(self) -> usize {
        (self.end - self.start) as usize
    }
}

/// A node as it is stored. The indices can be [`NONE`].
#[derive(Debug, Clone, Copy)]
pub(super) struct Raw {
    pub(super) tag: Tag,
    pub(super) parent: u32,
    /// The next child of the same parent.
    pub(super) next: u32,
    /// Index of the name, for entries of objects.
    pub(super) name: u32,
    pub(super) start: u32,
    pub(super) end: u32,
    /// The first child of an array or object; otherwise, the start of the text.
    pub(super) first: u32,
    /// The number of children of an array or object; otherwise, the end of the text.
    pub(super) count: u32,
}

/// The name of an object entry. `start` and `end` are its position, including quotes.
#[derive(Debug, Clone, Copy)]
pub(super) struct Name {
    pub(super) start: u32,
    pub(super) end: u32,
    pub(super) text: Text,
}

/// A JSON or YAML document with the position of each value.
///
/// Nodes refer to each other by index, so that reading and dropping a deeply nested document needs
/// no recursion.
#[derive(Debug, Clone)]
pub struct Document {
    pub(super) source: SourceId,
    pub(super) text: Arc<str>,
    pub(super) owned: String,
    pub(super) nodes: Vec<Raw>,
    pub(super) names: Vec<Name>,
    /// The entries of large objects, sorted by name.
    pub(super) sorted: HashMap<u32, Box<[u32]>>,
    /// The bytes that YAML aliases add to the text.
    pub(super) repeated_bytes: u64,
}

impl Document {
    pub fn source(&self) -> SourceId {
        self.source
    }

    pub fn root(&self) -> Node<'_> {
        Node::new(self, 0)
    }

    pub fn node(&self, id: NodeId) -> Node<'_> {
        Node::new(self, id.0)
    }

    /// The number of nodes.
    pub fn len(&self) -> usize {
        self.nodes.len()
    }

    /// Always false, since a document has at least a root.
    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// All nodes, each before its children.
    pub fn nodes(&self) -> impl Iterator<Item = Node<'_>> {
        std::iter::successors(Some(0), |id| self.following(*id)).map(|id| Node::new(self, id))
    }

    /// The next node in document order.
    fn following(&self, id: u32) -> Option<u32> {
        let mut raw = self.raw(id);
        if matches!(raw.tag, Tag::Array | Tag::Object) && raw.first != NONE {
            return Some(raw.first);
        }
        while raw.next == NONE {
            if raw.parent == NONE {
                return None;
            }
            raw = self.raw(raw.parent);
        }
        Some(raw.next)
    }

    /// Returns a stored node. Unknown indices, which a builder never creates, give `null`.
    pub(super) fn raw(&self, id: u32) -> Raw {
        self.nodes.get(id as usize).copied().unwrap_or(Raw {
            tag: Tag::Null,
            parent: NONE,
            next: NONE,
            name: NONE,
            start: 0,
            end: 0,
            first: NONE,
            count: 0,
        })
    }

    pub(super) fn name(&self, id: u32) -> Option<Name> {
        self.names.get(id as usize).copied()
    }

    pub(super) fn read(&self, text: Text) -> &str {
        read(&self.text, &self.owned, text)
    }

    pub(super) fn span(&self, start: u32, end: u32) -> Span {
        Span::new(self.source, start, end)
    }
}

pub(super) fn read<'a>(source: &'a str, owned: &'a str, text: Text) -> &'a str {
    let whole = if text.owned { owned } else { source };
    whole.get(text.start as usize..text.end as usize).unwrap_or_default()
}
