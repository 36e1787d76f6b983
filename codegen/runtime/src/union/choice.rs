//! Choosing the variants of a union by trying them.

use super::dropped::Dropped;
use super::probe::{Probe, Verdicts};
use super::{UnionRule, Variants};
use crate::decode::Mode;
use crate::enumeration::Listing;
use crate::value::Value;
use std::rc::Rc;

/// The variants that hold a value, with all that is needed to decode it again without another search.
#[derive(Clone)]
pub(super) struct Choice {
    first: Match,
    /// The variants that keep properties which the first one drops.
    further: Option<Rc<[Match]>>,
    /// The mode in which the variants matched.
    mode: Mode,
    /// Whether they matched with listed values only.
    is_listed: bool,
}

/// A variant that accepts a value.
#[derive(Clone)]
struct Match {
    variant: usize,
    /// The number of nodes that the variant does not declare.
    undeclared: u32,
    dropped: Dropped,
}

/// Why a union does not accept a value.
#[derive(Clone, Copy)]
pub(super) enum Mismatch {
    NoVariant,
    TwoVariants {
        first: usize,
        second: usize,
    },
    /// Only a limit of the decoder rules out this variant, and the others declare less of the value.
    BeyondLimit {
        variant: usize,
    },
}

impl Choice {
    /// Whether the value of the first variant lacks declared properties.
    pub(super) fn has_several(&self) -> bool {
        self.further.is_some()
    }
}

impl<'t> Value<'t> {
    /// Returns the choice, and the value of its first variant.
    #[inline]
    pub(super) fn choose<T, V>(self, rule: UnionRule<T>, variants: &V) -> Result<(Choice, T), Mismatch>
    where
        V: Variants<'t, T> + ?Sized,
    {
        let chosen = self.search(rule, variants);
        if self.tape.probes.has_met_limit.get()
            && let Ok((choice, _)) = &chosen
        {
            let rule = if matches!(rule, UnionRule::Several(_)) { UnionRule::Several(drop) } else { UnionRule::AnyOf };
            let verdicts = Verdicts { count: variants.count(), accepts: &|index| variants.read(index, self).is_some() };
            if let Some(variant) = self.variant_beyond_limit(choice, rule, &verdicts) {
                return Err(Mismatch::BeyondLimit { variant });
            }
        }
        chosen
    }

    #[inline]
    fn search<T, V>(self, rule: UnionRule<T>, variants: &V) -> Result<(Choice, T), Mismatch>
    where
        V: Variants<'t, T> + ?Sized,
    {
        if matches!(rule, UnionRule::OneOf) && self.tape.mode.get() == Mode::Strict {
            return self.only_match(variants);
        }
        let best = || self.best_match(rule, variants);
        self.tracking_for(rule, || self.listed_first(|| self.exact_first(best))).ok_or(Mismatch::NoVariant)
    }

    /// A variant that would keep more of the value than the chosen ones, if the decoder had no limits.
    #[cold]
    fn variant_beyond_limit(self, chosen: &Choice, rule: UnionRule<()>, variants: &Verdicts<'_>) -> Option<usize> {
        if chosen.first.undeclared == 0 || self.tape.probes.current.get() != Probe::Off {
            return None;
        }
        let (unlimited, ()) = self.probe(Probe::WithoutLimits, || self.search(rule, variants)).ok()?;
        if unlimited.first.undeclared >= chosen.first.undeclared {
            return None;
        }
        let matches = std::iter::once(&unlimited.first).chain(unlimited.further.as_deref().unwrap_or_default());
        matches.map(|found| found.variant).find(|variant| !self.is_variant(variants, *variant))
    }

    fn only_match<T, V: Variants<'t, T> + ?Sized>(self, variants: &V) -> Result<(Choice, T), Mismatch> {
        let mut only: Option<(Match, T)> = None;
        for variant in 0..variants.count() {
            let Some(found) = self.try_variant(variants, variant) else { continue };
            if let Some((first, _)) = only {
                return Err(Mismatch::TwoVariants { first: first.variant, second: variant });
            }
            only = Some(found);
        }
        only.map(|(first, value)| (self.choice_of(first), value)).ok_or(Mismatch::NoVariant)
    }

    /// The first of the matching variants that declare most of the value.
    fn best_match<T, V: Variants<'t, T> + ?Sized>(self, rule: UnionRule<T>, variants: &V) -> Option<(Choice, T)> {
        let (mut best, mut partial): (Option<(Match, T)>, _) = (None, Vec::new());
        for variant in 0..variants.count() {
            let Some((found, value)) = self.try_variant(variants, variant) else { continue };
            if found.undeclared == 0 {
                return Some((self.choice_of(found), value));
            }
            if matches!(rule, UnionRule::Several(_)) {
                partial.push(found.clone());
            }
            if best.as_ref().is_none_or(|(best, _)| found.undeclared < best.undeclared) {
                best = Some((found, value));
            }
        }
        best.map(|(first, value)| (self.completed(first, partial), value))
    }

    /// Returns true if the variant accepts the value. It leaves no trace.
    pub(super) fn is_variant<T, V: Variants<'t, T> + ?Sized>(self, variants: &V, variant: usize) -> bool {
        self.try_variant(variants, variant).is_some()
    }

    #[inline]
    fn try_variant<T, V: Variants<'t, T> + ?Sized>(self, variants: &V, variant: usize) -> Option<(Match, T)> {
        let tally = self.begin_tally();
        let value = self.quietly(|value| variants.read(variant, value));
        let (undeclared, dropped) = self.end_tally(tally);
        Some((Match { variant, undeclared, dropped }, value?))
    }

    #[inline]
    fn choice_of(self, first: Match) -> Choice {
        let is_listed = self.tape.listing.get() != Listing::Optional;
        Choice { first, further: None, mode: self.tape.mode.get(), is_listed }
    }

    /// The best match, together with those of the matches that add something to it.
    fn completed(self, mut first: Match, mut matches: Vec<Match>) -> Choice {
        // A free-form variant keeps everything, but declares nothing.
        let declares_something = |other: &Match| (other.undeclared as usize) < self.nodes() - 1;
        matches.retain(|other| other.variant != first.variant && declares_something(other));
        matches.sort_by_key(|other| other.undeclared);
        matches.retain(|other| {
            let by_both = first.dropped.common(&other.dropped, self);
            let added = first.dropped.nodes().saturating_sub(by_both.nodes());
            if added > 0 {
                (first.dropped, first.undeclared) = (by_both, first.undeclared.saturating_sub(added));
            }
            added > 0
        });
        Choice { further: (!matches.is_empty()).then(|| matches.into()), ..self.choice_of(first) }
    }

    /// Lets the enclosing unions know what the choice does not declare.
    #[inline]
    pub(super) fn count_choice(self, choice: &Choice) {
        self.tape.notes.count_undeclared(choice.first.undeclared);
        self.note_dropped(&choice.first.dropped);
    }

    /// Decodes the chosen variants, under the conditions in which they matched.
    #[inline(never)]
    pub(super) fn build<T, V>(self, choice: &Choice, rule: UnionRule<T>, variants: &V) -> Option<T>
    where
        V: Variants<'t, T> + ?Sized,
    {
        let tape = self.tape;
        let listing = tape.listing.replace(if choice.is_listed { Listing::Required } else { Listing::Optional });
        let (mode, tally) = (tape.mode.replace(choice.mode), self.begin_tally());
        let value = self.tracking_for(rule, || {
            let first = variants.read(choice.first.variant, self)?;
            let (UnionRule::Several(several), Some(further)) = (rule, &choice.further) else { return Some(first) };
            let mut all = vec![first];
            for other in further.iter() {
                self.spend_on_copying(tape.raw_len(self.node).saturating_sub(other.dropped.bytes()))?;
                all.push(variants.read(other.variant, self)?);
            }
            Some(several(all))
        });
        self.end_tally(tally);
        tape.mode.set(mode);
        tape.listing.set(listing);
        value
    }
}
