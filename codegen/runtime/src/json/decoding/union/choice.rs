//! Choosing the variants of a union by trying them.

use super::dropped::Dropped;
use super::probe::Probe;
use super::slots::{Outline, Rule, Union};
use crate::json::decoding::enumeration::Listing;
use crate::json::decoding::notes::Undeclared;
use crate::json::{Mode, Value};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The variants that hold a value, with all that is needed to decode it again without another
/// search.
#[derive(Clone)]
pub(super) struct Choice {
    first: Match,
    /// The variants that keep properties which the first one drops.
    further: Option<Rc<[Match]>>,
    /// The mode in which the variants matched.
    mode: Mode,
    /// Whether they matched without the `Unrecognized` of any open enumeration inside.
    is_listed: bool,
}

/// A variant that accepts a value.
#[derive(Clone)]
struct Match {
    variant: usize,
    undeclared: Undeclared,
    dropped: Dropped,
    /// The memory of the decoded variant.
    memory: usize,
}

/// Why a union does not accept a value.
#[derive(Clone, Copy)]
pub(super) enum Mismatch {
    NoVariant,
    TwoVariants {
        first: usize,
        second: usize,
    },
    /// Only a limit of the decoder rules out this variant, and the others declare less of the
    /// value.
    BeyondLimit {
        variant: usize,
    },
}

impl Choice {
    /// Whether further variants are needed, because they keep properties that the first one drops.
    pub(super) fn has_several(&self) -> bool {
        self.further.is_some()
    }

    fn variants(&self) -> impl Iterator<Item = usize> {
        let further = self.further.as_deref().unwrap_or_default();
        std::iter::once(&self.first).chain(further).map(|found| found.variant)
    }

    /// Of two choices for a value, the one with the lower rank is better.
    fn rank(&self) -> (u32, u32) {
        let Undeclared { nodes, lost } = self.first.undeclared;
        (if self.mode.is_for_requests() { lost } else { 0 }, nodes)
    }

    /// The memory of the first variant.
    pub(super) fn memory(&self) -> usize {
        self.first.memory
    }
}

/// One pass over the variants of a union.
#[derive(Clone, Copy)]
struct Search<'u, 't> {
    union: &'u dyn Union<'t>,
    outline: Outline,
    /// True if the variants are only searched again to check the first result, which has to stay.
    is_second_look: bool,
    /// The variants that a tag rules out.
    excluded: Option<&'u BTreeSet<usize>>,
}

impl Search<'_, '_> {
    fn keep(&self) {
        if !self.is_second_look {
            self.union.keep();
        }
    }
}

impl<'t> Value<'t> {
    /// Returns the choice, and makes its first variant the result of the union.
    #[inline]
    pub(super) fn choose(self, union: &dyn Union<'t>) -> Result<Choice, Mismatch> {
        let spent = self.spent_memory();
        let outline = union.outline();
        let search = Search { union, outline, is_second_look: false, excluded: None };
        let mut chosen = self.search(&search)?;
        if let Some(preferred) = outline.preferred {
            chosen = self.break_tie(preferred.into(), chosen, &search)?;
        }
        if outline.is_open && self.may_have_other_tag(&chosen, union) {
            chosen = self.search_by_tags(chosen, &search)?;
        }
        if self.tape.probes.has_met_limit.get()
            && let Some(variant) = self.variant_beyond_limit(&chosen, union)
        {
            return Err(Mismatch::BeyondLimit { variant });
        }

        // Other variants that have matched are dropped.
        self.reset_memory(spent + chosen.memory());
        Ok(chosen)
    }

    #[inline]
    fn search(self, search: &Search<'_, 't>) -> Result<Choice, Mismatch> {
        let rule = search.outline.rule;
        let mode = self.tape.mode.get();
        if rule == Rule::OneOf && mode == Mode::Strict {
            return self.only_match(search);
        }
        if rule == Rule::OneOf && mode.is_for_requests() {
            return self.lossless_match(search);
        }

        // A variant that matches exactly, and with listed values, wins over one that needs
        // tolerance.
        let best = || self.best_match(search);
        self.tracking_for(rule, || self.listed_first(|| self.exact_first(best)))
            .ok_or(Mismatch::NoVariant)
    }

    /// Chooses the preferred variant instead, if it declares at least as much of the value.
    #[cold]
    fn break_tie(
        self,
        preferred: usize,
        chosen: Choice,
        search: &Search<'_, 't>,
    ) -> Result<Choice, Mismatch> {
        if chosen.first.variant == preferred {
            return Ok(chosen);
        }

        let others = (0..search.outline.variants).filter(|other| *other != preferred).collect();
        let alone = Search { excluded: Some(&others), ..*search };
        match self.search(&Search { is_second_look: true, ..alone }) {
            Ok(rival) if rival.rank() <= chosen.rank() => self.search(&alone),
            _ => Ok(chosen),
        }
    }

    /// Returns true if the choice needed unlisted values, or has dropped all properties.
    fn may_have_other_tag(self, chosen: &Choice, union: &dyn Union<'t>) -> bool {
        if chosen.mode.is_for_requests() || self.byte() != b'{' {
            return false;
        }
        let Match { variant, undeclared: Undeclared { nodes: undeclared, .. }, .. } = chosen.first;
        let declares_nothing = undeclared > 0 && undeclared as usize >= self.nodes() - 1;
        !chosen.is_listed || declares_nothing && self.is_dropped_by(union, variant)
    }

    /// Chooses again, if the tags of the value rule out a chosen variant.
    #[cold]
    fn search_by_tags(self, chosen: Choice, search: &Search<'_, 't>) -> Result<Choice, Mismatch> {
        let excluded = self.variants_with_other_tags(search.union);
        if chosen.variants().all(|variant| !excluded.contains(&variant)) {
            return Ok(chosen);
        }
        self.search(&Search { excluded: Some(&excluded), ..*search })
    }

    /// A variant that would keep more of the value than the chosen ones, if the decoder had no
    /// limits.
    #[cold]
    fn variant_beyond_limit(self, chosen: &Choice, union: &dyn Union<'t>) -> Option<usize> {
        if chosen.first.undeclared.nodes == 0 || self.tape.probes.current.get() != Probe::Off {
            return None;
        }

        // Two matches are no fault here: the question is only whether one keeps more.
        let mut outline = union.outline();
        if outline.rule == Rule::OneOf {
            outline.rule = Rule::AnyOf;
        }
        let search = Search { union, outline, is_second_look: true, excluded: None };
        let unlimited = self.probe(Probe::WithoutLimits, || self.search(&search)).ok()?;
        if unlimited.rank() >= chosen.rank() {
            return None;
        }
        unlimited.variants().find(|variant| !self.is_variant(union, *variant))
    }

    /// The rule of `oneOf`: exactly one variant accepts the value.
    fn only_match(self, search: &Search<'_, 't>) -> Result<Choice, Mismatch> {
        let mut only: Option<Match> = None;
        for variant in 0..search.outline.variants {
            let Some(found) = self.try_variant(search.union, variant) else { continue };
            if let Some(first) = only {
                return Err(Mismatch::TwoVariants { first: first.variant, second: variant });
            }
            search.keep();
            only = Some(found);
        }
        only.map(|first| self.choice_of(first)).ok_or(Mismatch::NoVariant)
    }

    /// The rule of `oneOf` in a tolerant server: the best of several matches is taken, unless it
    /// drops a property that another one keeps.
    #[inline(never)]
    fn lossless_match(self, search: &Search<'_, 't>) -> Result<Choice, Mismatch> {
        let spent = self.spent_memory();
        let mode = self.tape.mode.replace(Mode::Strict);
        let strict = self.only_match(search);
        self.tape.mode.set(mode);
        let Err(mismatch) = strict else { return strict };
        self.reset_memory(spent);

        let best = || self.best_match(search);
        let has_exact_matches = matches!(mismatch, Mismatch::TwoVariants { .. });
        let chosen = if has_exact_matches { self.exact_first(best) } else { best() };
        let chosen = chosen.ok_or(mismatch)?;
        if chosen.first.undeclared.lost == 0 {
            return Ok(chosen);
        }

        let variant = chosen.first.variant;
        self.reset_memory(spent + chosen.memory());
        match self.tracking_for(Rule::Several, || self.match_that_adds_to(variant, search)) {
            None => Ok(chosen),
            Some(_) if has_exact_matches => Err(mismatch),
            Some(other) => {
                Err(Mismatch::TwoVariants { first: variant.min(other), second: variant.max(other) })
            }
        }
    }

    /// A matching variant that keeps a property which the chosen one drops. Dropped properties have
    /// to be tracked.
    fn match_that_adds_to(self, chosen: usize, search: &Search<'_, 't>) -> Option<usize> {
        let spent = self.spent_memory();
        let dropped_by = |variant| {
            let found = self.try_variant(search.union, variant);
            self.reset_memory(spent);
            found.map(|found| found.dropped)
        };
        let dropped = dropped_by(chosen)?;
        let keeps_some = |other: Dropped| dropped.common(&other, self).nodes() < dropped.nodes();
        (0..search.outline.variants)
            .find(|variant| *variant != chosen && dropped_by(*variant).is_some_and(keeps_some))
    }

    /// The first of the matching variants that declare most of the value. In a request, one that
    /// loses less of it comes before that.
    fn best_match(self, search: &Search<'_, 't>) -> Option<Choice> {
        let mut best: Option<Match> = None;
        let mut keeper: Option<Match> = None;
        let mut partial = Vec::new();
        for variant in 0..search.outline.variants {
            if search.excluded.is_some_and(|excluded| excluded.contains(&variant)) {
                continue;
            }
            let Some(found) = self.try_variant(search.union, variant) else { continue };
            // No later variant can keep more than everything.
            if found.undeclared.nodes == 0 {
                search.keep();
                return Some(self.choice_of(found));
            }

            if search.outline.rule == Rule::Several {
                partial.push(found.clone());
            }
            let loss = |one: &Match| (one.undeclared.lost, one.undeclared.nodes);
            if keeper.as_ref().is_none_or(|keeper| loss(&found) < loss(keeper)) {
                keeper = Some(found.clone());
            }
            if best.as_ref().is_none_or(|best| found.undeclared.nodes < best.undeclared.nodes) {
                search.keep();
                best = Some(found);
            }
        }
        let (best, keeper) = best.zip(keeper)?;

        // In a response, a known struct with a new property has to stay that struct.
        if keeper.variant == best.variant || !self.tape.mode.get().is_for_requests() {
            return Some(self.completed(best, partial));
        }
        let declaring = self.completed(best, partial.clone());
        let keeping = self.completed(keeper, partial);
        if declaring.first.undeclared.lost <= keeping.first.undeclared.lost {
            return Some(declaring);
        }
        self.try_variant(search.union, keeping.first.variant)?;
        search.keep();
        Some(keeping)
    }

    /// Returns true if the variant accepts the value. It leaves no trace.
    pub(super) fn is_variant(self, union: &dyn Union<'t>, variant: usize) -> bool {
        self.try_variant(union, variant).is_some()
    }

    /// The number of nodes that a variant drops, if it accepts the value and they are tracked.
    pub(super) fn dropped_nodes(self, union: &dyn Union<'t>, variant: usize) -> Option<u32> {
        self.try_variant(union, variant).map(|found| found.dropped.nodes())
    }

    #[inline]
    fn try_variant(self, union: &dyn Union<'t>, variant: usize) -> Option<Match> {
        let tally = self.begin_tally();
        let spent = self.spent_memory();
        let read = self.quietly(|value| union.read(variant, value));
        let (undeclared, dropped) = self.end_tally(tally);
        if read.is_none() {
            self.reset_memory(spent);
            return None;
        }
        let memory = self.spent_memory().saturating_sub(spent);
        Some(Match { variant, undeclared, dropped, memory })
    }

    #[inline]
    fn choice_of(self, first: Match) -> Choice {
        let is_listed = self.tape.listing.get() != Listing::Optional;
        Choice { first, further: None, mode: self.tape.mode.get(), is_listed }
    }

    /// The best match, together with those of the matches that add something to it.
    fn completed(self, mut first: Match, mut matches: Vec<Match>) -> Choice {
        // A free-form variant keeps everything, but declares nothing.
        let declares_something =
            |other: &Match| (other.undeclared.nodes as usize) < self.nodes() - 1;
        matches.retain(|other| other.variant != first.variant && declares_something(other));

        // Those that keep most come first, so that few are needed. From here on, `first` describes
        // what all chosen variants drop.
        matches.sort_by_key(|other| other.undeclared.nodes);
        matches.retain(|other| {
            let by_both = first.dropped.common(&other.dropped, self);
            let added = first.dropped.nodes().saturating_sub(by_both.nodes());
            if added > 0 {
                first.dropped = by_both;
                first.undeclared.nodes = first.undeclared.nodes.saturating_sub(added);
                first.undeclared.lost = first.undeclared.lost.saturating_sub(added);
            }
            added > 0
        });

        Choice { further: (!matches.is_empty()).then(|| matches.into()), ..self.choice_of(first) }
    }

    /// Lets the enclosing unions know what the choice does not declare.
    #[inline]
    pub(super) fn count_choice(self, choice: &Choice) {
        self.tape.notes.add_undeclared(choice.first.undeclared);
        self.note_dropped(&choice.first.dropped);
    }

    /// Like [`build`](Self::build), if the union still holds the result of its search.
    pub(super) fn rebuild(self, choice: &Choice, union: &dyn Union<'t>) -> Option<()> {
        self.reset_memory(self.spent_memory().saturating_sub(choice.memory()));
        self.build(choice, union)
    }

    /// Decodes the chosen variants, under the conditions in which they matched.
    #[inline(never)]
    pub(super) fn build(self, choice: &Choice, union: &dyn Union<'t>) -> Option<()> {
        union.clear();
        let tape = self.tape;
        let listing = tape.listing.replace(if choice.is_listed {
            Listing::Required
        } else {
            Listing::Optional
        });
        let mode = tape.mode.replace(choice.mode);

        // The caller has counted what the choice drops, so this second count is discarded.
        let tally = self.begin_tally();
        let built = self.tracking_for(union.outline().rule, || self.read_chosen(choice, union));
        self.end_tally(tally);

        tape.mode.set(mode);
        tape.listing.set(listing);
        built
    }

    fn read_chosen(self, choice: &Choice, union: &dyn Union<'t>) -> Option<()> {
        let Some(further) = &choice.further else {
            union.read(choice.first.variant, self)?;
            union.keep();
            return Some(());
        };
        self.among_variants(&choice.first.dropped, || {
            self.read_several(&choice.first, further, union)
        })
    }

    fn read_several(self, first: &Match, further: &[Match], union: &dyn Union<'t>) -> Option<()> {
        union.read(first.variant, self)?;
        self.spend_memory((1 + further.len()) * union.size())?;
        union.keep_several(further.len(), &|position| {
            let other = further.get(position)?;
            self.spend_on_copying(
                self.tape.raw_len(self.node).saturating_sub(other.dropped.bytes()),
            )?;
            union.read(other.variant, self)
        })
    }
}
