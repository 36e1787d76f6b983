//! Reports the edits that the comparison of two models doesn't show.
//!
//! Both versions are compared value by value, as their authors wrote them. What becomes of a
//! difference depends on its [`Treatment`]:
//!
//! - If lowering never reached the value, the change is assumed to be breaking.
//! - If lowering ignores the keyword, the change is listed as not compared.
//! - If lowering reads the keyword, it may still ignore it in this context. So the change is listed
//!   too, unless its operation has a reported change, or the edit is another way to say the same
//!   thing: it's one of several edits, and its keyword is [`RESPELLED`].

use std::collections::{HashMap, HashSet};

use counterpart_diagnostic::Span;
use counterpart_model::{Treatment, WrittenDocument, WrittenEntry, WrittenValue};

use super::{Document, rules};
use crate::verdict::{Change, NotCompared, Position, Report, Scope, Side};

/// Keywords that wrap a schema, so that adding or removing one moves all of the others.
const WRAPPERS: &[&str] = &["allOf", "anyOf", "oneOf"];

/// Keywords that the models cover, and whose meaning can also be written with other keywords, in
/// another place, or in another file.
const RESPELLED: &[&str] = &[
    "$defs",
    "$ref",
    "components",
    "const",
    "contentEncoding",
    "contentMediaType",
    "definitions",
    "encoding",
    "enum",
    "exclusiveMaximum",
    "exclusiveMinimum",
    "explode",
    "format",
    "mapping",
    "maximum",
    "minimum",
    "nullable",
    "parameters",
    "required",
    "security",
    "servers",
    "style",
    "type",
    "webhooks",
    "x-ms-paths",
    "x-webhooks",
];

/// An entry in the old and the new version. It's missing from at most one.
#[derive(Clone, Copy)]
struct Pair<'d> {
    entries: [Option<&'d WrittenEntry>; 2],
    /// The index of the pair that contains it. `None` at the top level.
    parent: Option<usize>,
    treatment: Treatment,
    is_item: bool,
}

impl<'d> Pair<'d> {
    fn edit(&self) -> Edit {
        match self.entries {
            [None, _] => Edit::Added,
            [_, None] => Edit::Removed,
            _ => Edit::Changed,
        }
    }

    fn latest(&self) -> &'d WrittenEntry {
        self.entries[1].or(self.entries[0]).expect("one version has the entry")
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Edit {
    Added,
    Removed,
    Changed,
}

struct Comparison<'d> {
    documents: [&'d WrittenDocument; 2],
    /// The name and path of each operation, by its position.
    operations: HashMap<Span, (&'d str, &'d str)>,
    /// The objects and arrays that both versions have.
    common: Vec<Pair<'d>>,
    differences: Vec<Pair<'d>>,
}

/// Adds to a finished report what it doesn't cover.
pub(super) fn add(report: &mut Report, versions: [Document<'_>; 2]) {
    let swagger = versions.map(|version| version.remainder.swagger.as_ref());
    let written = versions.map(|version| version.remainder.written.as_ref());
    let (([Some(old), Some(new)], _) | (_, [Some(old), Some(new)])) = (swagger, written) else {
        return;
    };

    let mut operations = HashMap::new();
    for Document { contract, remainder } in versions {
        let generated = contract.all_operations();
        operations
            .extend(generated.map(|one| (one.origin.span, (&*one.names.wire, &*one.path.text))));
        let skipped = remainder.skipped.iter();
        operations.extend(skipped.map(|one| (one.content.span, (&*one.name, &*one.path))));
    }
    let mut comparison = Comparison {
        documents: [old, new],
        operations,
        common: Vec::new(),
        differences: Vec::new(),
    };
    comparison.run();

    let mut ids = HashSet::new();
    let mut places = HashSet::new();
    for difference in comparison.unexplained(report) {
        let side = if difference.edit() == Edit::Removed { Side::Old } else { Side::New };
        let position = Position { side, span: difference.latest().span };
        let sentence = comparison.sentence(difference);
        let is_harmless = difference.edit() == Edit::Added && difference.latest().is_optional;
        if difference.treatment == Treatment::Unreached && !is_harmless {
            let change = comparison.change(difference, &sentence).at(side, position.span);
            report.changes.extend(ids.insert(change.id()).then_some(change));
        } else if places.insert((position.span, sentence.clone())) {
            report.not_compared.push(NotCompared { sentence, position: Some(position) });
            report.has_uncompared_changes = true;
        }
    }
}

impl<'d> Comparison<'d> {
    fn values(&self, pair: &Pair<'d>) -> [Option<&'d WrittenValue>; 2] {
        [0, 1].map(|side| self.documents[side].values.get(pair.entries[side]?.value))
    }

    fn run(&mut self) {
        let mut seen = HashSet::new();
        let roots = self.documents.map(|document| document.values.first());
        let mut waiting = vec![(roots, None, Treatment::Read)];
        while let Some((values, parent, inherited)) = waiting.pop() {
            let [Some(old), Some(new)] = values else { continue };
            for entries in paired(old, new) {
                let own = entries.iter().flatten().map(|entry| entry.treatment).max();
                let treatment = match own {
                    Some(Treatment::UsedElsewhere) | None => continue,
                    Some(own) if inherited == Treatment::Read => own,
                    Some(_) => inherited,
                };
                let pair = Pair { entries, parent, treatment, is_item: new.is_array };
                if !seen.insert((entries.map(|entry| entry.map(|one| one.value)), treatment))
                    && pair.edit() == Edit::Changed
                {
                    continue;
                }

                match self.values(&pair) {
                    [Some(old), Some(new)] if old.hash == new.hash && !has_other_file(old, new) => {
                        if old.hash.is_none() {
                            waiting.push((
                                [Some(old), Some(new)],
                                Some(self.common.len()),
                                treatment,
                            ));
                            self.common.push(pair);
                        }
                    }
                    _ => self.differences.push(pair),
                }
            }
        }
        self.differences.sort_by_key(|pair| pair.latest().span);
    }

    /// Returns a pair followed by the pairs that contain it.
    fn outwards(&self, pair: Pair<'d>) -> impl Iterator<Item = Pair<'d>> {
        std::iter::successors(Some(pair), |inner| self.common.get(inner.parent?).copied())
    }

    fn spans(&self, pair: Pair<'d>) -> impl Iterator<Item = Span> {
        let values = self.values(&pair).into_iter().flatten().map(|value| value.span);
        pair.entries.into_iter().flatten().map(|entry| entry.span).chain(values)
    }

    /// Returns the operation around a difference, or all operations of the path item around it.
    fn operations(&self, difference: Pair<'d>) -> Vec<(&'d str, &'d str)> {
        for pair in self.outwards(difference) {
            let own = self.spans(pair).find_map(|span| self.operations.get(&span));
            let mut found = Vec::from_iter(own.copied());
            for (value, document) in self.values(&pair).into_iter().zip(self.documents) {
                let entries =
                    value.filter(|_| own.is_none()).into_iter().flat_map(|one| &one.entries);
                let spans =
                    entries.filter_map(|entry| Some(document.values.get(entry.value)?.span));
                found.extend(spans.filter_map(|span| self.operations.get(&span)));
            }
            if !found.is_empty() {
                found.sort_unstable();
                found.dedup();
                return found;
            }
        }
        Vec::new()
    }

    /// Returns the differences that no change in the report accounts for.
    fn unexplained(&self, report: &Report) -> Vec<Pair<'d>> {
        let changes =
            || report.changes.iter().flat_map(|change| change.uses.iter().chain([change]));
        let span = |change: &Change| Some(change.position?.span);
        let positions: HashSet<Span> = changes().filter_map(span).collect();
        let unjudged = changes().filter(|change| change.rule.id == rules::NOT_JUDGED.id);
        let unjudged: HashSet<Span> = unjudged.filter_map(span).collect();
        let names: HashSet<&str> =
            changes().flat_map(|one| &one.operations).map(|one| &**one).collect();

        let is_explained = |difference: &Pair<'d>| {
            let mut spans = self.outwards(*difference).flat_map(|pair| self.spans(pair));
            if difference.treatment != Treatment::Read {
                return spans.any(|span| unjudged.contains(&span))
                    || (difference.edit() != Edit::Changed
                        && self.spans(*difference).any(|span| positions.contains(&span)));
            }
            let operations = self.operations(*difference);
            spans.any(|span| positions.contains(&span))
                || operations.iter().any(|(name, _)| names.contains(name))
                || (operations.is_empty() && !report.changes.is_empty())
        };
        let mut differences = self.differences.clone();
        differences.retain(|difference| !is_explained(difference));

        // `nullable` becomes part of `type`, and a parameter moves from a path to its operations.
        let read = differences.iter().filter(|pair| pair.treatment == Treatment::Read);
        let edits: HashSet<_> = read.map(|pair| (pair.parent, pair.edit())).collect();
        let has = |edit| edits.iter().any(|(_, other)| *other == edit);
        let has_moves = has(Edit::Added) && has(Edit::Removed);
        let wrappers = differences.iter().filter(|pair| WRAPPERS.contains(&&*pair.latest().key));
        let wrapped: HashSet<_> = wrappers.map(|pair| pair.parent).collect();

        let is_respelled = |pair: &Pair<'d>| {
            let WrittenEntry { key, is_keyword, is_optional, .. } = pair.latest();
            let is_fixed = *is_keyword && !is_optional && !RESPELLED.contains(&key.as_str());
            if is_fixed && !wrapped.contains(&pair.parent) {
                return false;
            }
            let kinds = [Edit::Added, Edit::Removed, Edit::Changed].into_iter();
            self.documents[0].notation != self.documents[1].notation
                || kinds.filter(|edit| edits.contains(&(pair.parent, *edit))).count() > 1
                || (has_moves && pair.edit() != Edit::Changed)
        };
        differences.retain(|pair| pair.treatment != Treatment::Read || !is_respelled(pair));
        differences
    }

    /// Returns a sentence such as "`schema.discriminator.defaultMapping` was removed".
    fn sentence(&self, difference: Pair<'d>) -> String {
        let keys = self.outwards(difference).filter(|pair| !pair.is_item).take(3);
        let mut keys: Vec<&str> = keys.map(|pair| &*pair.latest().key).collect();
        keys.reverse();
        let subject = if difference.is_item { "an item of " } else { "" };
        let verb = match difference.edit() {
            Edit::Added => "was added",
            Edit::Removed => "was removed",
            Edit::Changed => "changed",
        };
        format!("{subject}`{}` {verb}", keys.join("."))
    }

    fn change(&self, difference: Pair<'d>, sentence: &str) -> Change {
        let mut keys: Vec<&str> =
            self.outwards(difference).map(|pair| &*pair.latest().key).collect();
        keys.reverse();
        let sentence = format!("{sentence} behind an ignored reference or in a skipped operation");
        let [old, new] = self
            .values(&difference)
            .map(|value| value.map_or_default(|value| value.hash.unwrap_or_default().to_string()));

        let operations = self.operations(difference);
        let mut change = Change::new(&rules::NOT_JUDGED, keys.join(", "), sentence)
            .values(old, new)
            .operations(operations.iter().map(|(name, _)| *name));
        let paths = operations.iter().map(|(_, path)| Some((*path).to_owned()));
        change.scopes = paths.map(|path| Scope { path, ..Scope::default() }).collect();
        change
    }
}

/// Pairs entries by their keys, and then the remaining items of an array by their order.
fn paired<'d>(old: &'d WrittenValue, new: &'d WrittenValue) -> Vec<[Option<&'d WrittenEntry>; 2]> {
    let mut by_key: HashMap<&str, Vec<usize>> = HashMap::new();
    for (index, entry) in new.entries.iter().enumerate().rev() {
        by_key.entry(&entry.key).or_default().push(index);
    }

    let mut rest: Vec<Option<&WrittenEntry>> = new.entries.iter().map(Some).collect();
    let mut take = |key: &str| rest.get_mut(by_key.get_mut(key)?.pop()?)?.take();
    let mut pairs: Vec<_> =
        old.entries.iter().map(|entry| [Some(entry), take(&entry.key)]).collect();

    let mut added = rest.into_iter().flatten();
    for [_, partner] in pairs.iter_mut().filter(|[_, partner]| new.is_array && partner.is_none()) {
        *partner = added.next();
    }
    pairs.extend(added.map(|entry| [None, Some(entry)]));
    pairs
}

/// Returns true if both values refer to a data file, and its content differs.
fn has_other_file(old: &WrittenValue, new: &WrittenValue) -> bool {
    old.file_hash.zip(new.file_hash).is_some_and(|(old, new)| old != new)
}
