//! The values from which the id of a change is computed, next to its rule and its place.
//!
//! Users store ids, so **no text in this file may change**. The texts look like sentences, since
//! the first ids were digests of those, but nobody sees them. They include the keys of places and
//! [topics](Topic), which reports display through `labels`.

use super::super::graph::{Component, Graph, Node, NodeId, Part};
use super::super::note::{Edit, Note};
use super::super::topic::Topic;
use super::super::words::Verb;

/// A list has at most this many entries, and an entry this many characters.
const LISTED: usize = 8;
const LONGEST: usize = 80;

/// A change of an operation or a webhook as a whole.
#[derive(Clone, Copy)]
pub(super) enum WholeEdit<'e> {
    Added,
    Removed,
    /// From one trait to another.
    Moved(&'e str, &'e str),
}

pub(super) fn of_operation(edit: WholeEdit<'_>) -> String {
    match edit {
        WholeEdit::Added => "operation was added".to_owned(),
        WholeEdit::Removed => "operation was removed".to_owned(),
        WholeEdit::Moved(from, to) => format!("operation moved from `{from}` to `{to}`"),
    }
}

pub(super) fn of_webhook(edit: WholeEdit<'_>) -> String {
    match edit {
        WholeEdit::Added => "webhook was added".to_owned(),
        WholeEdit::Removed => "webhook was removed".to_owned(),
        WholeEdit::Moved(..) => of_operation(edit),
    }
}

/// Distinguishes a difference from others with the same rule and place.
pub(super) fn of_note(graph: &Graph, note: &Note) -> Option<String> {
    let (joint, text) = match &note.edit {
        Edit::Fact(fact) | Edit::Remark(fact) => {
            let [before, after] = note.nodes.map(|node| graph.node(node));
            let mut old = joined(before, &fact.topic, &fact.old);
            let mut new = joined(after, &fact.topic, &fact.new);
            // Releases that rounded limits saw no change here, so no stored ID depends on this.
            if old == new {
                (old, new) = (fact.old.join("\0"), fact.new.join("\0"));
            }
            let parts = [fact.topic.to_string(), old, new];
            return Some(parts.join("\n"));
        }
        Edit::Part { part: Part::OneOf | Part::AnyOf(_), node, verb } => {
            (": ", format!("variant {} was {}", label(graph, *node), participle(*verb)))
        }
        Edit::Part { part: Part::Schema, node, verb } => {
            let label = label(graph, *node);
            (": ", format!("schema {label} was {} as a condition", participle(*verb)))
        }
        Edit::Replaced => (": ", replacement(note.nodes.map(|node| graph.node(node)))),
        Edit::Codes { problems, verb, .. } => (" ", codes(graph, problems, *verb)),
        Edit::Part { .. } | Edit::Condition(_) | Edit::VariantsMoved | Edit::Unknown => {
            return None;
        }
    };

    let place = note.location.place.key();
    Some(if place.is_empty() { text } else { format!("{place}{joint}{text}") })
}

/// Joins a fact's values, in the form that they had when IDs were first released.
fn joined(node: &Node, topic: &Topic, values: &[String]) -> String {
    let texts = values.iter().map(|value| {
        let replaced = node.id_texts.iter().find(|(shown, _)| shown == value);
        replaced.map_or(value.as_str(), |(_, text)| text.as_str())
    });
    let mut texts: Vec<&str> = texts.collect();
    // Hashes decide the order of these.
    if *topic == Topic::Unenforced {
        texts.sort_unstable();
    }
    texts.join("\0")
}

/// The component that a node is or holds, or else the type of its schema.
fn label(graph: &Graph, holder: NodeId) -> String {
    let holder = graph.node(holder);
    let schema = holder.first(&Part::Schema).map(|schema| graph.node(schema));
    if let Some(component) = holder.name.as_ref().or_else(|| schema?.name.as_ref()) {
        return format!("`{}`", component.name());
    }

    match schema.map(|schema| schema.texts(Topic::TYPE)) {
        Some(types) if !types.is_empty() => format!("of type {}", types.join(" and ")),
        _ => "of type any value".to_owned(),
    }
}

fn replacement(schemas: [&Node; 2]) -> String {
    let [before, after] = schemas.map(|schema| schema.texts(Topic::TYPE));
    if before == after {
        let [from, to] = schemas.map(|schema| schema.name.as_ref().map_or("", Component::name));
        return format!("type changed from `{from}` to `{to}`");
    }
    if let ([from], [to]) = (before.as_slice(), after.as_slice()) {
        return format!("type changed from {from} to {to}");
    }

    let mut clauses = Vec::new();
    for (own, other, verb) in [(&after, &before, Verb::Added), (&before, &after, Verb::Removed)] {
        let types: Vec<&str> = own.iter().copied().filter(|ty| !other.contains(ty)).collect();
        if !types.is_empty() {
            let were = if types.len() == 1 { "was" } else { "were" };
            clauses.push(format!("type {} {were} {}", types.join(", "), participle(verb)));
        }
    }
    clauses.join(", ")
}

fn codes(graph: &Graph, problems: &[NodeId], verb: Verb) -> String {
    let names = problems.iter().filter_map(|problem| graph.node(*problem).name.as_ref());
    let names: Vec<String> = names.map(|code| quoted(code.name())).collect();
    let mut list = names.get(..LISTED).unwrap_or(&names).join(", ");
    if names.len() > LISTED {
        list = format!("{list} and {} more", names.len() - LISTED);
    }

    let time = if verb == Verb::Added { "now" } else { "no longer" };
    format!("{time} has the {} {list}", if problems.len() > 1 { "codes" } else { "code" })
}

fn quoted(name: &str) -> String {
    let whole = format!("`{name}`");
    if whole.chars().count() <= LONGEST {
        return whole;
    }
    whole.chars().take(LONGEST).chain("…`".chars()).collect()
}

fn participle(verb: Verb) -> &'static str {
    match verb {
        Verb::Added => "added",
        Verb::Removed => "removed",
        Verb::Changed => "changed",
    }
}
