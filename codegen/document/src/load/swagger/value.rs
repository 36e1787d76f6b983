//! The values that replace parts of a document.

use crate::load::Node;
use std::borrow::Cow;

#[derive(Clone)]
pub(super) enum Value<'w> {
    /// A value of the original, to which the replacements apply in turn.
    Original(Node<'w>),
    Bool(bool),
    Text(Cow<'w, str>),
    /// The text of a reference to this object, wherever the conversion puts it.
    Reference(Node<'w>),
    Array(Vec<Self>),
    Object(Object<'w>),
}

/// If a name occurs twice, the first entry is used. Properties of OpenAPI 3.0 in the original
/// therefore take precedence over those that are appended.
#[derive(Clone, Default)]
pub(super) struct Object<'w> {
    pub(super) entries: Vec<Entry<'w>>,
}

#[derive(Clone)]
pub(super) struct Entry<'w> {
    pub(super) name: &'w str,
    /// The entry gets the position of this value.
    pub(super) origin: Node<'w>,
    pub(super) value: Value<'w>,
}

impl<'w> Value<'w> {
    pub(super) fn text(text: &'w str) -> Self {
        Self::Text(Cow::Borrowed(text))
    }

    fn size(&self) -> usize {
        match self {
            Self::Array(items) => 1 + items.iter().map(Self::size).sum::<usize>(),
            Self::Object(object) => object.size(),
            _ => 1,
        }
    }
}

impl<'w> Object<'w> {
    /// The entries of an object in the original.
    pub(super) fn copy_of(node: Node<'w>) -> Self {
        Self::from_members(node.members().map(|member| member.value))
    }

    /// The entries with these names.
    pub(super) fn selected(node: Node<'w>, names: &[&str]) -> Self {
        Self::from_members(names.iter().filter_map(|name| node.get(name)))
    }

    /// The entries of an object that has a `$ref`, with another target.
    pub(super) fn redirected(reference: Node<'w>, target: Node<'w>) -> Self {
        let mut object = Self::copy_of(reference);
        object.set("$ref", reference.get("$ref").unwrap_or(reference), Value::Reference(target));
        object
    }

    pub(super) fn single(name: &'w str, origin: Node<'w>, value: Value<'w>) -> Self {
        Self { entries: vec![Entry { name, origin, value }] }
    }

    fn from_members(members: impl Iterator<Item = Node<'w>>) -> Self {
        let entry = |origin: Node<'w>| Entry {
            name: origin.key().unwrap_or_default(),
            origin,
            value: Value::Original(origin),
        };
        Self { entries: members.map(entry).collect() }
    }

    pub(super) fn push(&mut self, name: &'w str, origin: Node<'w>, value: Value<'w>) {
        self.entries.push(Entry { name, origin, value });
    }

    /// Appends an object, unless it is empty.
    pub(super) fn push_object(&mut self, name: &'w str, origin: Node<'w>, object: Self) {
        if !object.entries.is_empty() {
            self.push(name, origin, Value::Object(object));
        }
    }

    /// Replaces the value of an entry, or appends one.
    pub(super) fn set(&mut self, name: &'w str, origin: Node<'w>, value: Value<'w>) {
        match self.entries.iter_mut().find(|entry| entry.name == name) {
            Some(entry) => entry.value = value,
            None => self.push(name, origin, value),
        }
    }

    pub(super) fn rename(&mut self, old: &str, new: &'w str) {
        self.entries
            .iter_mut()
            .filter(|entry| entry.name == old)
            .for_each(|entry| entry.name = new);
    }

    pub(super) fn remove(&mut self, names: &[&str]) {
        self.entries.retain(|entry| !names.contains(&entry.name));
    }

    pub(super) fn append(&mut self, other: Self) {
        self.entries.extend(other.entries);
    }

    /// The number of values, of which each original counts as one.
    pub(super) fn size(&self) -> usize {
        1 + self.entries.iter().map(|entry| entry.value.size()).sum::<usize>()
    }
}

/// The strings in a list. A single string counts as a list of one.
pub(super) fn texts(list: Node<'_>) -> impl Iterator<Item = &str> {
    list.items().chain([list]).filter_map(Node::as_str)
}

pub(super) fn is_extension(node: Node<'_>) -> bool {
    node.key().is_some_and(|name| name.starts_with("x-"))
}

pub(super) fn is_definition(node: Node<'_>) -> bool {
    node.parent().and_then(Node::key) == Some("definitions")
}
