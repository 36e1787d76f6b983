//! The differences between the facts of two nodes, and their sentences.
//!
//! These sentences double as sort keys, and the order of changes can affect their IDs. To change
//! what's displayed, see `labels`.

use std::collections::BTreeSet;

use super::graph::{Fact, Facts};
use super::topic::Topic;
use crate::constraints::Keyword;

/// The order of variants changed.
pub(super) const VARIANTS_MOVED: &str = "order of the variants changed (the first match wins)";

/// Follows the sentence of a change that breaks a party only because variants overlap.
pub(super) const BY_OVERLAP: &str =
    "; the `oneOf` variants overlap, so this changes which values match exactly one";

/// The value of [`Topic::Authentication`] for the alternative `{}`. Ids depend on this text.
pub(super) const NO_CREDENTIALS: &str = "none";

/// A value is cut behind this many characters, a list of values behind this many values.
const LONGEST: usize = 80;
const MOST: usize = 8;

/// A difference in one fact. A fact that gains some values and loses others has two.
#[derive(Debug, Clone)]
pub(super) struct Difference {
    pub topic: Topic,
    pub verb: Verb,
    /// The values that were removed or replaced.
    pub old: Vec<String>,
    /// The values that were added, or that replace the old ones.
    pub new: Vec<String>,
    pub text: Wording,
}

/// The words for a difference, by the way in which they follow the name of its place.
#[derive(Debug, Clone)]
pub(super) enum Wording {
    /// "is now required"
    State(String),
    /// "was added"
    Predicate(String),
    /// "maximum length changed from 60 to 40", which has a subject of its own.
    Clause(String),
}

impl Wording {
    pub(super) fn as_str(&self) -> &str {
        let (Self::State(text) | Self::Predicate(text) | Self::Clause(text)) = self;
        text
    }

    /// Builds a sentence that starts with `place`, which may be empty.
    pub(super) fn after(&self, place: &str) -> String {
        let separator = match self {
            _ if place.is_empty() => "",
            Self::State(_) | Self::Predicate(_) => " ",
            Self::Clause(_) => ": ",
        };
        format!("{place}{separator}{}", self.as_str())
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Added,
    Removed,
    Changed,
}

impl std::fmt::Display for Verb {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Added => "added",
            Self::Removed => "removed",
            Self::Changed => "changed",
        })
    }
}

/// Describes the differing facts of two nodes.
pub(super) fn differences(old: &Facts, new: &Facts) -> Vec<Difference> {
    let topics: BTreeSet<_> = old.keys().chain(new.keys()).collect();
    let mut all = Vec::new();
    for topic in topics {
        match (old.get(topic), new.get(topic)) {
            (Some(before), Some(after)) if before != after => {
                all.extend(changes(topic, before, after));
            }
            (None, Some(after)) => all.extend(whole(topic, after, Verb::Added)),
            (Some(before), None) => all.extend(whole(topic, before, Verb::Removed)),
            _ => {}
        }
    }
    all
}

/// Dependent facts that only one of two nodes has.
pub(super) fn dependent(old: &Facts, new: &Facts) -> Vec<Difference> {
    let only = |facts: &Facts, others: &Facts, verb: Verb| -> Vec<Difference> {
        let facts = facts.iter().filter(|(topic, _)| !others.contains_key(*topic));
        let facts = facts.filter_map(|(topic, fact)| match fact {
            Fact::Dependent(value) => Some(one_sided(
                topic,
                verb,
                &[value],
                Wording::Clause(format!("{topic} was {verb}: {value}")),
            )),
            _ => None,
        });
        let mut facts: Vec<Difference> = facts.collect();
        facts.sort_by_cached_key(|fact| fact.topic.to_string());
        facts
    };
    [only(old, new, Verb::Removed), only(new, old, Verb::Added)].concat()
}

/// Describes the difference of a fact that both nodes have.
pub(super) fn changes(topic: &Topic, before: &Fact, after: &Fact) -> Vec<Difference> {
    let changed = |text: String| {
        let old = owned(&before.texts());
        let new = owned(&after.texts());
        let text = Wording::Clause(text);
        vec![Difference { topic: topic.clone(), verb: Verb::Changed, old, new, text }]
    };
    match (before, after) {
        (Fact::Order(before), Fact::Order(after)) => {
            let (before, after) = (common(before, after), common(after, before));
            if before == after {
                Vec::new()
            } else {
                changed(format!("order of {topic} changed to {}", after.join(", ")))
            }
        }
        (
            Fact::Values(before) | Fact::Allowed(before),
            Fact::Values(after) | Fact::Allowed(after),
        ) if before.len() > 1 || after.len() > 1 => {
            let come = listed(topic, &only_in(after, before), Verb::Added);
            let gone = listed(topic, &only_in(before, after), Verb::Removed);
            come.into_iter().chain(gone).map(with_need_of_credentials).collect()
        }
        (Fact::Dependent(before), Fact::Dependent(after)) => {
            changed(format!("{topic} changed from {before} to {after}"))
        }
        _ => match (before.texts().as_slice(), after.texts().as_slice()) {
            ([before], [after]) => {
                changed(format!("{topic} changed from {} to {}", cut(before), cut(after)))
            }
            _ => changed(format!("{topic} changed")),
        },
    }
}

/// Describes a fact that only one node has.
fn whole(topic: &Topic, fact: &Fact, verb: Verb) -> Option<Difference> {
    let values = fact.texts();
    let time = if verb == Verb::Added { "now" } else { "no longer" };
    match fact {
        // `int64` equals no format, so "was removed" would mislead where it replaces `int32`.
        Fact::Values(_) if *topic == Topic::Keyword(Keyword::Format) && values == ["int32"] => {
            Some(one_sided(
                topic,
                verb,
                &values,
                Wording::State(format!("is {time} limited to int32")),
            ))
        }
        Fact::Values(_) if *topic == Topic::STRING_ENCODING => {
            let text = format!("strings are {time} encoded as {}", list(&values));
            Some(one_sided(topic, verb, &values, Wording::Clause(text)))
        }
        Fact::Values(_) | Fact::Spelled(_) => listed(topic, &values, verb),
        Fact::State => {
            Some(one_sided(topic, verb, &[], Wording::State(format!("is {time} {topic}"))))
        }
        Fact::Allowed(_) => Some(one_sided(
            topic,
            verb,
            &values,
            Wording::State(format!("is {time} limited to {}", list(&values))),
        )),
        Fact::Order(_) | Fact::Dependent(_) => None,
    }
}

fn listed(topic: &Topic, values: &[&str], verb: Verb) -> Option<Difference> {
    let (noun, were) = match values.len() {
        0 | 1 => (topic.to_string(), "was"),
        _ if *topic == Topic::ENUM => (format!("{topic}s"), "were"),
        _ => (topic.to_string(), "were"),
    };
    let text = Wording::Clause(format!("{noun} {} {were} {verb}", list(values)));
    (!values.is_empty()).then(|| one_sided(topic, verb, values, text))
}

/// Rewords a change of the alternatives in `security` that adds or removes `{}`.
fn with_need_of_credentials(difference: Difference) -> Difference {
    let Difference { topic, verb, old, new, .. } = &difference;
    let (none, others): (Vec<&str>, Vec<&str>) =
        old.iter().chain(new).map(String::as_str).partition(|value| *value == NO_CREDENTIALS);
    if *topic != Topic::Authentication || none.is_empty() {
        return difference;
    }

    let need = if *verb == Verb::Added { "optional" } else { "required" };
    let rest = listed(topic, &others, *verb).map(|rest| format!(", and {}", rest.text.as_str()));
    let text = format!("credentials are now {need}{}", rest.unwrap_or_default());
    Difference { text: Wording::Clause(text), ..difference }
}

fn one_sided(topic: &Topic, verb: Verb, values: &[&str], text: Wording) -> Difference {
    let (old, new) =
        if verb == Verb::Added { (Vec::new(), owned(values)) } else { (owned(values), Vec::new()) };
    Difference { topic: topic.clone(), verb, old, new, text }
}

fn only_in<'v>(values: &'v BTreeSet<String>, others: &'v BTreeSet<String>) -> Vec<&'v str> {
    values.difference(others).map(String::as_str).collect()
}

fn common<'v>(list: &'v [String], other: &[String]) -> Vec<&'v str> {
    let other: BTreeSet<&String> = other.iter().collect();
    list.iter().filter(|element| other.contains(element)).map(String::as_str).collect()
}

fn owned(values: &[&str]) -> Vec<String> {
    values.iter().copied().map(str::to_owned).collect()
}

/// `"up", "down" and 12 more`
pub(super) fn list(values: &[&str]) -> String {
    let shown = values.iter().take(MOST).map(|value| cut(value)).collect::<Vec<_>>().join(", ");
    if values.len() > MOST { format!("{shown} and {} more", values.len() - MOST) } else { shown }
}

fn cut(value: &str) -> String {
    match value.char_indices().nth(LONGEST) {
        Some((end, _)) => {
            // Reports rely on pairs of backticks.
            let quote = if value.starts_with('`') { "`" } else { "" };
            format!("{}…{quote}", value.get(..end).unwrap_or_default())
        }
        None => value.to_owned(),
    }
}
