//! Every difference between two contracts, with the operations that it reaches.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::compare::{Comparison, Note, Site, Way};
use super::graph::Graph;
use super::meaning::{Meaning, Operation};

/// One difference between two contracts.
///
/// Its text is the sentence that the compiler, diagnostics and the command line show: `CreateBundle, PatchBundle:
/// request property `Bundle.slug`: maximum length changed from 60 to 40`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Change {
    /// The operations that it reaches, in the order of the contract. None: it concerns responses outside any operation.
    pub affected: Vec<Affected>,
    note: Note,
}

/// An operation that a change reaches.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Affected {
    /// The operation, by its name in the contract.
    pub operation: String,
    /// The tag, or the service of gRPC, whose trait has a method for it; `None`: there is one in clients only.
    pub service: Option<String>,
    ways: BTreeSet<Way>,
}

/// Compares two contracts of gRPC, where a method belongs to its service: `Get` of `Shop` is not `Get` of `Stock`.
///
/// Methods whose name occurs in several services, in either version, are called by their path: `shop.v1.Stock/Get`.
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
    let operations = meaning.operations.iter().zip(names).map(|(operation, name)| Operation { name, ..*operation });
    Meaning { operations: operations.collect(), outside: meaning.outside, components: meaning.components.clone() }
}

/// Compares two contracts that are in one graph. Operations are matched by their names.
pub(super) fn diff(graph: &Graph, old: &Meaning<'_>, new: &Meaning<'_>) -> Vec<Change> {
    let common = old.components.intersection(&new.components).copied().collect();
    let mut comparison = Comparison::new(graph, common);
    let mut changes = Changes::default();
    let earlier: BTreeMap<&str, &Operation<'_>> = old.operations.iter().map(|one| (one.name, one)).collect();
    for operation in &new.operations {
        let Some(earlier) = earlier.get(operation.name) else {
            changes.add("operation was added", operation.affected());
            continue;
        };
        if let (Some(from), Some(to)) = (earlier.service, operation.service)
            && from != to
        {
            changes.add(&format!("operation moved from `{from}` to `{to}`"), operation.affected());
        }
        let site = comparison.operation(earlier.node, operation.node);
        // The trait that had a method for the operation is told that it is gone.
        let reached = Operation { service: operation.service.or(earlier.service), ..*operation };
        changes.site(&site, &comparison.sites, &reached);
    }
    let kept: BTreeSet<&str> = new.operations.iter().map(|operation| operation.name).collect();
    for operation in old.operations.iter().filter(|operation| !kept.contains(operation.name)) {
        changes.add("operation was removed", operation.affected());
    }
    let outside = comparison.operation(old.outside, new.outside);
    changes.all.extend(outside.notes.into_iter().map(|note| Change { affected: Vec::new(), note }));
    changes.all
}

impl Operation<'_> {
    fn affected(&self) -> Affected {
        let service = self.service.map(str::to_owned);
        Affected { operation: self.name.to_owned(), service, ways: BTreeSet::new() }
    }
}

/// Changes by their text, in the order in which they are found.
#[derive(Debug, Default)]
struct Changes {
    all: Vec<Change>,
    known: BTreeMap<Note, usize>,
}

impl Changes {
    fn add(&mut self, text: &str, affected: Affected) {
        self.note(&Note { text: text.to_owned(), is_in_schema: false }, affected);
    }

    fn note(&mut self, note: &Note, affected: Affected) {
        if let Some(change) = self.known.get(note).and_then(|at| self.all.get_mut(*at)) {
            change.affected.push(affected);
            return;
        }
        self.known.insert(note.clone(), self.all.len());
        self.all.push(Change { affected: vec![affected], note: note.clone() });
    }

    /// Adds the differences of an operation and of every component that it reaches.
    fn site(&mut self, site: &Site, sites: &[Site], operation: &Operation<'_>) {
        let mut found: BTreeMap<&Note, BTreeSet<Way>> = site.notes.iter().map(|note| (note, BTreeSet::new())).collect();
        let mut reached: BTreeSet<(Way, usize)> = BTreeSet::new();
        let mut open: Vec<(Way, usize)> =
            site.inner.iter().map(|(way, at)| (way.unwrap_or(Way::Inside), *at)).collect();
        while let Some((way, at)) = open.pop() {
            let Some(site) = sites.get(at).filter(|_| reached.insert((way, at))) else { continue };
            for note in &site.notes {
                found.entry(note).or_default().insert(way);
            }
            open.extend(site.inner.iter().map(|(_, at)| (way, *at)));
        }
        if found.is_empty() {
            found.extend(site.dependent.iter().map(|note| (note, BTreeSet::new())));
        }
        for (note, ways) in found {
            self.note(note, Affected { ways, ..operation.affected() });
        }
    }
}

impl Change {
    /// The change as one trait sees it: only the operations of this tag are named. `None` where it reaches none of
    /// them.
    #[must_use]
    pub fn of_service(&self, service: &str) -> Option<Self> {
        let own = self.affected.iter().filter(|affected| affected.service.as_deref() == Some(service));
        let affected: Vec<Affected> = own.cloned().collect();
        (!affected.is_empty()).then(|| Self { affected, note: self.note.clone() })
    }
}

/// The differences of something that takes the place of an operation in sentences.
pub(super) fn of_subject(name: &str, site: Site) -> impl Iterator<Item = Change> {
    let affected = Affected { operation: name.to_owned(), service: None, ways: BTreeSet::new() };
    site.notes.into_iter().map(move |note| Change { affected: vec![affected.clone()], note })
}

/// The number of operations that a sentence names.
const NAMED: usize = 3;

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.affected.iter().take(NAMED).map(|affected| affected.operation.as_str()).collect();
        match self.affected.len().saturating_sub(NAMED) {
            0 if names.is_empty() => f.write_str("outside any operation: ")?,
            0 => write!(f, "{}: ", names.join(", "))?,
            more => write!(f, "{} and {more} more: ", names.join(", "))?,
        }
        if self.note.is_in_schema {
            let ways: BTreeSet<Way> = self.affected.iter().flat_map(|affected| affected.ways.iter().copied()).collect();
            f.write_str(match (ways.contains(&Way::Request), ways.contains(&Way::Response)) {
                (true, true) => "request and response ",
                (true, false) => "request ",
                (false, true) => "response ",
                (false, false) => "",
            })?;
        }
        f.write_str(&self.note.text)
    }
}
