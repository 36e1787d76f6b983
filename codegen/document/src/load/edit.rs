//! Changes a document in memory. Its values keep their positions, and added ones are at the start
//! of their parent.

use crate::load::builder::{LARGE, relink};
use crate::load::document::{Document, NONE, Name, NodeId, Raw, Tag, Text};
use crate::load::node::{Kind, Node};
use crate::load::{MAX_BYTES, MAX_DEPTH, MAX_NODES};
use std::collections::{BTreeMap, BTreeSet};

/// A copy of a value, which does not borrow its document.
pub(super) struct Value {
    tag: Tag,
    /// The text of a string or number.
    text: String,
    /// The items of an array, or the properties of an object with their names.
    children: Vec<(Option<String>, Self)>,
}

impl Value {
    pub(super) fn string(text: String) -> Self {
        Self { tag: Tag::StringOwned, text, children: Vec::new() }
    }

    /// Returns `{ $ref: text }`.
    pub(super) fn reference(text: String) -> Self {
        let children = vec![(Some("$ref".to_owned()), Self::string(text))];
        Self { tag: Tag::Object, text: String::new(), children }
    }

    /// The depth of documents limits the recursion.
    pub(super) fn of(node: Node<'_>) -> Self {
        Self::mapped(node, &|_, child| Some(Self::of(child)))
    }

    /// Copies a value. `map` replaces or omits each child, given its index.
    pub(super) fn mapped<'a>(
        node: Node<'a>,
        map: &dyn Fn(usize, Node<'a>) -> Option<Self>,
    ) -> Self {
        let (tag, text) = match node.kind() {
            Kind::Null => (Tag::Null, ""),
            Kind::Bool(value) => (if value { Tag::True } else { Tag::False }, ""),
            Kind::Number(text) => (Tag::NumberOwned, text),
            Kind::String(text) => (Tag::StringOwned, text),
            Kind::Array => (Tag::Array, ""),
            Kind::Object => (Tag::Object, ""),
        };
        let children = node.children().enumerate().filter_map(|(index, child)| {
            Some((child.key().map(str::to_owned), map(index, child)?))
        });
        Self { tag, text: text.to_owned(), children: children.collect() }
    }

    /// Estimates the bytes that this value takes.
    pub(super) fn size(&self) -> usize {
        let children = self.children.iter();
        let sizes =
            children.map(|(name, child)| name.as_ref().map_or(0, String::len) + child.size());
        size_of::<Self>() + self.text.len() + sizes.sum::<usize>()
    }
}

/// The error is a message.
type Edited<T = ()> = Result<T, &'static str>;

impl Document {
    pub(super) fn remove(&mut self, targets: &[NodeId]) -> Edited {
        let mut by_parent: BTreeMap<NodeId, BTreeSet<u32>> = BTreeMap::new();
        for id in targets {
            let parent = self.node(*id).parent().ok_or("cannot remove the entire document")?;
            by_parent.entry(parent.id()).or_default().insert(id.0);
        }
        for (parent, removed) in by_parent {
            let mut kept = self.children(parent.0);
            kept.retain(|child| !removed.contains(child));
            self.link(parent.0, &kept);
        }
        Ok(())
    }

    /// Merges a value into an object, appends it or its items to an array, or replaces another
    /// value with it.
    pub(super) fn update(&mut self, target: NodeId, value: &Value) -> Edited {
        let depth = self.depth(target);
        match (self.raw(target.0).tag, value.tag) {
            (Tag::Array, tag) if tag != Tag::Array => {
                self.append(target.0, [(None, value)].into_iter(), depth)
            }
            (Tag::Object, tag) if tag != Tag::Object => {
                Err("an object can only be updated with an object")
            }
            _ => self.merge(target.0, value, depth),
        }
    }

    /// Replaces an object's `$ref` with a value. Its other properties only stay if that value is an
    /// object too.
    pub(super) fn replace_reference(&mut self, holder: NodeId, value: &Value) -> Edited {
        let reference = self.node(holder).get("$ref").map(Node::id);
        self.remove(reference.as_slice())?;
        self.merge(holder.0, value, self.depth(holder))
    }

    fn depth(&self, id: NodeId) -> usize {
        self.node(id).ancestors().count()
    }

    fn merge(&mut self, id: u32, value: &Value, depth: usize) -> Edited {
        if self.raw(id).tag != value.tag || !matches!(value.tag, Tag::Array | Tag::Object) {
            self.overwrite(id, value)?;
        }
        let mut added = Vec::new();
        for (name, child) in &value.children {
            match name.as_ref().and_then(|name| self.node(NodeId(id)).get(name)).map(Node::id) {
                Some(present) => self.merge(present.0, child, depth + 1)?,
                None => added.push((name.as_deref(), child)),
            }
        }
        if added.is_empty() { Ok(()) } else { self.append(id, added.into_iter(), depth) }
    }

    /// Makes a node a scalar, or an empty array or object.
    fn overwrite(&mut self, id: u32, value: &Value) -> Edited {
        let text = self.own(&value.text)?;
        let (first, count) = if matches!(value.tag, Tag::Array | Tag::Object) {
            (NONE, 0)
        } else {
            (text.start, text.end)
        };
        self.sorted.remove(&id);
        if let Some(raw) = self.nodes.get_mut(id as usize) {
            *raw = Raw { tag: value.tag, end: raw.start, first, count, ..*raw };
        }
        Ok(())
    }

    fn append<'v>(
        &mut self,
        parent: u32,
        values: impl Iterator<Item = (Option<&'v str>, &'v Value)>,
        depth: usize,
    ) -> Edited {
        let mut all = self.children(parent);
        let start = self.raw(parent).start;
        for (name, value) in values {
            if self.nodes.len() >= MAX_NODES || depth >= MAX_DEPTH {
                return Err(TOO_LARGE);
            }
            let id = u32::try_from(self.nodes.len()).map_err(|_| TOO_LARGE)?;
            let mut index = NONE;
            if let Some(name) = name {
                index = u32::try_from(self.names.len()).map_err(|_| TOO_LARGE)?;
                let text = self.own(name)?;
                self.names.push(Name { start, end: start, text });
            }
            self.nodes.push(Raw {
                tag: Tag::Null,
                parent,
                next: NONE,
                name: index,
                start,
                end: start,
                first: NONE,
                count: 0,
            });
            self.merge(id, value, depth + 1)?;
            all.push(id);
        }
        self.link(parent, &all);
        Ok(())
    }

    fn own(&mut self, text: &str) -> Edited<Text> {
        let length = |owned: &str| {
            u32::try_from(owned.len()).ok().filter(|length| u64::from(*length) <= MAX_BYTES)
        };
        let start = length(&self.owned).ok_or(TOO_LARGE)?;
        self.owned.push_str(text);
        Ok(Text { start, end: length(&self.owned).ok_or(TOO_LARGE)?, owned: true })
    }

    fn children(&self, parent: u32) -> Vec<u32> {
        self.node(NodeId(parent)).children().map(|child| child.id().0).collect()
    }

    /// Sets the children of an array or object.
    fn link(&mut self, parent: u32, children: &[u32]) {
        relink(&mut self.nodes, parent, children);
        self.sorted.remove(&parent);
        if children.len() >= LARGE && self.raw(parent).tag == Tag::Object {
            let mut sorted = children.to_vec();
            sorted.sort_by_key(|child| self.node(NodeId(*child)).key());
            self.sorted.insert(parent, sorted.into_boxed_slice());
        }
    }
}

const TOO_LARGE: &str = "the action makes the document too large or too deeply nested";
