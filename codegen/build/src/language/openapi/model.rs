//! A lowered document, and how it's compared with an earlier version.
//!
//! Some documents can be read in more than one way: with or without merging files, following
//! references to sections, or lowering `QUERY` operations. A model keeps the other readings, so that
//! generated names and the IDs of accepted changes stay the same when a crate moves between them.

use counterpart_check::evolution::judge::{self, Document};
use counterpart_check::evolution::{Change, Versioned};
use counterpart_check::verdict::Report;
use counterpart_diagnostic::Diagnostic;
use counterpart_model::{Contract, Member, Remainder};
use counterpart_openapi::Lowered;

/// One version of a document.
pub(crate) struct Model {
    pub(crate) contract: Contract,
    /// Empty unless changes are judged.
    pub(super) remainder: Remainder,
    /// A split document as it's read with the opposite `merge-files` setting.
    pub(super) other_reading: Option<Box<Model>>,
    pub(super) is_merged: bool,
    /// A document whose references to sections were followed, as it's read without them.
    pub(super) unfollowed: Option<Box<Model>>,
    /// True if those references could be followed, but that would break the crate.
    pub(super) ignores_sections: bool,
    /// A compared document with `QUERY` operations, as it's read if they're skipped.
    pub(super) without_query: Option<Box<Model>>,
    /// True if the document has a `QUERY` operation, even if the contract doesn't.
    pub(super) declares_query: bool,
    /// The fault due to which a compared document's `QUERY` operations are skipped.
    pub(super) query_fault: Option<Diagnostic>,
}

impl Model {
    /// Returns the properties that are `readOnly` or `writeOnly`.
    pub(super) fn one_way_properties(&self) -> impl Iterator<Item = &Member> {
        let members = self.contract.types.all_members();
        members.filter(|member| member.read_only || member.one_way.is_some())
    }

    /// Returns a remainder that only says which properties are `readOnly`.
    pub(super) fn read_only_remainder(&self) -> Remainder {
        let mut remainder = Remainder::default();
        for member in self.one_way_properties().filter(|member| member.read_only) {
            remainder.details.entry(member.origin.span).or_default().is_read_only = true;
        }
        remainder
    }

    pub(crate) fn judge_since(&self, old: &Self) -> Report {
        // Operations that only one side skips would appear to be added or removed.
        match (&old.without_query, &self.without_query) {
            (Some(old), _) if self.query_fault.is_some() => return self.judge_since(old),
            (_, Some(new)) if old.query_fault.is_some() => return new.judge_since(old),
            _ => {}
        }

        let old = self.baseline(old);
        let judge = |versions: [&Self; 2]| {
            let [old, new] =
                versions.map(|Self { contract, remainder, .. }| Document { contract, remainder });
            judge::judge(old, new)
        };
        let mut report = judge([old, self]);

        // Stored IDs keep matching when a crate starts to merge files.
        let is_split = old.unmerged().or(self.unmerged()).is_some();
        if is_split && !report.changes.is_empty() {
            let unmerged = judge([old, self].map(|model| model.unmerged().unwrap_or(model)));
            report.adopt_ids(&unmerged);
        }

        // They also keep matching now that references to sections are followed.
        if (old.unfollowed.is_some() || self.unfollowed.is_some()) && !report.changes.is_empty() {
            report.adopt_ids(&self.unfollowed().judge_since(old.unfollowed()));
        }

        // And they keep matching now that `QUERY` operations are compared in detail.
        if (old.without_query.is_some() || self.without_query.is_some())
            && !report.changes.is_empty()
        {
            let names: Vec<_> = [old, self].into_iter().flat_map(Self::query_names).collect();
            let [old, new] =
                [old, self].map(|model| model.without_query.as_deref().unwrap_or(model));
            report.adopt_ids_of_skipped(&new.judge_since(old), &names);
        }
        report
    }

    /// Returns the reading that ignores references to sections.
    pub(super) fn unfollowed(&self) -> &Self {
        self.unfollowed.as_deref().unwrap_or(self)
    }

    /// Returns the reading of an earlier version that this one is compared with. Operations behind
    /// a reference that this version ignores would otherwise appear to be removed.
    fn baseline<'m>(&self, earlier: &'m Self) -> &'m Self {
        if self.ignores_sections { earlier.unfollowed() } else { earlier }
    }

    /// Returns each `QUERY` operation's name, and the name that it has if it's skipped.
    fn query_names(&self) -> impl Iterator<Item = (&str, &str)> {
        let skipped = self.without_query.iter().flat_map(|model| &model.remainder.skipped);
        skipped.filter_map(|skipped| {
            let mut operations = self.contract.all_operations();
            let operation = operations.find(|one| one.origin.span == skipped.content.span)?;
            Some((operation.names.wire.as_str(), skipped.name.as_str()))
        })
    }

    /// Returns the unmerged reading, if this is the merged reading of a split document.
    fn unmerged(&self) -> Option<&Self> {
        self.other_reading.as_deref().filter(|_| self.is_merged)
    }

    pub(super) fn new(lowered: Lowered<'_>, detail: Detail, is_merged: bool) -> Self {
        let mut remainder = Remainder::default();
        if detail >= Detail::Remainder {
            remainder = counterpart_openapi::remainder(&lowered);
        }
        if detail == Detail::WrittenValues {
            counterpart_openapi::add_written_values(&lowered, &mut remainder);
        }
        Self {
            contract: lowered.contract,
            remainder,
            other_reading: None,
            is_merged,
            unfollowed: None,
            ignores_sections: false,
            without_query: None,
            declares_query: lowered.declares_query,
            query_fault: None,
        }
    }
}

/// How much of a document is kept for comparing it. Each level includes the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    Contract,
    Remainder,
    WrittenValues,
}

impl Versioned for Model {
    fn version(&self) -> &counterpart_model::Version {
        self.contract.version()
    }

    fn services(&self) -> Vec<&str> {
        self.contract.services()
    }

    fn changes_since(&self, earlier: &Self) -> Vec<Change> {
        self.contract.changes_since(&self.baseline(earlier).contract)
    }
}
