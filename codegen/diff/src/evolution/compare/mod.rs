//! Walks through two nodes of the graph side by side, and notes how they differ.
//!
//! A pair of components is compared once, however many operations reach it, and however often it
//! contains itself: a [`Site`] holds its own differences and refers to the pairs of components
//! inside.

mod explored;
mod pairing;
mod reach;
mod regrouping;
mod tags;
mod walk;

use std::cell::RefCell;
use std::collections::{BTreeSet, HashMap};

use super::classes::Classes;
use super::graph::{Graph, NodeId};
use super::inclusion::Proofs;
use super::note::{Edit, Flow, Location, Note, Sentence};
use super::topic::Topic;
use super::words::{self, Wording};
use crate::verdict::Waypoint;
use explored::Explored;
pub(super) use pairing::Pairing;
use reach::Reach;
pub(super) use regrouping::QueryNames;
use walk::Walk;

/// The differences of one operation, or of one component, from its earlier version.
#[derive(Debug, Default)]
pub(super) struct Site {
    /// Its own differences, in the order of their sentences.
    pub notes: Vec<Note>,
    /// Differences that usually follow from others, and are only worth a sentence if there are no
    /// others.
    dependent: Vec<Note>,
    /// Components inside that differ, as indices into [`Comparison::sites`], each with the way to
    /// it.
    inner: BTreeSet<(Flow, usize)>,
    is_webhook: bool,
}

/// Compares nodes of one graph.
#[derive(Debug)]
pub(super) struct Comparison<'g> {
    pub graph: &'g Graph,
    /// Nodes that accept and send the same values.
    pub on_wire: Classes,
    pub proofs: RefCell<Proofs>,
    pub query_names: QueryNames,
    /// True once a regrouped query parameter has been found.
    pub has_regrouping: bool,
    /// Nodes whose remarks are equal too.
    classes: Classes,
    /// Names that schemas have in both contracts.
    common: BTreeSet<&'g str>,
    /// The components that were met.
    sites: Vec<Site>,
    known: HashMap<[NodeId; 2], usize>,
    waiting: Vec<(usize, [NodeId; 2])>,
    explored: Explored,
    /// For operations and for webhooks. A note has other verdicts in a webhook, so the order in
    /// which webhooks first reach the notes matters too.
    reach: RefCell<[Reach; 2]>,
    /// The number of pairs of nodes that were compared.
    steps: usize,
    notes: usize,
}

impl<'g> Comparison<'g> {
    /// Prepares a comparison. `common` are the names that schemas have in both contracts.
    pub(super) fn new(graph: &'g Graph, common: BTreeSet<&'g str>) -> Self {
        let on_wire = Classes::by_facts(graph);
        let classes = on_wire.split_by_remarks(graph);
        let proofs = RefCell::new(Proofs::new(graph));
        let (sites, known, waiting) = Default::default();
        Self {
            graph,
            on_wire,
            proofs,
            query_names: QueryNames::Sent,
            has_regrouping: false,
            classes,
            common,
            sites,
            known,
            waiting,
            explored: Explored::default(),
            reach: RefCell::default(),
            steps: 0,
            notes: 0,
        }
    }

    /// The differences between two versions of an operation.
    pub(super) fn operation(&mut self, old: NodeId, new: NodeId) -> Site {
        let graph = self.graph;
        let location = Location {
            origins: [old, new].map(|node| graph.node(node).origin),
            trail: vec![Waypoint::new("operation")],
            ..Location::default()
        };
        let mut site = Walk::run(self, [old, new], &location);
        site.is_webhook = graph.node(new).has(Topic::Webhook);
        for difference in words::dependent(&graph.node(old).facts, &graph.node(new).facts) {
            let text = difference.text.clone();
            site.dependent.push(self.note([old, new], &location, Edit::Fact(difference), &text));
        }
        while let Some((at, nodes)) = self.waiting.pop() {
            let [old, new] = nodes.map(|node| graph.node(node));
            let location = new.name.as_ref().map_or_default(|name| Location::component(name, old));
            let found =
                Walk::run(self, nodes, &Location { origins: [old.origin, new.origin], ..location });
            if let Some(slot) = self.sites.get_mut(at) {
                *slot = found;
            }
        }
        site
    }

    /// The differences of an operation and of every component that it reaches, each with the way to
    /// it.
    pub(super) fn reached<'s>(&'s self, operation: &'s Site) -> Vec<(Flow, &'s Note)> {
        let mut found: Vec<(Flow, &Note)> =
            operation.notes.iter().map(|note| (note.location.flow, note)).collect();
        let reach = &mut self.reach.borrow_mut()[usize::from(operation.is_webhook)];
        for (flow, at) in reach.noted(&self.sites, &operation.inner) {
            let notes = self.sites[at].notes.iter();
            found.extend(notes.map(|note| (flow.then(note.location.flow), note)));
        }
        if found.is_empty() {
            found.extend(operation.dependent.iter().map(|note| (note.location.flow, note)));
        }
        found
    }

    /// Counts a pair of nodes, and returns false if there were too many. Two cycles of schemas can
    /// have as many pairs as the product of their lengths.
    fn step(&mut self) -> bool {
        self.steps += 1;
        let size = self.graph.nodes().len();
        self.sites.len() < 10_000 + size && self.steps < 200_000 + 8 * size
    }

    /// The index of the site for a pair of components.
    fn component(&mut self, nodes: [NodeId; 2]) -> usize {
        let next = self.sites.len();
        let at = *self.known.entry(nodes).or_insert(next);
        if at == next {
            self.sites.push(Site::default());
            self.waiting.push((at, nodes));
        }
        at
    }

    fn note(
        &mut self,
        nodes: [NodeId; 2],
        location: &Location,
        edit: Edit,
        text: &Wording,
    ) -> Note {
        self.notes += 1;
        Note {
            number: self.notes,
            sentence: Sentence::new(&location.place, &edit, text),
            listed_sentence: location
                .listed_place
                .as_ref()
                .map(|place| Sentence::new(place, &edit, text)),
            edit,
            nodes,
            location: location.clone(),
        }
    }
}
