//! Collects verdicts into a report, with one change for all operations that share it.

use std::collections::{BTreeSet, HashMap, HashSet};

use counterpart_diagnostic::Span;
use counterpart_model::{Literal, Remainder};

use super::super::data::Kind;
use super::super::graph::{Fact, Graph, Node, Part, Role};
use super::super::meaning::Operation;
use super::super::note::{Edit, Flow, Note, Sentence, Way};
use super::super::topic::Topic;
use super::super::words::{BY_OVERLAP, Verb};
use super::case::Ruling;
use super::id::{self, WholeEdit};
use super::listed::{self, ListedChange};
use super::rules;
use crate::verdict::{
    Change, Context, Narrowing, NotCompared, Position, Report, Rule, Scope, Side, Start, Waypoint,
};

/// An operation that a change reaches.
pub(super) struct Subject<'s> {
    name: &'s str,
    /// `POST /pets/{}`. It has no names that can change without an effect on requests.
    route: String,
    /// The method and the path as the document spells it, or the name of a webhook.
    title: String,
    origin: Option<Span>,
    is_webhook: bool,
    /// The indices in both contracts. `None` for webhooks, and unless both versions have the
    /// operation.
    indices: Option<[usize; 2]>,
    scope: Scope,
}

impl<'s> Subject<'s> {
    pub(super) fn new(
        graph: &Graph,
        operation: &Operation<'s>,
        indices: Option<[usize; 2]>,
        scope: Scope,
    ) -> Self {
        let node = graph.node(operation.node);
        let is_webhook = node.has(Topic::Webhook);
        let kind = if is_webhook { "webhook " } else { "" };
        let path = if let Some(Fact::Spelled(path)) = node.facts.get(&Topic::Path) {
            &*path.key
        } else {
            ""
        };
        let query = node.texts(Topic::FixedQuery).join("&").replace('`', "");
        let separator = if query.is_empty() { "" } else { "?" };
        let method = node.texts(Topic::Method).concat();
        let spelled = spelled_path(node);
        let route = format!("{kind}{method} {path}{separator}{query}");
        let title = if is_webhook {
            spelled.trim_start_matches('/').to_owned()
        } else {
            format!("{method} {spelled}{separator}{query}")
        };
        Self { name: operation.name, route, title, origin: node.origin, is_webhook, indices, scope }
    }
}

/// The scope of an operation. `old` is the remainder of the old version, so an added operation has
/// no sunset.
pub(super) fn scope(operation: &Node, old: &Remainder) -> Scope {
    Scope {
        path: (!operation.has(Topic::Webhook)).then(|| spelled_path(operation).to_owned()),
        package: None,
        sunset: operation.origin.and_then(|origin| old.details.get(&origin)?.sunset.clone()),
    }
}

/// `/pets/{id}`
fn spelled_path(operation: &Node) -> &str {
    let Some(Fact::Spelled(path)) = operation.facts.get(&Topic::Path) else { return "" };
    path.text.strip_prefix('`').and_then(|text| text.strip_suffix('`')).unwrap_or(&path.text)
}

#[derive(Default)]
pub(super) struct Findings {
    all: Vec<Finding>,
    by_key: HashMap<Key, usize>,
    /// A shortcut to `by_key` for notes that many operations reach, by their number, message and
    /// rule.
    by_note: HashMap<(usize, Message, &'static str), usize>,
}

/// The kind of message in which a difference is reached.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Message {
    way: Option<Way>,
    is_of_webhook: bool,
}

/// Differences with the same key are one change.
#[derive(PartialEq, Eq, Hash)]
struct Key {
    rule: &'static str,
    place: String,
    values: Option<String>,
    /// Separates equal edits of different operations. `None` if they usually have a common cause.
    position: Option<Span>,
}

struct Finding {
    change: Change,
    /// The routes of the operations, unless the place is a component.
    routes: Vec<String>,
    listed: Option<ListedChange>,
}

impl Findings {
    /// Adds a change of an operation as a whole.
    pub(super) fn add_whole(
        &mut self,
        rule: &'static Rule,
        subject: &Subject<'_>,
        side: Side,
        edit: WholeEdit<'_>,
    ) {
        let title = &subject.title;
        let (noun, values) = if subject.is_webhook {
            ("webhook", id::of_webhook(edit))
        } else {
            ("operation", id::of_operation(edit))
        };
        let sentence = match edit {
            WholeEdit::Added => format!("{noun} `{title}` was added"),
            WholeEdit::Removed => format!("{noun} `{title}` was removed"),
            WholeEdit::Moved(from, to) => {
                format!("operation `{title}` moved from `{from}` to `{to}`")
            }
        };

        let mut change = Change::new(rule, "", sentence).operations([subject.name]);
        change.position = subject.origin.map(|span| Position { side, span });
        change.values = Some(values);
        change.scopes.push(subject.scope.clone());
        let routes = vec![subject.route.clone()];
        self.all.push(Finding { change, routes, listed: None });
    }

    pub(super) fn add_note(
        &mut self,
        graph: &Graph,
        note: &Note,
        flow: Flow,
        ruling: Ruling,
        subject: Option<&Subject<'_>>,
    ) {
        let message = Message {
            way: flow.way,
            is_of_webhook: subject.is_some_and(|subject| subject.is_webhook),
        };
        let shortcut = (note.number, message, ruling.rule.id);
        let at = self
            .by_note
            .get(&shortcut)
            .copied()
            .unwrap_or_else(|| self.insert(graph, note, message, ruling));
        self.by_note.insert(shortcut, at);
        let Some(Finding { change, routes, .. }) = self.all.get_mut(at) else { return };
        change.breaks = change.breaks.and(ruling.breaks);
        if ruling.breaks.intersects(ruling.by_overlap) && !change.sentence.ends_with(BY_OVERLAP) {
            change.sentence += BY_OVERLAP;
        }
        let Some(subject) = subject else { return };
        change.is_now_public |= !subject.is_webhook && is_now_public(graph, note);
        if change.scopes.last() != Some(&subject.scope) {
            change.scopes.push(subject.scope.clone());
        }
        if change.operations.last().is_none_or(|last| last != subject.name) {
            change.operations.push(subject.name.to_owned());
            routes.extend((!note.location.place.is_shared()).then(|| subject.route.clone()));
        }
        if let Some(indices) = subject
            .indices
            .filter(|_| flow.way == Some(Way::Request) && ruling.breaks.hurts_callers())
        {
            change.narrowing = change.narrowing.take().or_else(|| narrowing(graph, note, ruling));
            let operations = change.narrowing.as_mut().map(|narrowing| &mut narrowing.operations);
            operations
                .filter(|all| all.last() != Some(&indices))
                .into_iter()
                .for_each(|all| all.push(indices));
        }
    }

    /// Returns the index of the finding for a note.
    fn insert(&mut self, graph: &Graph, note: &Note, message: Message, ruling: Ruling) -> usize {
        let rule = ruling.rule;
        let place = note.location.place.key().replace('`', "");
        // The same rule has the opposite verdict for a webhook, so that is a separate change.
        let is_of_webhook = message.is_of_webhook
            && ["request-", "response-"].iter().any(|start| rule.id.starts_with(start));
        let subject_of = |sentence: &Sentence| {
            let subject = match message.way.filter(|_| sentence.is_in_schema) {
                Some(Way::Request) if rule.id.starts_with("request-") => "request ",
                Some(Way::Response) if rule.id.starts_with("response-") => "response ",
                _ if sentence.lacks_subject => "operation ",
                _ => "",
            };
            let webhook = if is_of_webhook { "webhook " } else { "" };
            format!("{webhook}{subject}")
        };

        let mut change =
            Change::new(rule, place.clone(), subject_of(&note.sentence) + &note.sentence.text);
        (change.breaks, change.values, change.position) =
            (ruling.breaks, id::of_note(graph, note), position(note, note.location.origins));
        let words = note.sentence.key.strip_prefix(&note.location.place.key());
        change.edit_key = words.map(|words| format!("{}{words}", note.location.place.last_name()));
        if let Edit::Part { node, verb: Verb::Added, .. } = note.edit {
            let name = graph.node(node).remarks.get(&Topic::RustName);
            change.rust_name = name.map(|name| name.texts().concat());
        }
        change.context = context(graph, note);
        if is_of_webhook {
            change.values.get_or_insert_default().insert_str(0, "webhook\0");
        }
        let listed = note.location.listed_place.as_ref().zip(note.listed_sentence.as_ref());
        let listed = listed.map(|(place, sentence)| ListedChange {
            place: place.key().replace('`', ""),
            key: subject_of(sentence) + &sentence.key,
            sentence: subject_of(sentence) + &sentence.text,
            position: position(note, note.location.listed_origins).or(change.position),
        });

        let position =
            change.position.map(|position| position.span).filter(|_| !has_common_cause(note, rule));
        let key = Key { rule: rule.id, place, values: change.values.clone(), position };
        let at = *self.by_key.entry(key).or_insert_with(|| {
            self.all.push(Finding { change, routes: Vec::new(), listed });
            self.all.len() - 1
        });
        if let Some(finding) = self.all.get_mut(at) {
            finding.change.trails.push(trail(graph, note));
        }
        at
    }

    pub(super) fn into_report(self) -> Report {
        let mut report = Report::default();
        let mut ids = HashSet::new();
        let mut changes = Vec::new();
        for Finding { change, routes, listed } in self.all {
            let change = made_unique(with_routes(change, routes), &mut ids);
            if change.rule.id == rules::NOT_JUDGED.id {
                let sentence = format!("{}: changed in a way that can't be analyzed", change.place);
                report.not_compared.push(NotCompared { sentence, position: change.position });
            }
            changes.push((change, listed));
        }
        report.changes = listed::merge(changes);
        report
    }
}

/// Completes a change's place and values with the routes of its operations.
fn with_routes(mut change: Change, mut routes: Vec<String>) -> Change {
    routes.sort();
    match routes.as_slice() {
        [] if change.place.is_empty() => "document".clone_into(&mut change.place),
        [] => {}
        [route] if change.place.is_empty() => change.place.clone_from(route),
        [route] => change.place = format!("{route}, {}", change.place),
        // An accepted change must not cover the same edit of another operation.
        _ => {
            change.values =
                Some(format!("{}\0{}", change.values.unwrap_or_default(), routes.join("\0")));
            if change.place.is_empty() {
                "several operations".clone_into(&mut change.place);
            }
        }
    }
    let breaks = change.breaks;
    if breaks == change.rule.breaks { change } else { change.breaking(breaks) }
}

/// Gives a change an ID that isn't among `ids`, and adds it there. Operations can share a route,
/// and schemas of different files a name.
fn made_unique(mut change: Change, ids: &mut HashSet<String>) -> Change {
    let values = change.values.clone().unwrap_or_default();
    let mut count = ids.len();
    if ids.contains(&change.id()) {
        change.values = Some(format!("{values}\0{}", change.operations.join("\0")));
    }
    while !ids.insert(change.id()) {
        count += 1;
        change.values = Some(format!("{values}\0{count}"));
    }
    change
}

/// Returns true for differences that the document usually specifies once for many operations.
fn has_common_cause(note: &Note, rule: &Rule) -> bool {
    let rules = [&rules::SECURITY_TIGHTENED, &rules::SECURITY_RELAXED, &rules::REFUSAL_CHANGED];
    let is_about_errors = rule.id.starts_with("response-error-");
    note.location.place.is_shared()
        || is_about_errors
        || rules.iter().any(|other| other.id == rule.id)
}

/// Returns true for a change of `security` after which an operation needs no credentials.
fn is_now_public(graph: &Graph, note: &Note) -> bool {
    let is_public = |node| {
        matches!(&graph.node(node).role, Role::Operation { credentials }
            if credentials.iter().any(BTreeSet::is_empty))
    };
    matches!(&note.edit, Edit::Fact(fact) if fact.topic == Topic::Authentication)
        && note.nodes.map(is_public) == [false, true]
}

/// Returns the trail to a note's location, followed by its edit.
fn trail(graph: &Graph, note: &Note) -> Vec<Waypoint> {
    let mut trail = note.location.trail.clone();
    if let Edit::Part { part, node, .. } = &note.edit
        && (part.is_variant() || *part == Part::Schema)
        && let Some(last) = trail.last_mut()
    {
        let schema = graph.node(graph.node(*node).first(&Part::Schema).unwrap_or(*node));
        let key = format!("{part:?} {:?}", schema.texts(Topic::TYPE));
        *last = Waypoint { key: key.into(), ..schema.waypoint };
        // Merging files can change a variant's tag, so that only counts if there are several.
        let parts = note.nodes.iter().flat_map(|union| graph.node(*union).parts.values());
        last.has_name &= parts.filter(|variants| variants.contains(node)).count() == 1;
    }

    trail.push(Waypoint::new(match &note.edit {
        Edit::Fact(fact) | Edit::Remark(fact) => format!("{:?} {:?}", fact.topic, fact.verb),
        Edit::Part { verb, .. } => format!("{verb:?}"),
        other => format!("{:?}", std::mem::discriminant(other)),
    }));
    trail
}

fn context(graph: &Graph, note: &Note) -> Context {
    let [old, new] = note.nodes.map(|node| graph.node(node));
    let names: Vec<&Fact> = match &note.edit {
        Edit::Part { node, .. } => {
            let remarks = &graph.node(*node).remarks;
            remarks
                .get(&Topic::RustName)
                .or(remarks.get(&Topic::RUST_VARIANT))
                .into_iter()
                .collect()
        }
        Edit::Fact(fact) if fact.topic == Topic::ENUM => {
            let (schema, values) =
                if fact.old.is_empty() { (new, &fact.new) } else { (old, &fact.old) };
            values
                .iter()
                .filter_map(|value| schema.remarks.get(&Topic::rust_name_of(value)))
                .collect()
        }
        _ => Vec::new(),
    };

    Context {
        parent: note.nodes[1].0.to_string(),
        rust_names: names.iter().map(|name| name.texts().concat()).collect(),
        is_in_multipart: matches!(
            &note.location.start,
            Some(Start::Body(media)) if media.starts_with("multipart/")
        ),
        was_untyped: matches!(note.edit, Edit::Replaced)
            && old.texts(Topic::TYPE) == [Kind::Any.words()],
    }
}

fn position(note: &Note, [old, new]: [Option<Span>; 2]) -> Option<Position> {
    let old = old.map(|span| Position { side: Side::Old, span });
    let new = new.map(|span| Position { side: Side::New, span });
    if matches!(note.edit, Edit::Part { verb: Verb::Removed, .. }) { old } else { new.or(old) }
}

fn narrowing(graph: &Graph, note: &Note, ruling: Ruling) -> Option<Narrowing> {
    let value = match &note.edit {
        Edit::Fact(fact) if fact.topic == Topic::ENUM && fact.verb != Verb::Added => {
            fact.old.first().cloned()
        }
        Edit::Part { part, node, verb: Verb::Removed } if part.is_variant() => {
            variant_name(graph, part, graph.node(*node)).map(|name| Literal::String(name).to_json())
        }
        _ => None,
    };
    let start = note.location.start.clone()?;
    let path = note.location.path.clone();
    Some(Narrowing { operations: Vec::new(), start, path, keyword: ruling.keyword, value })
}

/// A variant's tag, or failing that its schema's name or type.
fn variant_name(graph: &Graph, part: &Part, variant: &Node) -> Option<String> {
    if let Part::Variant(tag) = part {
        return Some(tag.clone());
    }
    let schema = graph.node(variant.first(&Part::Schema)?);
    let name = schema.name.as_ref().map(|component| component.name().to_owned());
    Some(name.unwrap_or_else(|| schema.texts(Topic::TYPE).concat()))
}
