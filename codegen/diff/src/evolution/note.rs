//! The record of one difference: its sentence, and the data for its verdict.

use counterpart_diagnostic::Span;

use super::graph::{Component, Node, NodeId, Part, Role};
use super::labels::edit_label;
use super::place::Place;
use super::topic::Topic;
use super::words::{Difference, Verb, Wording};
use crate::constraints::Relation;
use crate::verdict::{Segment, Start, Waypoint};

/// One difference.
#[derive(Debug, Clone)]
pub(super) struct Note {
    /// Unique within a comparison.
    pub number: usize,
    pub sentence: Sentence,
    /// The sentence for the [`listed_place`](Location::listed_place).
    pub listed_sentence: Option<Sentence>,
    pub edit: Edit,
    /// The old and the new node whose facts or parts differ.
    pub nodes: [NodeId; 2],
    pub location: Location,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Sentence {
    /// The text without labels. Changes are sorted and merged by it, which affects their IDs.
    pub key: String,
    /// "property `Bundle.slug`: maximum length changed from 60 to 40"
    pub text: String,
    /// Set if the text is about a component, which requests and responses may share. It then lacks
    /// the word "request" or "response".
    pub is_in_schema: bool,
    /// Set if the text is about the operation itself, and lacks a subject: "is now deprecated".
    pub lacks_subject: bool,
}

#[derive(Debug, Clone)]
pub(super) enum Edit {
    Fact(Difference),
    Remark(Difference),
    /// A part that only one of the nodes has.
    Part {
        part: Part,
        node: NodeId,
        verb: Verb,
    },
    /// The nodes are schemas of different types, or different components.
    Replaced,
    /// The nodes differ inside a keyword such as `not`. It's empty if no single keyword changed.
    Condition(&'static str),
    VariantsMoved,
    /// An error response was divided into codes (`Added`), or its codes were merged (`Removed`).
    Codes {
        response: NodeId,
        problems: Vec<NodeId>,
        verb: Verb,
    },
    /// The nodes differ, but one is not supported, or they are beyond a limit of the comparison.
    Unknown,
}

/// The way from an operation or a component to a pair of nodes.
#[derive(Debug, Clone, Default)]
pub(super) struct Location {
    pub place: Place,
    /// The same place from the nearest schema with a [`listed_name`](Node::listed_name).
    pub listed_place: Option<Place>,
    /// The same place as a key for [`Change::trails`](crate::verdict::Change::trails).
    pub trail: Vec<Waypoint>,
    pub flow: Flow,
    /// The nearest position in the old and in the new version.
    pub origins: [Option<Span>; 2],
    /// The same positions for the `listed_place`.
    pub listed_origins: [Option<Span>; 2],
    /// The value that contains the nodes, and the path inside it.
    pub start: Option<Start>,
    pub path: Vec<Segment>,
    /// True below something that was renamed. Names of inline types then change with it.
    pub is_renamed: bool,
    pub depth: usize,
}

/// The direction in which a value is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Way {
    Request,
    Response,
}

/// The circumstances under which a value is sent. They decide whom a change of its schema breaks.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Flow {
    /// `None` within a component, and for values outside requests and responses, such as events.
    pub way: Option<Way>,
    pub zone: Zone,
    /// True inside a property that is `readOnly` in both versions.
    pub is_read_only: bool,
    /// True inside a property that is `writeOnly` in both versions.
    pub is_write_only: bool,
    /// True inside a variant of a `oneOf` whose variants can overlap. Accepting more values there
    /// can reject others.
    pub is_ambiguous: bool,
    /// What is proven about a schema around the value. A variant can lose values that another
    /// variant still accepts.
    pub relation: Relation,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Zone {
    #[default]
    Message,
    Audit,
    Protocol,
}

impl Flow {
    /// Continues the way to a component with one inside it.
    pub(super) fn then(self, inner: Self) -> Self {
        Self {
            way: self.way.or(inner.way),
            zone: self.zone.max(inner.zone),
            is_read_only: self.is_read_only || inner.is_read_only,
            is_write_only: self.is_write_only || inner.is_write_only,
            is_ambiguous: self.is_ambiguous || inner.is_ambiguous,
            relation: self.with_proof(inner.relation).relation,
        }
    }

    /// Adds a proof about the schema at the end of the way.
    pub(super) fn with_proof(self, proof: Relation) -> Self {
        // Among variants that overlap, any change of one has effects in both directions.
        let counts = !self.is_ambiguous || proof == Relation::Same;
        if counts { Self { relation: self.relation.and(proof), ..self } } else { self }
    }
}

impl Location {
    /// The beginning of a component.
    pub(super) fn component(component: &Component, old: &Node) -> Self {
        let start = if let Role::Definition { id, .. } = old.role {
            Some(Start::Definition(id))
        } else {
            None
        };
        let trail = vec![Waypoint { key: component.name().into(), ..old.waypoint }];
        Self { place: Place::component(component), trail, start, ..Self::default() }
    }

    /// The location of a part. `old` and `new` are the same node if only one version has it.
    pub(super) fn step(&self, part: &Part, old: &Node, new: &Node) -> Self {
        let mut next = Self {
            place: self.place.step_to(part, new),
            listed_place: self.listed_place.as_ref().map(|place| place.step_to(part, new)),
            trail: self.trail.clone(),
            origins: [old.origin.or(self.origins[0]), new.origin.or(self.origins[1])],
            listed_origins: [
                old.origin.or(self.listed_origins[0]),
                new.origin.or(self.listed_origins[1]),
            ],
            start: self.start.clone().or_else(|| start(&old.role)),
            path: self.path.iter().cloned().chain(segment(part)).collect(),
            depth: self.depth + 1,
            ..*self
        };
        next.trail.push(Waypoint { key: format!("{part:?}").into(), ..old.waypoint });
        match part {
            Part::Request(_) => next.flow.way = Some(Way::Request),
            Part::Response(_) => next.flow.way = Some(Way::Response),
            _ => {}
        }
        match new.role {
            Role::Audit => next.flow.zone = Zone::Audit,
            Role::Protocol => next.flow.zone = Zone::Protocol,
            _ => {}
        }
        let is_read_only =
            |node: &Node| node.has(Topic::ReadOnly) || node.has(Topic::RequiredInResponses);
        let is_write_only =
            |node: &Node| node.has(Topic::WriteOnly) || node.has(Topic::RequiredInRequests);
        next.flow.is_read_only |= is_read_only(old) && is_read_only(new);
        next.flow.is_write_only |= is_write_only(old) && is_write_only(new);
        next
    }
}

impl Sentence {
    pub(super) fn new(place: &Place, edit: &Edit, wording: &Wording) -> Self {
        let place_key = place.key();
        Self {
            key: wording.after(&place_key),
            text: edit_label(edit).as_ref().unwrap_or(wording).after(&place.label()),
            is_in_schema: place.is_in_schema(),
            lacks_subject: place_key.is_empty() && matches!(wording, Wording::State(_)),
        }
    }
}

fn start(role: &Role) -> Option<Start> {
    match role {
        Role::Parameter(place, name) => Some(Start::Parameter(*place, name.clone())),
        Role::Media(name) => Some(Start::Body(name.clone())),
        _ => None,
    }
}

fn segment(part: &Part) -> Option<Segment> {
    match part {
        Part::Property(name) => Some(Segment::Property(name.clone())),
        Part::Others | Part::Matching(_) => Some(Segment::Others),
        Part::Items => Some(Segment::Items),
        Part::Item(number) => Some(Segment::Item(number.saturating_sub(1))),
        _ => None,
    }
}
