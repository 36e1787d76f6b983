//! Every difference between two contracts, with the operations that it reaches.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::compare::{Comparison, Pairing, Site};
use super::graph::Graph;
use super::judge::Judge;
use super::meaning::{Meaning, Operation};
use super::note::{Flow, Note, Sentence, Way};
use super::topic::Topic;
use crate::verdict::Breaks;

/// One difference between two contracts.
///
/// Its text is the sentence that the compiler, diagnostics and the command line show:
/// `CreateBundle, PatchBundle: request property `Bundle.slug`: maximum length changed from 60 to
/// 40`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Change {
    /// The operations that it reaches, in the order of the contract. None: it concerns responses
    /// outside any operation.
    pub affected: Vec<Affected>,
    sentence: Sentence,
    /// False if the change certainly breaks neither callers nor their Rust code.
    concerns_clients: bool,
}

/// An operation that a change reaches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Affected {
    /// The operation, by its name in the contract.
    pub operation: String,
    /// The tag, or the service of gRPC, whose trait has a method for it; `None`: there is one in
    /// clients only.
    pub service: Option<String>,
    ways: BTreeSet<Way>,
}

/// Compares two contracts of gRPC, where a method belongs to its service: `Get` of `Shop` is not
/// `Get` of `Stock`.
///
/// Methods whose name occurs in several services, in either version, are called by their path:
/// `shop.v1.Stock/Get`.
pub(super) fn diff_by_service(graph: &Graph, old: &Meaning<'_>, new: &Meaning<'_>) -> Vec<Change> {
    let mut services: BTreeMap<&str, BTreeSet<Option<&str>>> = BTreeMap::new();
    for method in old.operations.iter().chain(&new.operations) {
        services.entry(method.name).or_default().insert(method.service);
    }
    let unique_name = |method: &Operation<'_>| match method.service {
        Some(service) if services.get(method.name).is_some_and(|all| all.len() > 1) => {
            format!("{service}/{}", method.name)
        }
        _ => method.name.to_owned(),
    };
    let [old_names, new_names] =
        [old, new].map(|meaning| meaning.operations.iter().map(unique_name).collect::<Vec<_>>());
    diff(graph, &renamed(old, &old_names), &renamed(new, &new_names))
}

fn renamed<'c>(meaning: &Meaning<'c>, names: &'c [String]) -> Meaning<'c> {
    let operations = meaning
        .operations
        .iter()
        .zip(names)
        .map(|(operation, name)| Operation { name, ..*operation });
    Meaning {
        operations: operations.collect(),
        outside: meaning.outside,
        components: meaning.components.clone(),
    }
}

/// Pairs the operations of two versions, as indices into [`Meaning::operations`].
///
/// Operations of HTTP correspond if they have the same method and path. The others, and methods of
/// gRPC, correspond if they have the same name.
pub(super) fn pair_operations(
    graph: &Graph,
    old: &Meaning<'_>,
    new: &Meaning<'_>,
) -> Pairing<usize> {
    let [old, new] = [old, new].map(|meaning| meaning.operations.iter().enumerate().collect());
    let mut pairing: Pairing<(usize, &Operation<'_>)> = Pairing::new(old, new);
    let is_webhook = |operation: &Operation<'_>| graph.node(operation.node).has(Topic::Webhook);
    let route = |operation: &Operation<'_>| {
        let fact = |topic: Topic| graph.node(operation.node).facts.get(&topic);
        Some((
            is_webhook(operation),
            fact(Topic::Method)?,
            fact(Topic::Path)?,
            fact(Topic::FixedQuery),
        ))
    };
    // Several operations can share a route.
    pairing.by(|(_, operation)| Some((route(operation)?, operation.name)));
    pairing.by(|(_, operation)| route(operation));
    pairing.by(|(_, operation)| Some((is_webhook(operation), operation.name)));
    let indices = |operations: Vec<(usize, _)>| operations.into_iter().map(|(at, _)| at).collect();
    let mut pairs: Vec<[usize; 2]> =
        pairing.pairs.iter().map(|pair| pair.map(|(at, _)| at)).collect();
    pairs.sort_by_key(|[_, new]| *new);
    Pairing { pairs, gone: indices(pairing.gone), come: indices(pairing.come) }
}

/// Compares two contracts that are in one graph.
pub(super) fn diff(graph: &Graph, old: &Meaning<'_>, new: &Meaning<'_>) -> Vec<Change> {
    let common = old.components.intersection(&new.components).copied().collect();
    let mut comparison = Comparison::new(graph, common);
    let mut changes = Changes::default();
    let mut judge = Judge::default();
    let pairing = pair_operations(graph, old, new);
    let partners: BTreeMap<usize, usize> =
        pairing.pairs.iter().map(|[old, new]| (*new, *old)).collect();
    for (at, operation) in new.operations.iter().enumerate() {
        let node = graph.node(operation.node);
        let is_http = node.has(Topic::Method);
        let is_webhook = node.has(Topic::Webhook);
        let Some(earlier) = partners.get(&at).and_then(|at| old.operations.get(*at)) else {
            let concerns_clients = !is_http || is_webhook;
            changes.add(Change { concerns_clients, ..operation.change("operation was added") });
            continue;
        };
        if let Some((from, to)) = moved(earlier, operation) {
            let text = format!("operation moved from `{from}` to `{to}`");
            changes.add(operation.change(&text));
        }
        let site = comparison.operation(earlier.node, operation.node);
        // The trait that had a method for the operation is told that it is gone.
        let reached = Operation { service: operation.service.or(earlier.service), ..*operation };
        changes.add_notes(&comparison.reached(&site), &reached, |flow, note| {
            let parties = Breaks::CALLERS.and(Breaks::RUST_NAMES);
            !is_http
                || judge
                    .ruling(&comparison, note, flow, node)
                    .is_some_and(|ruling| ruling.breaks.intersects(parties))
        });
    }
    for operation in pairing.gone.iter().filter_map(|at| old.operations.get(*at)) {
        changes.add(operation.change("operation was removed"));
    }
    let outside = comparison.operation(old.outside, new.outside).notes.into_iter();
    changes.all.extend(outside.map(|note| Change {
        affected: Vec::new(),
        sentence: note.sentence,
        concerns_clients: true,
    }));
    changes.all
}

/// Describes the move of an operation to another trait.
pub(super) fn moved<'o>(old: &Operation<'o>, new: &Operation<'o>) -> Option<(&'o str, &'o str)> {
    old.service.zip(new.service).filter(|(from, to)| from != to)
}

impl Operation<'_> {
    fn affected(&self) -> Affected {
        let service = self.service.map(str::to_owned);
        Affected { operation: self.name.to_owned(), service, ways: BTreeSet::new() }
    }

    fn change(&self, text: &str) -> Change {
        let sentence = Sentence {
            key: text.to_owned(),
            text: text.to_owned(),
            is_in_schema: false,
            lacks_subject: false,
        };
        Change { affected: vec![self.affected()], sentence, concerns_clients: true }
    }
}

/// Changes by their text, in the order in which they are found.
#[derive(Debug, Default)]
struct Changes {
    all: Vec<Change>,
    known: BTreeMap<Sentence, usize>,
}

impl Changes {
    fn add(&mut self, change: Change) {
        if let Some(known) = self.known.get(&change.sentence).and_then(|at| self.all.get_mut(*at)) {
            known.affected.extend(change.affected);
            known.concerns_clients |= change.concerns_clients;
            return;
        }
        self.known.insert(change.sentence.clone(), self.all.len());
        self.all.push(change);
    }

    /// Adds the differences that an operation reaches.
    fn add_notes(
        &mut self,
        notes: &[(Flow, &Note)],
        operation: &Operation<'_>,
        mut concerns_clients: impl FnMut(Flow, &Note) -> bool,
    ) {
        let mut found: BTreeMap<&Sentence, (BTreeSet<Way>, bool)> = BTreeMap::new();
        for (flow, note) in notes {
            let (ways, is_of_concern) = found.entry(&note.sentence).or_default();
            ways.extend(flow.way);
            *is_of_concern = *is_of_concern || concerns_clients(*flow, note);
        }
        for (sentence, (ways, concerns_clients)) in found {
            let affected = vec![Affected { ways, ..operation.affected() }];
            self.add(Change { affected, sentence: sentence.clone(), concerns_clients });
        }
    }
}

impl Change {
    /// The change's text without display labels, for use in IDs.
    #[must_use]
    pub fn key(&self) -> String {
        let mut unlabeled = self.clone();
        unlabeled.sentence.text.clone_from(&self.sentence.key);
        unlabeled.to_string()
    }

    pub(super) fn concerns_clients(&self) -> bool {
        self.concerns_clients
    }

    /// The change as one trait sees it: only the operations of this tag are named. `None` where it
    /// reaches none of them.
    #[must_use]
    pub fn of_service(&self, service: &str) -> Option<Self> {
        let own =
            self.affected.iter().filter(|affected| affected.service.as_deref() == Some(service));
        let affected: Vec<Affected> = own.cloned().collect();
        (!affected.is_empty()).then(|| Self { affected, sentence: self.sentence.clone(), ..*self })
    }
}

/// The differences of something that takes the place of an operation in sentences.
pub(super) fn of_subject(name: &str, site: Site) -> impl Iterator<Item = Change> {
    let affected = Affected { operation: name.to_owned(), service: None, ways: BTreeSet::new() };
    let sentences: BTreeSet<Sentence> = site.notes.into_iter().map(|note| note.sentence).collect();
    sentences.into_iter().map(move |sentence| Change {
        affected: vec![affected.clone()],
        sentence,
        concerns_clients: true,
    })
}

/// The number of operations that a sentence names.
const NAMED: usize = 3;

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> =
            self.affected.iter().take(NAMED).map(|affected| affected.operation.as_str()).collect();
        match self.affected.len().saturating_sub(NAMED) {
            0 if names.is_empty() => f.write_str("outside any operation: ")?,
            0 => write!(f, "{}: ", names.join(", "))?,
            more => write!(f, "{} and {more} more: ", names.join(", "))?,
        }
        if self.sentence.is_in_schema {
            let ways: BTreeSet<Way> =
                self.affected.iter().flat_map(|affected| affected.ways.iter().copied()).collect();
            f.write_str(match (ways.contains(&Way::Request), ways.contains(&Way::Response)) {
                (true, true) => "request and response ",
                (true, false) => "request ",
                (false, true) => "response ",
                (false, false) => "",
            })?;
        }
        f.write_str(&self.sentence.text)
    }
}
