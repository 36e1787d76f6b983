//! The violations of a value that a union does not accept.

use super::choice::Mismatch;
use super::slots::{Rule, Union};
use crate::json::decoding::notes::{List, Note};
use crate::json::{Kind, Value, Violation, ViolationKind, error_text};

/// The maximum depth of unions whose variants are explained.
const MAX_NESTING: u32 = 16;

impl<'t> Value<'t> {
    /// Records why the union does not accept the value. Returns `Some` only for an open union that
    /// keeps it as `Unrecognized`.
    #[cold]
    #[inline(never)]
    pub(super) fn refuse(self, mismatch: Mismatch, union: &dyn Union<'t>) -> Option<()> {
        union.clear();
        if matches!(mismatch, Mismatch::NoVariant)
            && union.outline().is_open
            && self.is_of_new_variant(union)
        {
            return self.unrecognized().map(|json| union.keep_unrecognized(json));
        }

        let notes = &self.tape.notes;
        match mismatch {
            Mismatch::TwoVariants { first, second } => {
                return self.constraint(&error_text::several_alternatives(first + 1, second + 1));
            }
            _ if notes.is_quiet() => notes.count_fault(),
            Mismatch::NoVariant => self.matches_none(union),
            Mismatch::BeyondLimit { variant } => notes.adopt(self.violations_of(variant, union)),
        }
        None
    }

    fn violations_of(self, variant: usize, union: &dyn Union<'t>) -> List {
        self.tape.notes.reasons(|| self.trial(|| _ = union.read(variant, self)).0)
    }

    /// Records why no variant matches: the violations of the only variant with the right JSON type,
    /// or a bounded summary of all.
    fn matches_none(self, union: &dyn Union<'t>) {
        let count = union.outline().variants;
        let notes = &self.tape.notes;
        let reason = |index| (index, self.violations_of(index, union));
        // The outermost union is explained only once, so it needs no limit.
        let is_explained = notes.reasons_depth() == 0
            || notes.reasons_depth() < MAX_NESTING && self.can_explain(count);
        let mut reasons: Vec<(usize, List)> =
            if is_explained { (0..count).map(reason).collect() } else { Vec::new() };
        // A variant that only its tag rules out has no violation to show.
        reasons.retain(|(_, list)| !list.notes.is_empty() || !union.outline().is_open);

        // If only one variant has the shape of the value, or at least its JSON type, the sender
        // meant that one, and its violations are the most useful.
        let only = |meant: &dyn Fn(&List) -> bool| {
            let mut those = reasons.iter().enumerate().filter(|(_, (_, list))| meant(list));
            those.next().filter(|_| those.next().is_none()).map(|(at, _)| at)
        };
        let meant = self
            .named_by_tag(&reasons, union)
            .or_else(|| only(&|list| list.shape == 0))
            .or_else(|| only(&|list| !list.has_shape_at(self.node)));
        if let Some(at) = meant {
            return notes.adopt(reasons.swap_remove(at).1);
        }
        self.keep_shared_fault(&mut reasons);

        let some_shape_fits = reasons.iter().any(|(_, list)| list.shape == 0);
        let kind = if some_shape_fits { ViolationKind::Constraint } else { ViolationKind::Shape };
        let text = error_text::NO_ALTERNATIVE;
        let summary = self.summary(reasons);
        self.note(kind, None, &format_args!("{text}{summary}"));
    }

    /// Returns the position of the variant that this object's tag names, if a scalar variant has
    /// kept the union from having a discriminator. A tag is a string that only one of the object
    /// variants accepts.
    fn named_by_tag(self, reasons: &[(usize, List)], union: &dyn Union<'t>) -> Option<usize> {
        let objects = self.object_variants(reasons)?;
        let mut candidates = self.tape.keys(self.node).filter_map(|key| {
            let refuses = |list: &List| {
                let is_fault =
                    |note: &Note| note.node == key + 1 && note.kind == ViolationKind::Constraint;
                list.notes.iter().any(is_fault)
            };
            let mut accepting = objects.iter().filter(|at| !refuses(&reasons[**at].1));
            let only = accepting.next().filter(|_| accepting.next().is_none())?;
            (self.at(key + 1).kind() == Kind::String).then_some((*only, key))
        });
        let (at, key) = candidates.next()?;
        if candidates.any(|(other, _)| other != at) || !self.can_explain(1) {
            return None;
        }

        // A variant that doesn't declare the property has only ignored it.
        let (_, dropped) = self.tracking_for(Rule::Several, || {
            let tally = self.begin_tally();
            self.violations_of(reasons[at].0, union);
            self.end_tally(tally)
        });
        (!dropped.contains(key)).then_some(at)
    }

    /// Keeps only the object variants' violations of one property, if all of them have one. That's
    /// usually a tag that's missing or unknown.
    fn keep_shared_fault(self, reasons: &mut Vec<(usize, List)>) {
        let Some(objects) = self.object_variants(reasons) else { return };
        let place = |note: &Note| (note.node, note.member.clone());
        let is_shared = |one: &(u32, Option<String>)| {
            objects.iter().all(|at| reasons[*at].1.notes.iter().any(|note| place(note) == *one))
        };
        let Some(shared) = reasons[objects[0]].1.notes.iter().map(place).find(is_shared) else {
            return;
        };
        reasons.retain_mut(|(_, list)| {
            list.notes.retain(|note| place(note) == shared);
            !list.notes.is_empty()
        });
    }

    /// Returns the positions of the variants that take an object, if this is one. Returns `None`
    /// unless there are several of them, and other variants too.
    fn object_variants(self, reasons: &[(usize, List)]) -> Option<Vec<usize>> {
        let objects = (0..reasons.len()).filter(|at| !reasons[*at].1.has_shape_at(self.node));
        let objects: Vec<usize> = objects.collect();
        let is_mixed = (2..reasons.len()).contains(&objects.len());
        (is_mixed && self.kind() == Kind::Object).then_some(objects)
    }

    /// A short summary of the violations of all variants.
    fn summary(self, reasons: Vec<(usize, List)>) -> String {
        const MAX_VARIANTS: usize = 4;
        const MAX_CHARACTERS: usize = 512;
        let mut summary = String::new();
        for (index, list) in reasons.into_iter().take(MAX_VARIANTS) {
            let Some(note) = list.notes.into_iter().min_by_key(|note| note.node) else { continue };
            let pointer = self.tape.pointer_within(self.node, note.node, note.member.as_deref());
            let violation = Violation { pointer, message: note.message, kind: note.kind };
            let separator = if summary.is_empty() { " (" } else { ", " };
            summary = format!("{summary}{separator}{}: {violation}", index + 1);
        }
        let end = (!summary.is_empty()).then_some(')');
        summary.chars().take(MAX_CHARACTERS).chain(end).collect()
    }
}
