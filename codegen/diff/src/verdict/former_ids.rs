//! Matches the IDs in accept files that came from another reading of the same documents.
//!
//! IDs depend on the names and types of schemas, and a 0.1 release could choose other names or
//! types, or skip some operations. So the documents are also compared under those rules, and
//! each change adopts the stored IDs of the earlier report's changes for the same edit.

use std::sync::Arc;

use counterpart_diagnostic::Span;

use super::{Breaks, Change, Report};

impl Report {
    /// Returns true if a change, or one of its [uses](Change::uses), answers to this ID.
    #[doc(hidden)]
    pub fn has_id(&self, id: &str) -> bool {
        self.changes.iter().any(|change| change.covers(id))
    }

    /// Gives each of the `stored` IDs that matches nothing else to the changes for the edit that it
    /// stands for in an `earlier` report. A change's own ID stays the same.
    #[doc(hidden)]
    pub fn adopt_ids(&mut self, earlier: &Self, stored: &[&str]) {
        let (mut matched, unmatched): (Vec<&str>, Vec<&str>) =
            stored.iter().partition(|id| self.has_id(id));
        self.adopt(earlier, &unmatched, stored);

        // Merging can give a schema another's former name, and so that schema's former ID. If its
        // change turns out to have an entry of its own, the ID is meant for the other schema.
        matched.retain(|id| {
            let mut changes = self.changes.iter().filter(|change| change.covers(id));
            changes.all(|change| unmatched.iter().any(|other| change.covers(other)))
        });
        self.adopt(earlier, &matched, stored);
    }

    fn adopt(&mut self, earlier: &Self, wanted: &[&str], stored: &[&str]) {
        let is_matched = |other: &Change| self.changes.iter().any(|own| own.shares_trail(other));
        let unmatched: Vec<_> = earlier.changes.iter().filter(|one| !is_matched(one)).collect();
        for change in &mut self.changes {
            let same = change.counterparts(&earlier.changes, &unmatched);
            change.adopt_ids(&same, wanted, stored);
        }
    }

    /// Like [`adopt_ids`](Self::adopt_ids), for the edits among regrouped query parameters, which
    /// 0.1 saw as removed and added. An edit is accepted if all that it may have been part of is.
    #[doc(hidden)]
    pub fn adopt_ids_of_regrouped(&mut self, stored: &[&str]) {
        let Some(earlier) = self.ungrouped.take() else { return };
        let ids = |change: &Change| -> Vec<String> {
            stored.iter().filter(|id| change.has_id(id)).map(|id| (*id).to_owned()).collect()
        };
        let replaced: Vec<&Change> =
            earlier.changes.iter().filter(|change| !self.has_id(&change.id())).collect();
        self.former_ids.extend(replaced.iter().copied().flat_map(ids));

        for change in self.changes.iter_mut().filter(|change| !earlier.has_id(&change.id())) {
            let mut needed = Vec::new();
            for &other in replaced.iter().filter(|other| change.shares_operation(other)) {
                let is_for_handlers = !change.breaks.hurts_callers()
                    && other.breaks.intersects(Breaks::IMPLEMENTATIONS);
                if other.breaks.hurts_callers() || is_for_handlers {
                    needed.push(ids(other));
                }
            }
            if !needed.iter().any(Vec::is_empty) {
                change.former_ids.extend(needed.concat());
            }
        }
    }

    /// Like [`adopt_ids`](Self::adopt_ids), for the operations that the `earlier` report skipped.
    /// It has a single change for all the edits to each. `names` has their current and earlier
    /// names.
    #[doc(hidden)]
    pub fn adopt_ids_of_skipped(
        &mut self,
        earlier: &Self,
        stored: &[&str],
        names: &[(&str, &str)],
    ) {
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
            let ids: Vec<String> = ids.filter(|id| stored.contains(&id.as_str())).collect();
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

        // Once a parent has children, an edit to its property is reported for each of them. The
        // children of an inline parent have their own copies of the property.
        if same.is_empty() && self.position.is_some() {
            same.extend(unmatched.iter().copied().filter(|other| {
                self.is_related(other)
                    && (other.position == self.position || self.shares_path(other))
                    && other.edit_key == self.edit_key
            }));
        }

        // With another type, the same edit falls under another rule. For example, adding `int32` to
        // an unsigned integer lowers its maximum. A copy of a schema has its edit at another place.
        if same.is_empty() {
            same.extend(unmatched.iter().copied().filter(|other| {
                let is_same_edit = self.is_related(other) && other.values == self.values;
                self.shares_place(other) || is_same_edit && self.shares_last_steps(other)
            }));
        }
        same
    }

    /// Returns true if an earlier change is at the same place, or one of them is inside the other.
    fn shares_place(&self, earlier: &Self) -> bool {
        let overlap = |own: &[Waypoint], other: &[Waypoint]| {
            // The last step is the edit.
            let mut steps = own.iter().zip(other).rev().skip(1);
            steps.all(|(own, other)| own.matches(other))
        };
        self.shares_operation(earlier)
            && self.trails.iter().any(|own| earlier.trails.iter().any(|other| overlap(own, other)))
    }

    /// Returns false if the edits are in differently named parts, such as two properties.
    fn shares_last_steps(&self, earlier: &Self) -> bool {
        let agree = |own: &[Waypoint], other: &[Waypoint]| {
            // A trail starts with a schema, whose name may differ.
            let [own, other] = [own, other].map(|trail| trail.iter().skip(1).rev());
            own.zip(other).all(|(own, other)| own.key == other.key)
        };
        self.trails.iter().any(|own| earlier.trails.iter().any(|other| agree(own, other)))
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

    /// Returns true if an earlier change is at the same path, below any schema. Without an edit
    /// key, a path says too little.
    fn shares_path(&self, earlier: &Self) -> bool {
        let keys = |trail: &[Waypoint]| -> Vec<Arc<str>> {
            trail.iter().skip(1).map(|step| Arc::clone(&step.key)).collect()
        };
        let mut paths = self.trails.iter().map(|trail| keys(trail));
        self.edit_key.is_some()
            && paths.any(|path| earlier.trails.iter().any(|other| keys(other).ends_with(&path)))
    }

    fn is_related(&self, other: &Self) -> bool {
        other.rule.id == self.rule.id && self.shares_operation(other)
    }

    /// Returns true if both changes have an operation in common, or none at all.
    fn shares_operation(&self, other: &Self) -> bool {
        other.operations == self.operations
            || other.operations.iter().any(|one| self.operations.contains(one))
    }

    fn covers(&self, id: &str) -> bool {
        self.has_id(id) || self.uses.iter().any(|one| one.has_id(id))
    }

    /// Adopts the `wanted` IDs of `same`, which are this change's earlier counterparts. `stored`
    /// also has the IDs that match something already.
    fn adopt_ids(&mut self, same: &[&Self], wanted: &[&str], stored: &[&str]) {
        let matching = |change: &Self| -> Vec<String> {
            wanted.iter().filter(|id| change.has_id(id)).map(|id| (*id).to_owned()).collect()
        };
        // With `merge-files`, 0.1 marked an ID that another change had without that key.
        let values = Some(format!("{}\0merged", self.values.as_deref().unwrap_or_default()));
        self.former_ids.extend(matching(&Self { values, ..Self::new(self.rule, &self.place, "") }));

        if same.iter().all(|other| stored.iter().any(|id| other.has_id(id))) {
            self.former_ids.extend(same.iter().flat_map(|other| matching(other)));
        }
        // Accepting all of a change's uses accepts the change, so the earlier ones stand in for them.
        let is_wanted = |other: &&Self| wanted.iter().any(|id| other.covers(id));
        if self.uses.is_empty() && same.iter().any(is_wanted) {
            for &other in same {
                let uses =
                    if other.uses.is_empty() { std::slice::from_ref(other) } else { &other.uses };
                self.uses.extend(uses.iter().cloned().map(|mut one| {
                    one.former_ids.extend(matching(other));
                    one
                }));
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
