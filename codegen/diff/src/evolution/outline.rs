//! Comparison of contracts that have only types, such as CustomResourceDefinitions.
//!
//! Their reader lists what has a meaning in an [`Outline`], and gets the same sentences as for
//! other contracts.

use std::collections::{BTreeMap, BTreeSet};

use super::compare::Comparison;
use super::graph::{Fact, Graph, Node, NodeId, Part};
use super::topic::Topic;
use super::{Change, diff};

/// The meaning of a part of a contract.
#[derive(Debug, Clone, Default)]
pub struct Outline {
    /// Values by the words that name them: "maximum length". Parts whose "type" differs are not
    /// compared further.
    pub facts: Vec<(&'static str, String)>,
    /// Words that continue "is now": "required".
    pub states: Vec<&'static str>,
    /// The only values that are allowed.
    pub allowed: Option<BTreeSet<String>>,
    pub parts: Vec<(Step, Outline)>,
}

/// The way from an outline to a part of it.
#[derive(Debug, Clone)]
pub enum Step {
    /// "version `v1`"
    Section(String),
    Property(String),
    /// Properties that the schema does not name.
    Others,
    Items,
    /// A keyword such as `oneOf`, in which differences are not told apart.
    Condition(&'static str),
}

/// Compares outlines of the same name. A missing one counts as empty. Each sentence begins with the
/// name.
pub fn changes(old: &BTreeMap<&str, Outline>, new: &BTreeMap<&str, Outline>) -> Vec<Change> {
    let names: BTreeSet<&str> = old.keys().chain(new.keys()).copied().collect();
    let mut graph = Graph::default();
    let empty = Outline::default();
    let roots = |name| [old, new].map(|side| add(side.get(name).unwrap_or(&empty), &mut graph));
    let roots: Vec<[NodeId; 2]> = names.iter().copied().map(roots).collect();
    let mut comparison = Comparison::new(&graph, BTreeSet::new());
    let sites = names
        .into_iter()
        .zip(roots)
        .map(|(name, [old, new])| (name, comparison.operation(old, new)));
    sites.flat_map(|(name, site)| diff::of_subject(name, site)).collect()
}

/// An outline gets no verdicts, but two of its topics shape the sentences.
fn topic(words: &'static str) -> Topic {
    [Topic::TYPE, Topic::Required]
        .into_iter()
        .find(|topic| topic.to_string() == words)
        .unwrap_or(words.into())
}

fn add(outline: &Outline, graph: &mut Graph) -> NodeId {
    let Outline { facts, states, allowed, parts } = outline;
    let mut node = Node::default();
    facts.iter().for_each(|(words, value)| node.value(topic(words), Some(value)));
    states.iter().for_each(|state| node.state(topic(state), true));
    if let Some(allowed) = allowed {
        node.fact(Topic::ENUM, Fact::Allowed(allowed.clone()));
    }
    for (step, inner) in parts {
        let part = match step {
            Step::Section(words) => Part::Section(words.clone()),
            Step::Property(name) => Part::Property(name.clone()),
            Step::Others => Part::Others,
            Step::Items => Part::Items,
            Step::Condition(keyword) => Part::Condition(keyword),
        };
        node.part(part, add(inner, graph));
    }
    graph.add(node)
}
