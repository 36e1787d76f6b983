//! A reference to one value of a document.

use super::document::{Document, Identity, NONE, NodeId, Raw, Tag, Text};
use counterpart_core::formats::json_pointer;
use counterpart_diagnostic::{SourceId, Span};
use std::fmt::{self, Write as _};

/// The type of a value, with the value of scalars.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind<'a> {
    Null,
    Bool(bool),
    /// A number as text, in the syntax of JSON.
    Number(&'a str),
    /// A string without quotes and escape sequences.
    String(&'a str),
    Array,
    Object,
}

impl Kind<'_> {
    /// The type for use in a sentence, such as `a string`.
    pub fn noun(self) -> &'static str {
        match self {
            Self::Null => "null",
            Self::Bool(_) => "a boolean",
            Self::Number(_) => "a number",
            Self::String(_) => "a string",
            Self::Array => "an array",
            Self::Object => "an object",
        }
    }
}

/// A value in a document. Two nodes are equal if they are the same value of the same document, not
/// if their values are equal.
#[derive(Clone, Copy)]
pub struct Node<'a> {
    document: &'a Document,
    id: u32,
}

/// An entry of an object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Member<'a> {
    pub name: &'a str,
    pub name_span: Span,
    pub value: Node<'a>,
}

impl<'a> Node<'a> {
    pub(super) fn new(document: &'a Document, id: u32) -> Self {
        Self { document, id }
    }

    fn raw(self) -> Raw {
        self.document.raw(self.id)
    }

    pub fn kind(self) -> Kind<'a> {
        let raw = self.raw();
        let read = |owned| self.document.read(Text { start: raw.first, end: raw.count, owned });
        match raw.tag {
            Tag::Null => Kind::Null,
            Tag::False => Kind::Bool(false),
            Tag::True => Kind::Bool(true),
            Tag::Number => Kind::Number(read(false)),
            Tag::NumberOwned => Kind::Number(read(true)),
            Tag::String => Kind::String(read(false)),
            Tag::StringOwned => Kind::String(read(true)),
            Tag::Array => Kind::Array,
            Tag::Object => Kind::Object,
        }
    }

    pub fn document(self) -> &'a Document {
        self.document
    }

    pub fn source(self) -> SourceId {
        self.document.source
    }

    pub fn id(self) -> NodeId {
        NodeId(self.id)
    }

    pub fn identity(self) -> Identity {
        Identity { source: self.document.source, node: NodeId(self.id) }
    }

    /// The position of the value.
    pub fn span(self) -> Span {
        let raw = self.raw();
        self.document.span(raw.start, raw.end)
    }

    /// The name of the value, if it is an entry of an object.
    pub fn key(self) -> Option<&'a str> {
        let name = self.document.name(self.raw().name)?;
        Some(self.document.read(name.text))
    }

    /// The position of the name.
    pub fn key_span(self) -> Option<Span> {
        let name = self.document.name(self.raw().name)?;
        Some(self.document.span(name.start, name.end))
    }

    /// The position to mark in diagnostics: the name or, without one, the value.
    pub fn place(self) -> Span {
        self.key_span().unwrap_or_else(|| self.span())
    }

    /// Returns true for a value that an overlay has added, which has no text in the document.
    pub fn is_from_overlay(self) -> bool {
        let place = self.place();
        place.start == place.end
    }

    /// The text in the source, including quotes.
    pub fn written(self) -> &'a str {
        let raw = self.raw();
        let range = raw.start as usize..raw.end as usize;
        self.document.text.get(range).unwrap_or_default()
    }

    /// The value for use in a sentence. Scalars are quoted as they are written; other values are
    /// named by type.
    pub fn described(self) -> String {
        const LONGEST: usize = 40;
        let written = match (self.written().lines().next(), self.kind()) {
            (Some(line), _) => line.to_owned(),
            // A value from an overlay isn't in this document's text.
            (None, Kind::String(text)) => format!("{text:?}"),
            (None, _) => self.scalar_text().unwrap_or_default().to_owned(),
        };
        match self.kind() {
            Kind::Null | Kind::Array | Kind::Object => self.kind().noun().to_owned(),
            _ if written.chars().count() > LONGEST => {
                format!("`{}…`", written.chars().take(LONGEST).collect::<String>())
            }
            _ => format!("`{written}`"),
        }
    }

    pub fn parent(self) -> Option<Self> {
        let parent = self.raw().parent;
        (parent != NONE).then(|| Self::new(self.document, parent))
    }

    /// The value itself, and then each value around it, up to the root.
    pub fn ancestors(self) -> impl Iterator<Item = Node<'a>> {
        std::iter::successors(Some(self), |node| node.parent())
    }

    pub fn is_object(self) -> bool {
        self.raw().tag == Tag::Object
    }

    pub fn is_array(self) -> bool {
        self.raw().tag == Tag::Array
    }

    pub fn is_null(self) -> bool {
        self.raw().tag == Tag::Null
    }

    /// The number of items or entries. Zero for scalars.
    pub fn len(self) -> usize {
        if self.is_object() || self.is_array() { self.raw().count as usize } else { 0 }
    }

    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// The items of an array. Empty for other types.
    pub fn items(self) -> Items<'a> {
        Items {
            document: self.document,
            next: if self.is_array() { self.raw().first } else { NONE },
        }
    }

    /// The entries of an object in document order. Empty for other types.
    pub fn members(self) -> Members<'a> {
        Members(Items {
            document: self.document,
            next: if self.is_object() { self.raw().first } else { NONE },
        })
    }

    /// The items of an array, or the values of an object. Empty for other types.
    pub fn children(self) -> impl Iterator<Item = Node<'a>> {
        self.items().chain(self.members().0)
    }

    /// The value of an entry with this name.
    pub fn get(self, name: &str) -> Option<Self> {
        if let Some(sorted) = self.document.sorted.get(&self.id) {
            let at = sorted.binary_search_by(|id| {
                Self::new(self.document, *id).key().unwrap_or_default().cmp(name)
            });
            return sorted.get(at.ok()?).map(|id| Self::new(self.document, *id));
        }
        // Only the values, since `Member` also looks up the position of each name.
        self.members().0.find(|value| value.key().unwrap_or_default() == name)
    }

    /// The value of an entry, if it's a string.
    pub fn get_str(self, name: &str) -> Option<&'a str> {
        self.get(name)?.as_str()
    }

    /// Whether an entry exists and is the boolean `true`.
    pub fn is_true(self, name: &str) -> bool {
        self.get(name).and_then(Self::as_bool) == Some(true)
    }

    /// The items of the array in an entry. Empty if the entry is missing or has another type.
    pub fn items_of(self, name: &str) -> impl Iterator<Item = Node<'a>> + use<'a> {
        self.get(name).into_iter().flat_map(Self::items)
    }

    /// The entries of the object in an entry. Empty if the entry is missing or has another type.
    pub fn members_of(self, name: &str) -> impl Iterator<Item = Member<'a>> + use<'a> {
        self.get(name).into_iter().flat_map(Self::members)
    }

    /// Like [`Self::members_of`], but without the names.
    pub fn values_of(self, name: &str) -> impl Iterator<Item = Node<'a>> + use<'a> {
        self.members_of(name).map(|member| member.value)
    }

    pub fn item(self, index: usize) -> Option<Self> {
        self.items().nth(index)
    }

    /// Follows a JSON pointer from this value, such as `/info/title`.
    pub fn at(self, pointer: &str) -> Option<Self> {
        let mut node = self;
        for token in pointer.split('/').skip(1) {
            node = node.step(&json_pointer::unescape(token))?;
        }
        Some(node)
    }

    /// Follows one token of a JSON pointer: a name or an index.
    pub fn step(self, token: &str) -> Option<Self> {
        if self.is_array() {
            let canonical = token == "0" || !token.starts_with(['0', '+']);
            return canonical.then(|| self.item(token.parse().ok()?)).flatten();
        }
        self.get(token)
    }

    /// The JSON pointer of this value from the root of the document.
    pub fn pointer(self) -> String {
        // Every schema records its pointer, so neither list should have to grow.
        let mut path = Vec::with_capacity(16);
        path.push(self);
        while let Some(parent) = path.last().and_then(|node| node.parent()) {
            path.push(parent);
        }
        let mut pointer = String::with_capacity(128);
        for node in path.into_iter().rev().skip(1) {
            pointer.push('/');
            match node.key() {
                Some(key) if !key.bytes().any(|byte| matches!(byte, b'~' | b'/')) => {
                    pointer.push_str(key);
                }
                Some(key) => pointer.push_str(&json_pointer::escape(key)),
                None => write!(pointer, "{}", node.index()).expect("a string takes everything"),
            }
        }
        pointer
    }

    fn index(self) -> usize {
        let siblings = self.parent().map(Self::items);
        siblings.and_then(|mut siblings| siblings.position(|node| node == self)).unwrap_or_default()
    }

    pub fn as_str(self) -> Option<&'a str> {
        match self.kind() {
            Kind::String(text) => Some(text),
            _ => None,
        }
    }

    /// The text of a scalar. Numbers, booleans and `null` are returned as written, since they are
    /// often strings without quotes.
    pub fn scalar_text(self) -> Option<&'a str> {
        let written = Some(self.written())
            .filter(|written| !written.is_empty() && !written.starts_with(['*', '!']));
        match self.kind() {
            Kind::String(text) => Some(text),
            Kind::Array | Kind::Object => None,
            Kind::Number(text) => Some(written.unwrap_or(text)),
            Kind::Bool(true) => Some(written.unwrap_or("true")),
            Kind::Bool(false) => Some(written.unwrap_or("false")),
            Kind::Null => Some(written.unwrap_or_default()),
        }
    }

    pub fn as_bool(self) -> Option<bool> {
        match self.kind() {
            Kind::Bool(value) => Some(value),
            _ => None,
        }
    }

    /// The text of a number, in the syntax of JSON.
    pub fn as_number(self) -> Option<&'a str> {
        match self.kind() {
            Kind::Number(text) => Some(text),
            _ => None,
        }
    }

    /// The value of a non-negative integer, which can also be written as `3.0` or `3e2`.
    pub fn as_u64(self) -> Option<u64> {
        u64::try_from(self.as_i128()?).ok()
    }

    pub fn as_i64(self) -> Option<i64> {
        i64::try_from(self.as_i128()?).ok()
    }

    /// The value of an integer. JSON Schema counts `3.0` as one.
    pub fn as_i128(self) -> Option<i128> {
        let text = self.as_number()?;
        text.parse().ok().or_else(|| whole(text))
    }

    /// The closest `f64` to a number.
    pub fn as_f64(self) -> Option<f64> {
        self.as_number()?.parse().ok()
    }
}

/// The value of `3.0` or `3e2`, if it is an integer that `f64` represents exactly.
fn whole(text: &str) -> Option<i128> {
    let value: f64 = text.parse().ok()?;
    let exact = value.fract() == 0.0 && value.abs() < 9_007_199_254_740_992.0;
    exact.then(|| format!("{value:.0}").parse().ok()).flatten()
}

impl PartialEq for Node<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.identity() == other.identity()
    }
}

impl Eq for Node<'_> {}

impl std::hash::Hash for Node<'_> {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.identity().hash(state);
    }
}

impl fmt::Debug for Node<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Node({:?} at {:?})", self.kind(), self.pointer())
    }
}

/// Iterator over the items of an array.
#[derive(Debug, Clone)]
pub struct Items<'a> {
    document: &'a Document,
    next: u32,
}

impl<'a> Iterator for Items<'a> {
    type Item = Node<'a>;

    fn next(&mut self) -> Option<Node<'a>> {
        if self.next == NONE {
            return None;
        }
        let node = Node::new(self.document, self.next);
        self.next = node.raw().next;
        Some(node)
    }
}

/// Iterator over the entries of an object.
#[derive(Debug, Clone)]
pub struct Members<'a>(Items<'a>);

impl<'a> Iterator for Members<'a> {
    type Item = Member<'a>;

    fn next(&mut self) -> Option<Member<'a>> {
        let value = self.0.next()?;
        Some(Member { name: value.key().unwrap_or_default(), name_span: value.place(), value })
    }
}
