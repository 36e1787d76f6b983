//! Verdicts on the changes between two versions of protos.
//!
//! 1. `matching` pairs the messages and enums of both versions, including renamed ones.
//! 2. `services`, `fields`, `enums` and their neighbours list the [`Difference`]s of each pair. A
//!    difference records the direction in which data no longer fits: a wider integer can read old
//!    values, but not the other way round.
//! 3. `usage` finds out whether the type is in requests or in responses, which decides whether
//!    callers are hurt.
//!
//! The comparison for published versions in `counterpart-diff` decides whether an implementation
//! must be reviewed, so it reports only changes that methods reach. If it finds one, the report
//! here is not empty either.

mod declared;
mod difference;
mod enums;
mod field;
mod field_types;
mod fields;
mod files;
mod matching;
mod reserved;
mod rules;
mod scopes;
mod services;
mod usage;
mod validation;
mod version;

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diff::evolution::{self, Versioned as _};
use counterpart_diff::verdict::{Breaks, Change, NotCompared, Position, Report, Side};

use self::difference::{Difference, Effect};
use self::matching::Matching;
pub use self::rules::RULES;
use self::scopes::Packages;
use self::usage::Usage;
pub(crate) use self::validation::accepts_zero;
use self::version::{Type, Version};
use crate::Model;

/// Compares two versions of a contract. Both must have been loaded into the same `Sources`.
pub fn judge(old: &Model, new: &Model) -> Report {
    let comparison = Comparison::new(old, new);
    let mut changes = Changes::default();
    changes.add(&comparison, files::differences(&comparison), &Usage::unknown());
    for (usage, differences) in services::differences(&comparison) {
        changes.add(&comparison, differences, &usage);
    }
    for old in comparison.old.types.values() {
        let differences = comparison.type_differences(old);
        if !differences.is_empty() {
            changes.add(&comparison, differences, &comparison.old.uses.of(old.full_name()));
        }
    }
    changes.add(&comparison, comparison.added_types(), &Usage::unknown());
    for (extended, differences) in fields::extension_differences(&comparison) {
        changes.add(&comparison, differences, &comparison.old.uses.of(&extended));
    }
    if changes.all.is_empty() {
        changes.add(&comparison, comparison.notation(&new.changes_since(old)), &Usage::unknown());
    }
    let mut report = Report::default();
    report.changes = changes.all;
    report.not_compared = comparison.not_compared();
    report.scopes =
        [comparison.old.pool, comparison.new.pool].into_iter().flat_map(scopes::of_pool).collect();
    report
}

struct Comparison<'m> {
    old: Version<'m>,
    new: Version<'m>,
    matching: Matching,
    packages: Packages,
}

impl<'m> Comparison<'m> {
    fn new(old: &'m Model, new: &'m Model) -> Self {
        let old = Version::new(old, Side::Old);
        let new = Version::new(new, Side::New);
        Self {
            matching: Matching::new(&old, &new),
            packages: Packages::new(old.pool, new.pool),
            old,
            new,
        }
    }

    /// The differences of a message or enum of the old version.
    fn type_differences(&self, old: &Type) -> Vec<Difference> {
        let Some(new) = self.matching.successor(old) else {
            return self.removed_type(old).into_iter().collect();
        };
        self.renamed_type(old, new).into_iter().chain(self.content_differences(old, new)).collect()
    }

    fn content_differences(&self, old: &Type, new: &Type) -> Vec<Difference> {
        match (old, new) {
            (Type::Message(old), Type::Message(new)) => fields::differences(self, old, new),
            (Type::Enum(old), Type::Enum(new)) => enums::differences(self, old, new),
            _ => Vec::new(),
        }
    }

    fn removed_type(&self, old: &Type) -> Option<Difference> {
        let is_in_removed =
            old.parent().is_some_and(|parent| self.matching.successor(&parent).is_none());
        if is_in_removed || !self.old.generates(old) {
            return None;
        }
        let sentence = format!("{} `{}` was removed", old.noun(), old.full_name());
        let difference = if self.old.is_payload(old) {
            Difference::new(&rules::PAYLOAD_REMOVED, old.full_name(), sentence + PAYLOAD)
        } else {
            Difference::new(&rules::TYPE_REMOVED, old.full_name(), sentence)
        };
        Some(difference.at(self.old.position_of(old)))
    }

    fn renamed_type(&self, old: &Type, new: &Type) -> Option<Difference> {
        let noun = old.noun();
        let from = old.full_name();
        let to = new.full_name();
        let (rule, sentence, values) = if from == to {
            let before = self.old.rust_path(old)?;
            let after = self.new.rust_path(new)?;
            let sentence =
                format!("{noun} `{from}`: Rust path changed from `{before}` to `{after}`");
            (before != after).then_some((&rules::RUST_PATH_CHANGED, sentence, [before, after]))?
        } else if self.matching.follows_its_scope(old, new) {
            return None;
        } else if self.old.is_payload(old) {
            (
                &rules::PAYLOAD_RENAMED,
                format!("{noun} `{from}` was renamed to `{to}`{PAYLOAD}"),
                [from, to],
            )
        } else {
            (&rules::TYPE_RENAMED, format!("{noun} `{from}` was renamed to `{to}`"), [from, to])
        };
        Some(
            Difference::new(rule, from, sentence)
                .values(values[0], values[1])
                .at(self.new.position_of(new)),
        )
    }

    fn added_types(&self) -> Vec<Difference> {
        let is_new = |new: &Type| !self.matching.has_predecessor(new);
        let added = self.new.types.values().filter(|new| is_new(new) && self.new.generates(new));
        let describe = |new: &Type| {
            let sentence = format!("{} `{}` was added", new.noun(), new.full_name());
            Difference::new(&rules::TYPE_ADDED, new.full_name(), sentence)
                .at(self.new.position_of(new))
        };
        added
            .filter(|new| !new.parent().is_some_and(|parent| is_new(&parent)))
            .map(describe)
            .collect()
    }

    /// Adds the effect of a type that takes the place of another: that of all their differences, at
    /// any depth.
    fn resolve(&self, mut difference: Difference) -> Difference {
        let mut waiting = std::mem::take(&mut difference.replaced);
        let mut seen = BTreeSet::new();
        let mut reason = None;
        while let Some([old, new]) = waiting.pop() {
            if !seen.insert([old.full_name().to_owned(), new.full_name().to_owned()]) {
                continue;
            }
            for inner in self.content_differences(&old, &new) {
                // The old type keeps its reservations.
                if rules::RESERVATIONS.contains(&inner.rule) {
                    continue;
                }
                if inner.effect.on_data() != Effect::NONE {
                    reason.get_or_insert(inner.sentence);
                }
                difference.effect = difference.effect.and(inner.effect.on_data());
                difference.is_new_input |= inner.is_new_input;
                waiting.extend(inner.replaced);
            }
        }
        difference.sentence.extend(reason.map(|reason| format!("; for example, {reason}")));
        difference
    }

    /// Changes without an effect that `publish` still refuses under the same version, such as
    /// `optional` on a message.
    fn notation(&self, changes: &[evolution::Change]) -> Vec<Difference> {
        let file = self.new.roots.first().and_then(|root| self.new.pool.get_file_by_name(root));
        let describe = |change: &evolution::Change| {
            let difference =
                Difference::new(&rules::NOTATION_CHANGED, change.key(), change.to_string());
            Some(difference.at(self.new.position(file.as_ref()?, &[])))
        };
        changes.iter().filter_map(describe).collect()
    }

    fn not_compared(&self) -> Vec<NotCompared> {
        let gap = |position: Position| NotCompared {
            sentence: "protoc-gen-validate rules and predefined protovalidate rules".to_owned(),
            position: Some(position),
        };
        self.new
            .first_foreign_rule()
            .or_else(|| self.old.first_foreign_rule())
            .map(gap)
            .into_iter()
            .collect()
    }
}

const PAYLOAD: &str =
    "; no method or field uses it, so it may be an `Any` payload, which is identified by name";

/// Changes with unique ids. One that several methods share, such as that of an error, is listed
/// once.
#[derive(Default)]
struct Changes {
    all: Vec<Change>,
    by_id: BTreeMap<String, usize>,
}

impl Changes {
    fn add(&mut self, comparison: &Comparison<'_>, differences: Vec<Difference>, usage: &Usage) {
        for difference in differences {
            let mut change = comparison.resolve(difference).into_change(usage);
            change.scopes = comparison.packages.scopes(&change.place, usage);
            let index = *self.by_id.entry(change.id()).or_insert(self.all.len());
            match self.all.get_mut(index) {
                Some(known) => {
                    known.operations.extend(change.operations);
                    known.operations.sort();
                    known.operations.dedup();
                    known.scopes.extend(change.scopes);
                    known.breaks = Breaks::and(known.breaks, change.breaks);
                    known.step = known.step.max(change.step);
                    known.is_new_input |= change.is_new_input;
                }
                None => self.all.push(change),
            }
        }
    }
}
