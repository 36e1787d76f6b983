//! The schemas that can be applied to a value many times: unions without a discriminator, and
//! asserted types.

use super::cache::{Purpose, Verdict};
use super::choice::Choice;
use super::slots::{Slots, Union, UnionWithPlaceholders};
use super::visit::SchemaId;
use super::{ReadVariant, Selector};
use crate::json::{Json, Value, error_text};

/// Which of the matching variants hold a value.
#[derive(Debug)]
pub enum UnionRule<T> {
    /// The only one. In responses, like `AnyOf`.
    OneOf,
    /// The one that declares most of the value, and the first of those. In requests, only those
    /// that keep most of it are considered.
    AnyOf,
    /// Like `AnyOf`. If others declare further properties of the value, the function combines them
    /// with it.
    Several(fn(Vec<T>) -> T),
}

// The derives would demand the same of `T`.
impl<T> Copy for UnionRule<T> {}
impl<T> Clone for UnionRule<T> {
    fn clone(&self) -> Self {
        *self
    }
}

/// The variants of a union.
pub trait Variants<'t, T> {
    /// The number of variants.
    fn count(&self) -> usize;

    /// Decodes a value as the variant with this index.
    fn read(&self, index: usize, value: Value<'t>) -> Option<T>;

    /// The variant of an open union for values that are none of the others.
    fn unrecognized(&self) -> Option<fn(Json) -> T> {
        None
    }

    /// For an open union: decodes a value of another text as this variant, and discards it.
    #[doc(hidden)]
    fn survey(&self, _index: usize, _value: Value<'_>) {}
}

impl<'t, T> Variants<'t, T> for [ReadVariant<'t, T>] {
    #[inline]
    fn count(&self) -> usize {
        self.len()
    }

    #[inline]
    fn read(&self, index: usize, value: Value<'t>) -> Option<T> {
        self.get(index)?(value)
    }
}

impl<'t> Value<'t> {
    /// Decodes a union by trying its variants. Whether one matches must not depend on the values
    /// that it decodes, since those of nested unions can be placeholders.
    #[doc(hidden)]
    pub fn untagged<T, V>(self, schema: SchemaId, rule: UnionRule<T>, variants: &V) -> Option<T>
    where
        T: Clone + 'static,
        V: Variants<'t, T> + ?Sized,
    {
        self.untagged_by(None, schema, rule, variants)
    }

    /// Like [`untagged`](Self::untagged), after `selector` has selected no variant. Its value may
    /// still break a tie.
    #[doc(hidden)]
    #[inline]
    pub fn untagged_by<T, V>(
        self,
        selector: Option<Selector>,
        schema: SchemaId,
        rule: UnionRule<T>,
        variants: &V,
    ) -> Option<T>
    where
        T: Clone + 'static,
        V: Variants<'t, T> + ?Sized,
    {
        let namesake = selector.and_then(|selector| selector.namesake(self));
        let slots = Slots::new(rule, variants).preferring(namesake);
        self.try_variants(schema, &slots)?;
        slots.take_result()
    }

    fn try_variants(self, schema: SchemaId, union: &dyn UnionWithPlaceholders<'t>) -> Option<()> {
        let visit = self.visit(schema)?;
        if self.needs_cache(&visit) {
            return self.remembered(schema, union);
        }

        // The value from the search is the result, unless it has a placeholder or is incomplete.
        // The search leaves no marks, either.
        match self.trial(|| self.choose(union)) {
            (Ok(choice), true) if !choice.has_several() && !self.is_marking() => {
                self.count_choice(&choice);
                Some(())
            }
            (Ok(choice), _) => self.settle(&choice, union),
            (Err(mismatch), _) => self.refuse(mismatch, union),
        }
    }

    /// Like the search above, but takes the choice from the cache if the value was judged before.
    #[inline(never)]
    fn remembered(self, schema: SchemaId, union: &dyn UnionWithPlaceholders<'t>) -> Option<()> {
        let mut is_tried = false;
        let verdict = self.verdict(schema, &mut || {
            is_tried = true;
            let (outcome, _) = self.trial(|| self.choose(union));
            Verdict::Union(outcome.inspect(|choice| self.offer_placeholder(schema, union, choice)))
        });
        let choice = match verdict? {
            Verdict::Union(Ok(choice)) => choice,
            Verdict::Union(Err(mismatch)) => return self.refuse(mismatch, union),
            Verdict::Type(_) => return self.give_up(),
        };

        if is_tried || self.use_placeholder(schema, union).is_some() {
            return self.settle(&choice, union);
        }
        self.count_choice(&choice);
        self.build(&choice, union)
    }

    /// Decodes the chosen variants to replace the placeholder result. A trial keeps the
    /// placeholder.
    #[inline(never)]
    fn settle(self, choice: &Choice, union: &dyn Union<'t>) -> Option<()> {
        self.count_choice(choice);
        let purpose = &self.tape.verdicts.purpose;
        if purpose.get() != Purpose::Result {
            purpose.set(Purpose::Verdict);
            return Some(());
        }
        self.rebuild(choice, union)
    }

    /// Evaluates the assertion that `reads` accepts the value.
    pub(crate) fn has_type(self, schema: SchemaId, reads: fn(Value<'_>) -> bool) -> bool {
        let Some(visit) = self.visit(schema) else { return false };
        let notes = &self.tape.notes;
        let evaluate = || {
            // The decoded value is discarded, so what its type does not declare is no loss.
            let faults = notes.faults();
            let tally = self.begin_tally();
            let spent = self.spent_memory();
            let (holds, _) = self.trial(|| reads(self));
            self.reset_memory(spent);
            self.end_tally(tally);
            holds && notes.faults() == faults
        };
        if !self.needs_cache(&visit) {
            return evaluate();
        }
        let verdict = self.verdict(schema, &mut || {
            Verdict::Type(notes.attempt(|| evaluate().then_some(())).is_some())
        });
        match verdict {
            Some(Verdict::Type(true)) => true,
            _ if !notes.is_quiet() && self.can_explain(1) => evaluate(),
            _ => self.constraint::<()>(&error_text::NOT_ALLOWED).is_some(),
        }
    }
}
