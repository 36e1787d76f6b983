//! The only part of the search for a variant that depends on the type of the union.
//!
//! A large API has hundreds of unions. The search sees each through a trait object and leaves the
//! decoded values here, so it is compiled once. This saves about a quarter of the machine code of
//! Stripe's client.

use super::{UnionRule, Variants};
use crate::json::{Json, Value};
use std::any::Any;
use std::cell::Cell;

/// A [`UnionRule`] without its function.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rule {
    OneOf,
    AnyOf,
    Several,
}

#[derive(Clone, Copy)]
pub(super) struct Outline {
    pub(super) rule: Rule,
    pub(super) variants: usize,
    pub(super) is_open: bool,
    /// The variant that wins a tie.
    pub(super) preferred: Option<u16>,
}

/// A union of any type, with room for the variant that was read last and for the result.
pub(super) trait Union<'t> {
    fn outline(&self) -> Outline;

    /// The size of the union's type.
    fn size(&self) -> usize;

    /// Decodes a value as the variant with this index.
    fn read(&self, index: usize, value: Value<'t>) -> Option<()>;

    /// See [`Variants::survey`].
    fn survey(&self, index: usize, value: Value<'_>);

    /// Makes the variant that was read last the result.
    fn keep(&self);

    /// Combines that variant and `further` others into the result. The function gets the position
    /// of each, and reads it.
    fn keep_several(&self, further: usize, read: &dyn Fn(usize) -> Option<()>) -> Option<()>;

    fn keep_unrecognized(&self, json: Json);

    /// Frees the values of a trial before the real ones are decoded.
    fn clear(&self);
}

/// Clones results for use as placeholders in trials. It is a separate trait because it requires
/// `T: Clone`.
pub(super) trait UnionWithPlaceholders<'t>: Union<'t> {
    fn copy_result(&self) -> Option<Box<dyn Any>>;

    fn keep_copy(&self, placeholder: &dyn Any) -> Option<()>;
}

pub(super) struct Slots<'v, T, V: ?Sized> {
    rule: UnionRule<T>,
    variants: &'v V,
    preferred: Option<u16>,
    latest: Cell<Option<T>>,
    result: Cell<Option<T>>,
}

impl<'v, T, V: ?Sized> Slots<'v, T, V> {
    #[inline]
    pub(super) fn new(rule: UnionRule<T>, variants: &'v V) -> Self {
        Self { rule, variants, preferred: None, latest: Cell::new(None), result: Cell::new(None) }
    }

    #[inline]
    pub(super) fn preferring(mut self, variant: Option<u16>) -> Self {
        self.preferred = variant;
        self
    }

    #[inline]
    pub(super) fn take_result(&self) -> Option<T> {
        self.result.take()
    }
}

/// Not inlined, so that callers share the code that drops the previous value.
#[inline(never)]
fn fill<T>(slot: &Cell<Option<T>>, value: Option<T>) -> Option<()> {
    let is_filled = value.is_some();
    slot.set(value);
    is_filled.then_some(())
}

impl<'t, T, V: Variants<'t, T> + ?Sized> Union<'t> for Slots<'_, T, V> {
    fn outline(&self) -> Outline {
        let rule = match self.rule {
            UnionRule::OneOf => Rule::OneOf,
            UnionRule::AnyOf => Rule::AnyOf,
            UnionRule::Several(_) => Rule::Several,
        };
        Outline {
            rule,
            variants: self.variants.count(),
            is_open: self.variants.unrecognized().is_some(),
            preferred: self.preferred,
        }
    }

    fn size(&self) -> usize {
        size_of::<T>()
    }

    fn read(&self, index: usize, value: Value<'t>) -> Option<()> {
        // A variant that was not kept must not take memory next to the following one.
        fill(&self.latest, None);
        fill(&self.latest, self.variants.read(index, value))
    }

    fn survey(&self, index: usize, value: Value<'_>) {
        self.variants.survey(index, value);
    }

    fn keep(&self) {
        fill(&self.result, self.latest.take());
    }

    fn keep_several(&self, further: usize, read: &dyn Fn(usize) -> Option<()>) -> Option<()> {
        let UnionRule::Several(several) = self.rule else { return None };
        let mut all = Vec::with_capacity(1 + further);
        all.push(self.latest.take()?);
        for position in 0..further {
            read(position)?;
            all.push(self.latest.take()?);
        }
        fill(&self.result, Some(several(all)))
    }

    fn keep_unrecognized(&self, json: Json) {
        fill(&self.result, self.variants.unrecognized().map(|variant| variant(json)));
    }

    fn clear(&self) {
        fill(&self.latest, None);
        fill(&self.result, None);
    }
}

impl<'t, T: Clone + 'static, V: Variants<'t, T> + ?Sized> UnionWithPlaceholders<'t>
    for Slots<'_, T, V>
{
    fn copy_result(&self) -> Option<Box<dyn Any>> {
        fill(&self.latest, None);
        let placeholder: Box<dyn Any> = Box::new(self.result.take());
        self.keep_copy(&*placeholder).map(|()| placeholder)
    }

    // Not inlined, so that `copy_result` shares the code that clones a value.
    #[inline(never)]
    fn keep_copy(&self, placeholder: &dyn Any) -> Option<()> {
        fill(&self.result, placeholder.downcast_ref::<Option<T>>()?.clone())
    }
}
