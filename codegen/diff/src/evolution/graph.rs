//! A graph that contains the meaning of two contracts.
//!
//! A node has facts (`maximum length` is `60`) and parts (the property `slug`), both with names
//! from the document. The position of a schema and the name of a component are not compared, so
//! they cannot make a difference.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use counterpart_diagnostic::Span;
use counterpart_model::{Place, Status, TypeId};

use super::data::Data;
use super::topic::Topic;
use crate::verdict::Waypoint;

/// An index into the nodes of a [`Graph`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct NodeId(pub usize);

/// The nodes of both contracts.
#[derive(Debug, Default)]
pub(super) struct Graph {
    nodes: Vec<Node>,
}

/// One operation, response, property, schema and so on.
#[derive(Debug, Default)]
pub(super) struct Node {
    /// The component that it is. Differences inside are described by this name; it is not compared.
    pub name: Option<Component>,
    /// The name of a schema at the top of a file, such as `schemas.yaml#/Pet`. It is compared at each
    /// use, since ids depend on that, but a report lists its changes once, under this name.
    pub listed_name: Option<Component>,
    /// The position of that schema. Ids depend on `origin`, so only a report uses this one.
    pub listed_origin: Option<Span>,
    /// This schema as a step of a trail, which fills in the key. Not compared.
    pub waypoint: Waypoint,
    pub facts: Facts,
    /// Facts without an effect on requests and responses, such as names in Rust. Only a graph for
    /// verdicts has them.
    pub remarks: Facts,
    /// Most parts are one node; the variants of a union are several, without names to tell them
    /// apart.
    pub parts: BTreeMap<Part, Vec<NodeId>>,
    /// The words for the node in a sentence, if its [`Part`] has a normalized name. They are not
    /// compared.
    pub label: Option<String>,
    /// Pairs of a shown value and the text that IDs use for it, such as the rounded form of a limit
    /// with more digits than an `f64` keeps. Not compared.
    pub id_texts: Vec<(String, String)>,
    /// Not compared.
    pub origin: Option<Span>,
    /// Not compared.
    pub role: Role,
    /// Not compared.
    pub data: Data,
}

pub(super) type Facts = BTreeMap<Topic, Fact>;

/// The kind of a node in an OpenAPI document, with the data that a verdict needs besides the facts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) enum Role {
    /// A property, a schema without a definition, or any node of another language.
    #[default]
    Value,
    Definition {
        id: TypeId,
        /// True for a union whose discriminator does not select a variant for every value.
        has_selector: bool,
    },
    /// Everything outside the operations.
    Document,
    Scheme,
    Operation {
        /// For each alternative of `security`, the schemes and scopes that it requires.
        credentials: Vec<BTreeSet<String>>,
    },
    Parameter(Place, String),
    Body,
    Media(String),
    Header,
    /// A response without error codes.
    Response {
        status: Status,
        is_error: bool,
    },
    /// An error with a code.
    Problem(Status),
    Event,
    Audit,
    /// Pagination or long-running work, which callers take part in.
    Protocol,
}

/// A part of the document with a name of its own. Differences inside are described by that name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Component {
    /// A schema of the document: `Bundle`.
    Schema(String),
    /// A problem by its code: `stale`.
    Problem(String),
    /// A message of protocol buffers, by its name without the package.
    Message(String),
    /// An enumeration of protocol buffers, by its name without the package.
    Enum(String),
}

impl Component {
    pub(super) fn name(&self) -> &str {
        match self {
            Self::Schema(name) | Self::Problem(name) | Self::Message(name) | Self::Enum(name) => {
                name
            }
        }
    }
}

/// The value of a fact decides in which words a difference is told.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Fact {
    /// "maximum length changed from 60 to 40", "pattern `^a` was added". Most facts have one value.
    /// Where `allOf` brings two limits of a kind together, both are kept.
    Values(BTreeSet<String>),
    /// "is now required"
    State,
    /// "value "up" was added"; without the fact every value is allowed.
    Allowed(BTreeSet<String>),
    /// Only the order of elements that both contracts have counts.
    Order(Vec<String>),
    /// Usually comes and goes with something else, and is then not worth a sentence: there is a
    /// response to an invalid parameter as soon as there is a parameter.
    Dependent(String),
    /// A value with several spellings.
    Spelled(Spelled),
}

/// A value that is compared by its key, and shown by its text: `/pets/{}` and `/pets/{id}`.
#[derive(Debug, Clone, Eq)]
pub(super) struct Spelled {
    pub key: String,
    pub text: String,
}

impl PartialEq for Spelled {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl std::hash::Hash for Spelled {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        self.key.hash(state);
    }
}

impl Fact {
    /// The values as a sentence shows them.
    pub(super) fn texts(&self) -> Vec<&str> {
        match self {
            Self::Values(values) | Self::Allowed(values) => {
                values.iter().map(String::as_str).collect()
            }
            Self::Order(values) => values.iter().map(String::as_str).collect(),
            Self::Dependent(text) | Self::Spelled(Spelled { text, .. }) => vec![text],
            Self::State => Vec::new(),
        }
    }
}

/// A step from a node to a part of it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Part {
    /// Of an operation: "query parameter `limit`", "request body".
    Request(String),
    /// Of an operation: "response 200".
    Response(String),
    /// "header `Age`"
    Section(String),
    /// "media type `text/plain`"
    Media(String),
    /// A property by its name.
    Property(String),
    /// A field of a message by its name.
    Field(String),
    /// Properties whose name matches a pattern.
    Matching(String),
    /// Properties that the schema does not name.
    Others,
    /// Every item of an array.
    Items,
    /// One item of a tuple, counted from 1.
    Item(usize),
    /// The schema of a property, parameter, header or media type.
    Schema,
    /// The variant of a union that this value of the discriminator selects.
    Variant(String),
    /// Variants of which exactly one accepts a value: their order has no meaning.
    OneOf,
    /// Variants of which the first that accepts a value is used. Their order only has a meaning
    /// among variants of the same JSON type, which is the name here.
    AnyOf(&'static str),
    /// Keywords that are checked apart from the type: "condition `not`". Differences inside are not
    /// told apart.
    Condition(&'static str),
    /// The XML form of a schema. Whatever is added or removed there follows from the schema.
    Xml,
}

impl Part {
    pub(super) fn is_media(&self) -> bool {
        matches!(self, Self::Media(_))
    }

    pub(super) fn is_variant(&self) -> bool {
        matches!(self, Self::OneOf | Self::AnyOf(_) | Self::Variant(_))
    }
}

impl Node {
    /// Adds a fact.
    pub(super) fn fact(&mut self, topic: impl Into<Topic>, fact: Fact) {
        self.facts.insert(topic.into(), fact);
    }

    /// Adds values of a fact to those that it has.
    pub(super) fn values(
        &mut self,
        topic: impl Into<Topic>,
        values: impl IntoIterator<Item = String>,
    ) {
        let mut values = values.into_iter().peekable();
        if values.peek().is_some()
            && let Fact::Values(known) =
                self.facts.entry(topic.into()).or_insert_with(|| Fact::Values(BTreeSet::default()))
        {
            known.extend(values);
        }
    }

    /// Adds a value of a fact, if there is one.
    pub(super) fn value(&mut self, topic: impl Into<Topic>, value: Option<impl ToString>) {
        self.values(topic, value.map(|value| value.to_string()));
    }

    /// Adds values of a fact that are names or code, so each is put in backticks.
    pub(super) fn quoted(
        &mut self,
        topic: impl Into<Topic>,
        texts: impl IntoIterator<Item = impl Display>,
    ) {
        self.values(topic, texts.into_iter().map(|text| format!("`{text}`")));
    }

    /// Adds a state, if it holds.
    pub(super) fn state(&mut self, state: impl Into<Topic>, holds: bool) {
        if holds {
            self.fact(state, Fact::State);
        }
    }

    /// Adds a part.
    pub(super) fn part(&mut self, part: Part, node: NodeId) {
        self.parts.entry(part).or_default().push(node);
    }

    pub(super) fn has(&self, topic: impl Borrow<Topic>) -> bool {
        self.facts.contains_key(topic.borrow())
    }

    /// The values of a fact. Empty if the node lacks it.
    pub(super) fn texts(&self, topic: impl Borrow<Topic>) -> Vec<&str> {
        self.facts.get(topic.borrow()).map_or_default(Fact::texts)
    }

    /// The first node of a part.
    pub(super) fn first(&self, part: &Part) -> Option<NodeId> {
        self.parts.get(part)?.first().copied()
    }

    /// Each part with its first node.
    pub(super) fn firsts(&self) -> impl Iterator<Item = (&Part, NodeId)> {
        self.parts.iter().filter_map(|(part, nodes)| Some((part, *nodes.first()?)))
    }

    /// The variants of a union, or the alternatives of a condition.
    pub(super) fn variants(&self) -> impl Iterator<Item = (&Part, NodeId)> {
        let parts = self.parts.iter().filter(|(part, _)| part.is_variant());
        parts.flat_map(|(part, nodes)| nodes.iter().map(move |node| (part, *node)))
    }

    pub(super) fn has_selector(&self) -> bool {
        matches!(self.role, Role::Definition { has_selector: true, .. })
    }

    /// Returns true if a keyword of the schema depends on the properties or items that its other
    /// keywords evaluate.
    pub(super) fn has_unevaluated(&self) -> bool {
        let keywords = ["unevaluatedProperties", "unevaluatedItems"];
        keywords.into_iter().any(|keyword| self.parts.contains_key(&Part::Condition(keyword)))
    }
}

impl Graph {
    /// Adds a node.
    pub(super) fn add(&mut self, node: Node) -> NodeId {
        self.nodes.push(node);
        NodeId(self.nodes.len() - 1)
    }

    /// Replaces a node that was added before its parts were known.
    pub(super) fn fill(&mut self, id: NodeId, node: Node) {
        if let Some(slot) = self.nodes.get_mut(id.0) {
            *slot = node;
        }
    }

    /// The node with this id.
    pub(super) fn node(&self, id: NodeId) -> &Node {
        self.nodes.get(id.0).expect("ids are made by `add`, and nodes are never removed")
    }

    pub(super) fn nodes(&self) -> &[Node] {
        &self.nodes
    }
}
