//! Keeps accepted IDs working when a project turns on `merge-files`.
//!
//! IDs depend on schema names, which merging can change. So both readings of the documents are
//! compared, and each merged change adopts the IDs of the unmerged changes for the same edit. The
//! same works for any other reading that an earlier release used.

use std::sync::Arc;

use counterpart_diagnostic::Span;

use super::{Change, Report};

impl Report {
    /// Makes each change answer to the IDs that it has unless the documents' files are merged.
    #[doc(hidden)]
    pub fn adopt_ids(&mut self, unmerged: &Self) {
        let is_matched = |other: &Change| self.changes.iter().any(|own| own.shares_trail(other));
        let unmatched: Vec<_> = unmerged.changes.iter().filter(|one| !is_matched(one)).collect();
        for change in &mut self.changes {
            let same = change.counterparts(&unmerged.changes, &unmatched);
            change.adopt_ids(&same, &unmerged.changes);
        }
    }

    /// Like [`adopt_ids`](Self::adopt_ids), for an `earlier` report that skipped some operations,
    /// and so had a single change for all the edits to each. `names` has their current and earlier
    /// names.
    #[doc(hidden)]
    pub fn adopt_ids_of_skipped(&mut self, earlier: &Self, names: &[(&str, &str)]) {
        self.adopt_ids(earlier);
        for change in &mut self.changes {
            if earlier.changes.iter().any(|other| change.has_id(&other.id())) {
                continue;
            }
            let own =
                names.iter().filter(|(now, _)| change.operations.iter().any(|one| one == now));
            let ids = own.flat_map(|(_, name)| {
                let same = earlier.changes.iter().filter(move |other| other.operations == [*name]);
                same.filter(|other| other.rule.id == "unsupported-part-changed").map(Change::id)
            });
            let ids: Vec<String> = ids.collect();
            change.former_ids.extend(ids);
        }
    }
}

impl Change {
    /// Returns the unmerged changes that report the same edit. `unmatched` lists those that share
    /// no trail with any merged change.
    fn counterparts<'u>(&self, unmerged: &'u [Self], unmatched: &[&'u Self]) -> Vec<&'u Self> {
        let mut same: Vec<_> = unmerged.iter().filter(|other| self.shares_trail(other)).collect();

        // A union's inline variants have the same trail, so their edits must be told apart.
        let is_alike =
            |other: &&Self| other.position == self.position || other.edit_key == self.edit_key;
        if same.iter().any(is_alike) {
            same.retain(is_alike);
        }

        // Once a parent has children, an edit to its property is reported for each of them.
        if same.is_empty() && self.position.is_some() {
            same.extend(unmatched.iter().copied().filter(|other| {
                self.is_related(other)
                    && other.position == self.position
                    && other.edit_key == self.edit_key
            }));
        }
        same
    }

    /// Returns true if an unmerged change leads to the same edit. That reading has fewer
    /// components, so its trails can start earlier.
    fn shares_trail(&self, unmerged: &Self) -> bool {
        let ends_with = |trail: &[Waypoint], end: &[Waypoint]| {
            let mut steps = end.iter().rev().zip(trail.iter().rev());
            end.len() <= trail.len() && steps.all(|(own, other)| own.matches(other))
        };
        self.trails.iter().any(|own| unmerged.trails.iter().any(|other| ends_with(other, own)))
            && self.is_related(unmerged)
    }

    /// Returns true if both changes have the same rule, and an operation in common or none at all.
    fn is_related(&self, other: &Self) -> bool {
        other.rule.id == self.rule.id
            && (other.operations == self.operations
                || other.operations.iter().any(|one| self.operations.contains(one)))
    }

    /// Adopts the IDs of `same`, which are this change's counterparts among `unmerged`.
    fn adopt_ids(&mut self, same: &[&Self], unmerged: &[Self]) {
        let id = self.id();
        if same.is_empty() || same.iter().any(|other| other.has_id(&id)) {
            return;
        }
        // Merging can give a schema the former name of another, whose ID must keep its meaning.
        if unmerged.iter().any(|other| other.has_id(&id)) {
            self.values.get_or_insert_default().push_str("\0merged");
        }

        if let [only] = same {
            self.former_ids.push(only.id());
        }
        if self.uses.is_empty() {
            for &other in same {
                let former_ids = vec![other.id()];
                let uses =
                    if other.uses.is_empty() { std::slice::from_ref(other) } else { &other.uses };
                let adopted = |one: &Self| Self { former_ids: former_ids.clone(), ..one.clone() };
                self.uses.extend(uses.iter().map(adopted));
            }
        }
    }
}

/// A step on the way to an edit, which can be recognized whether or not files are merged.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Waypoint {
    /// Shared, since a comparison copies its trail at every step.
    pub(crate) key: Arc<str>,
    /// The position of the schema that the step leads to.
    pub(crate) schema: Option<Span>,
    /// True if that schema has a name. Merging can change the name, but not the position. It's the
    /// reverse for identical inline schemas, which share the position of one of them.
    pub(crate) has_name: bool,
}

impl Waypoint {
    pub(crate) fn new(key: impl Into<Arc<str>>) -> Self {
        Self { key: key.into(), ..Self::default() }
    }

    fn matches(&self, unmerged: &Self) -> bool {
        if self.has_name { self.schema == unmerged.schema } else { self.key == unmerged.key }
    }
}
